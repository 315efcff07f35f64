package border

import (
	"bytes"
	"errors"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/embed/internal/seed"
	"github.com/cardverse/rules/examples/match"
)

// This file handles the stateless requests, whose responses depend on the request alone.

// fullLook is implemented by the Looks of package match.
type fullLook interface {
	match.Look
	Legal() []match.Action
	SamplePosition(pick func(n int) int) string
	AdvanceView(observations []wire.Value) (match.View, error)
}

func (b *Border) namedGame(r *request) Game { return b.game(r, r.Value("game"), r.String("game")) }

// state returns a temporary match at the position in the state field, or nil after a parse error.
func (b *Border) state(r *request) match.Match {
	g, position := b.namedGame(r), r.String("state")
	return parseField(r, "state", func([]byte) (match.Match, error) {
		m, err := g.Restore(position, 0)
		if parseErr, ok := errors.AsType[*cards.ParseError](err); ok { // its offset is within the unquoted string
			err = &cards.ParseError{Code: parseErr.Code, Msg: parseErr.Msg}
		}
		return m, err
	})
}

// seatLook closes a request with state and seat fields, and returns what that seat may know.
func (b *Border) seatLook(r *request) (fullLook, error) {
	m := b.state(r)
	seat := r.viewpoint(m)
	if err := r.Close(); err != nil {
		return nil, err
	}
	if seat >= m.Players() {
		return nil, ErrNoSeat
	}
	return m.Look(cards.Seat(seat)).(fullLook), nil
}

// viewLook closes a request with a view field, and returns that view.
func (b *Border) viewLook(r *request) (fullLook, error) {
	g := b.namedGame(r)
	look, _ := parseField(r, "view", func(view []byte) (match.Look, error) { return g.Look(view) }).(fullLook)
	return look, r.Close()
}

func stateResponse(position string) ([]byte, error) {
	if position == "" {
		return nil, missingCapabilityError("Definition.Positions")
	}
	return encodeResponse("state", func(w *wire.Writer) { w.Name("state").String(position) }), nil
}

func viewResponse(v match.View) []byte {
	return encodeResponse("look", func(w *wire.Writer) { write(w.Name("view"), v) })
}

func actionsResponse(actions ...match.Action) []byte {
	return encodeResponse("actions", func(w *wire.Writer) {
		w.Name("actions").List(len(actions), func(i int) { write(w, actions[i]) })
	})
}

func (b *Border) create(r *request) ([]byte, error) {
	m := r.newMatch(b.namedGame(r), defaultPlayers)
	if err := r.Close(); err != nil {
		return nil, err
	}
	return stateResponse(m.Position())
}

func (b *Border) load(r *request) ([]byte, error) {
	m := b.resumeRecord(r)
	terminated := r.Has("terminated") && r.Bool("terminated")
	if r.Has("game") {
		if g := b.namedGame(r); r.Err() == nil && g.Name() != m.Game().Name() {
			r.Fail("record", cards.CodeUnknown, "not a record of "+g.Name())
		}
	}
	if err := r.Close(); err != nil {
		return nil, err
	}
	end := m.Tags().Termination
	switch {
	case !terminated && end.Cause != "" && end.Cause != cards.EndedEarly: // a state cannot express this termination
		return nil, game.ErrEnded
	case !terminated || end.Cause == "" || m.Position() == "":
		return stateResponse(m.Position())
	}
	return encodeResponse("state", func(w *wire.Writer) {
		w.Name("state").String(m.Position())
		w.Termination(end)
	}), nil
}

// save writes the record of a new match with the given actions and tags.
func (b *Border) save(r *request) ([]byte, error) {
	m := r.newMatch(b.namedGame(r), defaultPlayers)
	if err := r.Err(); err != nil {
		return nil, err
	}
	tags := r.Tags(m.Players())
	r.checkNameLengths("tags", tags)
	if len(tags.Prior.Made) > 0 {
		r.Fail("tags", cards.CodeState, "a new match has no prior counters")
	}
	m.SetTags(tags)
	for v := range r.List("actions") {
		if r.Err() != nil {
			break
		}
		a, err := m.Game().Action(v.Raw())
		if err == nil {
			if err = m.Apply(a); err != nil { // a refusal would not say which action it is about
				sentence := wire.Document(b.errorResponse(asIllegal(err), r.lang)).String("sentence")
				err = &cards.ParseError{Code: cards.CodeState, Msg: "illegal after the earlier actions, under these rules: " + sentence}
			}
		}
		r.Join(notation.ShiftOffset(err, v.Offset()))
	}
	var err error
	if r.Err() == nil && tags.Termination.Cause != "" {
		if err = m.Terminate(tags.Termination); err == game.ErrEnded {
			err = errors.New("a finished match has no termination")
		}
	}
	if err := r.failWith("tags", err); err != nil {
		return nil, err
	}
	return (&table{match: m}).record(r)
}

