package presidenttest_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// mutable is an engine with a fault that an action sets off, and that shows at once or some actions later.
type mutable struct {
	state    president.State
	events   []president.Event
	queues   bool // events are kept until they are read, rather than until the next action
	triggers func(president.State, president.Action) bool
	delay    int    // the legal actions until the fault shows
	cause    string // the action that set it off
}

func (m *mutable) broken() bool { return m.cause != "" && m.delay <= 0 }

func (m *mutable) apply(a president.Action) bool {
	next, events, err := m.state.Apply(a)
	if m.cause == "" && m.triggers(m.state, a) {
		m.cause = a.String()
	} else if m.cause != "" && err == nil {
		m.delay--
	}
	if m.state = next; m.queues {
		m.events = append(m.events, events...)
	} else if err == nil {
		m.events = events
	}
	return err == nil
}

func (m *mutable) announce() (list []president.Observation) {
	for _, event := range m.events {
		list = append(list, event.For(0))
	}
	if m.queues {
		m.events = nil
	}
	return list
}

// symptoms are the ways in which a broken engine goes wrong, by the Field that reports them.
var symptoms = map[string]func(*mutable, *presidenttest.Engine){
	"Points": func(m *mutable, e *presidenttest.Engine) {
		e.Points = func(seat cards.Seat) int { return m.state.Points(seat) + map[bool]int{true: 1}[m.broken()] }
	},
	"Apply": func(m *mutable, e *presidenttest.Engine) {
		e.Apply = func(a president.Action) bool { broken := m.broken(); return m.apply(a) != broken }
	},
	"panic": func(m *mutable, e *presidenttest.Engine) {
		e.Over = func() bool { return m.broken() && []bool{}[m.state.Round()] || m.state.Pending() == 0 }
	},
	"Legal": func(m *mutable, e *presidenttest.Engine) { // twice, or for a waiting seat
		e.Legal = func(seat cards.Seat) []president.Action {
			if legal := m.state.AppendLegal(nil, seat); !m.broken() {
				return legal
			} else if len(legal) > 0 {
				return append(legal, legal[0])
			}
			return []president.Action{president.Pass(seat)}
		}
	},
	"Sees": func(m *mutable, e *presidenttest.Engine) {
		e.Sees = func(seat cards.Seat) cards.Set {
			if v := m.state.View(seat); !m.broken() {
				return v.Hand() | v.Gave() | v.Got() | v.Shown(0)
			}
			return cards.Deck
		}
	},
	"Events": func(m *mutable, e *presidenttest.Engine) {
		e.Events = func() []president.Observation {
			if m.broken() {
				return append(m.announce(), president.Observation{Kind: president.TrickEnded, Seat: 7})
			}
			return m.announce()
		}
	},
	"Notation": func(m *mutable, e *presidenttest.Engine) {
		e.Notation = func() string { return m.state.Notation() + map[bool]string{true: "?"}[m.broken()] }
	},
}

// explanations are what the reports of some symptoms must contain.
var explanations = map[string]string{"Events": "a list with 7:trick_ended", "Notation": "The field exchange is "}

// Each symptom is combined with random places: an accepted or a rejected action of some kind, seat and round. A report
// always names the action that set the fault off, and its calls break a fresh engine.
func TestComparison_NamesCause(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 8))
	reasons := []error{nil, nil, president.ErrTurn, president.ErrTooLow, president.ErrMixed, president.ErrNotHeld, president.ErrLeadPass, president.ErrSeat}
	seen, lines := map[string]int{}, []int(nil)
	for _, field := range slices.Sorted(maps.Keys(symptoms)) {
		for range fulltest.Size(2, 8) {
			reason, seat, round, delay := reasons[random.IntN(len(reasons))], cards.Seat(random.IntN(3)), 1+random.IntN(2), 0
			if reason != nil {
				delay = random.IntN(3)
			}
			queues := random.IntN(2) == 0
			fresh := func(s president.State) *mutable {
				return &mutable{state: s, queues: queues, delay: delay, triggers: func(s president.State, a president.Action) bool {
					return s.Check(a) == reason && s.Turn() == seat && s.Round() >= round && s.Hand(seat).Len() < 9
				}}
			}
			c := presidenttest.Comparison{Thorough: true, FromBeginning: random.IntN(2) == 0, Start: func(s president.State) presidenttest.Engine {
				m := fresh(s)
				e := presidenttest.Engine{Apply: m.apply, Events: m.announce}
				symptoms[field](m, &e)
				return e
			}}
			var diff *gametest.Difference
			require.ErrorAs(t, c.Run(20, random.IntN), &diff, field)
			require.Equal(t, field, diff.Field, "%v", diff)
			require.False(t, diff.Unreliable, "%v", diff)
			require.Contains(t, diff.Error(), explanations[field])
			require.NotContains(t, diff.Error(), "reporting its state")

			_, printed, _ := strings.Cut(diff.Error(), "this record:\n")
			r, err := president.ParseRecord(printed)
			require.NoError(t, err)
			require.Equal(t, diff.Record, r.Notation())
			require.ErrorAs(t, c.Check(r), new(*gametest.Difference))
			if r.Actions = nil; c.FromBeginning {
				lines = append(lines, strings.Count(diff.Error(), "\n"))
			}
			start, _ := r.State()
			m := fresh(start)
			for _, call := range strings.Split(diff.Calls, "\n") {
				m.apply(parseCall(t, call))
			}
			require.True(t, m.broken(), "%v\n%s", diff, diff.Calls)
			if reason != nil {
				require.Equal(t, m.cause, diff.Cause, "%v", diff)
				require.Contains(t, diff.Error(), "rejecting "+m.cause)
				seen["rejected, with a delay of "+strconv.Itoa(delay)]++
			} else if field != "Apply" { // which shows only at the next action
				require.Equal(t, m.cause, diff.Cause, "%v", diff)
				seen["accepted"]++
			}
		}
	}
	require.Len(t, seen, 4)
	if !fulltest.Enabled() {
		return // too few reports for a median
	}
	slices.Sort(lines)
	t.Logf("reports from the first deal have a median of %d lines", lines[len(lines)/2])
	require.LessOrEqual(t, lines[len(lines)/2], 30)
}

