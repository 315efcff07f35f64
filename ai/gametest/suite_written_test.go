package gametest_test

import (
	"slices"
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

func testEncodingBugs(t *testing.T) {
	valid, invalid := core7.Lock(0, core7.Red), core7.Action{}
	checkVerdicts(t, []verdictCase{
		{"a valid value", "", func(t gametest.T) { gametest.RoundTrip(t, valid, true) }},
		{"an invalid value", "", func(t gametest.T) { gametest.RoundTrip(t, invalid, false) }},
		{"an unexpected success", "must not be encoded", func(t gametest.T) { gametest.RoundTrip(t, valid, false) }},
		{"an unexpected error", "does not round-trip", func(t gametest.T) { gametest.RoundTrip(t, invalid, true) }},
		{"a lost field", "does not round-trip", func(t gametest.T) { gametest.RoundTrip(t, lossyAction{valid, 1}, true) }},
		{"an overwritten prefix", "AppendText must keep", func(t gametest.T) { gametest.RoundTrip(t, overwritingAction{valid}, true) }},

		{"ordinary names", "", func(t gametest.T) { gametest.Names(t, core7.Gray) }},
		{"unusual names", "", func(t gametest.T) { gametest.Names(t, unusualName(2)) }},
		{"a name after the last", `2 is written as {"1":"1"}`, func(t gametest.T) { gametest.Names(t, unusualName(1)) }},
		{"a missing name", "and read as", func(t gametest.T) { gametest.Names(t, core7.Gray+1) }},
		{"any name is accepted", `"" is read as`, func(t gametest.T) { gametest.Names(t, laxName(0)) }},
	})
}

// lossyAction has a field that its encodings omit.
type lossyAction struct {
	core7.Action
	omitted int
}

// overwritingAction destroys the text that it should append to.
type overwritingAction struct{ core7.Action }

func (a overwritingAction) AppendText(dst []byte) ([]byte, error) {
	clear(dst)
	return a.Action.AppendText(dst)
}

// unusualName is a correct enumeration whose names look invalid or are escaped in JSON.
type unusualName uint8

var unusualNames = []string{"unknown", "<", "1"}

func (n unusualName) String() string { return unusualNames[n] }

func (n unusualName) MarshalText() ([]byte, error) {
	if int(n) >= len(unusualNames) {
		return nil, errPlanted
	}
	return []byte(n.String()), nil
}

func (n *unusualName) UnmarshalText(text []byte) error {
	i := slices.Index(unusualNames, string(text))
	if i < 0 {
		return &cards.ParseError{Code: cards.CodeUnknown}
	}
	*n = unusualName(i)
	return nil
}

// laxName is an enumeration with one value, which it reads from any text.
type laxName uint8

func (laxName) String() string              { return "only" }
func (*laxName) UnmarshalText([]byte) error { return nil }

func (n laxName) MarshalText() ([]byte, error) {
	if n > 0 {
		return nil, errPlanted
	}
	return []byte(n.String()), nil
}
