package border

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/narrate"
)

// defaultPlayers is the number of players that a rules request describes unless its options give one.
const defaultPlayers = 4

// ruleTexter is implemented by the Looks of package match.
type ruleTexter interface {
	RuleTexts(narrate.Language) []narrate.RuleText
}

// rules handles a rules request. It creates a temporary match, so options are parsed and validated exactly as for open.
func (b *Border) rules(r *request) ([]byte, error) {
	m := r.newMatch(b.namedGame(r), defaultPlayers)
	if err := r.Close(); err != nil {
		return nil, err
	}
	var list []narrate.RuleText
	if look, ok := m.Look(cards.Spectator).(ruleTexter); ok {
		list = look.RuleTexts(r.lang)
	}
	if list == nil {
		return nil, missingCapabilityError("rule text, which only the built-in games have")
	}
	return encodeResponse("rules", func(w *wire.Writer) {
		w.Name("rules").List(len(list), func(i int) {
			w.Open()
			w.Name("topic").String(list[i].Topic)
			w.Name("clause").String(list[i].Clause)
			w.Name("text").String(list[i].Text)
			w.Close()
		})
	}), nil
}
