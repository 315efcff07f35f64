package board

import (
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/words"
)

// labels holds President's card legend and the headings of its result table.
type labels struct {
	faces                                string
	lastRound, match                     string
	place, role, points, total, standing string
	unplayed                             string // name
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

// summary converts narrate's rule text for [Game.Rules].
func summary(texts []narrate.RuleText) []words.Rule {
	list := make([]words.Rule, len(texts))
	for i, t := range texts {
		list[i] = words.Rule{Clauses: t.Clause, Text: t.Text}
	}
	return list
}
