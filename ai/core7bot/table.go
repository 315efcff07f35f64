package core7bot

import (
	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/core7"
)

// The generic types of package ai, instantiated for CORE7.
type (
	// Player is the interface implemented by [Bot], [Func] and custom bots.
	Player = ai.Bot[core7.View, core7.Observation, core7.Action]
	// Func adapts a function to the [Player] interface.
	Func = ai.Func[core7.View, core7.Observation, core7.Action]
	// Table runs a match between two players.
	Table = ai.Table[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]
)
