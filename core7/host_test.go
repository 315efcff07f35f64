package core7_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
)

// TestRecords covers Record.Host.
func TestNewHost(t *testing.T) {
	h, err := core7.NewHost(core7.Rules{Cycle: 9})
	require.Nil(t, h)
	require.Equal(t, error(core7.ErrCycle), err)
	h, err = core7.NewHost(core7.Default())
	require.NoError(t, err)
	require.Equal(t, core7.Record{}, core7.RecordOf(h))
}
