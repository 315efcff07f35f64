package president

import (
	"math/bits"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// These tests corrupt the unexported fields of a State, so they are inside the package.

// randomMatch yields the states of a random match. If biased is set, the deck is barely shuffled and leaders prefer
// large sets, which makes revolutions, counter-revolutions and short rounds likely.
func randomMatch(t testing.TB, random *rand.Rand, r Rules, biased bool, yield func(State)) {
	t.Helper()
	s, err := New(r)
	require.NoError(t, err)
	pick := random.IntN
	if biased {
		pick = func(n int) int { return max(random.IntN(n), min(random.IntN(8), 1)*(n-1)) } // n-1 leaves a card in place
	}
	for yield(s); s.Phase() != Over; yield(s) {
		list := slices.Collect(s.Pending().All())
		seat := list[random.IntN(len(list))]
		var choices []Action
		switch {
		case seat == cards.Chance:
			choices = s.Shuffled(pick)[:1]
		case random.IntN(4) == 0:
			choices = s.AppendLegal(nil, seat)
		default:
			choices = s.AppendDistinct(nil, seat)
		}
		i := random.IntN(len(choices))
		if biased && s.top == 0 {
			i = len(choices) - 1 - i/4
		}
		s, err = s.Next(choices[i])
		require.NoError(t, err)
	}
}

// findState searches random matches for a state that has the property.
func findState(t testing.TB, players int, property func(State) bool) (wanted State) {
	t.Helper()
	random := rand.New(rand.NewPCG(5, uint64(players)))
	for n := 0; wanted == (State{}) && n < 200; n++ {
		r := Rules{Players: players, Rounds: 3, Revolution: true, Leader: Leader(n % 3)}
		randomMatch(t, random, r, n%2 == 0, func(s State) {
			if wanted == (State{}) && property(s) {
				wanted = s
			}
		})
	}
	require.NotEqual(t, State{}, wanted, "no match has such a state")
	return wanted
}

// nthCard returns the nth lowest card of a set, counting from 0.
func nthCard(set cards.Set, n int) cards.Set {
	for range n {
		set &= set - 1
	}
	return set & -set
}

// firstSeatNotIn returns the lowest player that is in none of the sets.
func firstSeatNotIn(s State, sets ...seatBits) cards.Seat {
	for seat := range cards.Seat(s.players) {
		if !slices.ContainsFunc(sets, func(b seatBits) bool { return b&bit(seat) != 0 }) {
			return seat
		}
	}
	return cards.Nobody
}

// For each invariant that Validate documents, a state that violates it is rejected with the right clause.
func TestValidate_NamesTheInvariant(t *testing.T) {
	initial, err := New(Rules{Players: 4, Rounds: 3, Revolution: true})
	require.NoError(t, err)
	dealing := findState(t, 4, func(s State) bool { return s.dealt == 2 && s.round == 1 })
	dealing2 := findState(t, 4, func(s State) bool { return s.dealt == 2 && s.round == 2 })
	lead := findState(t, 4, func(s State) bool { return s.phase == Playing && s.locations.played == 0 })
	lead2 := findState(t, 4, func(s State) bool { // after an exchange that returned neither a given card nor a better one
		first, x := s.pairs()[0], s.exchange
		return s.phase == Playing && s.locations.played == 0 && s.round == 2 &&
			x.gift(first)&x.returned(first) == 0 && x.returns[2] < x.gifts[2]
	})
	// The positions trick, out2 and later have at least one seat that is out.
	trick := findState(t, 5, func(s State) bool {
		return s.top != 0 && s.places.Len() == 1 && s.passed != 0 && s.active&bit(s.owner) != 0 && !s.reversed && s.round == 2
	})
	out2 := findState(t, 5, func(s State) bool { return s.top != 0 && s.places.Len() == 2 && s.active&bit(s.owner) == 0 })
	later := findState(t, 5, func(s State) bool { return s.phase == Playing && s.top == 0 && s.places.Len() == 1 })
	first := findState(t, 5, func(s State) bool { return s.top != 0 && s.locations.played == s.top && s.passed == 0 })
	four := findState(t, 4, func(s State) bool { return s.top.Len() == 4 && s.locations.played == s.top })
	reversed := findState(t, 4, func(s State) bool { return s.reversed && s.round == 1 })
	between := findState(t, 4, func(s State) bool { return s.betweenRounds() && s.round == 1 })
	between2 := findState(t, 4, func(s State) bool { return s.betweenRounds() && s.round == 2 })
	returning := findState(t, 4, func(s State) bool { return bits.OnesCount8(uint8(s.owes)) == 2 && s.round == 2 })
	returned := findState(t, 4, func(s State) bool { return s.phase == Returning && bits.OnesCount8(uint8(s.owes)) == 1 })
	three := findState(t, 3, func(s State) bool { return s.phase == Returning })
	over := findState(t, 4, func(s State) bool { return s.phase == Over })
	giver := func(s State) cards.Seat { return s.previous.At(int(s.players)) }
	taker := func(s State) cards.Seat { return s.previous.At(1) }

	for _, c := range []struct {
		name    string
		state   State
		corrupt func(s *State)
		want    Clause
	}{
		{"a bit below the deck", lead, func(s *State) { s.locations.planes[0] |= 1 }, P2},
		{"a bit above the deck", lead, func(s *State) { s.locations.planes[2] |= 1 << 63 }, P2},
		{"an invalid card is played", trick, func(s *State) { s.locations.played |= 1 << 60 }, P2},
		{"a card that is not dealt is played", dealing, func(s *State) { s.locations.played |= nthCard(s.locations.undealt(), 0) }, P2},
		{"a card dealt to an unknown seat", dealing, func(s *State) { s.locations.move(nthCard(s.locations.undealt(), 0), 5) }, P2},

		{"a card is missing", lead, func(s *State) { s.locations.move(nthCard(s.locations.hand(1), 0), -1) }, P3},
		{"a card in the wrong hand", lead, func(s *State) { s.locations.move(nthCard(s.locations.hand(1), 0), 2) }, P3},
		{"a card in the wrong hand after the exchange", lead2, func(s *State) { s.locations.move(nthCard(s.locations.hand(3), 5), 0) }, P3},
		{"a played card at the wrong seat", trick, func(s *State) { s.locations.move(nthCard(s.locations.shown(1), 0), 2) }, P3},
		{"a played card at an unknown seat", between, func(s *State) { s.locations.move(nthCard(s.locations.shown(1), 0), 5) }, P3},
		{"a hand that is not dealt yet", dealing, func(s *State) { s.locations.move(nthCard(s.locations.undealt(), 0), 3) }, P3},
		{"a card played in the deal", dealing, func(s *State) { s.locations.played |= nthCard(s.locations.hand(0), 0) }, P3},
		{"a card played in the exchange", returning, func(s *State) { s.locations.played |= nthCard(s.locations.hand(0), 0) }, P3},
		{"one hand more is dealt", dealing, func(s *State) { s.dealt++ }, P3},
		{"one hand less is dealt", dealing, func(s *State) { s.dealt-- }, P3},
		{"the deal counter reaches the number of players", dealing, func(s *State) { s.dealt = 4 }, P3},
		{"all hands are dealt and nobody plays", lead, func(s *State) {
			s.phase, s.dealt, s.active, s.turn = Dealing, 4, 0, 0
		}, P3},
		{"hands are dealt in a trick", trick, func(s *State) { s.dealt = 1 }, P3},
		{"cards before the first deal", initial, func(s *State) { s.locations.move(cards.Deck&(1<<17-1), 0) }, P3},

		{"the wrong first leader", lead, func(s *State) { s.turn = 1 }, P4},
		{"the wrong first leader in round 2", lead2, func(s *State) { s.turn = (s.turn + 1) % 4 }, P5},
		{"a different leader option", lead2, func(s *State) { s.leader = LeaderPresident - s.leader&1 }, P5},

		{"a set of two ranks", trick, func(s *State) {
			s.top |= nthCard(s.locations.shown(s.owner)&^laneOf(s.top), 0)
		}, P7},
		{"a top set that is still in the hand", trick, func(s *State) { s.top = nthCard(s.locations.hand(s.owner), 0) }, P7},
		{"a top set with the wrong owner", trick, func(s *State) { s.owner = firstSeatNotIn(*s, bit(s.owner), bit(s.turn), s.passed) }, P7},
		{"a top set with an invalid card", trick, func(s *State) { s.top |= 1 }, P7},
		{"a set before the first play", lead, func(s *State) { s.top = nthCard(s.locations.hand(3), 0); s.owner = 3 }, P7},

		{"the turn of the owner", trick, func(s *State) { s.turn = s.owner }, P8},
		{"the turn of a seat that has passed", trick, func(s *State) { s.turn = s.passed.next(0) }, P8},
		{"the turn of a seat that is out", trick, func(s *State) { s.turn = s.places.At(1) }, P8},
		{"the turn of nobody", trick, func(s *State) { s.turn = cards.Nobody }, P8},
		{"the turn of an unknown seat", later, func(s *State) { s.turn = 5 }, P8},

		{"the turn bypasses a seat", first, func(s *State) { s.turn = (s.owner + 2) % 5 }, P8},
		{"a pass before the seat's turn", first, func(s *State) { s.passed = bit((s.owner + 4) % 5) }, P8},

		{"a pass of a seat that is out", trick, func(s *State) { s.passed |= bit(s.places.At(1)) }, P9},
		{"a pass of an unknown seat", trick, func(s *State) { s.passed |= 1 << 5 }, P9},
		{"a pass of the owner", trick, func(s *State) { s.passed |= bit(s.owner) }, P9},
		{"the set of an unknown seat", trick, func(s *State) { s.owner = -1 }, P9},

		{"passes without a set", trick, func(s *State) { s.top, s.owner = 0, 0 }, P10},
		{"an owner without a set", trick, func(s *State) { s.top, s.passed, s.owner = 0, 0, 1 }, P10},
		{"a pass before a lead", later, func(s *State) { s.passed = bit(firstSeatNotIn(*s, bit(s.turn), ^s.active)) }, P10},

		{"reversed without a set", lead, func(s *State) { s.reversed = true }, P13},
		{"reversed without a set of four", first, func(s *State) { s.reversed, s.beats = true, 0; s.beats = s.higher() }, P13},
		{"not reversed after a set of four", four, func(s *State) { s.reversed = false }, P13},
		{"reversed without revolution", reversed, func(s *State) { s.revolution = false }, P13},
		{"reversed before the deal", initial, func(s *State) { s.reversed = true }, P15},
		{"reversed after the round", between, func(s *State) { s.reversed = true }, P15},
		{"reversed in the exchange", returning, func(s *State) { s.reversed = true }, P15},
		{"reversed after the end", over, func(s *State) { s.reversed = true }, P15},

		{"a seat with cards is inactive", trick, func(s *State) { s.active &^= bit(s.turn) }, P17},
		{"a seat without cards is active", trick, func(s *State) { s.active |= bit(s.places.At(1)) }, P17},
		{"an active seat after the round", between, func(s *State) { s.active = 1 }, P17},
		{"an active seat in the exchange", returning, func(s *State) { s.active = 15 }, P17},
		{"the second place is taken before the first", trick, func(s *State) { s.places.n *= 2 }, P17},
		{"a place for a seat with cards", trick, func(s *State) {
			place := s.places.n >> (4 * s.places.At(1)) & 15
			s.places = Places{place << (4 * s.turn)}
		}, P17},
		{"no place for a seat that is out", trick, func(s *State) { s.places = Places{} }, P17},
		{"two seats share a place", out2, func(s *State) {
			s.places = Places{}.with(s.places.At(1), 1).with(s.places.At(2), 1)
		}, P17},
		{"the place of an unknown seat", later, func(s *State) { s.places = s.places.with(5, 2) }, P17},
		{"another seat went out after the last set", out2, func(s *State) {
			s.places = Places{}.with(s.places.At(1), 2).with(s.places.At(2), 1)
		}, P17},

		{"the round continues with fewer than two seats", lead, func(s *State) {
			s.locations.played = cards.Deck &^ s.locations.hand(0)
			s.active, s.places = 1, Places{}.with(1, 1).with(2, 2).with(3, 3)
		}, P18},
		{"a round that ended without a last place", between, func(s *State) {
			s.places.n &^= 15 << (4 * s.places.At(4))
		}, P18},
		{"a round that ended without places", over, func(s *State) { s.places = Places{} }, P18},
		{"a second seat has cards left", between, func(s *State) {
			s.locations.played &^= nthCard(s.locations.shown(s.places.At(2)), 0)
		}, P18},
		{"no cards left", between, func(s *State) { s.locations.played = cards.Deck }, P18},
		{"beats has an extra card", trick, func(s *State) { s.beats |= s.top }, P8},
		{"beats lacks a card", trick, func(s *State) { s.beats &= s.beats - 1 }, P8},
		{"beats is empty on a lead", lead, func(s *State) { s.beats = 0 }, P8},
		{"beats is set after the round", between, func(s *State) { s.beats = cards.Deck }, P8},
		{"a set after the round", between, func(s *State) { s.top = nthCard(s.locations.shown(1), 0); s.owner = 1 }, P18},
		{"a pass in the exchange", returning, func(s *State) { s.passed = 1 }, P18},
		{"a turn in the deal", dealing, func(s *State) { s.turn = 1 }, P18},
		{"an owner after the end", over, func(s *State) { s.owner = 2 }, P18},
		{"places in the deal", dealing, func(s *State) { s.places = Places{}.with(0, 1) }, P18},
		{"places in the exchange", returning, func(s *State) { s.places = Places{}.with(3, 1) }, P18},

		{"the previous round's places are incomplete", lead2, func(s *State) { s.previous = Places{} }, P19},
		{"an invalid previous place", dealing2, func(s *State) { s.previous.n |= 15 }, P19},
		{"places before the first round", lead, func(s *State) { s.previous = Places{}.with(0, 1) }, P19},
		{"a previous place for an unknown seat", dealing2, func(s *State) { s.previous = s.previous.with(6, 5) }, P19},

		{"a point too many", between, func(s *State) { s.points[2]++ }, P20},
		{"a point too few", lead2, func(s *State) { s.points[s.previous.At(1)]-- }, P20},
		{"points in the first round", lead, func(s *State) { s.points[0] = 1 }, P20},
		{"points of an unknown seat", between2, func(s *State) { s.points[5] = 1 }, P20},
		{"points swapped", between, func(s *State) { s.points[0], s.points[1] = s.points[1], s.points[0] }, P20},
		{"too many points of one round", between2, func(s *State) {
			s.points[s.places.At(4)] += 5
			s.points[s.places.At(1)] -= 5
		}, P20},

		{"a round too many", over, func(s *State) { s.round++ }, P21},
		{"the round number exceeds the number of rounds", trick, func(s *State) { s.rounds = 1 }, P21},
		{"over before the last round", between, func(s *State) { s.phase = Over }, P21},
		{"dealing after the last round", over, func(s *State) { s.phase = Dealing }, P21},
		{"over before the first round", initial, func(s *State) { s.phase = Over }, P21},
		{"a trick in round 0", lead, func(s *State) { s.round = 0 }, P21},
		{"no phase", lead, func(s *State) { s.phase = 0 }, P21},
		{"an unknown phase", lead, func(s *State) { s.phase = 5 }, P21},
		{"another unknown phase", lead, func(s *State) { s.phase = 255 }, P21},

		{"the first round cannot have an exchange", dealing, func(s *State) { s.phase, s.dealt = Returning, 0 }, P22},
		{"gifts in the first round", lead, func(s *State) { s.exchange.gifts[0] = 10 }, P22},
		{"gifts before the deal is done", dealing2, func(s *State) { s.exchange.gifts[0] = 10 }, P22},
		{"one gift instead of two", lead2, func(s *State) { s.exchange.gifts[0] = 0 }, P22},
		{"a gift of an invalid card", returning, func(s *State) { s.exchange.gifts[2] = 250 }, P22},
		{"one return instead of two", lead2, func(s *State) { s.exchange.returns[1] = 0 }, P22},
		{"gifts out of order", returning, func(s *State) {
			g := &s.exchange.gifts
			g[0], g[1] = g[1], g[0]
		}, P22},
		{"a third gift with three seats", three, func(s *State) { s.exchange.gifts[2] = 10 }, P22},

		{"a better card was kept", lead2, func(s *State) {
			// The best card of the giver and the worst of its gifts change places.
			gift := s.exchange.gift(s.pairs()[0])
			worst := cards.SetOf(gift.Lowest())
			kept := s.locations.hand(giver(*s)) &^ s.exchange.returned(s.pairs()[0]) &^ gift
			other := cards.SetOf(kept.Highest())
			s.locations.move(worst, giver(*s))
			s.locations.move(other, taker(*s))
			storeCards(&s.exchange.gifts, s.pairs()[0], gift&^worst|other)
		}, P23},

		{"a gift that is not with the taker", lead2, func(s *State) {
			gift, other := nthCard(s.exchange.gift(s.pairs()[0]), 0), nthCard(s.locations.hand(s.previous.At(2)), 0)
			s.locations.move(gift, s.previous.At(2))
			s.locations.move(other, taker(*s))
		}, P24},
		{"a return that is not with the giver", lead2, func(s *State) {
			s.exchange.returns[2] = s.locations.hand(taker(*s)).Lowest()
		}, P24},
		{"a return is due in the first round", lead, func(s *State) { s.owes = 1 }, P24},
		{"a return is due in a trick", trick, func(s *State) { s.owes = 1 }, P24},
		{"a return is missing in a trick", lead2, func(s *State) {
			s.exchange.returns[2], s.owes = 0, bit(s.previous.At(2))
		}, P24},
		{"nothing is due in the exchange", lead2, func(s *State) { s.phase, s.active, s.turn = Returning, 0, 0 }, P24},
		{"a return is due of a giver", returned, func(s *State) { s.owes |= bit(giver(*s)) }, P24},
		{"a return is due after the end", over, func(s *State) { s.owes = bit(taker(*s)) }, P24},
		{"a return is due in the deal", dealing2, func(s *State) { s.owes = 1 }, P24},
		{"a return is due of an unknown seat", returning, func(s *State) { s.owes |= 1 << 7 }, P24},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.NoError(t, c.state.Validate())
			s := c.state
			c.corrupt(&s)
			require.NotEqual(t, c.state, s)
			var invalid *InvalidError
			require.ErrorAs(t, s.Validate(), &invalid)
			require.Equal(t, c.want, invalid.Clause, invalid.Error())
			require.NotEmpty(t, invalid.Invariant)
			require.Equal(t, "president: invalid state: "+invalid.Invariant+" ("+c.want.String()+")", invalid.Error())
		})
	}
}

