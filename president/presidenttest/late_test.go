package presidenttest_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

func TestLate(t *testing.T) {
	s, err := presidenttest.Late(president.Default(4), parseHands(t, "4c8h/3cRc/3dDc/6h"), 0)
	require.NoError(t, err)
	require.Equal(t, "president/1 4x1+last 1:playing 4c8h/3cRc/3dDc/6h "+
		"3h3s4d4h4s5c5d5h5s6c6d/6s7c7d7h7s8c8d8s9c9d9h/9s10c10d10h10sVcVdVhVsDdDh/DsRdRhRsAcAdAhAs2c2d2h2s "+
		"- 0 - n - - 0/0/0/0 -", s.Notation())

	// All 52 cards held: the first lead.
	deal := parseHands(t, "3c3d3h3s4c4d4h4s5c5d5h5s6c/6d6h6s7c7d7h7s8c8d8h8s9c9d/"+
		"9h9s10c10d10h10sVcVdVhVsDcDdDh/DsRcRdRhRsAcAdAhAs2c2d2h2s")
	s, err = presidenttest.Late(president.Default(4), deal, 0)
	require.NoError(t, err)
	dealt, err := president.New(president.Default(4))
	require.NoError(t, err)
	for seat, hand := range deal {
		dealt, err = dealt.Next(president.Deal(cards.Seat(seat), hand))
		require.NoError(t, err)
	}
	require.Equal(t, dealt, s)
}

