package sim

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// History contains the opponents' moves in the current round, from which Expert infers their hands.
type History struct {
	acts [president.MaxPlayers][]act
	memo []reading
}

// reading is the likelihood of a prefix of a seat's moves, given a hand. Chains revisit the same hands often, so readings
// are kept in a direct-mapped cache.
type reading struct {
	hand Counts
	seat uint8 // the seat plus 1, plus 16 if the order was reversed
	acts uint8 // the length of the prefix
	is   Likelihood
}

const memos = 1 << 12

// act is one observed move.
type act struct {
	round Round  // the public state before the move; the caller fills in the seat's hand
	later Counts // the cards that the seat has played from this move on
	move  Move
}

// Recall builds the history of a view's round. It reports false if past is incomplete or contradicts the view.
func Recall(v president.View, past []president.Observation) (h History, ok bool) {
	start := len(past) - 1
	for start >= 0 && past[start].Kind != president.Began {
		start--
	}
	if start < 0 || past[start].Number != v.Round() {
		return h, false
	}
	rules, now := v.Rules(), See(v)
	r := Round{
		Players: uint8(rules.Players), Revolution: rules.Revolution, Left: fullDeck, House: houseOf(rules, v.Round() == 1),
		Roles: now.Roles,
	}
	for seat := range r.Players {
		r.Size[seat] = uint8(rules.HandSize(cards.Seat(seat)))
		r.Active |= 1 << seat
	}
	if r.Turn = uint8(past[start].Seat); r.Turn >= r.Players {
		return h, false
	}
	var all []act
	for _, o := range past[start:] {
		if o.Kind != president.Played && o.Kind != president.Passed {
			continue
		}
		m := r.MoveOf(o.Cards)
		if cards.Seat(r.Turn) != o.Seat || r.Over() || m.N > r.Size[r.Turn] || m.N == 0 && r.Top.N == 0 {
			return h, false
		}
		all = append(all, act{round: r, move: m})
		r.Do(m)
		r.Hand = [president.MaxPlayers]Counts{}
	}
	now.Hand = r.Hand
	if now != r {
		return h, false
	}
	var later [president.MaxPlayers]Counts // in the rank order of the current act
	reversed := r.Reversed
	for _, a := range slices.Backward(all) {
		if a.round.Reversed != reversed {
			reversed = !reversed
			for seat := range later {
				later[seat] = later[seat].Flip()
			}
		}
		seat := a.round.Turn
		later[seat] += some(a.move.Rank, a.move.N)
		a.later = later[seat]
		if cards.Seat(seat) != v.Seat() && now.Active>>seat&1 != 0 {
			h.acts[seat] = append(h.acts[seat], a)
		}
	}
	return h, true
}

// Likelihood returns the unnormalized likelihood of a seat's moves under each model, given its current hand.
func (h *History) Likelihood(seat uint8, hand Counts, reversed bool) Likelihood {
	m := h.open(seat, hand, reversed)
	for h.read(&m) {
	}
	h.keep(m)
	return m.is
}

// open returns the cached reading of a hand, or an empty one.
func (h *History) open(seat uint8, hand Counts, reversed bool) reading {
	m := reading{hand: hand, seat: seat + 1, is: prior}
	if reversed {
		m.seat += 16
	}
	if h.memo == nil {
		h.memo = make([]reading, memos)
	}
	if old := &h.memo[m.place()]; old.hand == m.hand && old.seat == m.seat {
		return *old
	}
	return m
}

func (h *History) keep(m reading) { h.memo[m.place()] = m }

func (m *reading) place() uint64 {
	return (uint64(m.hand)*0x9e3779b97f4a7c15>>52 ^ uint64(m.seat)) % memos
}

// read includes one more move, which never raises the likelihood. It reports false if none is left.
func (h *History) read(m *reading) bool {
	seat := (m.seat - 1) & 15
	if int(m.acts) >= len(h.acts[seat]) {
		return false
	}
	a := &h.acts[seat][m.acts]
	r, hand := a.round, m.hand
	if r.Reversed != (m.seat > 16) {
		hand = hand.Flip()
	}
	r.Hand[seat] = hand + a.later
	r.weigh(a.move, &m.is)
	m.acts++
	return true
}

// Likelihood holds a value for each opponent model, indexed by [Way].
type Likelihood [ways]float64

// Sum returns the likelihood over all models.
func (l *Likelihood) Sum() float64 {
	sum := 0.0
	for _, x := range l {
		sum += x
	}
	return sum
}

// prior is the probability of each model before any move.
var prior = Likelihood{Easy: 0.1, Normal: 0.1, Hard: 0.8}

const (
	// doubt is the difference in score that halves a move's likelihood.
	doubt = Logit * 8 / 5
	// slip is the probability of a random move, which keeps unfamiliar play from ruling out the true hand.
	slip = 0.02
)

// halves contains the powers of one half, in exponent steps of 1/8.
var halves = func() (table [128]float64) {
	const eighth = 0.917004043204671231743541594794142 // the eighth root of one half
	x := 1.0
	for i := range table {
		table[i] = x
		x *= eighth
	}
	return table
}()

// weigh multiplies product by each model's probability that the acting seat chooses m among its legal moves.
func (r *Round) weigh(m Move, product *Likelihood) {
	var list Moves
	n := r.List(&list)
	if n < 2 {
		return
	}
	var scores [len(list)]int
	Fast.Score(r, list[:n], &scores)
	best := slices.Max(scores[:n])
	all, this := 0.0, 0.0
	for i := range list[:n] {
		x := halves[min((best-scores[i])*8/doubt, len(halves)-1)]
		all += x
		if list[i] == m {
			this = x
		}
	}
	other := slip / float64(n)
	product[Hard] *= float64((1-slip)*(this/all)) + other
	for way, move := range [...]Move{Easy: r.Easy(), Normal: r.Normal()} {
		if move == m {
			product[way] *= 1 - slip + other
		} else {
			product[way] *= other
		}
	}
}
