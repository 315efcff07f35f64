package presidentbot_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// parseSet parses space-separated cards.
func parseSet(t testing.TB, text string) cards.Set {
	s, err := cards.ParseSet(text, " ")
	require.NoError(t, err)
	return s
}

// situation is a late four-player position in which seat 0 is to play, and the expected action.
type situation struct {
	hands    [4]string
	top      string // played by seat 3; if there is none, seat 0 leads
	reversed bool
	penalty  bool
	equal    president.Equal
	want     string // "pass" or cards
}

func (s situation) state(t testing.TB) president.State {
	p := presidenttest.Position{Rules: president.Default(4), Reversed: s.reversed, Owner: 3}
	p.Rules.Penalty, p.Rules.Equal = s.penalty, s.equal
	for _, hand := range s.hands {
		p.Hands = append(p.Hands, parseSet(t, hand))
	}
	p.Top = parseSet(t, "-")
	if s.top != "" {
		p.Top = parseSet(t, s.top)
	}
	state, err := p.State()
	require.NoError(t, err, "%+v", s)
	return state
}

func (s situation) check(t *testing.T, level ai.Level) {
	t.Helper()
	a, err := newBot(t, level, 1).Choose(background, s.state(t).View(0), nil)
	require.NoError(t, err)
	if s.want == "pass" {
		require.Equal(t, president.Pass(0), a, "%+v", s)
		return
	}
	require.Equal(t, president.Play(0, parseSet(t, s.want)), a, "%+v", s)
}

// Hands for the opponents, none of whom is close to going out.
const (
	hearts   = "6h 7h 9h 10h Vh Dh"
	spades   = "6s 7s 9s 10s Vs Ds"
	diamonds = "6d 7d 9d 10d Vd Dd"
)

// Easy follows with the lowest legal set in the current rank order, even if that breaks a pair. It leads all cards of its
// lowest rank.
func TestP29_LowestSet(t *testing.T) {
	for _, s := range []situation{
		{hands: [4]string{"4c 4d Rc 2c", hearts, spades, diamonds}, want: "4c 4d"},
		{hands: [4]string{"4c Rc Rd 2c", hearts, spades, diamonds}, want: "4c"},
		{hands: [4]string{"4c 8c 8d 8h 2c", hearts, spades, diamonds}, top: "5h", want: "8c"},
		{hands: [4]string{"4c 8c 8d 8h 2c", hearts, spades, diamonds}, top: "5h 5s", want: "8c 8d"},
		{hands: [4]string{"4c 8c 2c 2d", hearts, spades, diamonds}, top: "5h 5s", want: "2c 2d"},
		{hands: [4]string{"4c 8c 8d", hearts, spades, diamonds}, top: "Rh", want: "pass"},
		{hands: [4]string{"4c 8c Ac Ad", hearts, spades, diamonds}, reversed: true, want: "Ac Ad"},
		{hands: [4]string{"4c 8c 8d Ac", hearts, spades, diamonds}, top: "Rh", reversed: true, want: "8c"},
		{hands: [4]string{"Rc Ac", hearts, spades, diamonds}, top: "Dc", reversed: true, want: "pass"},
	} {
		s.check(t, ai.Easy)
	}
}

// In random positions, Easy passes only if it has no other legal action.
func TestP29_PassesOnlyWhenNothingIsLegal(t *testing.T) {
	passes := 0
	forEachPosition(t, 29, 60, func(m position) {
		v := m.state.View(m.seat)
		a, err := newBot(t, ai.Easy, 1).Choose(background, v, nil)
		require.NoError(t, err)
		if a.Kind() == president.KindPass {
			require.Len(t, v.AppendLegal(nil), 1)
			passes++
		}
	})
	require.Greater(t, passes, 300)
}

