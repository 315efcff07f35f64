package main

// This file finds the cards in the sees field of a President engine.

import (
	"encoding/json"
	"regexp"
	"strings"

	"github.com/cardverse/rules/cards"
)

// seenCards contains the cards that a JSON value names.
type seenCards cards.Set

// UnmarshalJSON accepts any value.
func (s *seenCards) UnmarshalJSON(text []byte) error {
	var value any
	err := json.Unmarshal(text, &value)
	*s = seenCards(cardsIn(value))
	return err
}

// A card within a longer string must be a word in the usual case. Hyphens join words, as in an ID. A single spade does not
// count, because "6s" and "As" are English words too.
var (
	separators = regexp.MustCompile(`opener=3c|[\s.,:;=!?'"()\[\]/>]`)
	cardsWord  = regexp.MustCompile(`^((10|[2-9VDRAJQK])[cdhs♣♦♥♠]\x{fe0f}?)+$`)
)

// cardsIn returns the cards within a JSON value, apart from those of its rules.
func cardsIn(value any) (set cards.Set) {
	switch value := value.(type) {
	case string:
		if len(value) > len("10c") && strings.Trim(value, "abcdefghijklmnopqrstuvwxyz_") == "" { // a name, as most are
			return 0
		}
		if card, err := cards.ParseCard(value); err == nil && value != "th" { // Thai's language code is not the ten of hearts
			return set.With(card)
		}
		for _, word := range separators.Split(value, -1) {
			if named, _ := cards.ParseSet(word, ""); cardsWord.MatchString(word) && (named.Len() > 1 || !strings.HasSuffix(word, "s")) {
				set |= named
			}
		}
	case []any:
		for _, item := range value {
			set |= cardsIn(item)
		}
	case map[string]any:
		for name, item := range value {
			if name != "rules" && name != "opener" {
				set |= cardsIn(item)
			}
		}
	}
	return set
}
