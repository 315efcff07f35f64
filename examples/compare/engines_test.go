package main

// This file contains the engines that the tests start as child processes.

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// withPositions is the response to about of a President engine that loads positions.
const withPositions = `{"positions":true,"reports":["turn","reversed","sees"]}`

// withExchange is the response to about of a President engine that plays a second round.
const withExchange = `{"positions":true,"rules":{"rounds":[2]}}`

// TestMain makes the test binary act as an engine if its first argument names one.
func TestMain(m *testing.M) {
	engines := map[string]func(string, string){"president": servePresident, "core7": serveCore7, "transcript": serveTranscript}
	if len(os.Args) == 4 && engines[os.Args[1]] != nil {
		engines[os.Args[1]](os.Args[2], os.Args[3])
		return
	}
	fulltest.Main(m)
}

// compare runs the command on an engine of TestMain, and returns the exit status and all output.
func compare(t *testing.T, flags []string, engine ...string) (int, string) {
	program, err := os.Executable()
	require.NoError(t, err)
	var out bytes.Buffer
	status := run(t.Context(), slices.Concat(flags, []string{"--", program}, engine), &out, &out)
	return status, out.String()
}

// request is a request for a game whose rules have the type R.
type request[R any] struct {
	Type, Position string
	Rules          R
	Action         json.RawMessage
}

// requests yields the requests on standard input.
func requests[R any](yield func(request[R]) bool) {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var r request[R]
		_ = json.Unmarshal(lines.Bytes(), &r)
		if !yield(r) {
			return
		}
	}
}

func respond(response any) { _ = json.NewEncoder(os.Stdout).Encode(response) }

// serveCore7 is an engine of CORE7 with the named bug, or a correct one if bug is empty.
func serveCore7(bug, about string) {
	var s core7.State
	for r := range requests[core7.Rules] {
		if bug == "no "+r.Type {
			respond(fields{"error": "unknown request"})
			continue
		}
		switch r.Type {
		case "about":
			respond(json.RawMessage(about))
		case "start":
			if strings.HasSuffix(bug, "fewer grays") {
				r.Rules.FewerGrays = bug == "always fewer grays"
			}
			s, _ = core7.New(r.Rules)
			respond(fields{})
		case "report":
			report := fields{"winner": nil}
			if result, over := s.Result(); over && !result.Draw() {
				report["winner"] = result.Winner
			}
			respond(report)
		case "apply":
			var a core7.Action
			err := json.Unmarshal(r.Action, &a)
			if err == nil {
				s, err = s.Next(a)
			}
			if bug == "colorless" && s.NumRounds() > 0 && bytes.Contains(r.Action, []byte(`"none"`)) {
				err = nil
			}
			respond(fields{"legal": err == nil})
			if bug == "crash after discard" && err == nil && a.Kind() == core7.KindDiscard {
				panic("broken log")
			}
		}
	}
}

// buggyPresident is an engine of President with the named bug, or a correct one if bug is empty.
type buggyPresident struct {
	bug     string
	state   president.State
	matches int
}

func servePresident(bug, about string) {
	if bug == "slow start" {
		time.Sleep(time.Hour)
	}
	e := buggyPresident{bug: bug}
	for r := range requests[president.Rules] {
		if bug == "no "+r.Type {
			respond(fields{"error": "unknown request"})
			continue
		}
		switch r.Type {
		case "about":
			respond(json.RawMessage(about))
		case "start":
			respond(e.start(r))
		case "report":
			respond(e.report())
		case "apply":
			err := e.apply(r.Action)
			respond(fields{"legal": err == nil})
			e.afterResponse(r.Action, err)
		}
	}
	e.afterInput()
}

// afterResponse runs when the engine has responded to an action.
func (e *buggyPresident) afterResponse(action []byte, err error) {
	passed := err == nil && bytes.Contains(action, []byte("pass"))
	switch {
	case e.bug == "crash after pass" && passed,
		e.bug == "crash after rejection" && err == president.ErrLeadPass,
		e.bug == "crash after empty" && bytes.Contains(action, []byte("[]")):
		panic("broken log")
	}
}

// afterInput runs when standard input is closed.
func (e *buggyPresident) afterInput() {
	switch e.bug {
	case "coverage":
		_ = os.WriteFile(os.Getenv("COVERAGE_FILE"), fmt.Append(nil, e.matches), 0o600) // the test reads it
	case "crash at end":
		panic("unexpected end of input")
	case "never exits":
		time.Sleep(time.Hour)
	}
}

