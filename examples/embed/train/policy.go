package train

import (
	"errors"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
)

// This file lets a trained policy play outside a batch. It puts a table into any state consistent with the view, so that
// the same code encodes observations for training and for play.

var (
	errNotPending = errors.New("train: the view's seat cannot act now")
	errHistory    = errors.New("train: the observations must include all of the current round, up to the view")
)

func firstPick(int) int { return 0 }

// decision is a table at which the view's seat is to act.
type decision struct {
	table
	seat      cards.Seat
	actions   int // the size of the action space
	fields    []Field
	completed func() match.Document // returns the completed action, or nil
}

func firstOf[A match.Document](actions *[]A) func() match.Document {
	return func() match.Document {
		if len(*actions) == 0 {
			return nil
		}
		return (*actions)[0]
	}
}

func core7Decision(view []byte) (decision, error) {
	var v core7.View
	if err := v.UnmarshalJSON(view); err != nil {
		return decision{}, err
	}
	if !v.Pending().Has(v.Seat()) {
		return decision{}, errNotPending
	}
	t := &core7Table{replayed: new([]core7.Action)}
	t.resume(v.Sample(firstPick).Notation())
	t.seat = v.Seat()
	return decision{table: t, seat: t.seat, actions: core7Actions, fields: core7Fields, completed: firstOf(t.replayed)}, nil
}

// presidentDecision returns the decision for a JSON view. If past is nil, it omits the pass history.
func presidentDecision(view []byte, past []president.Observation) (d decision, err error) {
	var v president.View
	if err := v.UnmarshalJSON(view); err != nil {
		return d, err
	}
	if !v.Pending().Has(v.Seat()) {
		return d, errNotPending
	}
	r, state := v.Rules(), v.Sample(firstPick)
	t := &presidentTable{state: state, players: uint8(r.Players), skips: r.Equal == president.EqualSkips, replaying: true,
		presidentColdData: &presidentColdData{initial: &state, replayed: new([]president.Action)}}
	t.rebuildCache()
	if past != nil && v.Phase() == president.Playing {
		err = t.rebuildPasses(past)
	}
	t.cacheTurn()
	t.seat = v.Seat()
	t.handBits = unaryCounts(t.hand())
	return decision{
		table: t, seat: t.seat, actions: presidentActions, fields: presidentFields(r.Players), completed: firstOf(t.replayed),
	}, err
}

// rebuildPasses rebuilds the pass history, the only part of an observation that a view lacks.
func (t *presidentTable) rebuildPasses(past []president.Observation) error {
	start := slices.IndexFunc(past, func(o president.Observation) bool { return o.Kind == president.Began && o.Number == t.state.Round() })
	if start < 0 {
		return errHistory
	}
	var played cards.Set
	var passed cards.Seats // in the current trick
	for _, o := range past[start:] {
		switch {
		case o.Kind == president.Played && o.Cards.Len() <= 4:
			played |= o.Cards
			t.size, t.rank = uint8(o.Cards.Len()), rankIndex(o.Cards)
			if t.state.Rules().Reenter { // H2
				passed = 0
			}
		case o.Kind == president.TrickEnded:
			t.size, passed = 0, 0
		case o.Kind == president.Revolution:
			t.reversed ^= 1
		case o.Kind == president.Passed && t.size > 0 && uint(o.Seat) < uint(t.players):
			t.seat, passed = o.Seat, passed.With(o.Seat)
			t.recordPass()
		}
	}
	if top, _ := t.state.Top(); played != t.played || passed != t.state.Passed() || int(t.size) != top.Len() {
		return errHistory
	}
	return nil
}

// encodeOrDecode handles an encode or decode request.
func encodeOrDecode(o *wire.Object, encode bool) ([]byte, error) {
	view, numbers := o.Value("view"), o.Ints("actions", 2, 0, core7Actions-1)
	var past []president.Observation
	isCore7 := match.NameOf(view.Raw()) == "core7"
	if encode {
		documents := slices.Collect(o.List("observations"))
		past = make([]president.Observation, len(documents))
		for i := 0; i < len(past) && !isCore7; i++ { // a CORE7 view contains its whole history
			o.Join(notation.ShiftOffset(past[i].UnmarshalJSON(documents[i].Raw()), documents[i].Offset()))
		}
	}
	var d decision
	err := o.Close()
	switch {
	case err != nil:
		return nil, err
	case isCore7:
		d, err = core7Decision(view.Raw())
	default:
		d, err = presidentDecision(view.Raw(), past)
	}
	if err != nil {
		return nil, notation.ShiftOffset(err, view.Offset())
	}
	for _, n := range numbers {
		if legal := d.legal(); d.completed() != nil || !legal.has(int64(n)) {
			return nil, &IllegalError{0, d.seat, int64(n)}
		}
		d.act(n)
	}
	if encode && d.completed() != nil {
		return nil, errNotPending
	}
	return encodeResponse("done", func(w *wire.Writer) {
		if action := d.completed(); action != nil {
			text, _ := action.MarshalJSON()
			w.Name("action").Raw(text)
		} else if encode {
			observation, mask := make([]byte, sizeOf(d.fields)), make([]byte, d.actions)
			legal := d.legal()
			d.observe(d.seat, observation)
			legal.put(mask)
			w.Name("observation").List(len(observation), func(i int) { w.Int(int(observation[i])) })
			w.Name("mask").List(len(mask), func(i int) { w.Int(int(mask[i])) })
		}
	}), nil
}
