package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// TestMain makes the test binary act as an engine if its first argument is "engine".
func TestMain(m *testing.M) {
	if len(os.Args) == 4 && os.Args[1] == "engine" {
		serve(os.Args[2], os.Args[3])
		return
	}
	m.Run()
}

// serve is an engine with a fault.
func serve(fault, about string) {
	var s president.State
	matches := 0
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request struct {
			Type, Position string
			Rules          president.Rules
			Action         json.RawMessage
		}
		_ = json.Unmarshal(lines.Bytes(), &request)
		var response any
		switch request.Type {
		case "about":
			response = json.RawMessage(about)
		case "start":
			if s, _ = president.New(request.Rules); request.Position != "" {
				s, _ = president.ParseState(request.Position)
			}
			matches, response = matches+1, struct{}{}
			if fault == "rules" && (request.Rules.Players > 4 || request.Rules.Penalty || !request.Rules.Reenter) {
				response = map[string]string{"error": "unsupported rules"}
			}
		case "report":
			sees := slices.Repeat([]any{nil}, s.Rules().Players)
			switch fault {
			case "sees":
				sees[1] = map[string]any{"debug": []any{s.Hand(0)}}
			case "sentence":
				sees[1] = fmt.Sprintf("Seat 0 holds %v.", s.Hand(0).Lowest())
			case "views":
				for seat := range sees {
					sees[seat] = []any{s.View(cards.Seat(seat)), "As you know, after a pair of 6s, 3c4d-5h is the table of " + s.Rules().String()}
				}
			}
			response = map[string]any{"turn": int(s.Turn()), "reversed": s.Reversed() != (fault == "leak" && matches > 1), "sees": sees}
			if fault == "english" {
				var hands, legal []any
				for seat := range cards.Seat(len(sees)) {
					hands, legal = append(hands, s.Hand(seat)), append(legal, s.AppendLegal(nil, seat))
				}
				text := string(must(json.Marshal(fields{"hands": hands, "legal": legal})))
				response = json.RawMessage(strings.NewReplacer("V", "J", "D", "Q", "R", "K").Replace(text))
			}
		case "apply":
			var loose struct{ Cards []cards.Card }
			var a president.Action
			err := json.Unmarshal(request.Action, &a)
			if _ = json.Unmarshal(request.Action, &loose); fault == "twice" && len(loose.Cards) > 1 && loose.Cards[0] == loose.Cards[1] {
				err = json.Unmarshal(bytes.Replace(request.Action, []byte(`"`+loose.Cards[0].String()+`",`), nil, 1), &a)
			}
			if err == nil {
				s, err = s.Next(a)
			}
			if n := len(loose.Cards); fault == "ends" && err == president.ErrMixed && loose.Cards[0].Rank() == loose.Cards[n-1].Rank() {
				err = nil
			}
			if fault == "late hang" && err == nil && s.Places().Len() > 0 { // after many probes, which only a strict engine gets
				time.Sleep(time.Hour)
			}
			if fault == "refuses" && a.Kind() == president.KindDeal && a.Seat() == 1 {
				err = president.ErrSeat
			}
			if err == president.ErrLeadPass {
				fmt.Fprintln(os.Stderr, "the leader passes")
				switch fault {
				case "crash":
					os.Exit(3)
				case "hang":
					time.Sleep(time.Hour)
				case "stray":
					fmt.Println("debug")
				case "lax":
					err = nil
				case "changed":
					s, _ = s.Next(s.AppendLegal(nil, s.Turn())[0])
				}
			}
			response = map[string]bool{"legal": err == nil}
		}
		_ = json.NewEncoder(os.Stdout).Encode(response)
	}
}