// returnedCards returns the cards that a level gives back from hand in a four-player exchange: as president if size is
// 2, as vice-president if it is 1.
func returnedCards(t *testing.T, level ai.Level, hand string, size int) cards.Set {
	random := rand.New(rand.NewPCG(24, 2))
	want := parseSet(t, hand)
	for range 20_000 {
		s, err := president.New(president.Rules{Players: 4, Rounds: 2, Revolution: true})
		require.NoError(t, err)
		for s.Round() < 2 || s.Phase() == president.Dealing {
			list := s.Shuffled(random.IntN)
			if s.Round() == 1 && s.Phase() == president.Dealing {
				list = stackedDeal(s, want, size, random)
			} else if s.Phase() == president.Playing {
				list = s.AppendDistinct(nil, s.Turn())[:1]
			}
			for _, a := range list {
				s, err = s.Next(a)
				require.NoError(t, err)
			}
		}
		for seat := range s.Pending().All() {
			v := s.View(seat)
			if v.AppendDistinct(nil)[0].Cards().Len() == size && v.Hand() == want {
				a, err := newBot(t, level, 1).Choose(background, v, nil)
				require.NoError(t, err)
				require.NoError(t, v.Check(a))
				return a.Cards()
			}
		}
	}
	require.Fail(t, "no such exchange")
	return 0
}

// stackedDeal returns a second-round deal after which the president (size 2) or vice-president (size 1) holds want. Its
// partner is dealt the best cards of want, and so must give them.
func stackedDeal(s president.State, want cards.Set, size int, random *rand.Rand) []president.Action {
	taker, giver := s.Places().At(1), s.Places().At(4)
	if size == 1 {
		taker, giver = s.Places().At(2), s.Places().At(3)
	}
	var gift cards.Set
	for gift.Len() < size {
		gift = gift.With((want &^ gift).Highest())
	}
	hands := map[cards.Seat]cards.Set{taker: want &^ gift, giver: gift}
	var deck []cards.Card
	for c := range (cards.Deck &^ want).All() {
		deck = append(deck, c)
	}
	cards.Shuffle(deck, random.IntN)
	rules := s.Rules()
	var list []president.Action
	for _, seat := range []cards.Seat{giver, 0, 1, 2, 3} { // the giver first: it must hold nothing better than the gift
		hand := hands[seat]
		for i := 0; i < len(deck) && hand.Len() < rules.HandSize(seat); {
			if seat == giver && deck[i] > gift.Lowest() {
				i++
				continue
			}
			hand = hand.With(deck[i])
			deck = append(deck[:i], deck[i+1:]...)
		}
		hands[seat] = hand
	}
	for seat := range cards.Seat(4) {
		list = append(list, president.Deal(seat, hands[seat]))
	}
	return list
}

// Easy returns its lowest cards, and among equal ranks the lowest suit (P23).
func TestP29_ReturnsTheLowestCards(t *testing.T) {
	require.Equal(t, parseSet(t, "3d 4c"), returnedCards(t, ai.Easy, "3d 4c 4h 4s 8c 9c 10c Vc Dc Dd Rc Rd Ah 2c 2s", 2))
	require.Equal(t, parseSet(t, "4d"), returnedCards(t, ai.Easy, "4d 4h 4s 8c 9c 10c Vc Dc Dd Rc Rd Ah 2c 2s", 1))
}

