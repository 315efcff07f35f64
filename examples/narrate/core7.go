package narrate

import (
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// core7Table holds the narration of CORE7 in one language, in the terms of the official rules.
//
// Placeholders: {player} is the actor or winner and {other} the opponent; {first} and {second} are seats 0 and 1, and
// {firstColor} and {secondColor} their cards; {winColor} and {loseColor} are the same cards by outcome. The rest are
// {color}, {hand} and {number}.
type core7Table struct {
	colors     []string // by Color; 0 for an invalid color
	colorCount string   // a number of cards of one color
	comma      string   // separates the colors of a hand
	noCards    string

	invalidEvent  string
	chosen        string // hidden from the observer
	chosenHand    string
	locked        string // hidden from the observer
	lockedColor   string
	revealed      string // for an invalid round
	revealedWin   string
	revealedSame  string // a tie between equal colors
	revealedGray  string // a tie because one card is gray
	discarded     string // for an invalid color
	discardedCard string

	invalidResult string
	results       []string // by Clause
	fewerGrays    string   // replaces the result for C15 if no round had a winner
	invalidReason string
	reasons       []string // by Reason
}

var core7Tables = [numLanguages]core7Table{
	English: {
		colors:     []string{"no color", core7.Red: "red", core7.Green: "green", core7.Blue: "blue", core7.Gray: "gray"},
		colorCount: "{number} {color}",
		comma:      ", ",
		noCards:    "no cards",

		invalidEvent:  "Something happens at the table.",
		chosen:        "{player} chooses seven cards in secret.",
		chosenHand:    "{player} chooses a hand: {hand}.",
		locked:        "{player} locks a card.",
		lockedColor:   "{player} locks a {color} card.",
		revealed:      "Round {number} is revealed.",
		revealedWin:   "Round {number}: {first} plays {firstColor}, {second} plays {secondColor}; {winColor} beats {loseColor}, and {player} wins the round.",
		revealedSame:  "Round {number}: {first} and {second} both play {color}, a tie.",
		revealedGray:  "Round {number}: {first} plays {firstColor}, {second} plays {secondColor}; gray makes it a tie.",
		discarded:     "{player} discards one more card.",
		discardedCard: "{player} also discards a {color} card.",

		invalidResult: "The match has ended.",
		results: []string{
			core7.C10: "{player} wins the match with three Round Wins.",
			core7.C11: "{player} wins the match: {other} has no cards left, and {player} still has some.",
			core7.C13: "{player} wins the match: both hands are empty, and {player} won the final round.",
			core7.C14: "{player} wins the match by Final Gray: when both are on their last card, gray loses to any other color.",
			core7.C15: "{player} wins the match: both last cards were the same color, and {player} won the latest round that was not a tie.",
			core7.C16: "The match is a draw: every round was a tie.",
		},
		fewerGrays:    "{player} wins the match: every round was a tie, and {player} chose fewer grays.",
		invalidReason: "That cannot be done.",
		reasons: []string{
			core7.ErrCycle:      "The option for the color cycle is invalid.",
			core7.ErrNotYours:   "You cannot act for another seat.",
			core7.ErrInvalid:    "There is no match here yet.",
			core7.ErrOver:       "The match is over.",
			core7.ErrSeat:       "No player has that seat.",
			core7.ErrKind:       "There is no such action in this game.",
			core7.ErrChosen:     "You have already chosen your seven cards for this match.",
			core7.ErrNotChosen:  "Both players must choose their seven cards first.",
			core7.ErrDiscardDue: "The loser of the round must discard one more card first.",
			core7.ErrLocked:     "You have already locked a card and cannot change it.",
			core7.ErrNoDiscard:  "Nobody has to discard now.",
			core7.ErrWinner:     "The winner of the round loses only the card played and discards nothing.",
			core7.ErrHandSize:   "A hand is exactly seven cards.",
			core7.ErrColor:      "There is no such color in this game.",
			core7.ErrNotHeld:    "You have no card of that color.",
		},
	},
	Thai: {
		colors:     []string{"ไม่มีสี", core7.Red: "สีแดง", core7.Green: "สีเขียว", core7.Blue: "สีฟ้า", core7.Gray: "สีเทา"},
		colorCount: "{color} {number} ใบ",
		comma:      " ",
		noCards:    "ไม่มีการ์ด",

		invalidEvent:  "มีบางอย่างเกิดขึ้นในเกม",
		chosen:        "{player} เลือกการ์ดลับครบ 7 ใบแล้ว",
		chosenHand:    "{player} เลือกการ์ดดังนี้: {hand}",
		locked:        "{player} ล็อกการ์ดลับ 1 ใบ",
		lockedColor:   "{player} ล็อกการ์ด{color}",
		revealed:      "รอบที่ {number}: เปิดการ์ดพร้อมกันแล้ว",
		revealedWin:   "รอบที่ {number}: {first} ลง{firstColor} ส่วน {second} ลง{secondColor} — {winColor}ชนะ{loseColor} {player} ชนะรอบนี้",
		revealedSame:  "รอบที่ {number}: {first} และ {second} ลง{color}เหมือนกัน — เสมอ",
		revealedGray:  "รอบที่ {number}: {first} ลง{firstColor} ส่วน {second} ลง{secondColor} — มีสีเทา จึงเสมอ",
		discarded:     "{player} ทิ้งการ์ดเพิ่มอีก 1 ใบ",
		discardedCard: "{player} ทิ้งการ์ด{color}เพิ่มอีก 1 ใบ",

		invalidResult: "Match สิ้นสุดลงแล้ว",
		results: []string{
			core7.C10: "{player} ชนะ Match เพราะชนะครบ 3 รอบ",
			core7.C11: "{player} ชนะ Match เพราะ {other} ไม่มีการ์ดเหลือ ส่วน {player} ยังมี",
			core7.C13: "{player} ชนะ Match เพราะหมดมือพร้อมกัน และ {player} ชนะรอบสุดท้ายตามวงสี",
			core7.C14: "{player} ชนะ Match ด้วยกฎ Final Gray: เมื่อเป็นใบสุดท้ายของทั้งคู่ สีเทาแพ้ทุกสีที่ไม่ใช่เทา",
			core7.C15: "{player} ชนะ Match เพราะหมดมือพร้อมกันโดยรอบสุดท้ายเป็นสีเดียวกัน และเมื่อย้อนดูประวัติ {player} ชนะรอบล่าสุดที่ไม่เสมอ",
			core7.C16: "Match นี้จบลงด้วยผลเสมอ เพราะเสมอกันทุกรอบ",
		},
		fewerGrays:    "{player} ชนะ Match เพราะเสมอกันทุกรอบ และ {player} เลือกการ์ดสีเทาน้อยกว่า",
		invalidReason: "ทำแบบนั้นไม่ได้",
		reasons: []string{
			core7.ErrCycle:      "ไม่มีวงสีแบบที่กติกานี้ระบุไว้",
			core7.ErrNotYours:   "เล่นแทนที่นั่งอื่นไม่ได้",
			core7.ErrInvalid:    "ยังไม่มี Match ให้เล่น",
			core7.ErrOver:       "Match นี้จบแล้ว",
			core7.ErrSeat:       "ไม่มีผู้เล่นในที่นั่งนี้",
			core7.ErrKind:       "เกมนี้ไม่มีการกระทำแบบนี้",
			core7.ErrChosen:     "เลือกการ์ด 7 ใบไปแล้ว เปลี่ยนไม่ได้จนกว่าจะจบ Match",
			core7.ErrNotChosen:  "ผู้เล่นทั้งสองต้องเลือกการ์ดให้ครบ 7 ใบก่อน",
			core7.ErrDiscardDue: "ผู้แพ้รอบนี้ต้องทิ้งการ์ดเพิ่มอีก 1 ใบก่อน",
			core7.ErrLocked:     "ล็อกการ์ดไปแล้ว เปลี่ยนไม่ได้",
			core7.ErrNoDiscard:  "ตอนนี้ยังไม่มีใครต้องทิ้งการ์ดเพิ่ม",
			core7.ErrWinner:     "ผู้ชนะรอบเสียเฉพาะใบที่ลง ไม่ต้องทิ้งเพิ่ม",
			core7.ErrHandSize:   "ต้องเลือกการ์ดให้ได้ 7 ใบพอดี",
			core7.ErrColor:      "เกมนี้ไม่มีสีนี้",
			core7.ErrNotHeld:    "ไม่มีการ์ดสีนี้ในมือ",
		},
	},
}

// Core7 describes an observation of CORE7 in one sentence. It names a card only if the observer can see it. Names are
// indexed by seat; see [Language.Player] for the default.
func (l Language) Core7(o core7.Observation, names ...string) string {
	t := &core7Tables[l.orEnglish()]
	sentence := t.invalidEvent
	who := o.Seat
	color := o.Color
	switch o.Kind {
	case core7.Chosen:
		sentence = t.chosen
		if o.Hand != (core7.Hand{}) {
			sentence = t.chosenHand
		}
	case core7.Locked:
		sentence = t.locked
		if color.Valid() {
			sentence = t.lockedColor
		}
	case core7.Revealed:
		sentence = t.round(o.Round)
		who = o.Round.Winner
		color = o.Round.Played[0]
	case core7.Discarded:
		sentence = t.discarded
		if color.Valid() {
			sentence = t.discardedCard
		}
	case core7.Ended:
		return l.Core7Result(o.Result, names...)
	}
	winner := o.Round.Winner & 1 // keeps the index in range; unused without a winner
	return fill(sentence,
		"{player}", l.Player(who, names...),
		"{first}", l.Player(0, names...),
		"{second}", l.Player(1, names...),
		"{hand}", l.Core7Hand(o.Hand),
		"{color}", l.Color(color),
		"{firstColor}", l.Color(o.Round.Played[0]),
		"{secondColor}", l.Color(o.Round.Played[1]),
		"{winColor}", l.Color(o.Round.Played[winner]),
		"{loseColor}", l.Color(o.Round.Played[1-winner]),
		"{number}", strconv.Itoa(o.Number))
}

// round returns the sentence for a round's outcome.
func (t *core7Table) round(r core7.Round) string {
	first, second := r.Played[0], r.Played[1]
	gray := first == core7.Gray || second == core7.Gray
	switch {
	case !first.Valid() || !second.Valid():
		return t.revealed
	case r.Winner == cards.Nobody && first == second:
		return t.revealedSame
	case r.Winner == cards.Nobody && gray:
		return t.revealedGray
	case isCore7Seat(r.Winner) && first != second && !gray:
		return t.revealedWin
	}
	return t.revealed
}

// Core7Result returns a sentence that says who won a match of CORE7 and why. It does not cite the clause, which is
// r.By. C15 with no Round Wins is a win by core7.Rules.FewerGrays.
func (l Language) Core7Result(r core7.Result, names ...string) string {
	t := &core7Tables[l.orEnglish()]
	sentence := entry(t.results, r.By, "")
	hasWinner := isCore7Seat(r.Winner)
	validWin := hasWinner && r.By != core7.C16
	validDraw := !hasWinner && r.By == core7.C16 && r.Draw()
	if sentence == "" || !validWin && !validDraw {
		return t.invalidResult
	}
	if r.By == core7.C15 && r.Wins == [core7.NumSeats]int{} {
		sentence = t.fewerGrays
	}
	return fill(sentence, "{player}", l.Player(r.Winner, names...), "{other}", l.Player(1-r.Winner, names...))
}

// Core7Reason returns a sentence that explains a refusal to the player. It does not cite the clause, which is
// r.Clause().
func (l Language) Core7Reason(r core7.Reason) string {
	t := &core7Tables[l.orEnglish()]
	return entry(t.reasons, r, t.invalidReason)
}

// Core7Hand lists the cards of a hand of CORE7, as in "2 red, 1 gray".
func (l Language) Core7Hand(h core7.Hand) string {
	t := &core7Tables[l.orEnglish()]
	var list []string
	for c := core7.Red; c <= core7.Gray; c++ {
		if n := h.Count(c); n > 0 {
			list = append(list, fill(t.colorCount, "{number}", strconv.Itoa(n), "{color}", l.Color(c)))
		}
	}
	if len(list) == 0 {
		return t.noCards
	}
	return strings.Join(list, t.comma)
}

// Color returns the name of a color.
func (l Language) Color(c core7.Color) string {
	t := &core7Tables[l.orEnglish()]
	return entry(t.colors, c, t.colors[0])
}

// isCore7Seat reports whether a seat takes part in CORE7.
func isCore7Seat(seat cards.Seat) bool { return seat >= 0 && seat < core7.NumSeats }
