package president

import (
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

// MarshalJSON writes the record with every hidden card, for trusted code only. [Record.For] returns what a seat may
// know.
func (r Record) MarshalJSON() ([]byte, error) {
	if err := r.checkEncodable(); err != nil {
		return nil, err
	}
	return wire.Marshal(r, Record.write), nil
}

func (r Record) write(w *wire.Writer) {
	w.Open()
	w.Head(jsonVersion, gameName, Revision, r.Tags)
	r.Rules.write(w.Name("rules"))
	if r.Start != (State{}) {
		w.Name("start").String(r.Start.Notation())
	}
	w.Name("actions").List(len(r.Actions), func(i int) { r.Actions[i].write(w) })
	w.Comments(r.Comments)
	w.Close()
}

// UnmarshalJSON reads a record, or a string with its text. It does not check whether the actions are legal: see
// [Record.Replay]. On failure it returns a *[ParseError] and leaves r unchanged.
func (r *Record) UnmarshalJSON(data []byte) error {
	return wire.Form[Record]{Name: "a record", Read: readRecord, Text: (*Record).UnmarshalText}.Unmarshal(r, data)
}

func readRecord(o *wire.Object) (Record, error) {
	o.Head(jsonVersion, gameName, revisions)
	r := Record{Rules: wire.Member(o, "rules", readRules)}
	r.Tags, r.Actions = o.Tags(r.Rules.Players), wire.Actions(o, r.Rules.MaxActions(), readAction)
	if o.Has("start") {
		if invalid, ok := errors.AsType[*ParseError](r.parseStart(o.String("start"))); ok {
			o.Fail("start", invalid.Code, invalid.Msg)
		}
	}
	r.Comments = o.Comments(len(r.Actions))
	return r, o.Close()
}

func (t Transcript) write(w *wire.Writer) {
	w.Open()
	w.Head(jsonVersion, gameName, Revision, t.Tags)
	t.Rules.write(w.Name("rules"))
	if t.Start != (View{}) {
		t.Start.write(w.Name("start"))
	}
	w.Name("observations").List(len(t.Observations), func(i int) { t.Observations[i].write(w) })
	t.View.write(w.Name("view"))
	w.Close()
}

// MarshalJSON writes the transcript as an object.
func (t Transcript) MarshalJSON() ([]byte, error) { return wire.Marshal(t, Transcript.write), nil }

// UnmarshalJSON decodes a transcript. Each observation must be possible under the rules and visible to the view's seat.
// Apart from the result, it does not verify that the observations lead to the view. On failure it returns a
// *[ParseError] and leaves t unchanged.
func (t *Transcript) UnmarshalJSON(data []byte) error {
	return wire.Form[Transcript]{Name: "a transcript", Read: readTranscript, Write: Transcript.write}.Unmarshal(t, data)
}

func readTranscript(o *wire.Object) (Transcript, error) {
	o.Head(jsonVersion, gameName, revisions)
	t := Transcript{Rules: wire.Member(o, "rules", readRules), View: wire.Member(o, "view", readView)}
	t.Tags = o.Tags(t.Rules.Players)
	played := t.Rules
	if t.Tags.Termination.Cause == cards.EndedEarly { // State.Finish lowers the number of rounds
		played.Rounds = min(played.Rounds, t.View.Rules().Rounds)
	}
	if played != t.View.Rules() {
		o.Fail("rules", cards.CodeState, "the rules differ from the view's rules")
	}
	if o.Has("start") {
		if t.Start = wire.Member(o, "start", readView); t.Start.seat != t.View.seat || t.Start.Rules() != t.Rules {
			o.Fail("start", cards.CodeState, "the start view has a different seat or different rules")
		}
	}
	result, _ := t.View.Result()
	for v := range o.List("observations") {
		if len(t.Observations) == maxEvents*t.Rules.MaxActions() {
			o.FailAt(v, cards.CodeRange, "too many observations for these rules")
			break
		}
		observation, err := readObservation(v.Object())
		o.Join(err)
		hidden := observation.Cards != 0 && observation.Kind != Played && observation.Kind != TrickEnded
		switch {
		case hidden && observation.Seat != t.View.seat && observation.To != t.View.seat:
			o.FailAt(v, cards.CodeState, "the observation contains information hidden from this seat")
		case !t.Rules.allows(observation) || observation.Kind == Ended && observation.Result != result:
			o.FailAt(v, cards.CodeState, "the observation is impossible in this match")
		}
		t.Observations = append(t.Observations, observation)
	}
	return t, o.Err()
}

// allows reports whether an observation can occur under r. The observation must already be known to be possible under
// some rules.
func (r Rules) allows(o Observation) bool {
	if int(max(o.Seat, o.To)) >= r.Players {
		return false
	}
	switch o.Kind {
	case Dealt:
		return o.Count == r.HandSize(o.Seat)
	case Gave, Returned: // H6
		return r.Rounds > 1 && r.Exchange != ExchangeNone && (r.Exchange != ExchangeOne || o.Count == 1)
	case TrickEnded: // H4
		return o.Cards == 0 || r.Enders.Has(o.Cards.Lowest().Rank())
	case Skipped: // H3
		return r.Equal == EqualSkips
	case Began:
		return o.Number <= r.Rounds
	case Revolution:
		return r.Revolution
	case WentOut: // P17, H5
		return o.Number < r.Players || r.Penalty && o.Number == r.Players
	case RoundEnded:
		return o.Number <= r.Rounds && o.Places.Len() == r.Players
	}
	return true
}
