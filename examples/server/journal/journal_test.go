package journal

import (
	"os"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

// Reads and notifications both mark a late entry.
func TestLate(t *testing.T) {
	nc, stop, err := Start(Node{Name: t.Name(), Dir: t.TempDir()})
	require.NoError(t, err)
	defer stop()
	j, err := Open(t.Context(), nc, Options{Replicas: 1, Most: -1})
	require.NoError(t, err)
	notifications := make(chan Entry, 10)
	_, err = j.Follow(func(_ string, e Entry) { notifications <- e })
	require.NoError(t, err)

	first, err := j.Append(t.Context(), "a", 0, []byte("first"))
	require.NoError(t, err)
	_, err = j.Append(t.Context(), "a", 0, []byte("refused"))
	require.ErrorIs(t, err, ErrMoved)
	second, err := j.Append(t.Context(), "a", first, []byte("second"))
	require.NoError(t, err)
	// NATS accepts a late entry only by mistake, so force one by checking another table's sequence.
	ack, err := j.js.Publish(t.Context(), "table.a", []byte("late"), jetstream.WithExpectLastSequenceForSubject(0, "table.b"))
	require.NoError(t, err)
	last, err := j.Append(t.Context(), "a", ack.Sequence, []byte("last"))
	require.NoError(t, err)

	want := []Entry{
		{first, 0, false, []byte("first")}, {second, first, false, []byte("second")},
		{ack.Sequence, second, true, []byte("late")}, {last, ack.Sequence, false, []byte("last")},
	}
	for after, want := range map[uint64][]Entry{0: want, first: want[1:], last: nil} {
		var got []Entry
		require.NoError(t, j.Read(t.Context(), "a", after, func(e Entry) { got = append(got, e) }))
		require.Equal(t, want, got)
	}
	for _, e := range want {
		select {
		case got := <-notifications:
			require.Equal(t, e, got)
		case <-time.After(10 * time.Second):
			require.Fail(t, "no notification", "%s", e.Text)
		}
	}
}

func TestMain(m *testing.M) {
	watchInterval = 200 * time.Millisecond
	os.Exit(m.Run())
}
