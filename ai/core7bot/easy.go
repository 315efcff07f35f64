package core7bot

import (
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/core7"
)

// uniform gives equal weight to every legal action: each hand, or each color held.
func uniform(v core7.View) []exploit.Share {
	var list []exploit.Share
	for a := range v.Legal() {
		list = append(list, exploit.Share{Action: a, Weight: 1})
	}
	return list
}

// noRecall is the Recall function of a policy that ignores history.
func noRecall(core7.View) uint64 { return 0 }
