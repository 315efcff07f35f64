package journal

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A lost notification is detected by the next one, or else by the periodic check.
func TestFollow_Lost(t *testing.T) {
	j, err := Open(t.Context(), connect(t, newNATS(t, 1<<40)), Options{})
	require.NoError(t, err)
	tell := func(yes bool) {
		info, err := j.stream(t.Context(), "TABLES-1")
		require.NoError(t, err)
		if info.Config.RePublish = nil; yes {
			info.Config.RePublish = j.tables(locateIn("1", "*"), "told.1.{{wildcard(1)}}").RePublish
		}
		_, err = j.js.UpdateStream(t.Context(), info.Config)
		require.NoError(t, err)
	}
	told := make(chan string, 10)
	stop, err := j.Follow(func(table string, e Entry) { told <- table[:2] + string(e.Text) })
	require.NoError(t, err)
	defer func() { require.NoError(t, stop()) }()
	say := func(n, text string) {
		_, err := j.Append(t.Context(), "1"+n+"0000000000000000000000000000000", 0, []byte(text))
		require.NoError(t, err)
	}
	hear := func(want string) {
		for got := ""; got != want; { // skip duplicates
			select {
			case got = <-told:
			case <-time.After(10 * time.Second):
				require.Fail(t, "no notification", want)
			}
		}
	}
	say("a", "heard")
	hear("1aheard")
	tell(false)
	say("b", "lost")
	tell(true)
	say("c", "heard")
	hear("1b")
	tell(false)
	say("d", "lost")
	hear("1d")
}
