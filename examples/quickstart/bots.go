package main

import (
	"fmt"
	"strings"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
)

// parseLevels reads the levels of bots.
func parseLevels(text string) ([]ai.Level, error) {
	var levels []ai.Level
	for name := range strings.SplitSeq(text, ",") {
		level, err := ai.ParseLevel(name)
		if err != nil {
			return nil, fmt.Errorf("%q is not a bot level: want random, easy, normal, hard or expert", name)
		}
		levels = append(levels, level)
	}
	return levels, nil
}

// levelList writes levels as parseLevels reads them.
func levelList(levels []ai.Level) string {
	names := make([]string, len(levels))
	for i, level := range levels {
		names[i] = level.String()
	}
	return strings.Join(names, ",")
}

// botsTag is the tag of a record that says which bots played, by seat.
const botsTag = "Bots"

// tagBots returns the tags of a record that say which bots play: none if there are no bots.
func tagBots(levels []ai.Level) []cards.Tag {
	if len(levels) == 0 {
		return nil
	}
	return []cards.Tag{{Name: botsTag, Value: levelList(levels)}}
}

// taggedBots returns the levels of the bots that play in a record, by seat: none if its tags do not say so.
func taggedBots(tags cards.Tags, seats int) []ai.Level {
	for _, tag := range tags.Extra {
		if tag.Name != botsTag {
			continue
		}
		if levels, err := parseLevels(tag.Value); err == nil && len(levels) == seats {
			return levels
		}
	}
	return nil
}