// Each field of Position appears in the notation of the resulting state.
func TestPosition(t *testing.T) {
	r2 := president.Rules{Players: 4, Rounds: 3, Revolution: true, Leader: president.LeaderPresident}
	for _, c := range []struct {
		name string
		p    presidenttest.Position
		want []string // parts of the notation
	}{
		{"a set on the table", presidenttest.Position{
			Rules: president.Default(3), Hands: parseHands(t, "3d9cRd/4c/5c"), Turn: 1, Top: parseSet(t, "9h"), Owner: 0,
		}, []string{" 0=9h 1 - n - - 0/0/0 -"}},
		{"passes", presidenttest.Position{
			Rules: president.Default(4), Hands: parseHands(t, "3d/4c/5c/6c"), Turn: 3, Top: parseSet(t, "9h9s"), Passed: []cards.Seat{2, 1},
		}, []string{" 0=9h9s 3 12 n - - 0/0/0/0 -"}},
		{"seats that are out, in the default order", presidenttest.Position{
			Rules: president.Default(5), Hands: parseHands(t, "-/4c/-/-/6c"), Turn: 1,
		}, []string{" - 1 - n 023 - 0/0/0/0/0 -"}},
		{"seats that are out, in an explicit order", presidenttest.Position{
			Rules: president.Default(5), Hands: parseHands(t, "-/4c/-/-/6c"), Turn: 1, Out: []cards.Seat{3, 0, 2},
		}, []string{" - 1 - n 302 - 0/0/0/0/0 -"}},
		{"an owner that is out", presidenttest.Position{
			Rules: president.Default(5), Hands: parseHands(t, "-/4c/-/-/6c"), Turn: 4, Top: parseSet(t, "Vd"), Owner: 2,
		}, []string{" 2=Vd 4 - n 032 - "}},
		{"a reversed order: the lowest seat with room played the lowest set of four", presidenttest.Position{
			Rules: president.Default(3), Hands: parseHands(t, "3d9cRd/4c4d4h/5c"), Turn: 0, Reversed: true,
		}, []string{" 3d9cRd/4c4d4h/5c 3c3h3s4s5d5h5s6c6d6h6s7c7d7h7s/", " - 0 - r - "}},
		{"a reversed order by the set on the table", presidenttest.Position{
			Rules: president.Default(3), Hands: parseHands(t, "3d9cRd/4c4d4h/5c6c7c8c9hVcDcRc"), Turn: 0,
			Top: parseSet(t, "10c10d10h10s"), Owner: 2, Reversed: true,
		}, []string{" 2=10c10d10h10s 0 - r - "}},
		{"two fours and the normal order", presidenttest.Position{
			Rules: president.Default(3), Hands: parseHands(t, "3d9cRd/4c4d4h/5c"), Turn: 0,
			Top: parseSet(t, "10c10d10h10s"), Owner: 2,
		}, []string{" 3c3h3s4s5d5h5s6c6d6h6s7c7d7h7s/", " 2=10c10d10h10s 0 - n - "}},
		{"a four without revolution", presidenttest.Position{
			Rules: president.Rules{Players: 3, Rounds: 1}, Hands: parseHands(t, "3d9cRd/4c4d4h/5c"), Turn: 0,
			Top: parseSet(t, "10c10d10h10s"), Owner: 2,
		}, []string{" 2=10c10d10h10s 0 - n - "}},
		{"a later round", presidenttest.Position{
			Rules: r2, Hands: parseHands(t, "4c8h/3cRc/3dDc/6h"), Turn: 3, Before: []cards.Seat{2, 3, 0, 1},
		}, []string{"president/1 4x3+president 2:playing ", " - 3 - n - 2301 2/1/4/3 9hRc>9hRc,8h>8h"}},
		{"the last round", presidenttest.Position{
			Rules: r2, Hands: parseHands(t, "4c8h/3cRc/3dDc/6h"), Turn: 3, Before: []cards.Seat{2, 3, 0, 1}, Round: 3,
		}, []string{" 3:playing ", " - 3 - n - 2301 4/2/8/6 9hRc>9hRc,8h>8h"}},
		{"explicit points", presidenttest.Position{
			Rules: r2, Hands: parseHands(t, "4c8h/3cRc/3dDc/6h"), Turn: 3, Before: []cards.Seat{2, 3, 0, 1}, Round: 3,
			Points: []int{6, 4, 5, 5},
		}, []string{" 2301 6/4/5/5 "}},
		{"the first lead of a later round", presidenttest.Position{
			Rules: r2, Hands: parseHands(t, "3c3d3h3s4c4d4h4s5c5d5h5s6c/6d6h6s7c7d7h7s8c8d8h8s9c9d/"+
				"9h9s10c10d10h10sVcVdVhVsDcDdDh/DsRcRdRhRsAcAdAhAs2c2d2h2s"), Turn: 2, Before: []cards.Seat{2, 3, 0, 1},
		}, []string{" - - 2 - n - 2301 2/1/4/3 9c9d>9c9d,6c>6c"}},
		{"three players: one exchange", presidenttest.Position{
			Rules: president.Rules{Players: 3, Rounds: 2}, Hands: parseHands(t, "4c8h/3cRc/3dDc"), Turn: 0, Before: []cards.Seat{2, 0, 1},
		}, []string{" 201 2/1/3 "}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, m := stateAndModel(t, c.p)
			for _, part := range c.want {
				require.Contains(t, s.Notation(), part)
			}
			for seat, hand := range c.p.Hands {
				require.Equal(t, hand, s.Hand(cards.Seat(seat)))
			}
			// The match can be played to its end, and the model agrees throughout.
			random := rand.New(rand.NewPCG(1, 2))
			for !m.Over() {
				if s.Phase() == president.Dealing {
					s = applyToBoth(t, s, m, s.Shuffled(random.IntN))
					continue
				}
				list := m.Legal(s.Pending().First())
				s = applyToBoth(t, s, m, list[random.IntN(len(list)):][:1])
			}
		})
	}
}