func (b *Border) deal(r *request) ([]byte, error) {
	m, key := b.state(r), seed.Of(r.String("seed"))
	if err := r.Close(); err != nil {
		return nil, err
	}
	round := 0 // the round is mixed into the key, so that one seed deals different cards in each round
	if v, ok := m.Look(cards.Spectator).View().(game.RoundCounter); ok {
		round = v.Round()
	}
	actions := m.Deal(key.Pick(cards.Chance, round))
	if len(actions) == 0 && m.Pending().Has(cards.Chance) {
		return nil, missingCapabilityError("Definition.Deal")
	}
	return transition(m, true, actions...)
}

func (b *Border) apply(r *request) ([]byte, error) {
	m := b.state(r)
	action := parseField(r, "action", func(text []byte) (match.Action, error) { return m.Game().Action(text) })
	if err := r.Close(); err != nil {
		return nil, err
	}
	return transition(m, false, action)
}

// transition applies actions to a temporary match. It encodes each event as the spectator's observation, plus those of
// the seats that see more. If listActions is set, the response also lists the actions.
func transition(m match.Match, listActions bool, actions ...match.Action) ([]byte, error) {
	if err := m.Apply(actions...); err != nil {
		return nil, asIllegal(err)
	}
	public := m.Look(cards.Spectator).Observations(0)
	bySeat := make([][]match.Document, m.Players())
	for seat := range bySeat {
		bySeat[seat] = m.Look(cards.Seat(seat)).Observations(0)
	}
	return encodeResponse("applied", func(w *wire.Writer) {
		w.Name("state").String(m.Position())
		w.Name("events").List(len(public), func(i int) {
			var privateSeats []int
			text, _ := public[i].MarshalJSON()
			for seat := range bySeat {
				if own, _ := bySeat[seat][i].MarshalJSON(); !bytes.Equal(own, text) {
					privateSeats = append(privateSeats, seat)
				}
			}
			w.Open()
			w.Name("public").Raw(text)
			w.Name("private").List(len(privateSeats), func(k int) {
				w.Open()
				w.Name("seat").Int(privateSeats[k])
				write(w.Name("observation"), bySeat[privateSeats[k]][i])
				w.Close()
			})
			w.Close()
		})
		if listActions {
			w.Name("actions").List(len(actions), func(i int) { write(w, actions[i]) })
		}
	}), nil
}

func (b *Border) status(r *request) ([]byte, error) {
	m := b.state(r)
	if err := r.Close(); err != nil {
		return nil, err
	}
	return encodeResponse("status", func(w *wire.Writer) {
		pending := slices.Collect(m.Pending().All())
		w.Name("pending").List(len(pending), func(i int) { w.Int(int(pending[i])) })
		if len(pending) == 0 {
			text, _ := m.Look(cards.Spectator).View().MarshalJSON()
			if view := wire.Document(text); view.Has("result") {
				w.Name("result").Raw(view.Value("result").Raw())
			}
		}
	}), nil
}

func (b *Border) actions(r *request) ([]byte, error) {
	distinct := r.Has("distinct") && r.Bool("distinct")
	if string(r.Value("seat").Raw()) == "-2" { // the chance seat is pending, but its deals are too many to list
		b.state(r)
		return actionsResponse(), r.Close()
	}
	look, err := b.seatLook(r)
	switch {
	case err != nil:
		return nil, err
	case distinct:
		return actionsResponse(look.Choices()...), nil
	}
	return actionsResponse(look.Legal()...), nil
}

func (b *Border) look(r *request) ([]byte, error) {
	look, err := b.seatLook(r)
	if err != nil {
		return nil, err
	}
	return viewResponse(look.View()), nil
}

func (b *Border) advance(r *request) ([]byte, error) {
	observations := slices.Collect(r.List("observations"))
	look, err := b.viewLook(r)
	if err != nil {
		return nil, err
	}
	view, err := look.AdvanceView(observations)
	switch _, unreadable := errors.AsType[*cards.ParseError](err); {
	case err == nil && view == nil:
		return nil, missingCapabilityError("View.Advance")
	case err == nil:
		return viewResponse(view), nil
	case unreadable || errors.Is(err, match.ErrGame):
		return nil, err
	}
	r.Fail("observations", cards.CodeState, "these cannot follow the view")
	return nil, r.Err()
}

func (b *Border) sample(r *request) ([]byte, error) {
	pick := seed.ForSample(r.String("seed"))
	look, err := b.viewLook(r)
	if err != nil {
		return nil, err
	}
	position := look.SamplePosition(pick)
	if position == "" {
		return nil, missingCapabilityError("both View.Sample and Definition.Positions")
	}
	return stateResponse(position)
}

func (b *Border) choose(r *request) ([]byte, error) {
	level, text := wire.Name(r.Object, "level", ai.Random, ai.Expert), r.String("seed")
	look, err := b.viewLook(r)
	if err != nil {
		return nil, err
	}
	if len(look.Choices()) == 0 {
		return nil, ErrIdle
	}
	view, _ := look.View().MarshalJSON()
	action, err := look.Choose(r.ctx, level, seed.ForChoice(text, view, look.View().Seat()))
	if err != nil {
		return nil, err
	}
	return actionsResponse(action), nil
}