// Normal saves 2s (3s in reversed order) and fours of a kind until it needs them.
func TestP30_KeepsForControl(t *testing.T) {
	for _, s := range []situation{
		{hands: [4]string{"4c 5c 6c 8c 2c", hearts, spades, diamonds}, top: "Rh", want: "pass"},
		{hands: [4]string{"4c 5c 6c 8c 2c 2d", hearts, spades, diamonds}, top: "5h 5s", want: "pass"},
		{hands: [4]string{"4c 5c 8c 8d 8h 8s", hearts, spades, diamonds}, top: "6c", want: "pass"},
		{hands: [4]string{"4c 4d 4h 4s 5c 8c 2c", hearts, spades, diamonds}, want: "5c"},
		{hands: [4]string{"3c 8c Dc Rc Ac", hearts, spades, diamonds}, top: "5h", reversed: true, want: "pass"},
		{hands: [4]string{"3c 2c 8c Ac", hearts, spades, diamonds}, reversed: true, want: "2c"},
		// It needs them when an opponent is close to going out, or when it is itself.
		{hands: [4]string{"4c 5c 6c 8c 2c", "6h 7h", spades, diamonds}, top: "Rh", want: "2c"},
		{hands: [4]string{"4c 2c", hearts, spades, diamonds}, top: "Rh", want: "2c"},
		{hands: [4]string{"3c 8c Dc Rc Ac", "6h 7h", spades, diamonds}, top: "5h", reversed: true, want: "3c"},
		{hands: [4]string{"4c 8c 8d 8h 8s", "5h 7h", spades, diamonds}, top: "6c", want: "8c"},
		// With one other rank left, it leads a saved set first.
		{hands: [4]string{"4c 4d 2c", hearts, spades, diamonds}, want: "2c"},
		{hands: [4]string{"4c 4d 4h 4s 5c 2c", hearts, spades, diamonds}, want: "2c"},
	} {
		s.check(t, ai.Normal)
	}
}

// With only one other rank, Normal plays its 2s first. Under the penalty, it does not follow with that rank's last cards.
func TestP30_RegainsControlInTime(t *testing.T) {
	for _, s := range []situation{
		{hands: [4]string{"5c 2d", "Vh", "5d", "6d"}, want: "2d"},
		{hands: [4]string{"Ad 2h", hearts, spades, diamonds}, top: "9c", want: "2h"},
		{hands: [4]string{"5c 2c 2d 2h 2s", hearts, spades, diamonds}, want: "2c 2d 2h"},
		{hands: [4]string{"9c 2d", hearts, spades, diamonds}, top: "3c", penalty: true, want: "2d"},
		{hands: [4]string{"8c 8d 2d", hearts, spades, diamonds}, top: "3c 3d", penalty: true, want: "pass"},
		{hands: [4]string{"8c 8d 8h 2d", hearts, spades, diamonds}, top: "3c 3d", penalty: true, want: "8c 8d"},
		{hands: [4]string{"8c 8d 2d", hearts, spades, diamonds}, top: "3c 3d", want: "8c 8d"},
	} {
		s.check(t, ai.Normal)
	}
}

// With one unreserved card, Normal leads its reserve first, even if an opponent has one card.
func TestP30_LeadsReserveBeforeLastCard(t *testing.T) {
	against := func(hand string) [4]string { return [4]string{hand, "9c", "Dd", spades} }
	for _, s := range []situation{
		{hands: against("4h 5c 5d 5h 5s"), want: "5c 5d 5h 5s"},
		{hands: against("3h 5c 5d 5h 5s"), want: "5c 5d 5h 5s"},
		{hands: against("4h 5c 5d 5h 5s 2c"), want: "2c"},
		{hands: against("5c 2c 2d"), equal: president.EqualAnswers, want: "2c 2d"},
		{hands: against("5c 3c 3d"), equal: president.EqualSkips, reversed: true, want: "3c 3d"},
		{hands: against("4h 5c 5d 5h 5s"), penalty: true, want: "5c 5d 5h 5s"},
		// A revolution would turn the lowest rank into a penalty card.
		{hands: against("3h 5c 5d 5h 5s"), penalty: true, want: "3h"},
		{hands: against("2h 5c 5d 5h 5s"), penalty: true, reversed: true, want: "2h"},
		// The rule covers neither two unreserved cards nor following.
		{hands: against("4c 4h 5c 5d 5h 5s"), want: "4c 4h"},
		{hands: against("4h 5c 5d 5h 5s"), top: "3c", want: "4h"},
	} {
		s.check(t, ai.Normal)
	}
}

