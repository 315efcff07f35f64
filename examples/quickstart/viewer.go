package main

import (
	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/narrate"
)

// viewer is the viewpoint from which a match is shown: a seat or a spectator.
type viewer struct {
	*screen
	common *words
	seat   cards.Seat
	names  []string   // the players' names, by seat
	levels []ai.Level // the bots' levels, if any bots play
}

// name returns the name of a player.
func (v viewer) name(seat cards.Seat) string { return v.lang.Player(seat, v.names...) }

// printLineup prints each seat's bot, if bots play.
func (v viewer) printLineup() {
	if len(v.levels) == 0 {
		return
	}
	v.printLine("%s", v.common.bots)
	for i, level := range v.levels {
		seat := cards.Seat(i)
		v.printLine(v.common.bot, v.name(seat), seat, v.level(level))
	}
}

// contestants returns the player names for the summary of a series, with each player's level if bots play.
func (v viewer) contestants() []string {
	list := make([]string, len(v.names))
	for i, name := range v.names {
		list[i] = name
		if len(v.levels) > 0 {
			list[i] += " [" + v.level(v.levels[i]) + "]"
		}
	}
	return list
}

// thaiLevels are the names of the levels in Thai.
var thaiLevels = map[ai.Level]string{
	ai.Random: "สุ่ม",
	ai.Easy:   "ง่าย",
	ai.Normal: "ปกติ",
	ai.Hard:   "ยาก",
	ai.Expert: "เซียน",
}

// level returns the name of a level. In Thai it includes the command-line name.
func (s *screen) level(l ai.Level) string {
	if name := thaiLevels[l]; name != "" && s.lang == narrate.Thai {
		return name + " (" + l.String() + ")"
	}
	return l.String()
}
