package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/core7"
)

func TestCompare(t *testing.T) {
	sampledBugs := []string{"", "lax", "changed by rejection", "rejects deal", "twice", "sees", "state leak", "crash", "slow start", "never exits"}
	for _, c := range []struct {
		bug, about, flags string
		status            int
		want              string
	}{
		{"", `{}`, "", 0, `No difference in legality \(-n 2 -seed 1\)`},
		{"rules", `{"rules":{"players":[3,4],"reenter":[true],"equal":"any","enders":[[],["8"]],"opener":["seat0","3c"]}}`, "-n 8", 0, "No difference"},
		{"rules", `{"rules":"any"}`, "", 1, "unsupported rules"},
		{"lax", withPositions, "", 1, `^compare: found a difference; minimizing it\n.* -ignore leader_passes\nThe engine's last lines(?s).*Apply\(\d:pass\) = true, want false \(P7\)`},
		{"lax", withPositions, "-ignore leader_passes", 0, "No difference in legality, turn"},
		{"lax", withPositions, "-ignore p7", 0, "No difference"},
		{"changed by rejection", withPositions, "", 1, `changed by rejecting \d:pass`},
		{"changed by rejection", `{}`, "", 1, `changed by rejecting \d:pass`},
		{"rejects deal", withPositions, "", 1, `Apply\(1:deal=\w+\) = false, want true`},
		{"twice", withPositions, "", 1, `-ignore card_twice\n(?s).*Apply\(\d:play=\w+ with its first card twice\) = true`},
		{"twice", withPositions, "-ignore card_twice", 0, "No difference"},
		{"ends", withPositions, "", 1, `-ignore mixed_ranks\n(?s).*Apply\(\d:play=\w+ with its last card second\) = true, want false \(P7\)`},
		{"ends", withPositions, "-ignore mixed_ranks", 0, "No difference"},
		{"sees", withPositions, "", 1, `Sees\(1\) = a set with`},
		{"card in sentence", withPositions, "", 1, `Sees\(1\) = a set with`},
		{"views", `{"rules":{"opener":["3c"],"rounds":[2]},"reports":["sees"]}`, "", 0, "^No difference in legality, sees "},
		{"objects", withPositions, "", 0, `no card was recognized in sees.*\nNo difference in legality, turn, reversed \(`},
		{"some objects", withPositions, "", 0, `cards as objects.*\nNo difference in legality, turn, reversed \(`},
		{"numbers", withPositions, "", 0, `own hand.*\nNo difference in legality, turn, reversed \(`},
		{"labeled objects", withPositions, "", 0, "^No difference in legality, turn, reversed, sees "},
		{"english ranks", `{"reports":["hands","legal"]}`, "", 0, "No difference"},
		{"state leak", withPositions, "", 1, "may not reproduce"},
		{"crash", withPositions, "", 1, `\| the leader passes\nApply\(\d:pass\): the engine ended \(exit status 3\)`},
		{"hang", withPositions, "-timeout 3s", 1, `\| the leader passes\nApply\(\d:pass\): it did not return within 3s`},
		{"late hang", `{"strict":true}`, "-timeout 3s", 1, `it did not return within 3s`},
		{"empty", `{}`, "", 1, `-ignore no_cards\n(?s).*Apply\(\d:play=-\) = true, want false \(P7\)`},
		{"empty", `{}`, "-ignore no_cards", 0, "No difference"},
		{"crash on empty", withPositions, "", 1, `panic: bad set(?s).*\nApply\(\d:play=-\): the engine ended .* instead of responding`},
		{"crash on empty", withPositions, "-ignore no_cards", 0, "No difference"},
		{"empty return", withExchange, "", 1, `-ignore return_size\n(?s).*Apply\(\d:return=-\) = true, want false \(P24\)`},
		{"empty return", withExchange, "-ignore return_size", 0, "No difference"},
		{"empty return", withExchange, "-ignore no_cards", 0, "No difference"},
		{"crash on twice", withPositions, "", 1, `\nApply\(\d:play=\w+ with its first card twice\): the engine ended`},
		{"changed by twice", withPositions, "", 1, `changed by rejecting \d:play=\w+ with its first card twice`},
		{"crash after pass", withPositions, "", 1, `panic: broken log(?s).*\nApply\(\d:pass\): the engine ended .* after responding to apply\nBefore \d:pass`},
		{"crash after rejection", `{}`, "", 1, `panic: broken log(?s).*\nApply\(\d:pass\): the engine ended .* after responding to apply\nBefore \d:pass`},
		{"crash after empty", `{}`, "", 1, `panic: broken log(?s).*\nApply\(\d:play=-\): the engine ended .* after responding to apply\nBefore`},
		{"crash at end", `{}`, "", 0, `unexpected end of input(?s).*after its input was closed\nNo difference`},
		{"crash at end", `{}`, "-check " + released + "v1.4/president-lax.txt", 0, "No difference"},
		{"never exits", `{}`, "-timeout 3s", 0, `killed.*\nNo difference`},
		{"slow start", `{}`, "-timeout 100ms", 2, "flush standard output.* -timeout"},
		{"", `{"reports":["position"]}`, "-check " + released + "v1.4/president-lax.txt", 2, "lacks the field position"},
		{"late error", withPositions, "", 1, `report with the error "empty hand"`},
		{"error for three", `{"rules":{"players":"any"},"reports":["turn"]}`, "-n 20", 1, `report with the error "no fourth seat"`},
		{"stray output", withPositions, "", 1, `Apply\(\d:pass\): the engine printed "debug"`},
		{"", `[]`, "", 2, "instead of a JSON object"},
		{"", `{"reports":["position"]}`, "", 2, "lacks the field position"},
		{"", `{"v":2}`, "", 2, "version 2"},
		{"", `{"report":[]}`, "", 2, `unknown field "report"`},
		{"", `{"reports":["hand"]}`, "", 2, `reports "hand", but president has only`},
		{"", `{"rules":{"jokers":"any"}}`, "", 2, "rules.jokers"},
		{"", `{"rules":{"players":[7]}}`, "", 2, "rules.players"},
		{"", `{}`, "-ignore typo", 2, `unknown -ignore "typo"`},
		{"", `{}`, "-check missing.txt", 2, "missing.txt"},
	} {
		t.Run(c.bug+" "+c.flags, func(t *testing.T) {
			if !slices.Contains(sampledBugs, c.bug) {
				fulltest.Only(t)
			}
			t.Parallel()
			flags := strings.Fields("-n 2 " + c.flags)
			status, report := compare(t, flags, "president", c.bug, c.about)
			require.Equal(t, c.status, status, report)
			require.Regexp(t, c.want, report)
			require.Equal(t, strings.Contains(c.want, "-ignore"), strings.Contains(report, "-ignore"), report)
			if status == 1 && !strings.HasSuffix(c.bug, "hang") { // a saved report fails again, unless it says that it may not
				saved := filepath.Join(t.TempDir(), "report.txt")
				require.NoError(t, os.WriteFile(saved, []byte(report), 0o600))
				status, again := compare(t, append(flags, "-check", saved), "president", c.bug, c.about)
				require.Equal(t, strings.Contains(report, "may not reproduce"), status == 0, "%s\n%s", report, again)
				require.Equal(t, status == 0, strings.Contains(again, "repeat the run"), again)
				require.NotEqual(t, 2, status, again)
			}
		})
	}
}

