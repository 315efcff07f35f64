package match_test

import (
	"bytes"
	"encoding"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/house"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// noTriples is a custom rule.
type noTriples struct{ house.Sheet }

func (noTriples) Forbid(_ president.View, a president.Action) *house.Reason {
	if a.Cards().Len() == 3 {
		return &house.Reason{Code: "triple"}
	}
	return nil
}

// advance applies a deal or a random action.
func advance(t require.TestingT, m match.Match, pick func(int) int) {
	actions := m.Deal(pick)
	if actions == nil {
		choices := m.Look(m.Pending().First()).Choices()
		actions = []match.Action{choices[pick(len(choices))]}
	}
	require.NoError(t, m.Apply(actions...))
}

// requireSame compares two matches from every seat, ignoring the observations before from.
func requireSame(t require.TestingT, want, got match.Match, from int) {
	require.Equal(t, want.Position(), got.Position())
	require.Equal(t, want.Pending(), got.Pending())
	for seat := cards.Spectator; int(seat) < want.Players(); seat++ {
		facts := func(l match.Look) []any {
			return []any{l.View(), l.Observed(), l.Made(), l.Choices(), l.Scores(), l.Observations(from), l.Sentences(from, narrate.English)}
		}
		require.Equal(t, facts(want.Look(seat)), facts(got.Look(seat)))
	}
}

func requireReloads(t require.TestingT, m match.Match) {
	r := m.Record()
	if m.Game().Name() == "goofspiel" {
		require.Nil(t, r)
		return
	}
	for _, marshal := range []func() ([]byte, error){r.MarshalText, r.MarshalJSON, r.(encoding.BinaryMarshaler).MarshalBinary} {
		data, err := marshal()
		require.NoError(t, err)
		require.Equal(t, m.Game().Name(), match.NameOf(data))
		loaded, err := match.Read(data, m.Game())
		require.NoError(t, err)
		require.Equal(t, r.Notation(), loaded.Record().Notation(), "before its Host is built")
		requireSame(t, m, loaded, 0)
		require.Equal(t, m.Comments(), loaded.Comments())
		require.Equal(t, r.Notation(), loaded.Record().Notation())
	}
}

func TestRestoredMatchEqualsOriginal(t *testing.T) {
	for name, g := range games {
		t.Run(name, rapid.MakeCheck(func(t *rapid.T) {
			pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
			var rules []byte
			if g.Name() == "president" {
				rules = []byte(`{"rounds":2,"penalty":true}`)
			}
			whole, err := g.New(3+pick(4), rules)
			require.NoError(t, err)
			for whole.Pending() != 0 {
				advance(t, whole, pick)
			}
			actions := whole.Actions()
			first := pick(len(actions) + 1)
			last := min(first+pick(40), len(actions))
			original := whole.At(first)
			observed, made := original.Look(0).Observed(), make([]int, whole.Players())
			for seat := range made {
				made[seat] = original.Look(cards.Seat(seat)).Made()
			}
			m, err := g.Restore(original.Position(), observed, made...)
			if name == "goofspiel" { // Goofspiel has neither positions nor records
				require.ErrorContains(t, err, "Definition.Positions")
				m = whole.At(0)
				first = 0
				observed = 0
			} else {
				require.NoError(t, err)
			}
			for i, a := range actions[first:last] {
				require.NoError(t, m.Apply(a))
				require.NoError(t, m.SetComment(i, `"`+a.String()+"]\n"))
			}
			requireSame(t, whole.At(last), m, observed)
			n := pick(last - first + 1)
			requireSame(t, whole.At(first+n), m.At(n), observed)
			require.Len(t, m.At(n).Comments(), n)
			requireReloads(t, m)
			if m.Pending() == 0 {
				return
			}

			next := actions[last]
			if me := m.Look(next.By()); next.By() >= 0 {
				a, err := me.Choose(t.Context(), ai.Levels()[pick(4)], pick)
				require.NoError(t, err)
				require.NoError(t, me.Check(a))
				if g.Name() == "president" { // the hints of CORE7 are slow and ignore the past
					hint, err := me.Hint(t.Context(), match.Question{Worlds: 2, Pick: pick})
					require.NoError(t, err)
					require.NoError(t, me.Check(hint.Choices[0].Action))
				}
			}

			require.NoError(t, m.Terminate(cards.Termination{Cause: cards.TimedOut, Seat: 1}))
			requireReloads(t, m)
			require.Zero(t, m.At(last-first).Pending())
			require.Equal(t, n == last-first, m.At(n).Pending() == 0)
			require.ErrorIs(t, m.Apply(next), game.ErrEnded)
			_, err = m.After(next)
			require.ErrorIs(t, err, game.ErrEnded)
			acted, err := m.Step(t.Context(), match.Bots{Levels: ai.Levels()})
			require.NoError(t, err)
			require.False(t, acted)
			me := m.Look(next.By())
			require.Empty(t, me.Choices())
			require.ErrorIs(t, me.Check(next), game.ErrEnded)
			_, err = me.Choose(t.Context(), ai.Easy, pick)
			require.ErrorIs(t, err, ai.ErrNothing)
			_, err = me.Hint(t.Context(), match.Question{})
			if name == "goofspiel" { // Goofspiel has no hints
				require.ErrorIs(t, err, match.ErrUnknown)
			} else {
				require.ErrorIs(t, err, ai.ErrNothing)
			}
		}))
	}
}

// firstRound returns a match of President between its two rounds.
func firstRound(t *testing.T, g match.Game) match.Match {
	m, err := g.New(4, []byte(`{"rounds":2}`))
	require.NoError(t, err)
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	advance(t, m, pick) // the first deal
	for !m.Pending().Has(cards.Chance) {
		advance(t, m, pick)
	}
	return m
}

func TestEarlyEndHasScores(t *testing.T) {
	for _, g := range []match.Game{match.President(), house.Game[noTriples]()} {
		m := firstRound(t, g)
		require.NoError(t, m.Terminate(cards.Termination{Cause: cards.EndedEarly}))
		require.Len(t, m.Look(0).Scores(), 4)
		requireReloads(t, m)
	}
}

func TestFaultsOfTerminatedRecords(t *testing.T) {
	r := firstRound(t, match.President()).At(6).Record().(president.Record)
	r.Tags.Termination.Cause = cards.EndedEarly
	impossible := r.Notation()
	r.Tags.Termination.Cause = cards.Resigned
	unreadable := r.Notation() + "1:nonsense\n"
	r.Actions, r.Comments = append(r.Actions, r.Actions[4]), cards.Comments{{Action: 6, Text: "illegal"}}
	binary, err := r.MarshalBinary()
	require.NoError(t, err)
	for _, record := range []string{impossible, unreadable, r.Notation(), string(binary)} {
		m, err := match.Read([]byte(record), match.President())
		require.ErrorAs(t, err, new(*match.Fault))
		require.NotContains(t, err.Error(), "line 0")
		require.Len(t, m.Actions(), 6)
		require.NotZero(t, m.Pending())
		requireReloads(t, m)
	}
	for n := range binary {
		m, err := match.Read(binary[:n], match.Core7(), match.President())
		require.Error(t, err)
		require.Nil(t, m)
	}
}

func TestLossyWriteIsAnError(t *testing.T) {
	d := match.PresidentDefinition()
	d.Write = func(start president.State, _ cards.Tags, actions []president.Action) match.Record {
		return struct{ match.Record }{president.Record{Rules: start.Rules(), Actions: actions}}
	}
	g := match.Define(d)
	m := firstRound(t, g)
	_, err := m.Record().MarshalText()
	require.NoError(t, err)
	require.ErrorIs(t, m.SetComment(0, "lost"), match.ErrGame)
	restored, err := g.Restore(m.Position(), 0)
	require.NoError(t, err)
	withCounters, err := g.Restore(m.At(0).Position(), 7)
	require.NoError(t, err)
	require.Equal(t, m.At(0).Record().Notation(), withCounters.Record().Notation(), "formats written for v1.1 have no counters")
	undone := m.At(len(m.Actions()))
	require.NoError(t, undone.Undo(1))
	require.NoError(t, m.Terminate(cards.Termination{Cause: cards.Resigned}))
	for _, m := range []match.Match{m, restored, undone, undone.At(5)} {
		_, err = m.Record().MarshalText()
		require.ErrorIs(t, err, match.ErrGame)
		_, err = m.Record().MarshalJSON()
		require.ErrorIs(t, err, match.ErrGame)
		_, err = match.Read([]byte(m.Record().Notation()), g)
		require.Error(t, err)
	}
}

// wrappedRecord is the record type of a game that package match does not know.
type wrappedRecord struct{ president.Record }

func TestDefinedGameKeepsCommentsOrFails(t *testing.T) {
	original := firstRound(t, match.President())
	require.NoError(t, original.SetComment(5, "a note"))
	text := []byte(original.Record().Notation())
	data, err := original.Record().MarshalJSON()
	require.NoError(t, err)
	binary, err := original.Record().(president.Record).MarshalBinary()
	require.NoError(t, err)

	base := match.PresidentDefinition()
	for name, records := range map[string][][]byte{"president": {text, data, binary}, "variant": {text, data}} {
		d := base
		d.Name = name
		d.Read = func(record []byte) (president.State, cards.Tags, []president.Action, error) {
			return base.Read(bytes.Replace(record, []byte(`"`+name), []byte(`"president`), 1))
		}
		d.Write = func(start president.State, tags cards.Tags, actions []president.Action) match.Record {
			return wrappedRecord{base.Write(start, tags, actions).(president.Record)}
		}
		hooked := d
		hooked.WithComments = func(r match.Record, comments cards.Comments) match.Record {
			return base.WithComments(r.(wrappedRecord).Record, comments)
		}
		for _, record := range records {
			record = bytes.Replace(record, []byte(`"president`), []byte(`"`+name), 1)
			m, err := match.Read(record, match.Define(d))
			require.NoError(t, err)
			require.Equal(t, original.Comments(), m.Comments())
			_, err = m.Record().MarshalText()
			require.ErrorIs(t, err, match.ErrGame, "saving would lose the comments")

			m, err = match.Read(record, match.Define(hooked))
			require.NoError(t, err)
			require.Equal(t, string(text), m.Record().Notation())
		}
	}

	base.WithComments = nil // as in a definition written before the hooks existed
	base.ReadComments = func([]byte) (cards.Comments, error) { return cards.Comments{{Action: 1, Text: "own format"}}, nil }
	m, err := match.Read(text, match.Define(base))
	require.NoError(t, err)
	require.Contains(t, m.Record().Notation(), `[Comment "own format"]`)
}

// A Read function that predates start positions must not turn one into a new match.
func TestLossyReadIsAnError(t *testing.T) {
	d := match.PresidentDefinition()
	d.Read = func(text []byte) (president.State, cards.Tags, []president.Action, error) {
		r, err := president.ParseRecord(string(text))
		start, _ := president.New(r.Rules)
		return start, r.Tags, r.Actions, err
	}
	whole := firstRound(t, match.President())
	_, err := match.Read([]byte(whole.Record().Notation()), match.Define(d))
	require.NoError(t, err)
	restored, err := match.President().Restore(whole.Position(), 0)
	require.NoError(t, err)
	_, err = match.Read([]byte(restored.Record().Notation()), match.Define(d))
	require.ErrorIs(t, err, match.ErrGame)
}

func TestTruncatedCommentKeepsItsAction(t *testing.T) {
	whole := firstRound(t, match.President()).At(6)
	require.NoError(t, whole.SetComment(5, "a note"))
	text := whole.Record().Notation()
	for end := strings.Index(text, "[Comment") + 1; end < len(text)-1; end++ {
		m, err := match.Read([]byte(text[:end]), match.President())
		require.ErrorAs(t, err, new(*match.Fault))
		require.Equal(t, whole.Actions(), m.Actions(), text[:end])
	}
}

// The first Look builds the Host while other goroutines read.
func TestConcurrentFirstReads(t *testing.T) {
	original := firstRound(t, match.President())
	record := original.Record().Notation()
	m, err := match.Read([]byte(record), match.President())
	require.NoError(t, err)
	var readers sync.WaitGroup
	for seat := range cards.Seat(4) {
		readers.Go(func() {
			if m.Record().Notation() != record || m.Look(seat).Observed() != original.Look(seat).Observed() {
				t.Errorf("seat %d reads a different match", seat)
			}
		})
	}
	readers.Wait()
}