// A fault that needs a later round is found: under three of the house rules in the fourth round, and under the official
// rules up to the round that overflows a byte. Explaining it reads the engine less often than 30 replays of the match would.
// A sample has only the fault in round 12.
func TestComparison_LateFaults(t *testing.T) {
	for name, triggers := range map[string]func(president.Rules, int) bool{
		"4, re-entry":    func(r president.Rules, round int) bool { return round >= 4 && r.Reenter },
		"4, penalty":     func(r president.Rules, round int) bool { return round >= 4 && r.Penalty },
		"4, no exchange": func(r president.Rules, round int) bool { return round >= 4 && r.Exchange == president.ExchangeNone },
		"12":             func(r president.Rules, round int) bool { return round >= 12 && r.Exchange == president.ExchangeTwo },
		"256":            func(_ president.Rules, round int) bool { return round >= 256 },
	} {
		if name != "12" && !fulltest.Enabled() {
			continue
		}
		for _, fromBeginning := range []bool{false, true} {
			var m *mutable
			reads, firstReads := 0, 0 // since the first match with the fault started, and in that match
			c := presidenttest.Comparison{Thorough: true, FromBeginning: fromBeginning, Start: func(s president.State) presidenttest.Engine {
				if firstReads == 0 && m != nil && m.broken() {
					firstReads = reads
				} else if firstReads == 0 {
					reads = 0
				}
				m = &mutable{state: s, triggers: func(s president.State, a president.Action) bool {
					return a.Kind() == president.KindPass && s.Check(a) == nil && triggers(s.Rules(), s.Round())
				}}
				return presidenttest.Engine{Apply: m.apply, Over: func() bool { reads++; return m.broken() || m.state.Pending() == 0 }}
			}}
			var diff *gametest.Difference
			cases := map[bool]int{true: 100, false: 1}[strings.HasPrefix(name, "4")] // every run has the long match
			require.ErrorAs(t, c.Run(cases, rand.New(rand.NewPCG(5, 6)).IntN), &diff, name)
			require.Regexp(t, `^\d:pass$`, diff.Cause, name)
			require.False(t, diff.Unreliable, name)
			require.Less(t, reads, 30*firstReads, name)
		}
	}
}

// A Comparison detects any part of the state that leaks from an unfinished match into the next.
func TestComparison_AbandonedMatch(t *testing.T) {
	for name, leaves := range map[string]func(president.State) bool{
		"order":  president.State.Reversed,
		"passes": func(s president.State) bool { return s.Passed() != 0 },
		"top":    func(s president.State) bool { top, _ := s.Top(); return top.Len() > 1 },
		"places": func(s president.State) bool { return s.Phase() == president.Playing && s.Places().Len() > 0 },
	} {
		var state president.State
		c := presidenttest.Comparison{Thorough: true, FromBeginning: true, Start: func(s president.State) presidenttest.Engine {
			leaked := leaves(state)
			state = s
			return presidenttest.Engine{Apply: stateEngine(&state).Apply, Reversed: func() bool { return state.Reversed() != leaked }}
		}}
		require.ErrorContains(t, c.Run(100, rand.New(rand.NewPCG(5, 6)).IntN), "may not reproduce", name)
	}
}

