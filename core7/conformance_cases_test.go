package core7_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cardverse/rules/core7"
)

// setupVectors returns the cases for the players, the cycle and the choice of hands (C1 to C3).
func setupVectors(*testing.T) []vector {
	return []vector{
		{name: "both seats may choose", clauses: "C1 C3", do: "0:choose=RRGGBBX",
			why: "There are two seats, and both are to choose: after seat 0 has, seat 1 alone is left."},
		{name: "no third seat to choose", clauses: "C1", do: "2:choose=RRGGBBX", code: "no_such_seat",
			why: "Seats are 0 and 1."},
		{name: "no third seat to lock", clauses: "C1", setup: "RRGGBBX/RRGGBBX", do: "2:lock=R",
			code: "no_such_seat", why: "Seats are 0 and 1."},
		{name: "no other seat to discard", clauses: "C1 C8", setup: "RRGGBBX/RRGGBBX 0:lock=R 1:lock=G",
			do: "14:discard=X", code: "no_such_seat",
			why: "14 is the highest number that an action can hold; it is no player. The seat is asked for " +
				"before the phase."},
		{name: "no such seat before the hand's size", clauses: "C1 C3", do: "7:choose=R", code: "no_such_seat",
			why: "Two reasons would fit; the seat is decided before the shape of the action."},
		{name: "four colors in a hand", clauses: "C1 C3", setup: "1:choose=XXXXXXX", do: "0:choose=RGBXXXX",
			why: "Red, green, blue and gray can be mixed; the lists of the first round have each color " +
				"that is held once."},
		{name: "no fifth color to lock", clauses: "C1", setup: "RRGGBBX/RRGGBBX", do: "0:lock=?",
			code: "unknown_color",
			why: "A card is red, green, blue or gray. Readers refuse the name, an engine that can be " +
				"handed such a value refuses it."},
		{name: "no fifth color to discard", clauses: "C1", setup: "RRGGBBX/RRGGBBX RG", do: "1:discard=?",
			code: "unknown_color", why: "As for a lock: there are four colors."},
		{name: "no other kind of action", clauses: "C1", setup: "RRGGBBX/RRGGBBX", do: "0:resign",
			code: "no_such_action",
			why:  "A seat chooses, locks and discards, and nothing else: leaving is the table's business."},

		{name: "red beats green", clauses: "C2 C5", setup: "RRGGBBX/RRGGBBX 0:lock=R", do: "1:lock=G",
			why: "The default cycle: red beats green. Seat 0 wins the round and seat 1 has to discard."},
		{name: "green beats blue", clauses: "C2 C5", setup: "RRGGBBX/RRGGBBX 0:lock=G", do: "1:lock=B",
			why: "The default cycle: green beats blue."},
		{name: "blue beats red", clauses: "C2 C5", setup: "RRGGBBX/RRGGBBX 0:lock=B", do: "1:lock=R",
			why: "The default cycle: blue beats red."},
		{name: "reversed, red beats blue", clauses: "C2 C5", cycle: core7.RedBlueGreen,
			setup: "RRGGBBX/RRGGBBX 0:lock=R", do: "1:lock=B",
			why: "The option reverses the cycle: red beats blue."},
		{name: "reversed, blue beats green", clauses: "C2 C5", cycle: core7.RedBlueGreen,
			setup: "RRGGBBX/RRGGBBX 0:lock=B", do: "1:lock=G",
			why: "The option reverses the cycle: blue beats green."},
		{name: "reversed, green beats red", clauses: "C2 C5", cycle: core7.RedBlueGreen,
			setup: "RRGGBBX/RRGGBBX 0:lock=G", do: "1:lock=R",
			why: "The option reverses the cycle: green beats red."},
		{name: "reversed, gray ties", clauses: "C2 C5", cycle: core7.RedBlueGreen,
			setup: "RRGGBBX/RRGGBBX 0:lock=X", do: "1:lock=R", why: "Gray is in neither cycle."},
		{name: "no third cycle", clauses: "C2", rules: `{"cycle":"green-red-blue"}`, code: "unknown_cycle",
			why: "There are two cycles, each with one name. This one is the reversed cycle under another name."},
		{name: "no unnamed cycle", clauses: "C2", rules: `{"cycle":""}`, code: "unknown_cycle",
			why: "The cycle is to be named."},
		{name: "names are lower case", clauses: "C2", rules: `{"cycle":"Red-Green-Blue"}`, code: "unknown_cycle",
			why: "Names stand exactly so."},

		{name: "the 120 hands", clauses: "C3", setup: "0:choose=GGGGGGG", do: "1:choose=XXXXXXX", whole: true,
			why: "Any seven cards can be chosen: the list before has the 120 hands in their order, red first."},
		{name: "the lists of both seats", clauses: "C3", do: "1:choose=RRRRRRR", whole: true,
			why: "Before anybody has chosen both seats have the whole list, each in its own view, too."},
		{name: "seven of one color", clauses: "C3", do: "0:choose=BBBBBBB",
			why: "Any mix means none at all, too."},
		{name: "seat 1 first", clauses: "C3", do: "1:choose=RGGBBXX",
			why: "Choices are independent: seat 1 may be first. Its view has its hand at once."},
		{name: "both have chosen", clauses: "C3 C4", setup: "1:choose=RGGBBXX", do: "0:choose=RRRRRRR",
			why: "With the second choice the first round begins, and both may lock."},
		{name: "six cards", clauses: "C3", do: "0:choose=RRGGBB", code: "hand_size", why: "Seven cards, not six."},
		{name: "eight cards", clauses: "C3", setup: "0:choose=RRGGBBX", do: "1:choose=RRGGBBXX", code: "hand_size",
			why: "Seven cards, not eight."},
		{name: "no cards", clauses: "C3", do: "1:choose=-", code: "hand_size", why: "Seven cards, not none."},
		{name: "fifteen cards", clauses: "C3", do: "0:choose=XXXXXXXXXXXXXXX", code: "hand_size",
			why: "Fifteen of a color is the most that an action can hold."},
		{name: "a choice stands", clauses: "C3", setup: "0:choose=RRGGBBX", do: "0:choose=RRRRRRR",
			code: "already_chosen", why: "It stands also while the other player is still choosing."},
		{name: "the same choice again", clauses: "C3", setup: "0:choose=RRGGBBX", do: "0:choose=RRGGBBX",
			code: "already_chosen", why: "A repeated message is no choice either."},
		{name: "no choice in a round", clauses: "C3", setup: "RRGGBBX/RRGGBBX XX", do: "1:choose=RRRRRRR",
			code: "already_chosen", why: "Hands are chosen once for a match, not for a round."},
		{name: "no choice when a discard is due", clauses: "C3 C8", setup: "RRGGBBX/RRGGBBX RG",
			do: "1:choose=RRRRRRR", code: "already_chosen", why: "Hands are chosen once for a match."},
		{name: "chosen before size", clauses: "C3", setup: "0:choose=RRGGBBX", do: "0:choose=RR",
			code: "already_chosen",
			why:  "Two reasons would fit; the phase is decided before the shape of the action."},
		{name: "no lock before any choice", clauses: "C3 C4", do: "0:lock=R", code: "not_all_chosen",
			why: "Rounds begin when both have chosen."},
		{name: "no lock before the other's choice", clauses: "C3 C4", setup: "0:choose=RRGGBBX", do: "0:lock=R",
			code: "not_all_chosen", why: "Seat 0 has its hand, but seat 1 does not: no round has begun."},
		{name: "no discard while choosing", clauses: "C3 C8", setup: "0:choose=RRGGBBX", do: "0:discard=R",
			code: "no_discard_due", why: "A discard needs a lost round."},
	}
}

