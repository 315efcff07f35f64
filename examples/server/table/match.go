package table

import (
	"encoding/json"
	"fmt"
	"hash/crc32"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
)

// Games lists the available games. Modify it only before the server starts.
var Games = []match.Game{match.Core7(), match.President()}

// defaultPlayers applies to a table without rules, unless the game fixes the number.
const defaultPlayers = 4

func (o *Options) game() (match.Game, error) {
	for _, g := range Games {
		if g.Name() == o.Game {
			return g, nil
		}
	}
	return nil, ErrGame
}

// start creates a match under a logged revision.
func start(o *Options, revision string) (match.Match, error) {
	if err := o.checkRevision(revision); err != nil {
		return nil, err
	}
	return newMatch(o)
}

// newMatch creates a match, and normalizes the options for its game.
func newMatch(o *Options) (match.Match, error) {
	g, err := o.game()
	if err != nil {
		return nil, err
	}
	rules := []byte(o.Rules)
	if len(rules) == 0 || string(rules) == "null" {
		rules = nil // the defaults
	}
	m, err := g.New(defaultPlayers, rules)
	if err != nil {
		return nil, err
	}
	record := m.Record()
	if record == nil {
		o.Publish = false
		return m, nil
	}
	// Store the rules canonically, because older servers and clients may not read other forms.
	text, err := record.MarshalJSON()
	o.Rules = wire.Document(text).Value("rules").Raw()
	return m, err
}

// tryActions parses actions and returns a checksum of the resulting position.
func (t *Table) tryActions(texts []json.RawMessage) (actions []match.Action, outcome string, err error) {
	for _, text := range texts {
		a, err := t.Match.Game().Action(text)
		if err != nil {
			return nil, "", err
		}
		actions = append(actions, a)
	}
	position, err := t.Match.After(actions...)
	if err != nil || position == "" {
		return actions, "", err
	}
	return actions, fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(position))), nil
}

// apply applies all actions, or none if one is illegal or the checksum differs.
func (t *Table) apply(texts []json.RawMessage, outcome string) error {
	actions, got, err := t.tryActions(texts)
	if err != nil {
		return err
	}
	if outcome != "" && outcome != got {
		return ErrOutcome
	}
	if t.Match.Pending().Has(cards.Chance) {
		t.beginRound()
	}
	if err := t.Match.Apply(actions...); err != nil {
		return err
	}
	t.appendHistory(actions)
	return nil
}
