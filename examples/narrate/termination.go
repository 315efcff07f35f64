package narrate

import "github.com/cardverse/rules/cards"

var terminationTables = [numLanguages]struct{ resigned, timedOut, abandoned, early, canceled, other string }{
	English: {
		resigned:  "{player} resigns.",
		timedOut:  "{player} runs out of time.",
		abandoned: "{player} abandons the match.",
		early:     "The match ends early.",
		canceled:  "The match is called off.",
		other:     "The match is stopped.",
	},
	Thai: {
		resigned:  "{player} ยอมแพ้",
		timedOut:  "{player} หมดเวลา",
		abandoned: "{player} ออกจากเกมกลางคัน",
		early:     "เกมจบก่อนกำหนด",
		canceled:  "เกมถูกยกเลิก",
		other:     "เกมถูกยุติ",
	},
}

// Termination explains in one sentence why a match stopped, as in "Ann resigns." Names are indexed by seat. It returns
// "" for the zero Termination.
func (l Language) Termination(t cards.Termination, names ...string) string {
	table := &terminationTables[l.orEnglish()]
	sentence := table.other
	switch t.Cause {
	case "":
		return ""
	case cards.Resigned:
		sentence = table.resigned
	case cards.TimedOut:
		sentence = table.timedOut
	case cards.Abandoned:
		sentence = table.abandoned
	case cards.EndedEarly:
		sentence = table.early
	case cards.Canceled:
		sentence = table.canceled
	}
	return fill(sentence, "{player}", l.Player(t.Seat, names...))
}