// Position itself rejects fields that are out of range. ParseState rejects inconsistent positions.
func TestPosition_Invalid(t *testing.T) {
	const hands = "3cRc/4c9h/5d6d/7s8s"
	for _, c := range []struct {
		name   string
		change func(p *presidenttest.Position)
		want   error // nil for a *president.ParseError
	}{
		{"invalid rules", func(p *presidenttest.Position) { p.Rules = invalidRules }, president.ErrPlayers},
		{"the zero Position", func(p *presidenttest.Position) { *p = presidenttest.Position{} }, president.ErrPlayers},
		{"a hand missing", func(p *presidenttest.Position) { p.Hands = p.Hands[:3] }, presidenttest.ErrSeats},
		{"a hand too many", func(p *presidenttest.Position) { p.Hands = append(p.Hands, 0) }, presidenttest.ErrSeats},
		{"an invalid card in a hand", func(p *presidenttest.Position) { p.Hands[1] |= 1 }, presidenttest.ErrSeats},
		{"an invalid card in Top", func(p *presidenttest.Position) { p.Top = 1 }, presidenttest.ErrSeats},
		{"the turn of a fifth seat", func(p *presidenttest.Position) { p.Turn = 4 }, presidenttest.ErrSeats},
		{"Top without an owner", func(p *presidenttest.Position) {
			p.Top, p.Owner = parseSet(t, "3d"), cards.Nobody
		}, presidenttest.ErrSeats},
		{"the pass of a spectator", func(p *presidenttest.Position) {
			p.Passed = []cards.Seat{cards.Spectator}
		}, presidenttest.ErrSeats},
		{"the place of seat 12", func(p *presidenttest.Position) { p.Out = []cards.Seat{12} }, presidenttest.ErrSeats},
		{"three seats in Before", func(p *presidenttest.Position) { p.Before = []cards.Seat{2, 0, 1} }, presidenttest.ErrSeats},
		{"seat 4 in Before", func(p *presidenttest.Position) {
			p.Before = []cards.Seat{4, 2, 0, 1}
		}, presidenttest.ErrSeats},
		{"points of three seats", func(p *presidenttest.Position) { p.Points = []int{0, 0, 0} }, presidenttest.ErrSeats},
		{"a round after the last", func(p *presidenttest.Position) { p.Round = 4 }, presidenttest.ErrSeats},
		{"a round before the first", func(p *presidenttest.Position) { p.Round = -1 }, presidenttest.ErrSeats},
		{"reversed without revolution", func(p *presidenttest.Position) {
			p.Reversed, p.Rules.Revolution = true, false
		}, presidenttest.ErrReversed},
		{"reversed without a four", func(p *presidenttest.Position) {
			p.Reversed, p.Hands = true, parseHands(t, "3c4c5c6c/7c8c9c10c/VcDcRcAc/2c")
		}, presidenttest.ErrReversed},
		{"not reversed with one four", func(p *presidenttest.Position) {
			p.Hands = parseHands(t, "3c4c5c6c/7c8c9c10c/VcDcRcAc/Vd")
			p.Top, p.Owner = parseSet(t, "2c2d2h2s"), 3
		}, presidenttest.ErrReversed},
		{"reversed, and no seat has played four cards", func(p *presidenttest.Position) {
			p.Hands = parseHands(t, "3c3d3h3s4c4d4h4s5c5d/5h5s6c6d6h6s7c7d7h7s/8c8d8h8s9c9d9h9s10c10d/10h10sVcVdVhVsDcDdDhDs")
			p.Reversed = true
		}, presidenttest.ErrReversed},

		{"a card twice", func(p *presidenttest.Position) { p.Hands[1] = parseSet(t, "3c") }, nil},
		{"a hand of fourteen cards", func(p *presidenttest.Position) {
			p.Hands = parseHands(t, "3c3d3h3s4c4d4h4s5c5d5h5s6c6d/7c/8c/9c")
		}, nil},
		{"all cards twice", func(p *presidenttest.Position) {
			p.Hands = []cards.Set{cards.Deck, cards.Deck, 0, 0}
		}, nil},
		{"no cards", func(p *presidenttest.Position) { p.Hands = parseHands(t, "-/-/-/-") }, nil},
		{"a set still held", func(p *presidenttest.Position) { p.Top, p.Owner = parseSet(t, "3c"), 3 }, nil},
		{"passes before anybody has led", func(p *presidenttest.Position) { p.Passed = []cards.Seat{1} }, nil},
		{"a pass of the owner", func(p *presidenttest.Position) {
			p.Top, p.Owner, p.Passed = parseSet(t, "3d"), 3, []cards.Seat{3}
		}, nil},
		{"a later round without Before", func(p *presidenttest.Position) { p.Round = 2 }, nil},
		{"a first round with Before", func(p *presidenttest.Position) {
			p.Round, p.Before = 1, []cards.Seat{2, 3, 0, 1}
		}, nil},
		{"a seat twice in Before", func(p *presidenttest.Position) { p.Before = []cards.Seat{2, 2, 0, 1} }, nil},
		{"points out of range", func(p *presidenttest.Position) {
			p.Points = []int{math.MinInt, 0, 0, math.MinInt}
		}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := presidenttest.Position{
				Rules: president.Rules{Players: 4, Rounds: 3, Revolution: true}, Hands: parseHands(t, hands),
			}
			_, err := p.State()
			require.NoError(t, err)
			c.change(&p)
			s, err := p.State()
			require.Equal(t, president.State{}, s)
			if _, modelErr := p.Model(); c.want == nil {
				var parse *president.ParseError
				require.ErrorAs(t, err, &parse)
				require.Equal(t, err, modelErr)
			} else {
				require.ErrorIs(t, err, c.want)
				require.ErrorIs(t, modelErr, c.want)
			}
		})
	}
	_, err := presidenttest.Late(president.Default(4), parseHands(t, hands), 4)
	require.ErrorIs(t, err, presidenttest.ErrSeats)
}