// parseCall is like ParseAction, but accepts any seat.
func parseCall(t *testing.T, call string) president.Action {
	number, rest, _ := strings.Cut(call, ":")
	a, err := president.ParseAction("0:" + rest)
	require.NoError(t, err)
	seat := map[string]cards.Seat{cards.Spectator.String(): cards.Spectator, cards.Chance.String(): cards.Chance, cards.Nobody.String(): cards.Nobody}[number]
	if n, err := strconv.Atoi(number); err == nil {
		seat = cards.Seat(n)
	}
	return map[president.Kind]president.Action{
		president.KindDeal: president.Deal(seat, a.Cards()), president.KindPlay: president.Play(seat, a.Cards()),
		president.KindPass: president.Pass(seat), president.KindReturn: president.Return(seat, a.Cards()),
	}[a.Kind()]
}

// Faults that need more than one short match, or that only Thorough and Strict look for.
func TestComparison_MutableEngines(t *testing.T) {
	starts, calls := 0, 0
	for name, c := range map[string]struct {
		plant    func(*president.State, *presidenttest.Engine)
		want     string
		released bool // it passes without Thorough
	}{
		"leak": {func(s *president.State, e *presidenttest.Engine) {
			starts++
			e.Reversed = func() bool { return s.Reversed() != (starts > 1 && s.Hand(0).Len() == 3) }
		}, "may not reproduce", false},
		"flaky": {func(s *president.State, e *presidenttest.Engine) {
			e.Reversed = func() bool { calls++; return s.Reversed() != (calls%150 == 0) }
		}, "may not reproduce", false},
		"changed by a query": {func(s *president.State, e *presidenttest.Engine) {
			first := cards.Nobody
			e.Turn = func() cards.Seat { first = max(first, s.Turn()); return first }
		}, "changed by reporting its state", false},
		"byte": {func(s *president.State, e *presidenttest.Engine) {
			e.Points = func(seat cards.Seat) int { return int(uint8(s.Points(seat))) }
		}, `Points\(\d\) = \d, want 2\d\d`, true},
		"wrap": {func(s *president.State, e *presidenttest.Engine) {
			apply := e.Apply
			e.Apply = func(a president.Action) bool {
				return apply(a) || a.Kind() == president.KindPlay && int(a.Seat()) >= s.Rules().Players &&
					apply(president.Play(a.Seat()%cards.Seat(s.Rules().Players), a.Cards()))
			}
		}, `Apply\(\d+:play=\w+\) = true`, true},
		"order": {func(s *president.State, e *presidenttest.Engine) {
			e.Strict, e.Distinct, e.Legal = true, nil, func(seat cards.Seat) []president.Action {
				legal := s.AppendLegal(nil, seat)
				slices.Reverse(legal)
				return legal
			}
		}, "is in the wrong order: index 0", false},
		"repeated event": {func(s *president.State, e *presidenttest.Engine) {
			m := &mutable{state: *s, triggers: func(president.State, president.Action) bool { return false }}
			*e = presidenttest.Engine{Apply: m.apply, Events: func() []president.Observation { return slices.Repeat(m.announce(), 2) }}
		}, `Events\(\) = a list with \S+ twice`, false},
		"invalid card": {func(s *president.State, e *presidenttest.Engine) {
			apply := e.Apply
			e.Strict, e.Distinct = true, nil
			e.Apply = func(a president.Action) bool {
				return apply(president.Deal(a.Seat(), a.Cards()&cards.Deck)) || apply(a)
			}
		}, `Apply\(0:deal=\w+ plus 1 invalid card\) = true`, false},
	} {
		comparison := presidenttest.Comparison{Thorough: true, Start: func(s president.State) presidenttest.Engine {
			e := stateEngine(&s)
			c.plant(&s, &e)
			return e
		}}
		err := comparison.Run(3, rand.New(rand.NewPCG(1, 2)).IntN)
		require.Regexp(t, c.want, err, name)
		require.Equal(t, c.want == "may not reproduce", err.(*gametest.Difference).Unreliable, name)
		if comparison.Thorough = false; c.released {
			require.NoError(t, comparison.Run(3, rand.New(rand.NewPCG(1, 2)).IntN), name)
		}
	}
}

// A call that hangs is reported with the match that leads to it.
func TestComparison_Hang(t *testing.T) {
	release := make(chan bool)
	defer close(release)
	c := presidenttest.Comparison{Thorough: true, Timeout: time.Second, Start: func(s president.State) presidenttest.Engine {
		e := stateEngine(&s)
		apply := e.Apply
		e.Apply = func(a president.Action) bool { return s.Check(a) == president.ErrLeadPass && <-release || apply(a) }
		return e
	}}
	var diff *gametest.Difference
	require.ErrorAs(t, c.Run(3, rand.New(rand.NewPCG(1, 2)).IntN), &diff)
	require.Regexp(t, `Apply\(\d:pass\): it did not return within 1s(?s).*0:deal=`, diff)
	require.False(t, diff.Unreliable)
}