// In an unknown phase nobody may act, chance included.
func TestValidate_NothingIsLegalInAnUnknownPhase(t *testing.T) {
	s := findState(t, 4, func(s State) bool { return s.phase == Dealing && s.dealt == 1 })
	for n := range 256 {
		if s.phase = Phase(n); s.phase >= Dealing && s.phase <= Over {
			continue
		}
		for _, a := range []Action{Deal(1, s.locations.undealt()), Play(0, s.locations.hand(0)), Pass(0), Return(0, 0), {}} {
			require.Equal(t, error(ErrInvalid), s.Check(a), "phase %d, %v", n, a)
		}
	}
}

func TestValidate_RulesAndTheZeroState(t *testing.T) {
	require.Equal(t, error(ErrInvalid), State{}.Validate())
	s := findState(t, 4, func(s State) bool { return s.phase == Playing })
	for n := range 256 {
		bad := s
		if bad.players = uint8(n); n < 3 || n > 6 {
			require.Equal(t, error(ErrPlayers), bad.Validate(), "%d players", n)
		}
		bad = s
		if bad.leader = Leader(n); n > 2 {
			require.Equal(t, error(ErrLeader), bad.Validate(), "leader %d", n)
		}
	}
	for _, n := range []uint16{0, 1001, 1 << 15, 1<<16 - 1} {
		bad := s
		bad.rounds = n
		require.Equal(t, error(ErrRounds), bad.Validate(), "%d rounds", n)
	}
}

