package main

// These tests pin the reports and the protocol of released versions.

import (
	"bufio"
	"fmt"
	"log"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const released = "testdata/released/"

// A saved report shows the same difference on the engine that caused it, and passes on a correct one.
func TestReleased_Reports(t *testing.T) {
	for _, c := range []struct{ release, game, bug, about string }{
		{"v1.4", "president", "lax", `{}`},
		{"v1.4", "president", "twice", withPositions},
		{"v1.4", "president", "ends", withPositions},
		{"v1.4", "president", "crash", withPositions},
		{"v1.4", "core7", "colorless", `{}`},
		{"v1.6", "core7", "never fewer grays", `{"reports":["winner"],"rules":{"fewergrays":"any"}}`},
	} {
		t.Run(c.game+" "+c.bug, func(t *testing.T) {
			t.Parallel()
			file := released + c.release + "/" + c.game + "-" + strings.ReplaceAll(c.bug, " ", "-") + ".txt"
			saved, err := os.ReadFile(file)
			require.NoError(t, err)
			status, output := compare(t, []string{"-check", file}, c.game, c.bug, c.about)
			require.Equal(t, 1, status, output)
			require.Contains(t, output, string(saved))

			status, output = compare(t, []string{"-check", file}, c.game, "", c.about)
			require.Equal(t, 0, status, output)
			require.NotContains(t, output, "repeat the run")
		})
	}
}

func TestReleased_UnreliableReport(t *testing.T) {
	status, output := compare(t, []string{"-check", released + "v1.4/president-leak.txt"}, "president", "state leak", withPositions)
	require.Equal(t, 0, status, output)
	require.Contains(t, output, "repeat the run")
}

// The command still sends every request of a transcript, and accepts the responses.
func TestReleased_Protocol(t *testing.T) {
	for _, name := range []string{"v1.4/president-lax", "v1.4/president-twice", "v1.4/core7-colorless", "v1.6/core7-opening"} {
		done := t.TempDir() + "/done"
		status, output := compare(t, []string{"-check", released + name + ".txt"}, "transcript", released+name+".jsonl", done)
		require.Equal(t, 0, status, output)
		require.FileExists(t, done, name)
	}
}

// serveTranscript is an engine that gives the recorded responses to the recorded requests, and creates the file done when
// it reaches the last. As the protocol requires, it also rejects other illegal actions.
func serveTranscript(file, done string) {
	rest := strings.Split(strings.TrimSpace(string(must(os.ReadFile(file)))), "\n")
	for requests := bufio.NewScanner(os.Stdin); requests.Scan(); {
		switch request := requests.Text(); {
		case len(rest) > 0 && request == rest[0]:
			if len(rest) == 2 {
				_ = os.WriteFile(done, nil, 0o600) // the test checks for it
			}
			fmt.Println(rest[1])
			rest = rest[2:]
		case strings.HasPrefix(request, `{"v":1,"type":"apply",`):
			fmt.Println(`{"legal":false}`)
		default:
			log.Fatalf("unexpected request %s", request)
		}
	}
}
