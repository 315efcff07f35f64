package narrate

import "github.com/cardverse/rules/cards/game"

// refusalTable holds the explanations of a [game.Refusal] in one language.
type refusalTable struct {
	invalid string
	seat    string
	stale   string
	ahead   string
	ended   string
}

var refusalTables = [numLanguages]refusalTable{
	English: {
		invalid: "That cannot be done.",
		seat:    "That is not your seat.",
		stale:   "The match has moved on since that move was chosen.",
		ahead:   "The match has not reached that point yet.",
		ended:   "The match has ended.",
	},
	Thai: {
		invalid: "ทำแบบนั้นไม่ได้",
		seat:    "คุณไม่ได้เล่นในที่นั่งนี้",
		stale:   "เกมเดินต่อไปแล้วหลังจากเลือกตานี้",
		ahead:   "เกมยังไม่ถึงจังหวะนั้น",
		ended:   "เกมจบแล้ว",
	},
}

// Refusal returns a sentence that explains why a [game.Host] refused a submission.
func (l Language) Refusal(r game.Refusal) string {
	t := &refusalTables[l.orEnglish()]
	switch r {
	case game.ErrSeat:
		return t.seat
	case game.ErrStale:
		return t.stale
	case game.ErrAhead:
		return t.ahead
	case game.ErrEnded:
		return t.ended
	}
	return t.invalid
}