// scalarFields returns all scalar fields of v, recursively and in settable form, so a new field of State is tested
// automatically.
func scalarFields(v reflect.Value) (list []reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			list = append(list, scalarFields(v.Field(i))...)
		}
	case reflect.Array:
		for i := range v.Len() {
			list = append(list, scalarFields(v.Index(i))...)
		}
	default:
		list = append(list, reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem())
	}
	return list
}

// After any single bit of a reachable state is flipped, either Validate rejects the result or it round-trips through
// its notation. So no field of a State can contradict the others unnoticed.
func TestValidate_EveryBit(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	accepted, refused := 0, 0
	for players := MinPlayers; players <= MaxPlayers; players++ {
		randomMatch(t, random, Rules{Players: players, Rounds: 3, Revolution: true}, true, func(s State) {
			require.NoError(t, s.Validate(), s.Notation())
			if s.phase == Playing && random.IntN(4) > 0 {
				return
			}
			bad := s
			for _, leaf := range scalarFields(reflect.ValueOf(&bad).Elem()) {
				for bit := range 8 * leaf.Type().Size() {
					switch {
					case leaf.Kind() == reflect.Bool:
						leaf.SetBool(!leaf.Bool())
					case leaf.CanInt():
						leaf.SetInt(int64(int8(leaf.Int()) ^ int8(1<<bit)))
					default:
						leaf.SetUint(leaf.Uint() ^ 1<<bit)
					}
					if bad.Validate() != nil {
						refused++
					} else if again, err := ParseState(bad.Notation()); again != bad {
						require.NoError(t, err, "%v was changed to %v", s.Notation(), bad.Notation())
						require.Fail(t, "the notation parses to a different state", "%v", bad.Notation())
					} else if bad.Rules() == s.Rules() {
						accepted++
					}
					bad = s
				}
			}
		})
	}
	require.Greater(t, accepted, 1000, "some bit flips must yield another valid state")
	require.Greater(t, refused, 10*accepted)
}