func TestCompare(t *testing.T) {
	const all = `{"positions":true,"reports":["turn","reversed","sees"]}`
	program, err := os.Executable()
	require.NoError(t, err)
	for _, c := range []struct {
		fault, about, flags string
		status              int
		want                string
	}{
		{"", `{}`, "", 0, `No difference in legality \(-n 2 -seed 1\)`},
		{"rules", `{"rules":{"players":[3,4],"reenter":[true],"equal":"any","enders":[[],["8"]],"opener":["seat0","3c"]}}`, "-n 8", 0, "No difference"},
		{"rules", `{"rules":"any"}`, "", 1, "unsupported rules"},
		{"lax", all, "", 1, `^compare: found a difference; minimizing it\n.* -ignore leader_passes\nThe engine's last lines(?s).*Apply\(\d:pass\) = true, want false \(P7\)`},
		{"lax", all, "-ignore leader_passes", 0, "No difference in legality, turn"},
		{"lax", all, "-ignore p7", 0, "No difference"},
		{"changed", all, "", 1, `changed by rejecting \d:pass`},
		{"changed", `{}`, "", 1, `changed by rejecting \d:pass`},
		{"refuses", all, "", 1, `Apply\(1:deal=\w+\) = false, want true`},
		{"twice", all, "", 1, `-ignore card_twice\n(?s).*Apply\(\d:play=\w+ with its first card twice\) = true`},
		{"twice", all, "-ignore card_twice", 0, "No difference"},
		{"ends", all, "", 1, `-ignore mixed_ranks\n(?s).*Apply\(\d:play=\w+ with its last card second\) = true, want false \(P7\)`},
		{"ends", all, "-ignore mixed_ranks", 0, "No difference"},
		{"sees", all, "", 1, `Sees\(1\) = a set with`},
		{"sentence", all, "", 1, `Sees\(1\) = a set with`},
		{"views", `{"rules":{"opener":["3c"],"rounds":[2]},"reports":["sees"]}`, "", 0, "No difference"},
		{"english", `{"reports":["hands","legal"]}`, "", 0, "No difference"},
		{"leak", all, "", 1, "may not reproduce"},
		{"crash", all, "", 1, `\| the leader passes\nApply\(\d:pass\): the engine ended \(exit status 3\)`},
		{"hang", all, "-timeout 3s", 1, `\| the leader passes\nApply\(\d:pass\): it did not return within 3s`},
		{"late hang", `{"strict":true}`, "-timeout 3s", 1, `it did not return within 3s`},
		{"stray", all, "", 1, `Apply\(\d:pass\): the engine printed "debug"`},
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
		t.Run(c.fault+" "+c.flags, func(t *testing.T) {
			t.Parallel()
			compare := func(flags ...string) (int, string) {
				var out bytes.Buffer
				args := slices.Concat([]string{"-n", "2"}, strings.Fields(c.flags), flags, []string{"--", program, "engine", c.fault, c.about})
				return run(t.Context(), args, &out, &out), out.String()
			}
			status, report := compare()
			require.Equal(t, c.status, status, report)
			require.Regexp(t, c.want, report)
			require.Equal(t, strings.Contains(c.want, "-ignore"), strings.Contains(report, "-ignore"), report)
			if status == 1 && !strings.HasSuffix(c.fault, "hang") { // a saved report fails again, unless it says that it may not
				saved := filepath.Join(t.TempDir(), "report.txt")
				require.NoError(t, os.WriteFile(saved, []byte(report), 0o600))
				status, again := compare("-check", saved)
				require.Equal(t, strings.Contains(report, "may not reproduce"), status == 0, "%s\n%s", report, again)
				require.Equal(t, status == 0, strings.Contains(again, "repeat the run"), again)
				require.NotEqual(t, 2, status, again)
			}
		})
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
	require.Equal(t, 2, run(t.Context(), []string{"-check", saved, "--", program, "engine", "", `{"reports":["turn"]}`}, &report, &report))
	require.Contains(t, report.String(), "but core7 has only")
}

func TestCompare_InterruptKeepsFinding(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	engine := []string{"--", program, "engine", "lax", "{}"}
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