func (e *buggyPresident) start(r request[president.Rules]) fields {
	if e.bug == "crash on start" {
		panic("no table")
	}
	e.matches++
	e.state, _ = president.New(r.Rules)
	if r.Position != "" {
		e.state, _ = president.ParseState(r.Position)
	}
	if e.bug == "rules" && (r.Rules.Players > 4 || r.Rules.Penalty || !r.Rules.Reenter) {
		return fields{"error": "unsupported rules"}
	}
	return fields{}
}

func (e *buggyPresident) report() any {
	s := e.state
	sees := make([]any, s.Rules().Players)
	switch e.bug {
	case "sees":
		sees[1] = fields{"debug": []any{s.Hand(0)}}
	case "card in sentence":
		sees[1] = fmt.Sprintf("Seat 0 holds %v.", s.Hand(0).Lowest())
	case "objects":
		sees[1] = cardObjects(s.Hand(0))
	case "some objects":
		sees[1] = fields{"mine": s.Hand(1), "theirs": cardObjects(s.Hand(0))}
	case "labeled objects":
		if hand := s.Hand(1); hand != 0 {
			sees[1] = []fields{{"suit": hand.Lowest().Suit().String(), "id": hand.Lowest()}, {"suit": nil}}
		}
	case "numbers":
		top, _ := s.Top()
		sees[1] = fields{"top": top, "hands": []uint64{uint64(s.Hand(0)), uint64(s.Hand(1))}}
	case "late error":
		if s.Places().Len() > 0 {
			return fields{"error": "empty hand"}
		}
	case "error for three":
		if s.Rules().Players == 3 {
			return fields{"error": "no fourth seat"}
		}
	case "views":
		for seat := range sees {
			sees[seat] = []any{s.View(cards.Seat(seat)), "th", "As you know, after a pair of 6s, 3c4d-5h is the table of " + s.Rules().String()}
		}
	case "english ranks":
		var hands, legal []any
		for seat := range cards.Seat(len(sees)) {
			hands, legal = append(hands, s.Hand(seat)), append(legal, s.AppendLegal(nil, seat))
		}
		text := string(must(json.Marshal(fields{"hands": hands, "legal": legal})))
		return json.RawMessage(strings.NewReplacer("V", "J", "D", "Q", "R", "K").Replace(text))
	}
	return fields{"turn": int(s.Turn()), "reversed": s.Reversed() != (e.bug == "state leak" && e.matches > 1), "sees": sees}
}

func cardObjects(set cards.Set) (list []fields) {
	for card := range set.All() {
		list = append(list, fields{"rank": card.Rank().String(), "suit": card.Suit().String()})
	}
	return list
}

func (e *buggyPresident) apply(action []byte) error {
	var unvalidated struct{ Cards []cards.Card }
	_ = json.Unmarshal(action, &unvalidated)
	list := unvalidated.Cards
	repeats := len(list) > 1 && list[0] == list[1]
	empty := bytes.Contains(action, []byte("[]"))
	switch {
	case e.bug == "empty" && empty, e.bug == "empty return" && empty && e.state.Phase() == president.Returning:
		return nil
	case e.bug == "crash on empty" && empty, e.bug == "crash on twice" && repeats:
		panic("bad set")
	case e.bug == "changed by twice" && repeats:
		e.move()
	case e.bug == "twice" && repeats:
		action = bytes.Replace(action, []byte(`"`+list[0].String()+`",`), nil, 1)
	}
	var a president.Action
	err := json.Unmarshal(action, &a)
	if err == nil {
		e.state, err = e.state.Next(a)
	}
	switch {
	// This bug compares the ranks of the first and last cards only.
	case e.bug == "ends" && err == president.ErrMixed && list[0].Rank() == list[len(list)-1].Rank():
		return nil
	case e.bug == "late hang" && err == nil && e.state.Places().Len() > 0: // after many probes, which only a strict engine gets
		time.Sleep(time.Hour)
	case e.bug == "rejects deal" && a.Kind() == president.KindDeal && a.Seat() == 1:
		return president.ErrSeat
	case err == president.ErrLeadPass:
		return e.leaderPasses()
	}
	return err
}

func (e *buggyPresident) leaderPasses() error {
	fmt.Fprintln(os.Stderr, "the leader passes")
	switch e.bug {
	case "crash":
		os.Exit(3)
	case "hang":
		time.Sleep(time.Hour)
	case "stray output":
		fmt.Println("debug")
	case "lax":
		return nil
	case "changed by rejection":
		e.move()
	}
	return president.ErrLeadPass
}

// move applies some legal action.
func (e *buggyPresident) move() {
	e.state, _ = e.state.Next(e.state.AppendLegal(nil, e.state.Pending().First())[0])
}