// roundVectors returns the cases for rounds (C4 to C9).
func roundVectors(*testing.T) []vector {
	list := []vector{
		{name: "a lock is secret", clauses: "C4 C18", setup: "RRGGBBX/RRGGBBX", do: "0:lock=R",
			why: "Seat 0 has locked red. Seat 1 learns that it has locked and no more; the card still " +
				"counts in the hand."},
		{name: "seat 1 may lock first", clauses: "C4", setup: "RRGGBBX/RRGGBBX", do: "1:lock=B",
			why: "Locks can be made in either order."},
		{name: "seat 0 locks second", clauses: "C4 C5", setup: "RRGGBBX/RRGGBBX 1:lock=B", do: "0:lock=G",
			why: "The second lock reveals both at once, whoever makes it: green beats blue, so seat 0 wins."},
		{name: "both leave together", clauses: "C4 C6", setup: "RRGGBBX/RRGGBBX 0:lock=X", do: "1:lock=X",
			why: "Until the reveal both hands had seven cards; now both have six, and nothing is locked."},
		{name: "the last card of a color", clauses: "C4", setup: "RRGGBBX/RRGGBBX XX", do: "1:lock=R",
			why: "The list has the colors that are left, in the order red, green, blue, gray: gray is used up."},
		{name: "locked, the list is empty", clauses: "C4", setup: "RRRRRRR/XXXXXXX", do: "1:lock=X",
			why: "Who has locked has nothing to do; the other has a single choice, which is still its own " +
				"action."},
		{name: "a lock stands", clauses: "C4", setup: "RRGGBBX/RRGGBBX 0:lock=R", do: "0:lock=B",
			code: "already_locked", why: "The first lock is kept."},
		{name: "the same lock again", clauses: "C4", setup: "RRGGBBX/RRGGBBX 0:lock=R", do: "0:lock=R",
			code: "already_locked", why: "A repeated message is not the lock of the next round."},
		{name: "a color never held", clauses: "C4", setup: "RRRRRRR/GGGGGGG", do: "0:lock=G", code: "not_held",
			why: "Only the other holds green."},
		{name: "a color played out", clauses: "C4", setup: "RRGGBBX/RRGGBBX XX", do: "0:lock=X", code: "not_held",
			why: "The only gray card lies in the pile."},
		{name: "a color discarded", clauses: "C4 C8", setup: "RRGGBBX/RRGGBBX RG:X", do: "1:lock=X",
			code: "not_held", why: "The only gray card was discarded."},
		{name: "locked before possession", clauses: "C4", setup: "RRRRRRR/GGGGGGG 0:lock=R", do: "0:lock=G",
			code: "already_locked", why: "Two reasons would fit; the phase is decided before possession."},
		{name: "a lock of the next round", clauses: "C4", setup: "RRGGBBX/RRGGBBX RR", do: "0:lock=R",
			why: "After a reveal nothing is locked: the next round has locks of its own."},
		{name: "the order of locks leaves no trace", clauses: "C4",
			setup: "RRGGBBX/RRGGBBX 1:lock=G 0:lock=R 1:discard=B", do: "1:lock=R",
			why: "The position is that of seat 0 having locked first in round 1."},
	}
	// All sixteen pairs: six are won, ten are ties.
	for first := core7.Red; first <= core7.Gray; first++ {
		for second := core7.Red; second <= core7.Gray; second++ {
			reason := "A tie: gray wins and loses against nothing."
			switch {
			case core7.Default().Beats(first, second):
				reason = fmt.Sprintf("%v beats %v: seat 0 wins the round.", first, second)
			case core7.Default().Beats(second, first):
				reason = fmt.Sprintf("%v beats %v: seat 1 wins the round.", second, first)
			case first == second:
				reason = "A tie: the same color."
			}
			list = append(list, vector{
				name: fmt.Sprintf("%v against %v", first, second), clauses: "C5", why: reason,
				setup: fmt.Sprintf("RRGGBBX/RRGGBBX 0:lock=%c", first.Letter()),
				do:    fmt.Sprintf("1:lock=%c", second.Letter()),
			})
		}
	}
	list = append(list, []vector{
		{name: "played cards are public", clauses: "C6 C18", setup: "RRGGBBX/RRGGBBX 0:lock=B", do: "1:lock=B",
			why: "Everybody sees the pile: what both have played, and that nobody won."},
		{name: "who played what", clauses: "C6", setup: "RRGGBBX/RRGGBBX 0:lock=X", do: "1:lock=G",
			why: "The pile tells what seat 0 played from what seat 1 played."},
		{name: "the pile keeps its order", clauses: "C6 C8", setup: "auto RG:X BG:B XR GG 0:lock=B",
			do: "1:lock=R", why: "The oldest round comes first, with its discard; ties have none."},
		{name: "discards lie in the pile", clauses: "C6 C8", setup: "RRGGBBX/RRGGBBX GG RG", do: "1:discard=B",
			why: "The discard belongs to the second round and to its loser."},
		{name: "same cards, other order", clauses: "C6", setup: "RRGGBBX/RRGGBBX GG XX 0:lock=R",
			do: "1:lock=R",
			why: "A position remembers the order of its rounds: XX before GG would be another one (C15 " +
				"needs the order)."},

		{name: "a win for seat 0", clauses: "C7 C8", setup: "RRGGBBX/RRGGBBX 1:lock=G", do: "0:lock=R",
			why: "The Round Win is scored at the reveal, before the discard."},
		{name: "a win for seat 1", clauses: "C7 C8", setup: "RRGGBBX/RRGGBBX 0:lock=G", do: "1:lock=R",
			why: "The Round Win is scored at the reveal, before the discard."},
		{name: "the winner keeps the rest", clauses: "C7", setup: "RRGGBBX/RRGGBBX RG", do: "1:discard=R",
			why: "Winner and loser had seven cards; now the winner has six and the loser five."},
		{name: "a second win", clauses: "C7", setup: "RRGGBBX/RRGGBBX RG:X 0:lock=G", do: "1:lock=B",
			why: "Round Wins add up."},
		{name: "one win each", clauses: "C7", setup: "RRGGBBX/RRGGBBX RG:X 0:lock=B", do: "1:lock=G",
			why: "Each seat has its own Round Wins."},
		{name: "the winner does not discard", clauses: "C7 C8", setup: "RRGGBBX/RRGGBBX RG", do: "0:discard=X",
			code: "winner_keeps", why: "A discard is due, but not by the winner."},
		{name: "winner before possession", clauses: "C7", setup: "RRRRRRR/GGGGGGG RG", do: "0:discard=B",
			code: "winner_keeps", why: "Two reasons would fit; the turn is decided before possession."},

		{name: "a discard opens the next round", clauses: "C8", setup: "RRGGBBX/RRGGBBX RG", do: "1:discard=X",
			why: "After the discard both may lock again."},
		{name: "any card of the hand", clauses: "C8", setup: "RRGGBBX/RRGGBBX 0:lock=B", do: "1:lock=G",
			why: "The loser is seat 0: its list has each color that it still holds, and seat 1 waits."},
		{name: "a single choice is an action", clauses: "C8", setup: "auto RG:X GR:X XX XX 0:lock=R",
			do: "1:lock=G", why: "Seat 1 has one card left and must discard it: nothing happens by itself."},
		{name: "the single choice is made", clauses: "C8 C11", setup: "auto RG:X GR:X XX XX RG", do: "1:discard=X",
			why: "The discard of the last card completes the round: seat 0 still has a card, seat 1 has none."},
		{name: "an empty hand discards nothing", clauses: "C8 C11", setup: "auto RG:X XX XX XX XX 0:lock=R",
			do: "1:lock=G",
			why: "Seat 1 loses the round with its last card: nothing to discard, so the round is complete " +
				"at once."},
		{name: "a color not held", clauses: "C8", setup: "RRRRRRR/GGGGGGG RG", do: "1:discard=R", code: "not_held",
			why: "Only a card of the hand can be discarded."},
		{name: "the loser must discard first", clauses: "C8", setup: "RRGGBBX/RRGGBBX RG", do: "1:lock=R",
			code: "discard_due", why: "The next round waits for the discard."},
		{name: "the winner waits for it", clauses: "C8", setup: "RRGGBBX/RRGGBBX RG", do: "0:lock=R",
			code: "discard_due", why: "The next round waits for the discard, for both."},
		{name: "no second discard", clauses: "C8", setup: "RRGGBBX/RRGGBBX RG:X", do: "1:discard=B",
			code: "no_discard_due", why: "One more card, not two."},
		{name: "no discard before the first round", clauses: "C8", setup: "RRGGBBX/RRGGBBX", do: "0:discard=R",
			code: "no_discard_due", why: "A discard needs a lost round."},
		{name: "no discard while locking", clauses: "C8", setup: "RRGGBBX/RRGGBBX RG:X 0:lock=G",
			do: "1:discard=G", code: "no_discard_due",
			why: "The discard of round 1 is made; round 2 is not decided."},
		{name: "due before possession", clauses: "C8", setup: "RRRRRRR/GGGGGGG RG", do: "1:lock=R",
			code: "discard_due", why: "Two reasons would fit; the phase is decided before possession."},

		{name: "a tie of one color", clauses: "C9 C5", setup: "RRGGBBX/RRGGBBX 0:lock=G", do: "1:lock=G",
			why: "Both have six cards left, no Round Win is scored, and the next round begins at once."},
		{name: "a tie with gray", clauses: "C9 C5", setup: "RRGGBBX/RRGGBBX RG:X 0:lock=X", do: "1:lock=R",
			why: "Seat 0 and seat 1 lose the played card only; the Round Wins stay as they were."},
		{name: "nobody discards after a tie, seat 0", clauses: "C9 C8", setup: "RRGGBBX/RRGGBBX GG",
			do: "0:discard=R", code: "no_discard_due", why: "A tie has no loser."},
		{name: "nobody discards after a tie, seat 1", clauses: "C9 C8", setup: "RRGGBBX/RRGGBBX RX",
			do: "1:discard=R", code: "no_discard_due",
			why: "Gray does not lose, and neither does what it meets."},
	}...)
	return list
}

