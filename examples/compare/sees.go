package main

// This file finds the cards in the sees field of a President engine.

import (
	"encoding/json"
	"regexp"
	"strings"
	"sync/atomic"

	"github.com/cardverse/rules/cards"
)

// seesCoverage records whether the cards in sees could be read during a run. Otherwise, finding no leak proves nothing.
type seesCoverage struct {
	anyCard    atomic.Bool
	ownCard    atomic.Bool // a seat was shown a card of its hand, so a leaked hand would be recognized too
	cardObject atomic.Bool
}

// add records the cards that were shown to a seat that holds a hand.
func (c *seesCoverage) add(seen seenCards, hand cards.Set) {
	if seen.set != 0 {
		c.anyCard.Store(true)
	}
	if seen.set&hand != 0 {
		c.ownCard.Store(true)
	}
	if seen.cardObject {
		c.cardObject.Store(true)
	}
}

// gap returns the reason why a leak may have been missed, or "".
func (c *seesCoverage) gap() string {
	switch {
	case !c.anyCard.Load():
		return "no card was recognized in sees, so leaks were not checked"
	case c.cardObject.Load():
		return "sees contains some cards as objects, which were not checked for leaks"
	case !c.ownCard.Load():
		return "no card of a seat's own hand was recognized in sees, so a leaked hand may be missed too"
	}
	return ""
}

// seenCards contains the cards that a JSON value names.
type seenCards struct {
	set        cards.Set
	cardObject bool // an object has a suit but names no card, as in {"rank":10,"suit":"h"}
}

// UnmarshalJSON accepts any value.
func (s *seenCards) UnmarshalJSON(text []byte) error {
	var value any
	err := json.Unmarshal(text, &value)
	*s = cardsIn(value)
	return err
}

func (s *seenCards) add(other seenCards) {
	s.set |= other.set
	s.cardObject = s.cardObject || other.cardObject
}

// cardsIn returns the cards within a JSON value, apart from those of its rules.
func cardsIn(value any) (seen seenCards) {
	switch value := value.(type) {
	case string:
		seen.set = cardsInString(value)
	case []any:
		for _, item := range value {
			seen.add(cardsIn(item))
		}
	case fields:
		for name, item := range value {
			if name != "rules" && name != "opener" {
				seen.add(cardsIn(item))
			}
		}
		if hasSuit := value["suit"] != nil || value["Suit"] != nil; hasSuit && seen.set == 0 {
			seen.cardObject = true
		}
	}
	return seen
}

// A card within a longer string must be a word in the usual case. Hyphens join words, as in an ID. A single spade does not
// count, because "6s" and "As" are English words too. The text opener=3c is a separator, because its 3c is an option's
// value and not a card that was shown. For the same reason, cardsIn skips the field opener.
var (
	separators = regexp.MustCompile(`opener=3c|[\s.,:;=!?'"()\[\]/>]`)
	cardsWord  = regexp.MustCompile(`^((10|[2-9VDRAJQK])[cdhs♣♦♥♠]\x{fe0f}?)+$`)
)

// cardsInString returns the card that a string is, or the cards among its words.
func cardsInString(text string) (set cards.Set) {
	if len(text) > len("10c") && strings.Trim(text, "abcdefghijklmnopqrstuvwxyz_") == "" { // a shortcut for names like "trick_ended"
		return 0
	}
	if card, err := cards.ParseCard(text); err == nil && text != "th" { // Thai's language code is not the ten of hearts
		return set.With(card)
	}
	for _, word := range separators.Split(text, -1) {
		named, _ := cards.ParseSet(word, "")
		singleSpade := named.Len() == 1 && strings.HasSuffix(word, "s")
		if cardsWord.MatchString(word) && !singleSpade {
			set |= named
		}
	}
	return set
}
