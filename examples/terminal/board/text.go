package board

import (
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/words"
)

// labels holds President's card legend and the headings of its result table.
type labels struct {
	faces                                string
	lastRound, match                     string
	place, role, points, total, standing string
	unplayed                             string // format of the heading above a player's remaining cards; takes the name
}

func (b President) labels() labels {
	if b.Lang == narrate.Thai {
		return labels{
			faces:     "V = แจ็ค  D = แหม่ม  R = คิง",
			lastRound: "รอบสุดท้าย", match: "ทั้งเกม",
			place: "อันดับ", role: "ตำแหน่ง", points: "คะแนน", total: "คะแนนรวม", standing: "อันดับรวม",
			unplayed: "ไพ่ที่เหลือของ %s:",
		}
	}
	return labels{
		faces:     "V = jack  D = queen  R = king",
		lastRound: "Last round", match: "Match",
		place: "place", role: "role", points: "points", total: "total points", standing: "standing",
		unplayed: "%s still holds:",
	}
}

// tiebreak returns the line that announces the option FewerGrays, or an empty line without it.
func (b Core7) tiebreak(r core7.Rules) string {
	if !r.FewerGrays {
		return ""
	}
	text := "Last tiebreak: fewer grays wins, and equal numbers are a draw."
	if b.Lang == narrate.Thai {
		text = "เกณฑ์ตัดสินสุดท้าย: ฝ่ายที่เลือกสีเทาน้อยกว่าชนะ ถ้าเท่ากันเสมอ"
	}
	return " " + b.Pen.Ink(paint.Quiet, text)
}

// summary converts narrate's rule text for [Game.Rules].
func summary(texts []narrate.RuleText) []words.Rule {
	list := make([]words.Rule, len(texts))
	for i, t := range texts {
		list[i] = words.Rule{Clauses: t.Clause, Text: t.Text}
	}
	return list
}
