package president_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// TestRecords covers Record.Host.
func TestNewHost(t *testing.T) {
	h, err := president.NewHost(president.Rules{Players: 9})
	require.Nil(t, h)
	require.Equal(t, error(president.ErrPlayers), err)
	h, err = president.NewHost(president.Default(3))
	require.NoError(t, err)
	require.Equal(t, president.Record{Rules: president.Default(3)}, president.RecordOf(h))
}