func TestCompare_Core7CrashAfterResponse(t *testing.T) {
	fulltest.Only(t)
	t.Parallel()
	status, report := compare(t, []string{"-game", "core7"}, "core7", "crash after discard", `{}`)
	require.Equal(t, 1, status, report)
	require.Regexp(t, `panic: broken log(?s).*\nApply\(\d:discard=\w\): the engine ended .* after responding to apply\nBefore`, report)
}

// An adapter that does not implement a request is a mistake in the setup, also with -check.
func TestCompare_UnimplementedRequest(t *testing.T) {
	t.Parallel()
	for game, saved := range map[string]string{"president": "president-lax.txt", "core7": "core7-colorless.txt"} {
		for request, about := range map[string]string{"apply": `{}`, "report": `{"reports":["hands"]}`} {
			for _, flags := range [][]string{{"-game", game}, {"-check", released + "v1.4/" + saved}} {
				status, output := compare(t, flags, game, "no "+request, about)
				require.Equal(t, 2, status, output)
				require.Regexp(t, `^compare: .*responded to `+request+` with the error "unknown request"\n$`, output)
			}
		}
	}
}

// The report of a crash before the first action has a record without actions.
func TestCompare_CheckEmptyRecord(t *testing.T) {
	fulltest.Only(t)
	t.Parallel()
	_, report := compare(t, nil, "president", "crash on start", `{}`)
	saved := filepath.Join(t.TempDir(), "report.txt")
	require.NoError(t, os.WriteFile(saved, []byte(report), 0o600))
	for bug, want := range map[string]int{"crash on start": 1, "": 0} {
		status, output := compare(t, []string{"-check", saved}, "president", bug, `{}`)
		require.Equal(t, want, status, output)
		require.NotContains(t, output, "deal=")
	}
}

