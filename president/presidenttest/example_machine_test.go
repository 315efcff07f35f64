package presidenttest_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// handDisplay is the application under test. It keeps a player's hand up to date from that player's observations.
type handDisplay struct {
	seat cards.Seat
	hand cards.Set
}

func (d *handDisplay) observe(o president.Observation) {
	exchange := o.Kind == president.Gave || o.Kind == president.Returned
	switch {
	case o.Kind == president.Dealt && o.Seat == d.seat:
		d.hand = o.Cards
	case exchange && o.To == d.seat: // remove this case to see a failure
		d.hand |= o.Cards
	case (exchange || o.Kind == president.Played) && o.Seat == d.seat:
		d.hand &^= o.Cards
	}
}

// machine runs the application beside the engine.
type machine struct {
	match   *president.Host
	display handDisplay
	pick    func(n int) int
}

func (m *machine) apply(t *rapid.T, actions ...president.Action) {
	events, err := m.match.Apply(actions...)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range events {
		m.display.observe(e.For(m.display.seat))
	}
}

// act makes a move, or deals. After the match, it does nothing.
func (m *machine) act(t *rapid.T) {
	state := m.match.State()
	switch state.Phase() {
	case president.Dealing:
		m.apply(t, state.Shuffled(m.pick)...)
	case president.Returning, president.Playing:
		seat := rapid.SampledFrom(slices.Collect(state.Pending().All())).Draw(t, "seat")
		m.apply(t, rapid.SampledFrom(state.AppendLegal(nil, seat)).Draw(t, "action"))
	}
}

// reconnect is a step of the application's own: it starts again from the stored observations.
func (m *machine) reconnect(*rapid.T) {
	m.display = handDisplay{seat: m.display.seat}
	for _, o := range m.match.Observations(m.display.seat, 0) {
		m.display.observe(o)
	}
}

// check is the invariant. While hands are dealt, the display may still show the previous one.
func (m *machine) check(t *rapid.T) {
	state := m.match.State()
	if want := state.Hand(m.display.seat); state.Phase() != president.Dealing && m.display.hand != want {
		t.Fatalf("seat %v is shown %v, want %v, at %s", m.display.seat, m.display.hand, want, state.Notation())
	}
}

// This example is a rapid state machine. Repeat takes about 30 steps, too few to finish a round, so from a new match it
// would not reach the exchange. Each case therefore starts with a random prefix of a generated match.
func TestStateMachine(t *testing.T) {
	rules := president.Rules{Players: 4, Rounds: 3, Revolution: true}
	cases, reachedExchange := 0, false
	rapid.Check(t, func(t *rapid.T) {
		match, err := president.NewHost(rules)
		if err != nil {
			t.Fatal(err)
		}
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN // uniform, whereas rapid favors small numbers
		m := machine{match: match, display: handDisplay{seat: cards.Seat(pick(rules.Players))}, pick: pick}
		actions := presidenttest.Match(rules, pick).Actions
		for _, action := range actions[:pick(len(actions))] {
			m.apply(t, action)
			m.check(t)
		}
		t.Repeat(map[string]func(*rapid.T){"act": m.act, "reconnect": m.reconnect, "": m.check})
		cases++
		reachedExchange = reachedExchange || match.View(0).Got() != 0
	})
	hasExchange := rules.Rounds > 1 && rules.Exchange != president.ExchangeNone
	if hasExchange && cases >= 20 && !reachedExchange { // a shorter run can miss it by chance
		t.Error("no case reached an exchange")
	}
}
