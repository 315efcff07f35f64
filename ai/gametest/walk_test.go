package gametest_test

import (
	"errors"
	"fmt"
	"runtime"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
)

// binaryTree is a game whose node n has the children 2n and 2n+1. It is deep enough for both phases of a walk.
type binaryTree struct{ node, rejected int }

const treeSize = 1 << 14

var errPlanted = errors.New("planted")

func (b binaryTree) Pending() cards.Seats {
	if 2*b.node >= treeSize {
		return 0
	}
	return cards.SeatsOf(0, 1)
}

func (binaryTree) AppendLegal(dst []int, _ cards.Seat) []int { return append(dst, 0, 1) }

func (b binaryTree) Next(a int) (binaryTree, error) {
	if b.node = 2*b.node + a; b.node == b.rejected {
		return b, errPlanted
	}
	return b, nil
}

func nodeAt(path []int) int {
	node := 1
	for _, a := range path {
		node = 2*node + a
	}
	return node
}

func TestWalkVisitsEveryNodeOnce(t *testing.T) {
	var visited [treeSize]atomic.Bool
	visited[0].Store(true)
	nodes, err := gametest.Walk(binaryTree{node: 1}, func(b binaryTree, path []int) error {
		if nodeAt(path) != b.node || !visited[b.node/2].Load() || visited[b.node].Swap(true) {
			return fmt.Errorf("node %d has the wrong path, precedes its parent or is repeated", b.node)
		}
		return nil
	})
	require.NoError(t, err)
	require.EqualValues(t, treeSize-1, nodes)
	for node := range visited {
		require.True(t, visited[node].Load(), node)
	}
}

func TestWalkSkipsSubtrees(t *testing.T) {
	for _, depth := range []int{0, 3, 12} {
		nodes, err := gametest.Walk(binaryTree{node: 1}, func(_ binaryTree, path []int) error {
			if len(path) == depth {
				return gametest.ErrSkipSubtree
			}
			return nil
		})
		require.NoError(t, err)
		require.EqualValues(t, 2<<depth-1, nodes)
	}
}

func TestWalkReportsTheFailingPath(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, workers := range []int{1, 8} {
		runtime.GOMAXPROCS(workers)
		for _, first := range []int{5, 12345} {
			var failure *gametest.WalkError[int]
			for message, fail := range map[string]func() error{
				"]: planted":     func() error { return errPlanted },
				"panic: planted": func() error { panic(errPlanted) },
				"Goexit":         func() error { runtime.Goexit(); return nil },
			} {
				nodes, err := gametest.Walk(binaryTree{node: 1}, func(b binaryTree, _ []int) error {
					if b.node >= first {
						return fail()
					}
					return nil
				})
				require.Zero(t, nodes)
				require.ErrorContains(t, err, message)
				require.ErrorAs(t, err, &failure)
				require.Equal(t, first, nodeAt(failure.Path))
			}

			_, err := gametest.Walk(binaryTree{node: 1, rejected: first}, nil)
			require.ErrorIs(t, err, errPlanted)
			require.ErrorAs(t, err, &failure)
			require.Equal(t, first, nodeAt(failure.Path))
		}
	}
}
