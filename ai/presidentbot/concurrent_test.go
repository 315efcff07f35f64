package presidentbot_test

import (
	"errors"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
)

// Goroutines may share a Bot whose pick function is safe for concurrent use. This test is meant for the race detector.
func TestConcurrentUse(t *testing.T) {
	var positions []position
	forEachPosition(t, 1, 2, func(m position) { positions = append(positions, m) })
	for _, level := range ai.Levels() {
		b, err := presidentbot.NewWith(level, func(n int) int { return n / 2 }, presidentbot.Budget{Worlds: 3, Nodes: 200})
		require.NoError(t, err)
		var users sync.WaitGroup
		for range 3 {
			users.Go(func() {
				for i := 0; i < len(positions); i += 1 + len(positions)/8 {
					m := positions[i]
					view := m.state.View(m.seat)
					a, chooseErr := b.Choose(background, view, m.past)
					_, assessErr := b.Assess(background, view, m.past)
					assert.NoError(t, errors.Join(chooseErr, assessErr, view.Check(a)), level)
				}
			})
		}
		users.Wait()
	}
}
