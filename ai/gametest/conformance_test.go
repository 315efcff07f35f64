package gametest_test

// This file generates testdata/conformance/extended/loading.json of both games. They share their record formats, so one
// list of cases serves both. The format is described in core7/testdata/conformance/extended/README.md.

import (
	"encoding"
	"encoding/hex"
	"encoding/json"
	"flag"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

var update = flag.Bool("update", false, "rewrite the conformance vectors")

// loadVector is a stored record and the result of loading it.
type loadVector struct {
	Name    string   `json:"name"`
	Clauses []string `json:"clauses"`
	Why     string   `json:"why"`
	Format  string   `json:"format"`
	Input   string   `json:"input"`
	Fill    int      `json:"fill,omitzero"`
	Fault   struct {
		Code   cards.Code `json:"code"`
		Offset *int       `json:"offset,omitzero"`
	} `json:"fault,omitzero"`
	Record      any            `json:"record,omitzero"`
	Text        string         `json:"text,omitzero"`
	Binary      string         `json:"binary,omitzero"`
	Broken      *int           `json:"broken,omitzero"`
	Match       *loadedMatch   `json:"match,omitzero"`
	Rejects     any            `json:"rejects,omitzero"`
	Transcripts map[string]any `json:"transcripts,omitzero"`

	want cards.Code // a parse error code or one of the outcomes below
}

// The outcomes of an input that parses.
const (
	parses cards.Code = "(parses)" // the vector does not replay it
	loads  cards.Code = "(loads)"
	breaks cards.Code = "(breaks)" // the replay fails
)

type loadedMatch struct {
	Notation string      `json:"notation"`
	Pending  cards.Seats `json:"pending"`
	Observed int         `json:"observed"`
	Made     []int       `json:"made"`
}

type notated[S, V, A, E any] interface {
	game.State[S, V, A, E]
	Notation() string
}

type storedRecord[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O, T any] interface {
	Notation() string
	MarshalBinary() ([]byte, error)
	Host() (*game.Host[S, V, A, E, O], error)
	For(cards.Seat) (T, error)
}

// checkLoading fills in the engine's results and compares them with the game's file. next returns an action to try in
// a terminated match, a legal one if the position has any.
func checkLoading[R storedRecord[S, V, A, E, O, T], S notated[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O, T any](
	t *testing.T, name string, parse func(string) (R, error), next func(S) A, vectors []loadVector,
) {
	for i := range vectors {
		v := &vectors[i]
		t.Run(v.Name, func(t *testing.T) {
			record, err := decodeRecord(v, parse)
			if err != nil {
				var parseErr *cards.ParseError
				require.ErrorAs(t, err, &parseErr)
				require.Equal(t, v.want, parseErr.Code, err)
				if v.Fault.Code = parseErr.Code; v.Format != "binary" {
					v.Fault.Offset = &parseErr.Offset
				}
				return
			}
			if v.Fill == 0 {
				v.Record, v.Text, v.Binary = record, record.Notation(), binaryOf(t, record)
				again, err := decodeRecord(&loadVector{Format: "binary", Input: v.Binary}, parse)
				require.NoError(t, err)
				require.Equal(t, v.Text, again.Notation())
			}
			if v.want == parses {
				return
			}
			h, err := record.Host()
			if err != nil {
				require.Equal(t, v.want, breaks, err)
				v.Broken = new(len(h.Actions()))
				return
			}
			require.Equal(t, v.want, loads)
			v.Match = &loadedMatch{Notation: h.State().Notation(), Pending: h.Pending(), Observed: h.Observed()}
			for seat := range cards.Seat(h.Players()) {
				v.Match.Made = append(v.Match.Made, h.Made(seat))
			}
			if h.Tags().Termination.Cause != "" {
				a := next(h.State())
				_, err := h.Apply(a)
				require.ErrorIs(t, err, game.ErrEnded)
				v.Rejects = a
			}
			v.Transcripts = map[string]any{}
			for seat := cards.Spectator; int(seat) < h.Players(); seat++ {
				v.Transcripts[strconv.Itoa(int(seat))], err = record.For(seat)
				require.NoError(t, err)
			}
		})
	}
	require.False(t, t.Failed())
	file := gametest.Conformance[S, V, A, E, O]{Name: name}
	gametest.Golden(t, "../../"+name+"/testdata/conformance/extended/loading.json", file.Document(t, "loads", vectors, 4), *update)
}

func decodeRecord[R any](v *loadVector, parse func(string) (R, error)) (record R, err error) {
	input := v.Input
	if v.Fill > 0 {
		input = strings.ReplaceAll(input, "@", strings.Repeat("é", v.Fill))
	}
	switch v.Format {
	case "text":
		return parse(input)
	case "json":
		err = any(&record).(json.Unmarshaler).UnmarshalJSON([]byte(input))
	case "binary":
		var data []byte
		if data, err = hex.DecodeString(input); err == nil {
			err = any(&record).(encoding.BinaryUnmarshaler).UnmarshalBinary(data)
		}
	}
	return record, err
}

func TestConformanceLoadingCore7(t *testing.T) {
	next := func(s core7.State) core7.Action { return s.View(1).AppendLegal(s.View(0).AppendLegal(nil))[0] }
	c := loadCases{game: "core7", revision: core7.Revision, rules: core7.Rules{}, seats: core7.NumSeats}
	start := "core7/1 RGB RGGBBX/RRGBX G/- RG:B"
	c.shared(start, "core7/1 RGB XXXX/XX -/- RG:B,RG:B,RG", core7.Lock(1, core7.Red), core7.Discard(0, core7.Gray))
	c.startsAt(cards.CodeState, "start with other rules", "The rules must equal the record's.", "core7/1 RBG -/- -/- -")
	c.startsAt(cards.CodeState, "impossible start", "A card is missing.", strings.Replace(start, "BBX", "BB", 1))
	c.text(loads, "whole match", "The binary form keeps the tags and the order of simultaneous actions.",
		fragment{text: `[Seat0 "Zoë"] [Seat1 ""] [Date "2026"] [Status "finished"] [Seed "7"]`},
		moves("1:choose=GGGBBXX 0:choose=RRRXXXX 0:lock=R 1:lock=G 1:discard=B 1:lock=G 0:lock=R 1:discard=X 1:lock=G 0:lock=R"))
	empty := func(revision, rules string) string {
		return withChecksum("\xf8" + literal(c.game) + "\x01" + literal(revision) + literal(rules) + "\x00\x00\x00")
	}
	const why = "A record names the oldest revision that can express its rules."
	c.add(loads, "1.1.0 with fewergrays", why, "binary", empty("1.1.0", "RGB,fewergrays"))
	c.add(cards.CodeVersion, "1.0.0 with fewergrays", why, "binary", empty("1.0.0", "RGB,fewergrays"))
	c.add(cards.CodeVersion, "1.1.0 without fewergrays", why, "binary", empty("1.1.0", "RGB"))
	checkLoading(t, c.game, core7.ParseRecord, next, c.vectors)
}

func TestConformanceLoadingPresident(t *testing.T) {
	rules, err := president.ParseRules("3x2+last")
	require.NoError(t, err)
	states, actions := playPresident(t, rules)
	between := 3
	for !states[between].Pending().Has(cards.Chance) {
		between++
	}
	c := loadCases{game: "president", revision: president.Revision, rules: rules, seats: rules.Players}
	start := states[4].Notation()
	c.shared(start, states[len(actions)].Notation(), actions[4], actions[5])
	c.startsAt(cards.CodeState, "start with other rules", "The rules must equal the record's.", strings.Replace(start, "3x2", "3x3", 1))
	c.startsAt(cards.CodeState, "impossible start", "No round has been scored yet.", strings.Replace(start, "0/0/0", "3/2/1", 1))
	c.startsAt(loads, "start during a deal", "The remaining hands are dealt.", states[1].Notation(), actions[1], actions[2])
	c.startsAt(loads, "start during an exchange", "Only the partners see the cards.", states[between+3].Notation(), actions[between+3])
	c.both(loads, "early end", "The match is shortened to the rounds played, and every seat observes its result.",
		startAt(states[between-1].Notation()), moves(actions[between-1]), early)
	c.both(breaks, "early end during a deal", "The next round has begun.", startAt(states[between+1].Notation()), early)
	c.both(loads, "resignation between rounds", "Even a deal is rejected.", startAt(states[between].Notation()), stop("resigned", 2))
	for _, text := range []string{"4x2+last", "6x2-president,opener=3c,reenter,equal=skips,enders=82,penalty,exchange=one"} {
		record := president.Record{Tags: cards.Tags{Event: "Cup", Finished: true}}
		record.Rules, err = president.ParseRules(text)
		require.NoError(t, err)
		_, record.Actions = playPresident(t, record.Rules)
		c.add(parses, "whole match of "+text, "Deals, plays and returns are range coded.", "binary", binaryOf(t, record))
	}
	checkLoading(t, c.game, president.ParseRecord, nextPresident, c.vectors)
}

// nextPresident chooses an action deterministically. It returns a pass if the match is over.
func nextPresident(s president.State) president.Action {
	for seat := range s.Pending().All() {
		if seat == cards.Chance {
			return s.Shuffled(func(n int) int { return 7919 % n })[0]
		}
		legal := s.View(seat).AppendLegal(nil)
		return legal[len(legal)/3]
	}
	return president.Pass(0)
}

// playPresident plays a whole match. states[i] is the position before actions[i].
func playPresident(t *testing.T, rules president.Rules) (states []president.State, actions []president.Action) {
	s, err := president.New(rules)
	for err == nil && s.Pending() != 0 {
		a := nextPresident(s)
		states, actions = append(states, s), append(actions, a)
		s, err = s.Next(a)
	}
	require.NoError(t, err)
	return append(states, s), actions
}
