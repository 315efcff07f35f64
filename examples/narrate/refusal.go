package narrate

import "github.com/cardverse/rules/cards/game"

// refusalTable says why a submission did not count.
type refusalTable struct {
	refusal string // for what is no refusal of a Host
	seat    string
	stale   string
	ahead   string
}

var refusalTables = [numLanguages]refusalTable{
	English: {
		refusal: "That cannot be done.",
		seat:    "That is not your seat.",
		stale:   "The match has moved on: that seat has already acted.",
		ahead:   "The match has not reached that point yet.",
	},
	Thai: {
		refusal: "ทำแบบนั้นไม่ได้",
		seat:    "คุณไม่ได้เล่นในที่นั่งนี้",
		stale:   "เกมเดินต่อไปแล้ว ที่นั่งนี้เล่นไปแล้ว",
		ahead:   "เกมยังไม่ถึงจังหวะนั้น",
	},
}

// Refusal says in a sentence why the Host of a match refuses a submission.
func (l Language) Refusal(r game.Refusal) string {
	t := &refusalTables[l.known()]
	switch r {
	case game.ErrSeat:
		return t.seat
	case game.ErrStale:
		return t.stale
	case game.ErrAhead:
		return t.ahead
	}
	return t.refusal
}