// The opening set must contain the 3 of clubs (H1), even if all other ranks are winners or reserved.
func TestP30_H1_OpensBeforeWinners(t *testing.T) {
	rules := president.Default(4)
	rules.Opener = president.OpenerThree
	for _, c := range []struct {
		enders           cards.Ranks
		own, other, want string
	}{
		{enders: cards.RanksOf(cards.Four, cards.Five, cards.Six), own: "3d", other: "6s", want: "3c 3d"},
		{own: "6s", other: "3d", want: "3c"},
	} {
		rules.Enders = c.enders
		match, err := president.NewHost(rules)
		require.NoError(t, err)
		for seat, hand := range []string{
			"3c 4c 4d 4h 4s 5c 5d 5h 5s 6c 6d 6h " + c.own, "7c 7d 7h 7s 8c 8d 8h 8s 9c 9d 9h 9s " + c.other,
			"3h 10c 10d 10h 10s Vc Vd Vh Vs Dc Dd Dh Ds", "3s Rc Rd Rh Rs Ac Ad Ah As 2c 2d 2h 2s",
		} {
			_, err = match.Apply(president.Deal(cards.Seat(seat), parseSet(t, hand)))
			require.NoError(t, err)
		}
		require.Equal(t, president.Play(0, parseSet(t, c.want)), chosenAction(t, ai.Normal, 1, match.View(0)))
	}
}

// Normal keeps pairs and triples whole until it needs to break them.
func TestP30_DoesNotBreakSets(t *testing.T) {
	for _, s := range []situation{
		{hands: [4]string{"4c 8c 8d 9c Rc", hearts, spades, diamonds}, top: "5h", want: "9c"},
		{hands: [4]string{"4c 8c 8d 8h Rc Rd", hearts, spades, diamonds}, top: "5h 5s", want: "Rc Rd"},
		{hands: [4]string{"4c 4d 8c 8d 8h", hearts, spades, diamonds}, top: "5h 5s", want: "8c 8d"}, // only two ranks left
		{hands: [4]string{"4c 4d 6c 8c 8d 8h", hearts, spades, diamonds}, top: "5h 5s", want: "pass"},
		{hands: [4]string{"4c 8c 8d Rc Rd", hearts, spades, diamonds}, top: "5h", want: "pass"},
		{hands: [4]string{"4c 8c 8d Rc Rd", "6h 7h 9h 10h", spades, diamonds}, top: "5h", want: "8c"},
		{hands: [4]string{"4c 8c 8d Rc Rd", "6h 7h 9h 10h Vh", spades, diamonds}, top: "5h", want: "pass"},
		{hands: [4]string{"4c 4d 4h 8c Rc", hearts, spades, diamonds}, want: "4c 4d 4h"},
	} {
		s.check(t, ai.Normal)
	}
}

// Normal avoids returning the cards that it saves, and avoids breaking sets.
func TestP30_Returns(t *testing.T) {
	require.Equal(t, parseSet(t, "5d 8c"), returnedCards(t, ai.Normal, "3c 3d 3h 3s 4c 4d 4h 5d 8c Rc Rd Ah As 2c 2s", 2))
	require.Equal(t, parseSet(t, "5d 5h"), returnedCards(t, ai.Normal, "3c 3d 3h 3s 4c 4d 4h 5d 5h 8c 9c Rd Ah 2c 2s", 2))
	require.Equal(t, parseSet(t, "8c"), returnedCards(t, ai.Normal, "3c 3d 3h 3s 4c 4d 4h 5d 5h 8c Rd Ah 2c 2s", 1))
	require.Equal(t, parseSet(t, "3c 3d"), returnedCards(t, ai.Normal, "3c 3d 3h 3s 4c 4d 4h 4s 5c 5d 5h 5s 2d 2h 2s", 2))
}