// An error names the field, seat and card that are wrong, and not a column of the notation, which the caller never wrote.
func TestPosition_ErrorMessages(t *testing.T) {
	type position = presidenttest.Position
	for want, change := range map[string]func(*position){
		"Round is 2, but Rules.Rounds is 1":                        func(p *position) { p.Round = 2 },
		"Before is set, so this is round 2, but Rules.Rounds is 1": func(p *position) { p.Before = []cards.Seat{2, 0, 1} },
		"5c is in both Hands[0] and Hands[2]":                      func(p *position) { p.Hands[2] = parseSet(t, "5c") },
		"9d is in both Hands[1] and Top":                           func(p *position) { p.Top, p.Owner = parseSet(t, "9d"), 2 },
		"Passed names seat 3, but the seats are 0 to 2":            func(p *position) { p.Passed = []cards.Seat{3} },
		"Hands[0] is empty, so seat 0 cannot be in Turn":           func(p *position) { p.Hands[0] = 0 },
		"Out or Penalized names seat 1, but Hands[1] is not empty": func(p *position) { p.Out = []cards.Seat{1} },
		"Penalized needs Rules.Penalty":                            func(p *position) { p.Hands[1], p.Penalized = 0, []cards.Seat{1} },
		"Turn, Owner and Passed: the turn has bypassed a seat":     func(p *position) { p.Top, p.Owner = parseSet(t, "4d"), 1 },
		"Points: the completed rounds cannot produce these points": func(p *position) { p.Points = []int{1, 0, 0} },
		"Top is 4d6d, which has more than one rank":                func(p *position) { p.Top, p.Owner = parseSet(t, "4d6d"), 2 },
	} {
		p := position{Rules: president.Default(3), Hands: parseHands(t, "5c/9d/Ac")}
		change(&p)
		_, err := p.State()
		require.Error(t, err, want)
		require.Contains(t, strings.ReplaceAll(err.Error(), "4d 6d", "4d6d"), want)
		require.NotContains(t, err.Error(), "column")
	}
}

func TestPosition_SkipAndPenalty(t *testing.T) {
	rules, err := president.ParseRules("5x1+last,equal=skips,penalty")
	require.NoError(t, err)
	s, _ := stateAndModel(t, presidenttest.Position{
		Rules: rules, Hands: parseHands(t, "5c/6c/7c/-/-"), Top: parseSet(t, "4d"), Owner: 0, Skipped: []cards.Seat{1}, Turn: 2, Penalized: []cards.Seat{3},
	})
	require.Contains(t, s.Notation(), " 0=4d 2 x1 n 4...3 ")
}

