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
	seat    cards.Seat
	actions int
	fields  []Field
	taken   func() match.Document // returns the completed action, or nil
}

func firstOf[A match.Document](told *[]A) func() match.Document {
	return func() match.Document {
		if len(*told) == 0 {
			return nil
		}
		return (*told)[0]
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
	t := &core7Table{told: new([]core7.Action)}
	t.resume(v.Sample(firstPick).Notation())
	t.seat = v.Seat()
	return decision{t, t.seat, core7Actions, core7Fields, firstOf(t.told)}, nil
}

// presidentDecision skips the pass history if past is nil.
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
		presidentRest: &presidentRest{fresh: &state, told: new([]president.Action)}}
	t.recall()
	if past != nil && v.Phase() == president.Playing {
		err = t.recallPasses(past)
	}
	t.look()
	t.seat = v.Seat()
	t.steps = ladder(t.hand())
	return decision{t, t.seat, presidentActions, presidentFields(r.Players), firstOf(t.told)}, err
}

// recallPasses rebuilds the one part of an observation that a view lacks.
func (t *presidentTable) recallPasses(past []president.Observation) error {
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
			t.size, t.rank = uint8(o.Cards.Len()), uint8(o.Cards.Lowest()>>2)-1
			if t.state.Rules().Reenter { // H2
				passed = 0
			}
		case o.Kind == president.TrickEnded:
			t.size, passed = 0, 0
		case o.Kind == president.Revolution:
			t.reversed ^= 1
		case o.Kind == president.Passed && t.size > 0 && uint(o.Seat) < uint(t.players):
			t.seat, passed = o.Seat, passed.With(o.Seat)
			t.decline()
		}
	}
	if top, _ := t.state.Top(); played != t.played || passed != t.state.Passed() || int(t.size) != top.Len() {
		return errHistory
	}
	return nil
}

// translate handles an encode or decode request.
func translate(o *wire.Object, encode bool) ([]byte, error) {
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
		if legal := d.legal(); d.taken() != nil || !legal.has(int64(n)) {
			return nil, &IllegalError{0, d.seat, int64(n)}
		}
		d.act(n)
	}
	if encode && d.taken() != nil {
		return nil, errNotPending
	}
	return answer("done", func(w *wire.Writer) {
		if action := d.taken(); action != nil {
			text, _ := action.MarshalJSON()
			w.Name("action").Raw(text)
		} else if encode {
			observation, mask, legal := make([]byte, sizeOf(d.fields)), make([]byte, d.actions), d.legal()
			d.observe(d.seat, observation)
			legal.put(mask)
			w.Name("observation").List(len(observation), func(i int) { w.Int(int(observation[i])) })
			w.Name("mask").List(len(mask), func(i int) { w.Int(int(mask[i])) })
		}
	}), nil
}