// endingVectors returns the cases for the end of a match (C10 to C16).
func endingVectors(*testing.T) []vector {
	return []vector{
		{name: "a third win ends at once", clauses: "C10", setup: "auto RG:X RG:X 0:lock=R", do: "1:lock=G",
			why: "Seat 0 wins. Both still have cards, and seat 1 is not asked for a discard."},
		{name: "a third win of seat 1", clauses: "C10", setup: "auto GR:X XX BG:X GG 0:lock=R", do: "1:lock=B",
			why: "Wins need not come in a row: ties in between do not matter."},
		{name: "two wins go on", clauses: "C10", setup: "auto RG:X 0:lock=R", do: "1:lock=G",
			why: "Two Round Wins do not end the match; the loser discards."},
		{name: "two wins each go on", clauses: "C10", setup: "auto RG:X GR:X RG:X 0:lock=G", do: "1:lock=R",
			why: "Four decisive rounds, two for each seat: nobody has three. Seat 0 has to discard."},
		{name: "a third win with empty hands", clauses: "C10 C12", setup: "auto RG:X GR:X RG:X GR:X 0:lock=R",
			do: "1:lock=G",
			why: "Both hands are empty, too, and C13 would give the same winner: C10 is asked first, so it " +
				"is named."},
		{name: "a third win against an empty hand", clauses: "C10 C11", setup: "auto RG:X XX XX RG:X 0:lock=R",
			do:  "1:lock=G",
			why: "Seat 1 has no cards left and seat 0 has two, so C11 would fit as well: C10 is asked first."},
		{name: "no discard after the third win", clauses: "C10 C8", setup: "auto RG:X RG:X RG", do: "1:discard=X",
			code: "match_over", why: "The loser of the last round keeps its cards."},
		{name: "no lock after the third win", clauses: "C10", setup: "auto RG:X RG:X RG", do: "0:lock=X",
			code: "match_over", why: "At once means that nothing is played after it."},
		{name: "no choice after the end", clauses: "C10 C3", setup: "auto RG:X RG:X RG", do: "1:choose=RRGGBBX",
			code: "match_over", why: "A new match is a new start, not an action."},
		{name: "over before the seat", clauses: "C10 C1", setup: "auto RG:X RG:X RG", do: "9:lock=R",
			code: "match_over", why: "Two reasons would fit; the match is decided before the seat."},

		{name: "one hand is empty", clauses: "C11", setup: "auto RG:X RG:X XX XX 0:lock=X", do: "1:lock=X",
			why: "After a tie seat 1 has nothing left and seat 0 two cards: seat 0 wins with two Round Wins."},
		{name: "seat 1 has cards", clauses: "C11", setup: "auto GR:X GR:X XX XX 0:lock=X", do: "1:lock=X",
			why: "The same the other way round."},
		{name: "the last card wins a round, no end yet", clauses: "C11 C8",
			setup: "auto RG:X RG:X XX XX 0:lock=G", do: "1:lock=R",
			why: "Seat 1 has won the round with its last card, but the round is complete only after the " +
				"discard of seat 0."},
		{name: "the last card wins the round and loses the match", clauses: "C11",
			setup: "auto RG:X RG:X XX XX GR", do: "0:discard=X",
			why: "Seat 0 lost the round and has a card left after its discard: it wins the match."},
		{name: "the discard empties the hand", clauses: "C11 C8", setup: "auto RG:X GR:X XX XX RG",
			do:  "1:discard=X",
			why: "Seat 1 had one card after the reveal and discards it; seat 0 has one left and wins."},
		{name: "empty at the reveal", clauses: "C11 C8", setup: "auto GR:X XX XX XX XX 0:lock=G", do: "1:lock=R",
			why: "Seat 0 lost the round with its last card; seat 1 still has one and wins without a discard."},
		{name: "both have cards", clauses: "C11", setup: "auto RG:X GR:X XX XX 0:lock=X", do: "1:lock=X",
			why: "One card each: the match goes on."},
		{name: "nothing after the end", clauses: "C11 C10", setup: "auto RG:X RG:X XX XX XX", do: "0:lock=X",
			code: "match_over", why: "Seat 0 has cards and nobody to play against."},

		{name: "the round's winner comes first", clauses: "C12 C13", setup: "auto GR:X RG:X XX XX XX 0:lock=G",
			do: "1:lock=R",
			why: "Both hands are empty: the final round has a winner, so no look back at round 2, which " +
				"seat 0 won."},
		{name: "Final Gray comes second", clauses: "C12 C14", setup: "auto GR:X RG:X XX XX XX 0:lock=X",
			do:  "1:lock=R",
			why: "The final round is a tie with gray: C14 decides for seat 1 before C15 would for seat 0."},
		{name: "the look back comes third", clauses: "C12 C15", setup: "auto GR:X RG:X XX XX XX 0:lock=R",
			do: "1:lock=R", why: "The final round is of one color: the newest decisive round is asked."},
		{name: "only when both are empty", clauses: "C12 C11", setup: "auto RG:X XX XX XX XX 0:lock=X",
			do: "1:lock=R",
			why: "Seat 1 has played its last card against gray, but seat 0 has one left: no tiebreak, no " +
				"Final Gray."},
		{name: "nothing after a tiebreak", clauses: "C12", setup: "auto XX XX XX XX XX XX RG", do: "1:discard=R",
			code: "match_over", why: "The loser of the last round has nothing to discard, and the match is over."},

		{name: "last cards, seat 0", clauses: "C13", setup: "auto XX XX XX XX XX XX 0:lock=R", do: "1:lock=G",
			why: "Red beats green with the last cards of both."},
		{name: "last cards, seat 1", clauses: "C13", setup: "auto XX XX XX XX XX XX 0:lock=R", do: "1:lock=B",
			why: "Blue beats red with the last cards of both."},
		{name: "last cards in the reversed cycle", clauses: "C13 C2", setup: "auto XX XX XX XX XX XX 0:lock=R",
			do: "1:lock=B", cycle: core7.RedBlueGreen, why: "The option decides here, too: red beats blue."},
		{name: "after a discard", clauses: "C13 C11", setup: "auto RG:X XX XX XX XX GR", do: "0:discard=X",
			why: "The last card of seat 1 has won the round; the discard empties the hand of seat 0, too."},
		{name: "from behind", clauses: "C13", setup: "auto RG:X RG:X GR:X XX GR", do: "0:discard=X",
			why: "Seat 0 was ahead by two wins to one; the final round decides for seat 1."},
		{name: "one win each before it", clauses: "C13", setup: "auto RG:X GR:X XX XX XX 0:lock=B", do: "1:lock=G",
			why: "Green beats blue: seat 1 wins with its second Round Win."},

		{name: "red against gray", clauses: "C14", setup: "auto XX XX XX XX XX XX 0:lock=R", do: "1:lock=X",
			why: "The last card of both: gray loses the match. The round is a tie and no Round Win is scored."},
		{name: "gray against green", clauses: "C14", setup: "auto XX XX XX XX XX XX 0:lock=X", do: "1:lock=G",
			why: "The last card of both: gray loses the match, on either seat and against any color."},
		{name: "blue against gray", clauses: "C14", setup: "auto XX XX XX XX XX XX 0:lock=B", do: "1:lock=X",
			why: "Gray loses against any color."},
		{name: "the look back is not asked", clauses: "C14 C15", setup: "auto GR:X RG:X XX XX XX 0:lock=R",
			do:  "1:lock=X",
			why: "Each seat has one Round Win, the newer one is that of seat 0; it wins, but by Final Gray."},
		{name: "against the newest winner", clauses: "C14 C15", setup: "auto RG:X GR:X XX XX XX 0:lock=G",
			do: "1:lock=X", why: "Seat 1 won the newest decisive round and still loses with gray."},
		{name: "gray before the last card is a tie", clauses: "C14 C9", setup: "auto XX XX XX XX XX 0:lock=R",
			do: "1:lock=X", why: "One card each is left: the match goes on, and gray has lost nothing."},
		{name: "the last card of one only", clauses: "C14 C11", setup: "auto GR:X XX XX XX XX 0:lock=R",
			do: "1:lock=X",
			why: "Seat 0 has no cards left and seat 1 has one: C11 decides for seat 1 although its card " +
				"was gray."},

		{name: "the newest of two", clauses: "C15", setup: "auto RG:X GR:X XX XX XX 0:lock=B", do: "1:lock=B",
			why: "Seat 1 won round 2, seat 0 round 1: the newest decides, for seat 1."},
		{name: "the newest of two, swapped", clauses: "C15", setup: "auto GR:X RG:X XX XX XX 0:lock=B",
			do: "1:lock=B", why: "The same rounds won in the other order: for seat 0."},
		{name: "gray against gray", clauses: "C15", setup: "auto XX RG:X XX GR:X XX 0:lock=X", do: "1:lock=X",
			why: "Two gray cards are one color: no Final Gray. Ties on the way back are skipped."},
		{name: "the newest of four", clauses: "C15", setup: "auto RG:X GR:X GR:X RG:X 0:lock=X", do: "1:lock=X",
			why: "Two wins each; round 4 decides, not round 3 and not round 1."},
		{name: "ties with gray on the way", clauses: "C15 C14", setup: "auto GR:X RG:X RX XG BX 0:lock=R",
			do:  "1:lock=R",
			why: "Gray lost no earlier round: rounds 3 to 5 are ties and skipped, round 2 decides for seat 0."},

		{name: "seven gray ties", clauses: "C16", setup: "XXXXXXX/XXXXXXX XX XX XX XX XX XX 0:lock=X",
			do: "1:lock=X", why: "Every round was a tie: a draw, without a winner, and nobody has to act."},
		{name: "seven ties of colors", clauses: "C16", setup: "RRRGGBB/RRRGGBB RR RR RR GG GG BB 0:lock=B",
			do: "1:lock=B", why: "The same color seven times."},
		{name: "gray met colors before", clauses: "C16 C14", setup: "auto RX XG BX XR GX XX 0:lock=B",
			do: "1:lock=B",
			why: "Gray against a color was never the last card: all are ties, and the final round is of " +
				"one color."},
		{name: "nothing after a draw", clauses: "C16 C10", setup: "XXXXXXX/XXXXXXX XX XX XX XX XX XX XX",
			do: "0:lock=X", code: "match_over", why: "A draw is an end as any other."},
	}
}

