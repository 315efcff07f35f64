package presidenttest_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// modelEngine returns an Engine backed by m. It clones the model after each legal action, so that Clone is tested too.
func modelEngine(m *presidenttest.Model) presidenttest.Engine {
	return presidenttest.Engine{
		Strict: true,
		Apply: func(a president.Action) bool {
			legal := m.Apply(a)
			if legal {
				m = m.Clone()
			}
			return legal
		},
		Legal:    func(seat cards.Seat) []president.Action { return m.Legal(seat) },
		Distinct: func(seat cards.Seat) []president.Action { return m.Plays(seat) },
		Over:     func() bool { return m.Over() },
		Notation: func() string { return m.Notation() },
	}
}

var modelComparison = presidenttest.Comparison{FromBeginning: true, Start: func(s president.State) presidenttest.Engine {
	m, _ := presidenttest.NewModel(s.Rules())
	return modelEngine(m)
}}

func TestModel_Comparison(t *testing.T) {
	require.NoError(t, modelComparison.Run(100, rand.New(rand.NewPCG(1, 2)).IntN))
}

// stateEngine returns an Engine backed by s, with every function except Notation.
func stateEngine(s *president.State) presidenttest.Engine {
	return presidenttest.Engine{
		Apply: func(a president.Action) bool {
			var err error
			*s, err = s.Next(a)
			return err == nil
		},
		Turn:     func() cards.Seat { return s.Turn() },
		Legal:    func(seat cards.Seat) []president.Action { return s.AppendLegal(nil, seat) },
		Distinct: func(seat cards.Seat) []president.Action { return s.AppendLegal(nil, seat) }, // any suits will do
		Hand:     func(seat cards.Seat) cards.Set { return s.Hand(seat) },
		Reversed: func() bool { return s.Reversed() },
		Place:    func(seat cards.Seat) int { return s.Places().Of(seat) },
		Role:     func(seat cards.Seat) president.Role { return s.Role(seat) },
		Points:   func(seat cards.Seat) int { return s.Points(seat) },
		Over:     func() bool { return s.Phase() == president.Over },
		Standing: func(seat cards.Seat) int { result, _ := s.Result(); return result.Standing(seat) },
	}
}

// Each planted bug is found and attributed to its function and clause. Without FromBeginning, its record is minimized to
// a position and at most two actions.
func TestComparison_FindsBugs(t *testing.T) {
	// misread makes the engine play by other rules.
	misread := func(old, new string) func(*president.State, *presidenttest.Engine) {
		return func(s *president.State, _ *presidenttest.Engine) {
			if other, err := president.ParseState(strings.Replace(s.Notation(), old, new, 1)); err == nil {
				*s = other
			}
		}
	}
	// allow makes the engine ignore one reason for rejecting an action.
	allow := func(reason president.Reason) func(*president.State, *presidenttest.Engine) {
		return func(s *president.State, e *presidenttest.Engine) {
			apply := e.Apply
			e.Apply = func(a president.Action) bool { return s.Check(a) == reason || apply(a) }
		}
	}
	type bug struct {
		plant         func(*president.State, *presidenttest.Engine)
		field, clause string
	}
	bugs := map[string]bug{
		"no re-entry": {misread(",reenter", ""), "Turn", "H2"},
		"no skip":     {misread("equal=skips", "equal=answers"), "Turn", "H3"},
		"no penalty":  {misread(",penalty", ""), "Place", "H5"},
		"wrong lead":  {misread("seat0", "president"), "Turn", "P5"},
		"no shared standing": {func(s *president.State, e *presidenttest.Engine) {
			standing := e.Standing
			e.Standing = func(seat cards.Seat) int {
				if seat > 0 && s.Points(seat) == s.Points(seat-1) {
					return standing(seat) + 1
				}
				return standing(seat)
			}
		}, "Standing", "P21"},
		"forced play": {func(s *president.State, e *presidenttest.Engine) {
			e.Legal = func(seat cards.Seat) []president.Action {
				legal := s.AppendLegal(nil, seat)
				if n := len(legal) - 1; n > 0 && legal[n].Kind() == president.KindPass {
					return legal[:n]
				}
				return legal
			}
		}, "Legal", "P8"},
		"panic": {func(s *president.State, e *presidenttest.Engine) {
			e.Reversed = func() bool { return s.Reversed() && []bool{}[s.Turn()] }
		}, "panic", ""},
	}
	for _, reason := range []president.Reason{
		president.ErrOver, president.ErrDealing, president.ErrReturning, president.ErrNoReturn, president.ErrReturned, president.ErrNotReturner,
		president.ErrOut, president.ErrPassed, president.ErrLeadPass, president.ErrReturnSize, president.ErrMixed, president.ErrCount,
		president.ErrNotHeld, president.ErrEqual, president.ErrTooLow, president.ErrTurn, president.ErrOpening, president.ErrReturnOne,
	} {
		bugs["allows "+reason.Code()] = bug{allow(reason), "Apply", reason.Clause().String()}
	}
	for name, bug := range bugs {
		for _, fromBeginning := range slices.Compact([]bool{false, bug.field != "Apply"}) {
			c := presidenttest.Comparison{FromBeginning: fromBeginning, Start: func(s president.State) presidenttest.Engine {
				require.True(t, !fromBeginning || s.Round() == 0)
				e := stateEngine(&s)
				bug.plant(&s, &e)
				return e
			}}
			var diff *gametest.Difference
			require.ErrorAs(t, c.Run(100, rand.New(rand.NewPCG(3, 4)).IntN), &diff, name)
			require.Equal(t, []string{bug.field, bug.clause}, []string{diff.Field, diff.Clause}, "%s: %v", name, diff)
			r, err := president.ParseRecord(diff.Record)
			require.NoError(t, err, name)
			require.ErrorAs(t, c.Check(r), new(*gametest.Difference), "%s: the record must reproduce the difference", name)
			require.True(t, fromBeginning || len(r.Actions) <= 2, "%s: %v", name, diff)
		}
	}
}

