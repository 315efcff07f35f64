package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// An endgame is a position with two of three seats left: the player in seat 0 and the opponent in seat 1. All other cards
// have been played, so each can deduce the other's hand. Suits never matter (P2).
type endgame struct {
	player, opponent string // ranks from low to high, as in 8TV
	top              string // the opponent's set to beat; empty if the player is to lead
}

const ranks = "3456789TVDRA2"

// takeCards returns one card for each rank in text, chosen from those not in taken, and adds them to taken.
func takeCards(text string, taken *cards.Set) (set cards.Set, err error) {
	for _, letter := range text {
		var free cards.Set
		if i := strings.IndexRune(ranks, letter); i >= 0 {
			free = cards.Deck.OfRank(cards.Three+cards.Rank(i)) &^ *taken
		}
		if free == 0 {
			return 0, fmt.Errorf("parse cards %q: want ranks from %s, at most four of each per puzzle", text, ranks)
		}
		set = set.With(free.Lowest())
		*taken = taken.With(free.Lowest())
	}
	return set, nil
}

// state returns the endgame as a position of a match.
func (e endgame) state() (president.State, error) {
	var taken cards.Set
	player, err1 := takeCards(e.player, &taken)
	opponent, err2 := takeCards(e.opponent, &taken)
	top, err3 := takeCards(e.top, &taken)
	if err := errors.Join(err1, err2, err3); err != nil {
		return president.State{}, err
	}
	p := presidenttest.Position{Rules: president.Default(3), Hands: []cards.Set{player, opponent, 0}, Top: top}
	if top != 0 {
		p.Owner = 1
	}
	return p.State()
}

// String formats the endgame as both hands and the set to beat, if any: 8TV/7TR or 889/5662/4.
func (e endgame) String() string {
	return strings.TrimSuffix(e.player+"/"+e.opponent+"/"+e.top, "/")
}

// parse parses a line of the puzzle file into the endgame and the continuation of each move.
func parse(line string) (e endgame, lines []string, err error) {
	words := strings.Fields(line)
	if len(words) < 3 {
		return e, nil, fmt.Errorf("parse puzzle %q: want a position and at least two continuations", line)
	}
	hands := append(strings.Split(words[0], "/"), "", "")
	return endgame{player: hands[0], opponent: hands[1], top: hands[2]}, words[1:], nil
}

// shape returns a key that is equal for endgames that differ only in the gaps between their ranks.
func (e endgame) shape() string {
	text := e.String()
	var used []string
	for _, rank := range strings.Split(ranks, "") {
		if strings.Contains(text, rank) {
			used = append(used, rank)
		}
	}
	for i, rank := range used {
		text = strings.ReplaceAll(text, rank, string(rune('a'+i)))
	}
	return text
}

// formatMove formats a play as its ranks, and a pass as "-".
func formatMove(a president.Action) string {
	if a.Kind() == president.KindPass {
		return "-"
	}
	var text strings.Builder
	for card := range a.Cards().All() {
		text.WriteByte(ranks[card.Rank()-cards.Three])
	}
	return text.String()
}

// An outcome is the result of an endgame under optimal play.
type outcome struct {
	wins   bool // whether the seat whose turn it is goes out first
	moves  int  // moves until the end, which the winner minimizes and the loser maximizes
	effort int  // positions searched to prove the outcome
}

// better reports whether the seat whose turn it is prefers a to b.
func (a outcome) better(b outcome) bool {
	switch {
	case a.wins != b.wins:
		return a.wins
	case a.wins:
		return a.moves < b.moves || a.moves == b.moves && a.effort < b.effort
	}
	return a.moves > b.moves
}

// solver memoizes solved positions.
type solver map[president.State]outcome

// value returns the outcome of st for the seat whose turn it is.
func (s solver) value(st president.State) outcome {
	if result, ok := s[st]; ok {
		return result
	}
	_, all := s.choices(st)
	result := all[0]
	if !result.wins { // proving a loss requires searching every move
		result.effort = 0
		for _, other := range all {
			result.effort += other.effort
		}
	}
	result.effort++
	s[st] = result
	return result
}

// choices returns the current seat's moves and their outcomes, best first.
func (s solver) choices(st president.State) ([]president.Action, []outcome) {
	actions := st.AppendDistinct(nil, st.Turn())
	outcomes := map[president.Action]outcome{}
	for _, a := range actions {
		outcomes[a] = s.after(st, a)
	}
	slices.SortStableFunc(actions, func(a, b president.Action) int {
		switch {
		case outcomes[a].better(outcomes[b]):
			return -1
		case outcomes[b].better(outcomes[a]):
			return 1
		}
		return 0
	})
	sorted := make([]outcome, len(actions))
	for i, a := range actions {
		sorted[i] = outcomes[a]
	}
	return actions, sorted
}

