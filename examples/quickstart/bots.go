package main

import (
	"fmt"
	"strings"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
)

// parseLevels parses a list of bot levels.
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

// levelList formats levels for parseLevels.
func levelList(levels []ai.Level) string {
	names := make([]string, len(levels))
	for i, level := range levels {
		names[i] = level.String()
	}
	return strings.Join(names, ",")
}

// botsTag is the record tag that lists the bot levels by seat.
const botsTag = "Bots"

// tagBots returns the record tags that list the bots, or nil if there are none.
func tagBots(levels []ai.Level) []cards.Tag {
	if len(levels) == 0 {
		return nil
	}
	return []cards.Tag{{Name: botsTag, Value: levelList(levels)}}
}

// taggedBots returns the bot levels in a record's tags, by seat, or nil if the tags do not list them.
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
