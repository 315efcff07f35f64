package president_test

import (
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/president"
)

// shuffleJSON is one case of shuffle.json, with the fields that the README describes.
type shuffleJSON struct {
	Name    string             `json:"name"`
	Clauses []string           `json:"clauses"`
	Why     string             `json:"why"`
	Rules   president.Rules    `json:"rules"`
	Setup   []president.Action `json:"setup"`
	Picks   []int              `json:"picks"`
	Deals   []president.Action `json:"deals"`
}

// lcgPick returns a pick function based on a linear congruential generator, so its output is the same in every version
// of Go.
func lcgPick(seed uint32) func(n int) int {
	return func(n int) int {
		seed = seed*1664525 + 1013904223
		return int(seed>>16) % n
	}
}

// shuffles lists the positions whose next deal shuffle.json records.
var shuffles = []struct{ name, why, rules, setup string }{
	{"four players", "A whole deck: 51 numbers are asked for, of 52, of 51, and so on down to 2.", "4x1+last", ""},
	{"three players", "The same numbers, cut into 18, 17 and 17 cards.", "3x1+last", ""},
	{"six players", "The same numbers, cut into 9, 9, 9, 9, 8 and 8 cards.", "6x1+last", ""},
	{"one hand is dealt", "The rest of the deck, in ascending order before it is shuffled.", "4x1+last",
		"0:deal=3d4c5h6s7c8d9h10sVcDdRhAs2c"},
	{"nothing is due", "In play no deal is due: no number is asked for, and nothing is dealt.", "3x1+last",
		"deal=*/*/*"},
}

// TestConformanceShuffle compares the deals with shuffle.json.
func TestConformanceShuffle(t *testing.T) {
	var list []shuffleJSON
	for _, of := range shuffles {
		rules := parseRules(t, of.rules)
		b := newSetupBuilder(t, rules)
		c := shuffleJSON{Name: of.name, Clauses: []string{"P3"}, Why: of.why, Rules: rules, Picks: []int{}}
		c.Setup = append([]president.Action{}, b.run(of.setup)...)
		pick := lcgPick(1)
		c.Deals = append([]president.Action{}, b.s.Shuffled(func(n int) int {
			c.Picks = append(c.Picks, pick(n))
			return c.Picks[len(c.Picks)-1]
		})...)
		for _, a := range c.Deals {
			b.apply(a)
		}
		list = append(list, c)
	}
	gametest.Golden(t, conformanceDir+"shuffle.json", conformance.Document(t, "shuffles", list, 3), *update)
}