// after returns the outcome of a for the seat that plays it.
func (s solver) after(st president.State, a president.Action) outcome {
	next, err := st.Next(a)
	if err != nil {
		panic(err) // a comes from the list of legal actions
	}
	if next.Phase() == president.Over {
		return outcome{wins: next.Hand(st.Turn()) == 0, moves: 1, effort: 1}
	}
	result := s.value(next)
	return outcome{wins: !result.wins, moves: result.moves + 1, effort: result.effort}
}

// line formats the optimal continuation from a. The seats always alternate, because a pass returns the lead.
func (s solver) line(st president.State, a president.Action) string {
	text := formatMove(a)
	for st, _ = st.Next(a); st.Phase() != president.Over; st, _ = st.Next(a) {
		actions, _ := s.choices(st)
		a = actions[0]
		text += "." + formatMove(a)
	}
	return text
}

// solve returns the continuation of each move, best first, and the search effort. It returns no lines if the endgame
// is unsuitable as a puzzle, which needs at least three choices, of which exactly one wins, a solution of at least five
// moves in which the opponent plays a card, and a tempting mistake.
func (e endgame) solve() (lines []string, effort int) {
	st, err := e.state()
	if err != nil || len(st.AppendDistinct(nil, 0)) < 3 {
		return nil, 0
	}
	if !hasUniqueWin(st) {
		return nil, 0
	}
	s := solver{}
	actions, outcomes := s.choices(st)
	if outcomes[0].moves < 5 {
		return nil, 0
	}
	tempting := false // whether some losing move is refuted by only one of the opponent's replies
	for i, a := range actions {
		effort += outcomes[i].effort
		lines = append(lines, s.line(st, a))
		if i > 0 {
			next, _ := st.Next(a)
			_, replies := s.choices(next)
			tempting = tempting || len(replies) > 1 && !replies[1].wins
		}
	}
	opponentOnlyPasses := !strings.ContainsAny(opponentMoves(lines[0]), ranks)
	if !tempting || opponentOnlyPasses {
		return nil, 0
	}
	return lines, effort
}

// hasUniqueWin reports whether exactly one choice wins. It rejects most endgames faster than a full search.
func hasUniqueWin(st president.State) bool {
	known := map[president.State]bool{}
	var wins func(st president.State) bool
	after := func(st president.State, a president.Action) bool {
		next, _ := st.Next(a)
		if next.Phase() == president.Over {
			return next.Hand(st.Turn()) == 0
		}
		return !wins(next)
	}
	wins = func(st president.State) bool {
		won, ok := known[st]
		if !ok {
			won = slices.ContainsFunc(st.AppendDistinct(nil, st.Turn()), func(a president.Action) bool { return after(st, a) })
			known[st] = won
		}
		return won
	}
	n := 0
	for _, a := range st.AppendDistinct(nil, st.Turn()) {
		if after(st, a) {
			n++
		}
		if n > 1 {
			return false
		}
	}
	return n == 1
}

// opponentMoves returns the opponent's moves in a line.
func opponentMoves(line string) (moves string) {
	for i, move := range strings.Split(line, ".") {
		if i%2 == 1 {
			moves += move
		}
	}
	return moves
}

// kind classifies the winning move: whether it leads, how many cards it has, whether it leaves some of their rank,
// and whether it is obvious because it is the lowest or the highest.
func (e endgame) kind(lines []string) (name string, obvious bool) {
	winning, _, _ := strings.Cut(lines[0], ".")
	sortKey := func(line string) int { // orders first moves by rank, then larger sets first
		set, _, _ := strings.Cut(line, ".")
		return 5*strings.Index(ranks, set[:1]) - len(set)
	}
	obvious = true
	for _, line := range lines[1:] {
		obvious = obvious && (line[0] == '-' || sortKey(line) > sortKey(winning))
	}
	obvious = obvious || strings.HasSuffix(e.player, winning[:1])
	leads := e.top == ""
	splitsRank := len(winning) < strings.Count(e.player, winning[:1])
	passes := winning == "-"
	return fmt.Sprint(leads, len(winning), splitsRank, obvious, passes), obvious
}