// An engine may return the same slice from every call.
func TestComparison_ReusedSlice(t *testing.T) {
	for _, strict := range []bool{false, true} {
		c := presidenttest.Comparison{Thorough: true, Start: func(s president.State) presidenttest.Engine {
			var list []president.Action
			e := stateEngine(&s)
			e.Strict = strict
			e.Legal = func(seat cards.Seat) []president.Action {
				list = s.AppendLegal(list[:0], seat)
				return list
			}
			e.Distinct = func(seat cards.Seat) []president.Action {
				list = s.AppendDistinct(list[:0], seat)
				return list
			}
			return e
		}}
		require.NoError(t, c.Check(presidenttest.Case(rand.New(rand.NewPCG(1, 2)).IntN)))
	}
}

func TestComparison_Setup(t *testing.T) {
	seen := map[president.Rules]bool{}
	c := presidenttest.Comparison{
		Rules: func(r president.Rules) president.Rules { return president.Default(min(r.Players, 4)) },
		Start: func(s president.State) presidenttest.Engine {
			seen[s.Rules()] = true
			return stateEngine(&s)
		},
	}
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	require.NoError(t, c.Run(20, pick))
	require.Equal(t, map[president.Rules]bool{president.Default(3): true, president.Default(4): true}, seen)

	// A known difference can be ignored, and a position that the engine cannot load is not used.
	lax := presidenttest.Comparison{Start: func(s president.State) presidenttest.Engine {
		if s.Round() > 0 {
			return presidenttest.Engine{}
		}
		e := stateEngine(&s)
		apply := e.Apply
		e.Apply = func(a president.Action) bool {
			return s.Check(a) == president.ErrLeadPass && []bool{}[a.Seat()] || apply(a)
		}
		return e
	}}
	require.Regexp(t, `^Apply\(\d:pass\): panic at compare_test.go:\d+: (?s).*\n0:deal=`, lax.Run(1, pick))
	lax.Ignore = func(s president.State, a president.Action) bool { return s.Check(a) == president.ErrLeadPass }
	require.NoError(t, lax.Run(3, pick))

	// A Comparison that cannot compare anything returns an error.
	require.ErrorContains(t, c.Run(0, pick), "at least one case")
	require.ErrorContains(t, c.Run(2, nil), "a pick function")
	require.ErrorContains(t, c.Check(president.Record{Rules: president.Default(3)}), "nothing to compare")
	require.ErrorContains(t, c.Check(president.Record{Rules: president.Default(6)}), "turns 6x1+last into 4x1+last")
	c.Rules = func(president.Rules) president.Rules { return president.Rules{} }
	require.ErrorIs(t, c.Run(1, pick), president.ErrPlayers)
	require.ErrorContains(t, presidenttest.Comparison{}.Run(1, pick), "Start is nil")
	c = presidenttest.Comparison{Start: func(president.State) presidenttest.Engine { return presidenttest.Engine{} }}
	require.ErrorContains(t, c.Run(1, pick), "no Apply function")
}
