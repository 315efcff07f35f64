package seed

import (
	"hash/fnv"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestOf(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.SliceOf(rapid.Byte()).Draw(t, "text")
		var want []byte
		for _, prefix := range "ab" {
			hash := fnv.New128a()
			hash.Write(append([]byte{byte(prefix)}, text...))
			want = hash.Sum(want)
		}
		require.Equal(t, Key(want), Of(string(text)))
	})
}
