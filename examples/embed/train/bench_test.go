package train

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// BenchmarkStep measures Sample plus Step per row, with a random playout on the bare engine as the baseline.
func BenchmarkStep(b *testing.B) {
	for _, rows := range []int{64, 1024, 4096} {
		b.Run(fmt.Sprint("rows=", rows), func(b *testing.B) {
			m, err := NewPresident(president.Default(4), Options{Rows: rows, Threads: 1})
			require.NoError(b, err)
			a, actions := arraysOf(m), make([]int64, rows)
			for n := 0; n < b.N; n += rows {
				m.Sample(actions)
				m.Step(context.Background(), actions, a)
			}
		})
	}
	b.Run("playout", func(b *testing.B) { Playout(president.Default(4), b.N) })
}
