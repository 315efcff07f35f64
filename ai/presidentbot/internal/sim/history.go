package sim

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// History contains the opponents' moves in the current round, from which Expert infers their hands.
type History struct {
	moves [president.MaxPlayers][]observedMove
	cache []cacheEntry
}

// cacheEntry is the likelihood of a prefix of a seat's moves, given a hand. Chains revisit the same hands often, so the
// entries are kept in a direct-mapped cache.
type cacheEntry struct {
	hand       Counts
	seat       uint8 // the seat plus 1, plus 16 if the order was reversed
	moves      uint8 // the length of the prefix
	likelihood Likelihood
}

const cacheSize = 1 << 12

// observedMove is a move and the position in which it was made.
type observedMove struct {
	round Round  // the public state before the move; the caller fills in the seat's hand
	later Counts // the cards that the seat has played from this move on
	move  Move
}

// NewHistory builds the history of a view's round. It reports false if past is incomplete or contradicts the view.
func NewHistory(v president.View, past []president.Observation) (h History, ok bool) {
	start := len(past) - 1
	for start >= 0 && past[start].Kind != president.Began {
		start--
	}
	if start < 0 || past[start].Number != v.Round() {
		return h, false
	}
	rules, now := v.Rules(), FromView(v)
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
	var all []observedMove
	for _, o := range past[start:] {
		if o.Kind != president.Played && o.Kind != president.Passed {
			continue
		}
		m := r.MoveOf(o.Cards)
		if cards.Seat(r.Turn) != o.Seat || r.Over() || m.N > r.Size[r.Turn] || m.N == 0 && r.Top.N == 0 {
			return h, false
		}
		all = append(all, observedMove{round: r, move: m})
		r.Do(m)
		r.Hand = [president.MaxPlayers]Counts{}
	}
	now.Hand = r.Hand
	if now != r {
		return h, false
	}
	var later [president.MaxPlayers]Counts // in the rank order of the current move
	reversed := r.Reversed
	for _, a := range slices.Backward(all) {
		if a.round.Reversed != reversed {
			reversed = !reversed
			for seat := range later {
				later[seat] = later[seat].Flip()
			}
		}
		seat := a.round.Turn
		later[seat] += rankCounts(a.move.Rank, a.move.N)
		a.later = later[seat]
		if cards.Seat(seat) != v.Seat() && now.Active>>seat&1 != 0 {
			h.moves[seat] = append(h.moves[seat], a)
		}
	}
	return h, true
}

// Likelihood returns the unnormalized likelihood of a seat's moves under each model, given its current hand.
func (h *History) Likelihood(seat uint8, hand Counts, reversed bool) Likelihood {
	m := h.lookup(seat, hand, reversed)
	for h.advance(&m) {
	}
	h.store(m)
	return m.likelihood
}

// lookup returns the cache entry for a hand, or a new entry that covers no moves.
func (h *History) lookup(seat uint8, hand Counts, reversed bool) cacheEntry {
	m := cacheEntry{hand: hand, seat: seat + 1, likelihood: prior}
	if reversed {
		m.seat += 16
	}
	if h.cache == nil {
		h.cache = make([]cacheEntry, cacheSize)
	}
	if old := &h.cache[m.slot()]; old.hand == m.hand && old.seat == m.seat {
		return *old
	}
	return m
}

func (h *History) store(m cacheEntry) { h.cache[m.slot()] = m }

func (m *cacheEntry) slot() uint64 {
	return (uint64(m.hand)*0x9e3779b97f4a7c15>>52 ^ uint64(m.seat)) % cacheSize
}

// advance extends m by one move, which never raises its likelihood. It reports false if no move is left.
func (h *History) advance(m *cacheEntry) bool {
	seat := (m.seat - 1) & 15
	if int(m.moves) >= len(h.moves[seat]) {
		return false
	}
	a := &h.moves[seat][m.moves]
	r, hand := a.round, m.hand
	if r.Reversed != (m.seat > 16) {
		hand = hand.Flip()
	}
	r.Hand[seat] = hand + a.later
	r.updateLikelihood(a.move, &m.likelihood)
	m.moves++
	return true
}

// Likelihood holds a value for each opponent model, indexed by [Model].
type Likelihood [numModels]float64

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
	// halvingGap is the difference in score that halves a move's likelihood.
	halvingGap = Logit * 8 / 5
	// randomMoveRate is the probability of a random move, which keeps unfamiliar play from ruling out the true hand.
	randomMoveRate = 0.02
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

// updateLikelihood multiplies product by each model's probability that the acting seat chooses m among its legal moves.
func (r *Round) updateLikelihood(m Move, product *Likelihood) {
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
		x := halves[min((best-scores[i])*8/halvingGap, len(halves)-1)]
		all += x
		if list[i] == m {
			this = x
		}
	}
	other := randomMoveRate / float64(n)
	product[Hard] *= float64((1-randomMoveRate)*(this/all)) + other
	for model, move := range [...]Move{Easy: r.Easy(), Normal: r.Normal()} {
		if move == m {
			product[model] *= 1 - randomMoveRate + other
		} else {
			product[model] *= other
		}
	}
}
