package table

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// Export is a published match: its record, with all hands, and the commitments to them. Its JSON form also has
// the field "seats", which reports who played each seat, unless a server of release v1.2 or earlier published it.
type Export struct {
	V      int             `json:"v"`
	Table  string          `json:"table"`
	Match  int             `json:"match"`
	Record json.RawMessage `json:"record"`
	Deals  []Deal          `json:"deals"`
}

// Export returns the match of a table as an [Export] in JSON. It fails if the table has only a part of the match.
func (t *Table) Export(id string) ([]byte, error) {
	t.Recall(0) // unpack all retained history
	if t.trimmed {
		return nil, errors.New("a snapshot does not contain the full match history")
	}
	t.Match.SetTags(cards.Tags{Players: t.Names()})
	record, err := t.Match.Record().MarshalJSON()
	if err != nil {
		return nil, err
	}
	// Seats comes last, so that the text before it is what earlier releases write. In a rolling upgrade, an old and a new
	// node may store the same match at once. A large export is stored in parts, and theirs must fit together.
	return json.Marshal(struct {
		Export
		Seats []credit `json:"seats"`
	}{Export{V: 1, Table: id, Match: t.Number, Record: record, Deals: append([]Deal{}, t.Deals...)}, t.credits()})
}

// Verify checks that an export contains a legal, finished match whose hands match its commitments. It returns the
// commitments, to compare with those seen during play, and the result in English.
//
// If the export reports who played each seat, the result labels a winner for whom a bot acted, as in "Ann's bot" or
// "Ann (with a bot)", and ends with one sentence per seat on who made its actions.
//
// Positions in errors are relative to the whole export, not to the record within it.
func Verify(text []byte) (commitments []string, result string, err error) {
	x := wire.Document(text)
	switch {
	case match.NameOf(text) != "" && (x.Err() != nil || x.Has("actions")):
		return nil, "", errors.New("plain match record without commitments: download the export from /api/tables/{table}/matches/{n}")
	case x.Err() == nil && !x.Has("record"):
		return nil, "", errors.New("not a table export: download one from /api/tables/{table}/matches/{n}")
	}
	x.Version(1)
	record := x.Value("record")
	var salts []string
	for v := range x.List("deals") {
		deal := v.Object()
		commitments, salts = append(commitments, deal.String("commitment")), append(salts, deal.String("salt"))
		x.Join(deal.Err())
	}
	if err := x.Err(); err != nil {
		return nil, "", wire.Locate(err, text)
	}
	m, readErr := match.Read(record.Raw(), Games...)
	if m == nil {
		return nil, "", locateInExport(readErr, record.Offset(), text)
	}
	// Reject a start position or a termination. A server never publishes them, and either would let an edited export pass with
	// a different result.
	if record.Object().Has("start") {
		return nil, "", errors.New("the record has a start position, whose hands no commitment covers")
	}
	if end := m.Tags().Termination; end.Cause != "" {
		return nil, "", fmt.Errorf("the match was terminated (%v), but a server publishes only finished matches", end)
	}
	rounds := deals(m.Actions())
	for i := range min(len(rounds), len(salts)) {
		if dealt, err := EntryOf(rounds[i]...); err != nil || Commit(salts[i], dealt.Actions) != commitments[i] {
			return nil, "", fmt.Errorf("the hands of round %d do not match its commitment", i+1)
		}
	}
	look := m.Look(cards.Spectator)
	switch {
	case readErr != nil:
		return nil, "", locateInExport(readErr, record.Offset(), text)
	case len(rounds) != len(salts):
		return nil, "", fmt.Errorf("%d rounds, but %d commitments", len(rounds), len(salts))
	case m.Pending() != 0 || look.Observed() == 0:
		return nil, "", ErrPlaying
	}
	var credits []credit
	if x.Has("seats") {
		credits = readCredits(x, m)
		if x.Err() != nil {
			return nil, "", wire.Locate(x.Err(), text)
		}
	}
	names, sentences := describeCredits(m, credits)
	return commitments, strings.Join(append(look.Sentences(look.Observed()-1, narrate.English, names...), sentences...), " "), nil
}

// deals returns the deal actions, grouped by round.
func deals(actions []match.Action) (rounds [][]match.Action) {
	for i, a := range actions {
		if a.By() != cards.Chance {
			continue
		}
		if i == 0 || actions[i-1].By() != cards.Chance {
			rounds = append(rounds, nil)
		}
		rounds[len(rounds)-1] = append(rounds[len(rounds)-1], a)
	}
	return rounds
}

// locateInExport relocates an error in a record that starts at an offset of text.
func locateInExport(err error, offset int, text []byte) error {
	var fault *match.Fault
	if !errors.As(err, &fault) {
		return wire.Locate(notation.ShiftOffset(err, offset), text)
	}
	place := cards.ParseError{Offset: offset + fault.Offset}.In(string(text))
	fault.Offset = place.Offset
	fault.Line = place.Line
	fault.Column = place.Column
	return fault
}
