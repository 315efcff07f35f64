package gametest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
)

func TestHolds_IgnoresOnlyMessageWording(t *testing.T) {
	const old = `{"error":{"code":"a","message":"old"}}`
	for now, want := range map[string]bool{
		`{"error":{"code":"a","message":"new"}}`: true,
		`{"error":{"code":"b","message":"old"}}`: false,
		`{"error":{"code":"a","message":""}}`:    false,
		`{"error":{"code":"a","message":1}}`:     false,
		`{"error":{"code":"a"}}`:                 false,
	} {
		require.Equal(t, want, gametest.Holds(old, now), now)
	}
}