// With three players, Validate accepts exactly the points that some finishing orders of the completed rounds produce.
// The test tries every total from 0 to 15 for each seat.
func TestValidate_PointsOfTheRounds(t *testing.T) {
	orders := [][3]uint16{{1, 2, 3}, {1, 3, 2}, {2, 1, 3}, {2, 3, 1}, {3, 1, 2}, {3, 2, 1}}
	randomMatch(t, rand.New(rand.NewPCG(7, 8)), Rules{Players: 3, Rounds: 5}, true, func(s State) {
		if !s.betweenRounds() && (s.phase != Playing || s.locations.played != 0) {
			return // the start and the end of each round are enough
		}
		var known [3]uint16 // from the rounds whose places are in the state
		ended := 0
		for seat := range cards.Seat(3) {
			ended += int(s.points[seat]) // six for each round
			known[seat] = uint16(PointsOf(s.places.Of(seat), 3) + PointsOf(s.previous.Of(seat), 3))
		}
		sums := map[[3]uint16]bool{known: true}
		for range (ended - int(known[0]+known[1]+known[2])) / 6 {
			longer := map[[3]uint16]bool{}
			for sum := range sums {
				for _, o := range orders {
					longer[[3]uint16{sum[0] + o[0], sum[1] + o[1], sum[2] + o[2]}] = true
				}
			}
			sums = longer
		}
		for n := range 16 * 16 * 16 {
			points := [3]uint16{uint16(n & 15), uint16(n >> 4 & 15), uint16(n >> 8)}
			copy(s.points[:], points[:])
			require.Equal(t, sums[points], s.Validate() == nil, "%v", s.Notation())
		}
	})
}