// fairnessVectors returns matches replayed with the seats swapped and with the cycle colors permuted (C17).
func fairnessVectors(t *testing.T) (list []vector) {
	all := symmetries()
	for _, m := range []struct {
		by    core7.Clause
		setup string
	}{
		{core7.C10, "RRRGBXX/RGGGBXX RG:X RG:X RG"},
		{core7.C11, "RGGXXXX/RRGBXXX XX XX GR:X GR:X RG:B"},
		{core7.C13, "RRGXXXX/RGGXXXX RG:X GR:X XX XX XX RG"},
		{core7.C14, "RRGXXXX/RGXXXXX RG:X GR:X XX XX XX RX"},
		{core7.C15, "RGBXXXX/RGBXXXX RG:X GR:X XX XX XX BB"},
		{core7.C16, "RRGGBBX/RRGGBBX RR RX GG XR GG BB BB"},
	} {
		for _, again := range []struct {
			name, why string
			symmetry
		}{
			{"as it is", "A match to compare the others with; %v decides it.", all[0]},
			{"swapped", "The seats are swapped: so is the result, still by %v.", all[6]},
			{"renamed", "The cycle colors are renamed along the cycle: the same result, by %v.", all[1]},
			{"reversed", "Green and blue change names and the cycle is reversed: the same result, by %v.", all[3]},
		} {
			words := []string{}
			for _, a := range parseSetup(t, core7.Default(), vector{setup: m.setup}) {
				words = append(words, again.action(a).String())
			}
			last := len(words) - 1
			list = append(list, vector{
				name: fmt.Sprintf("%v %v", m.by, again.name), clauses: "C17 " + m.by.String(),
				why: fmt.Sprintf(again.why, m.by), cycle: again.rules(core7.Default()).Cycle,
				setup: strings.Join(words[:last], " "), do: words[last],
			})
		}
	}
	return list
}