// The process that played the matches ends normally, so that a coverage tool can write its results.
func TestCompare_ClosesInput(t *testing.T) {
	for _, flags := range [][]string{{"-n", "1"}, {"-check", released + "v1.4/president-lax.txt"}} {
		file := filepath.Join(t.TempDir(), "coverage")
		t.Setenv("COVERAGE_FILE", file)
		status, output := compare(t, flags, "president", "coverage", `{}`)
		require.Equal(t, 0, status, output)
		matches, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NotEqual(t, "0", string(matches))
	}
}

// A saved report may contain the output of go run, and any log of the engine.
func TestCompare_CheckIgnoresOtherOutput(t *testing.T) {
	_, report := compare(t, nil, "president", "lax", withPositions)
	for _, text := range []string{
		report + "exit status 1\n",
		strings.ReplaceAll(report+"exit status 1\n", "\n", "\r\n"),
		"  | this may not reproduce at the end of this record:\n" + report,
	} {
		saved := filepath.Join(t.TempDir(), "report.txt")
		require.NoError(t, os.WriteFile(saved, []byte(text), 0o600))
		status, output := compare(t, []string{"-check", saved}, "president", "lax", withPositions)
		require.Equal(t, 1, status, output)
		status, output = compare(t, []string{"-check", saved}, "president", "", withPositions)
		require.Equal(t, 0, status, output)
		require.NotContains(t, output, "repeat the run")
	}
}

// cancelOnWrite cancels a context when the command reports progress.
type cancelOnWrite func()

func (cancel cancelOnWrite) Write(text []byte) (int, error) {
	cancel()
	return len(text), nil
}

func TestCompare_CheckReadsGame(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	saved := filepath.Join(t.TempDir(), "report.txt")
	require.NoError(t, os.WriteFile(saved, []byte(core7.Record{Rules: core7.Default()}.Notation()), 0o600))
	var report bytes.Buffer
	require.Equal(t, 2, run(t.Context(), []string{"-check", saved, "--", program, "president", "", `{"reports":["turn"]}`}, &report, &report))
	require.Contains(t, report.String(), "but core7 has only")
}

func TestCompare_InterruptKeepsFinding(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	engine := []string{"--", program, "president", "lax", "{}"}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var record, report bytes.Buffer
	require.Equal(t, 1, run(ctx, engine, &record, cancelOnWrite(cancel)))
	require.Regexp(t, `Apply\(\d:pass\) = true, want false \(P7\)`, record.String())
	saved := filepath.Join(t.TempDir(), "report.txt")
	require.NoError(t, os.WriteFile(saved, record.Bytes(), 0o600))
	require.Equal(t, 1, run(t.Context(), append([]string{"-check", saved}, engine...), &report, &report))
	require.Contains(t, report.String(), "(P7)")
}
