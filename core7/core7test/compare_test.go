package core7test_test

import (
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// modelComparison tests the Model. It clones the model after each legal action, so that Clone is tested too.
var modelComparison = core7test.Comparison{FromBeginning: true, Thorough: true, Start: func(s core7.State) core7test.Engine {
	m, _ := core7test.NewModel(s.Rules())
	return core7test.Engine{
		Strict: true,
		Apply: func(a core7.Action) bool {
			legal := m.Apply(a)
			if legal {
				m = m.Clone()
			}
			return legal
		},
		Legal:    func(seat cards.Seat) []core7.Action { return m.Legal(seat) },
		Over:     func() bool { return m.Over() },
		Result:   func() core7.Result { result, _ := m.Result(); return result },
		Notation: func() string { return m.Notation() },
	}
}}

func TestModel_Comparison(t *testing.T) {
	for _, later := range optiontest.Combinations(core7.Default()) {
		c := modelComparison
		c.Rules = func(r core7.Rules) core7.Rules {
			later.Cycle = r.Cycle
			return later
		}
		require.NoError(t, c.Run(100, rand.New(rand.NewPCG(1, 2)).IntN))
	}
}

// stateEngine returns an Engine backed by s.
func stateEngine(s *core7.State) core7test.Engine {
	return core7test.Engine{
		Apply: func(a core7.Action) bool {
			var err error
			*s, err = s.Next(a)
			return err == nil
		},
		Pending: func() cards.Seats { return s.Pending() },
		Hand:    func(seat cards.Seat) core7.Hand { return s.Hand(seat) },
		Wins:    func(seat cards.Seat) int { return s.Wins(seat) },
		Winner:  func() cards.Seat { result, _ := s.Result(); return result.Winner },
	}
}

// Each planted bug is found and attributed to its function and clause. Without FromBeginning, its record is minimized to
// a position and at most one action.
func TestComparison_FindsBugs(t *testing.T) {
	type bug struct {
		plant         func(*core7.State, *core7test.Engine)
		field, clause string
	}
	bugs := map[string]bug{}
	for _, by := range []core7.Clause{core7.C10, core7.C11, core7.C13, core7.C14, core7.C15} {
		bugs["a draw by "+by.String()] = bug{func(s *core7.State, e *core7test.Engine) {
			e.Winner = func() cards.Seat {
				if result, _ := s.Result(); result.By != by {
					return result.Winner
				}
				return cards.Nobody
			}
		}, "Winner", by.String()}
	}
	for _, reason := range []core7.Reason{
		core7.ErrChosen, core7.ErrNotChosen, core7.ErrDiscardDue, core7.ErrLocked, core7.ErrNoDiscard, core7.ErrWinner, core7.ErrHandSize, core7.ErrNotHeld,
	} {
		bugs["allows "+reason.Code()] = bug{func(s *core7.State, e *core7test.Engine) {
			apply := e.Apply
			e.Apply = func(a core7.Action) bool { return s.Check(a) == reason || apply(a) }
		}, "Apply", reason.Clause().String()}
	}
	for name, bug := range bugs {
		for _, fromBeginning := range []bool{false, true} {
			c := core7test.Comparison{FromBeginning: fromBeginning, Start: func(s core7.State) core7test.Engine {
				e := stateEngine(&s)
				bug.plant(&s, &e)
				return e
			}}
			var diff *gametest.Difference
			require.ErrorAs(t, c.Run(100, rand.New(rand.NewPCG(3, 4)).IntN), &diff, name)
			require.Equal(t, []string{bug.field, bug.clause}, []string{diff.Field, diff.Clause}, "%s: %v", name, diff)
			r, err := core7.ParseRecord(diff.Record)
			require.NoError(t, err, name)
			require.ErrorAs(t, c.Check(r), new(*gametest.Difference), "%s: the record must reproduce the difference", name)
			require.Equal(t, core7.Default(), r.Rules, name)
			require.True(t, fromBeginning && r.Start.IsZero() || !fromBeginning && len(r.Actions) <= 1, "%s: %v", name, diff)
		}
	}
}

// An engine may return the same slice from every call.
func TestComparison_ReusedSlice(t *testing.T) {
	c := core7test.Comparison{Thorough: true, Start: func(s core7.State) core7test.Engine {
		var list []core7.Action
		e := stateEngine(&s)
		e.Legal = func(seat cards.Seat) []core7.Action {
			list = s.AppendLegal(list[:0], seat)
			return list
		}
		return e
	}}
	require.NoError(t, c.Check(core7test.Case(rand.New(rand.NewPCG(1, 2)).IntN)))
}

func TestComparison_Setup(t *testing.T) {
	other := core7.Rules{Cycle: core7.RedBlueGreen}
	c := core7test.Comparison{Rules: func(core7.Rules) core7.Rules { return other }, Start: func(s core7.State) core7test.Engine {
		require.Equal(t, other, s.Rules())
		return stateEngine(&s)
	}}
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	require.NoError(t, c.Run(20, pick))

	// A Comparison that cannot compare anything returns an error.
	require.ErrorContains(t, c.Run(0, pick), "at least one case")
	require.ErrorContains(t, c.Run(2, nil), "a pick function")
	other.Cycle = 9
	require.ErrorIs(t, c.Run(1, pick), core7.ErrCycle)
	require.ErrorContains(t, core7test.Comparison{}.Run(1, pick), "Start is nil")
}

// Thorough and the hooks find the faults of a mutable engine, and the report names the action that caused each.
func TestComparison_MutableEngines(t *testing.T) {
	for want, plant := range map[string]func(*core7.State, *core7test.Engine){
		`changed by rejecting \d:discard`: func(s *core7.State, e *core7test.Engine) {
			apply := e.Apply
			e.Apply = func(a core7.Action) bool {
				if s.Check(a) == core7.ErrNoDiscard {
					apply(core7.Lock(a.Seat(), a.Color()))
					return false
				}
				return apply(a)
			}
		},
		`Apply\([23]:\w+=\w+\) = true`: func(s *core7.State, e *core7test.Engine) {
			apply := e.Apply
			e.Apply = func(a core7.Action) bool {
				return apply(a) || a.Kind() == core7.KindLock && a.Seat() > 1 && apply(core7.Lock(a.Seat()%2, a.Color()))
			}
		},
		`Legal\(1\) has 0:`: func(s *core7.State, e *core7test.Engine) {
			e.Legal = func(seat cards.Seat) []core7.Action {
				if !s.Pending().Has(seat) {
					seat = min(seat, s.Pending().First())
				}
				return s.AppendLegal(nil, seat)
			}
		},
		`Sees\(\d\) = \w, want`: func(s *core7.State, e *core7test.Engine) {
			e.Sees = func(seat cards.Seat) core7.Hand { return core7.HandOf(s.Lock(1 - seat)) }
		},
		`Events\(\) = a list with \d:discarded`: func(s *core7.State, e *core7test.Engine) {
			var list []core7.Observation
			e.Events = func() []core7.Observation { return list }
			e.Apply = func(a core7.Action) bool {
				next, events, err := s.Apply(a)
				if *s = next; err == nil {
					list = []core7.Observation{events[0].For(0), events[len(events)-1].For(1)}[:min(len(events), 2)]
				}
				if err == nil && a.Kind() == core7.KindDiscard {
					list[0].Seat = 1 - a.Seat()
				}
				return err == nil
			}
		},
	} {
		c := core7test.Comparison{Thorough: true, Start: func(s core7.State) core7test.Engine {
			e := stateEngine(&s)
			plant(&s, &e)
			return e
		}}
		err := c.Run(20, rand.New(rand.NewPCG(3, 4)).IntN)
		require.Regexp(t, want, err)
		require.NotContains(t, err.Error(), "may not reproduce")
	}
}

// An engine may queue its events until they are read, which is not between the two choices.
func TestComparison_QueuedEvents(t *testing.T) {
	c := core7test.Comparison{Thorough: true, Start: func(s core7.State) core7test.Engine {
		var queue []core7.Observation
		return core7test.Engine{
			Apply: func(a core7.Action) bool {
				next, events, err := s.Apply(a)
				for _, e := range events {
					queue = append(queue, e.For(0))
				}
				s = next
				return err == nil
			},
			Events: func() (list []core7.Observation) { list, queue = queue, nil; return list },
		}
	}}
	require.NoError(t, c.Run(20, rand.New(rand.NewPCG(3, 4)).IntN))
}

// A report says so if a slow engine left too little time to minimize it.
func TestComparison_TimeLimit(t *testing.T) {
	for delay, check := range map[time.Duration]require.ComparisonAssertionFunc{0: require.NotContains, time.Minute: require.Contains} {
		synctest.Test(t, func(t *testing.T) {
			c := core7test.Comparison{Timeout: time.Hour, Start: func(s core7.State) core7test.Engine {
				time.Sleep(delay)
				return faultyEngine(s, "rejects", func(s core7.State) bool { return s.NumRounds() == 2 })
			}}
			check(t, c.Run(20, rand.New(rand.NewPCG(3, 4)).IntN).Error(), "Minimizing reached its time limit")
		})
	}
}

// The text of an event omits some fields, so the report says that the difference is in those.
func TestComparison_EventDetails(t *testing.T) {
	c := core7test.Comparison{Start: func(s core7.State) core7test.Engine {
		var last core7.Observation
		return core7test.Engine{
			Apply: func(a core7.Action) bool {
				next, events, err := s.Apply(a)
				if s = next; err == nil {
					last = events[len(events)-1].For(0)
					last.Number *= 2
				}
				return err == nil
			},
			Events: func() []core7.Observation { return []core7.Observation{last} },
		}
	}}
	require.Regexp(t, `revealed=\w\w, whose winner, round or other details are wrong`, c.Run(1, rand.New(rand.NewPCG(3, 4)).IntN))
}

// An engine may show both hands once the match is over, as the original does.
func TestComparison_SeesAfterTheMatch(t *testing.T) {
	c := core7test.Comparison{Start: func(s core7.State) core7test.Engine {
		e := stateEngine(&s)
		e.Sees = func(seat cards.Seat) core7.Hand {
			if s.Phase() == core7.Over {
				return s.Hand(1 - seat)
			}
			return core7.Hand{}
		}
		return e
	}}
	require.NoError(t, c.Run(20, rand.New(rand.NewPCG(1, 2)).IntN))
}
