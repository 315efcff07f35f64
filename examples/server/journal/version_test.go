package journal

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMinimumNATS(t *testing.T) {
	for version, refused := range map[string]bool{
		"2.9.25": true, "2.10.29": true, "2.11.6": true, "2.11.7": false, "2.11.10": false, "2.12.0-RC.1": false, "3.0.0": false, "": false,
	} {
		require.Equal(t, refused, older(version, minimumNATS), version)
	}
}