// knowledgeVectors returns the cases for hidden information (C18) and bot inputs (C19).
func knowledgeVectors(*testing.T) []vector {
	return []vector{
		{name: "the first choice is secret", clauses: "C18 C3", do: "0:choose=RRRRGBX", whole: true,
			why: "Seat 1 and spectators learn that seat 0 has chosen, not what: their views have its " +
				"number of cards."},
		{name: "the second choice is secret", clauses: "C18 C3", setup: "0:choose=RRRRGBX", do: "1:choose=GGGGGGG",
			why: "Each view has the hand of its own seat only."},
		{name: "another choice, the same view", clauses: "C18 C3", setup: "0:choose=XXXXXXX",
			do: "1:choose=GGGGGGG",
			why: "Seat 0 has other cards than in the case before; what seat 1 and spectators see is the " +
				"same to the letter."},
		{name: "a red lock is secret", clauses: "C18 C4", setup: "RRGGBBX/RRGGBBX", do: "0:lock=R",
			why: "Seat 0 sees its lock; the others see that it has locked."},
		{name: "a gray lock is secret", clauses: "C18 C4", setup: "RRGGBBX/RRGGBBX", do: "0:lock=X",
			why: "As for a red lock: what seat 1 and spectators see is the same to the letter."},
		{name: "a lock of seat 1 is secret", clauses: "C18 C4", setup: "RRGGBBX/XXXXXXX RX", do: "1:lock=X",
			why: "Seat 0 cannot know that seat 1 has nothing but gray: its view has a number of cards and " +
				"no more."},
		{name: "the reveal is public", clauses: "C18 C4", setup: "RRGGBBX/RRGGBBX 0:lock=X", do: "1:lock=R",
			why: "At the reveal both cards are public, and so is that nothing is locked now."},
		{name: "a discard is public", clauses: "C18 C8", setup: "RRGGBBX/RRGGBBX RG", do: "1:discard=X",
			why: "Everybody sees the color, and the number of cards left."},
		{name: "the pile counts, it does not tell", clauses: "C18", setup: "RRGGBBX/RGGGBXX RG:X GR:B",
			do:  "0:lock=R",
			why: "Of seat 1 three cards are public; of the four left its opponent knows the number."},
		{name: "cards left stay hidden", clauses: "C18 C10", setup: "RRRGBXX/RGGGBXX RG:X RG:X 0:lock=R",
			do: "1:lock=G", why: "The match is over, and the cards in the other hand are still not shown."},
		{name: "cards left against none stay hidden", clauses: "C18 C11",
			setup: "RRGXXXX/GGXXXXX RG:X RG:X XX XX 0:lock=X", do: "1:lock=X",
			why: "The winner by C11 does not show the cards that it has left."},
		{name: "another seat's lock", clauses: "C18", setup: "RRGGBBX/RRGGBBX", asked: "1", do: "0:lock=R",
			code: "not_your_seat",
			why:  "The view of seat 1 answers for seat 1 only, although seat 0 could lock red."},
		{name: "another seat's impossible lock", clauses: "C18", setup: "RRRRRRR/GGGGGGG", asked: "1",
			do: "0:lock=B", code: "not_your_seat",
			why: "The same answer as for a lock that is legal: nothing can be learned by asking."},
		{name: "a spectator has no actions", clauses: "C18", setup: "RRGGBBX/RRGGBBX", asked: "-1", do: "0:lock=R",
			code: "not_your_seat", why: "A spectator has no seat."},
		{name: "another seat after the end", clauses: "C18 C10", setup: "auto RG:X RG:X RG", asked: "1",
			do: "0:lock=X", code: "not_your_seat", why: "Whose action it is is asked before all else."},
		{name: "a seat that does not exist", clauses: "C18 C1", setup: "RRGGBBX/RRGGBBX", asked: "0", do: "5:lock=R",
			code: "not_your_seat", why: "Every other seat, also one that no player has."},
		{name: "the own seat gets the reason", clauses: "C18 C4", setup: "RRRRRRR/GGGGGGG", asked: "0",
			do: "0:lock=B", code: "not_held", why: "Of its own actions a view says what the engine says."},
		{name: "the lock of the other tells nothing", clauses: "C18 C4", setup: "RRGGBBX/RRGGBBX 1:lock=G",
			asked: "0", do: "0:lock=R",
			why: "The view of seat 0 accepts what the engine accepts, and knows nothing of green."},

		{name: "a view is enough to choose", clauses: "C19 C18", asked: "0", do: "0:choose=RRRGGXX", whole: true,
			why: "A computer player gets a view, which lists all that its seat may do."},
		{name: "a view is enough to lock", clauses: "C19 C18", setup: "RRGGBBX/RRGGBBX RG:X", asked: "1",
			do: "1:lock=B", why: "The list of the view is the list of the seat."},
		{name: "a view is enough to discard", clauses: "C19 C18", setup: "RRGGBBX/RRGGBBX RG", asked: "1",
			do: "1:discard=R", why: "The list of the view is the list of the seat."},
		{name: "a view gives no other seat's actions", clauses: "C19 C18", setup: "RRGGBBX/RRGGBBX RG", asked: "0",
			do: "1:discard=R", code: "not_your_seat", why: "A computer player decides for its own seat."},
	}
}