// Position can describe every state of the playing phase. The rebuilt state differs only in which seat played which cards,
// and in the cards exchanged.
func TestPosition_DescribesEveryState(t *testing.T) {
	random := rand.New(rand.NewPCG(21, 21))
	var list []president.Rules
	for i := range 36 {
		list = append(list, officialRules(i)[i/2%4])
	}
	for _, text := range []string{
		"3x2+last,opener=3c,equal=answers,exchange=one", "4x2+president,equal=skips,enders=8RA,penalty",
		"5x2-seat0,reenter,enders=8A2,penalty,exchange=none", "6x1+last,opener=3c,reenter,equal=skips,penalty",
	} {
		rules, err := president.ParseRules(text)
		require.NoError(t, err)
		list = append(list, rules)
	}
	tried, skips, penalties := 0, 0, 0
	for _, rules := range list {
		record := presidenttest.Match(rules, random.IntN)
		var before []cards.Seat // the places of the previous round
		for _, step := range replaySteps(t, record) {
			s := step.State
			if s.Places().Len() == s.Rules().Players {
				before = placesOf(s)
			}
			if s.Phase() != president.Playing {
				continue
			}
			top, owner := s.Top()
			p := presidenttest.Position{
				Rules: s.Rules(), Turn: s.Turn(), Top: top, Owner: owner, Passed: slices.Collect(s.Passed().All()),
				Reversed: s.Reversed(), Out: placesOf(s), Before: before, Round: s.Round(),
			}
			if s.Skipped() != cards.Nobody {
				p.Skipped = []cards.Seat{s.Skipped()}
				skips++
			}
			for place := rules.Players; s.Places().At(place) != cards.Nobody; place-- {
				p.Penalized = append(p.Penalized, s.Places().At(place))
				penalties++
			}
			for seat := range cards.Seat(s.Rules().Players) {
				p.Hands = append(p.Hands, s.Hand(seat))
				p.Points = append(p.Points, s.Points(seat))
			}
			rebuilt, err := p.State()
			require.NoError(t, err, s.Notation())
			tried++
			require.Equal(t, s.Rules(), rebuilt.Rules())
			require.Equal(t, s.Round(), rebuilt.Round())
			require.Equal(t, s.Turn(), rebuilt.Turn())
			require.Equal(t, s.Passed(), rebuilt.Passed())
			require.Equal(t, s.Skipped(), rebuilt.Skipped())
			require.Equal(t, s.Reversed(), rebuilt.Reversed())
			require.Equal(t, s.Places(), rebuilt.Places())
			set, seat := rebuilt.Top()
			require.Equal(t, top, set)
			require.Equal(t, owner, seat)
			for seat := range cards.Seat(s.Rules().Players) {
				require.Equal(t, s.Hand(seat), rebuilt.Hand(seat))
				require.Equal(t, s.Shown(seat).Len(), rebuilt.Shown(seat).Len())
				require.Equal(t, s.Role(seat), rebuilt.Role(seat))
				require.Equal(t, s.Points(seat), rebuilt.Points(seat))
				require.Equal(t, s.AppendLegal(nil, seat), rebuilt.AppendLegal(nil, seat))
			}
			if tried%50 == 0 {
				m, err := p.Model()
				require.NoError(t, err)
				requireAgree(t, m, rebuilt)
			}
		}
	}
	require.Greater(t, tried, 2000)
	require.NotZero(t, skips)
	require.NotZero(t, penalties)
}

// A position in a later round has the exchange that its rules prescribe (H6).
func TestPosition_ExchangeRule(t *testing.T) {
	r := president.Rules{Players: 4, Rounds: 2}
	for _, r.Exchange = range []president.Exchange{president.ExchangeTwo, president.ExchangeOne, president.ExchangeNone} {
		s, m := stateAndModel(t, presidenttest.Position{Rules: r, Hands: parseHands(t, "3c/8c/8d/2c"), Before: []cards.Seat{0, 1, 2, 3}})
		compareTree(t, s, m, -1)
	}
}

// placesOf lists the seats by their places, up to the first free place.
func placesOf(s president.State) []cards.Seat {
	list := []cards.Seat{}
	for place := 1; place <= s.Places().Len() && s.Places().At(place) != cards.Nobody; place++ {
		list = append(list, s.Places().At(place))
	}
	return list
}
