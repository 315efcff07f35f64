package presidentbot

import (
	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/president"
)

// The generic types of package ai, instantiated for President.
type (
	// Player is the interface implemented by [Bot], [Func] and custom bots.
	Player = ai.Bot[president.View, president.Observation, president.Action]
	// Func adapts a function to the [Player] interface.
	Func = ai.Func[president.View, president.Observation, president.Action]
	// Table runs a match between three to six players. Its Deal function is
	// required and typically returns State.Shuffled(random.IntN).
	Table = ai.Table[president.State, president.View, president.Action, president.Event, president.Observation]
)