// fewerGraysVectors returns the cases for Rules.FewerGrays. They have a file of their own, which a port of the rules 1.0.0
// can skip.
func fewerGraysVectors() []vector {
	list := []vector{
		{name: "fewer grays win", clauses: "C15", setup: "RXXXXXX/RRRRRRR XR XR XR XR XR XR 0:lock=R", do: "1:lock=R",
			why: "Every round was a tie, and seat 1 chose fewer grays. It wins by C15, with no Round Wins."},
		{name: "one gray fewer", clauses: "C15", cycle: core7.RedBlueGreen, setup: "auto BX XX XX XX XX XX 1:lock=X", do: "0:lock=X",
			why: "Six grays against seven: seat 0 wins."},
		{name: "equal grays draw", clauses: "C16 C15", setup: "auto RX XG BB XX RR GG 0:lock=B", do: "1:lock=B",
			why: "Both seats chose two grays."},
		{name: "Final Gray comes before fewer grays", clauses: "C14 C15", setup: "auto XR XR XR XR XR XR 0:lock=R", do: "1:lock=X",
			why: "Seat 1 chose fewer grays, but played its gray last."},
		{name: "a decisive round comes before fewer grays", clauses: "C15", setup: "auto GR:X RG:R XR XR XR 0:lock=R", do: "1:lock=R",
			why: "Seat 1 chose fewer grays, but seat 0 won the newest decisive round."},
	}
	for i := range list {
		list[i].fewerGrays = true
	}
	return list
}