// Hard uses the cards played so far to find its unbeatable sets.
func TestP31_CountsCards(t *testing.T) {
	for _, s := range []situation{
		// No opponent holds a king, ace or 2, so the king wins the trick and the 4 goes out.
		{hands: [4]string{"4c Rc", hearts, spades, diamonds}, want: "Rc"},
		{hands: [4]string{"4c Rc Rd", hearts, spades, diamonds}, want: "Rc Rd"},
		// No opponent can have a pair.
		{hands: [4]string{"4c 5c 5d", "6h 7h 8h", "9s 10s Vs", "Dd Rd Ad"}, want: "5c 5d"},
		// No opponent has three cards.
		{hands: [4]string{"4c 5c 5d 5h", "6h 7h", "6s 7s", "6d 7d"}, want: "5c 5d 5h"},
		// In reversed order the 5 is unbeatable and the ace is not.
		{hands: [4]string{"5c Ac", hearts, spades, diamonds}, reversed: true, want: "5c"},
	} {
		s.check(t, ai.Hard)
	}
}

// Hard returns the cards that are hardest to get rid of.
func TestP31_Returns(t *testing.T) {
	// Returning two singles saves two plays; returning a low pair saves only one.
	require.Equal(t, parseSet(t, "5d 7h"), returnedCards(t, ai.Hard, "3d 3s 5d 7h 8c 9c 9d 9s Dd Ds Ac As 2c 2d 2s", 2))
	require.Equal(t, parseSet(t, "3c 4d"), returnedCards(t, ai.Hard, "3c 4d 8c 8d 8h 9c 9d 9h Vc Vd Vh Rd Rh 2c 2s", 2))
	require.Equal(t, parseSet(t, "4d"), returnedCards(t, ai.Hard, "4d 8c 8d 8h 9c 9d 9h Vc Vd Vh Rd Rh 2c 2s", 1))
}

// If Hard leads and at most one of its ranks can be beaten, it takes the best free place. Hands with a four of a kind,
// which can reverse the order, are excluded.
func TestP31_GoesOutWhenUnstoppable(t *testing.T) {
	tried := 0
	hard := newBot(t, ai.Hard, 1)
	forEachPosition(t, 31, 200, func(m position) {
		s := m.state
		if _, owner := s.Top(); s.Phase() != president.Playing || owner != cards.Nobody || !unstoppable(s, m.seat) {
			return
		}
		tried++
		start := s
		for s.Phase() == president.Playing && s.Hand(m.seat) != 0 {
			var a president.Action
			if s.Turn() == m.seat {
				var err error
				a, err = hard.Choose(background, s.View(m.seat), nil)
				require.NoError(t, err)
			} else {
				a = s.AppendDistinct(nil, s.Turn())[0] // opponents follow whenever they can
			}
			next, err := s.Next(a)
			require.NoError(t, err)
			s = next
		}
		require.Equal(t, start.Places().Len()+1, s.Places().Of(m.seat), "%s", start.Notation())
	})
	require.Greater(t, tried, 200)
}

// unstoppable is the reference definition of a hand that is certain to go out when it leads.
func unstoppable(s president.State, seat cards.Seat) bool {
	beatable, left := 0, cards.Set(0) // left is the union of the other hands
	for other := range cards.Seat(s.Rules().Players) {
		if other != seat {
			left |= s.Hand(other)
		}
	}
	for r := cards.Three; r <= cards.Two; r++ {
		own := s.Hand(seat).OfRank(r)
		if own.Len() == 4 {
			return false
		}
		beaten := false
		for other := range cards.Seat(s.Rules().Players) {
			for higher := cards.Three; higher <= cards.Two; higher++ {
				if other != seat && higher != r && higher > r != s.Reversed() &&
					left.OfRank(higher).Len() >= own.Len() && s.Hand(other).Len() >= own.Len() {
					beaten = true
				}
			}
		}
		if own != 0 && beaten {
			beatable++
		}
	}
	return beatable <= 1
}
