package sim

import (
	"math/bits"

	"github.com/cardverse/rules/president"
)

// What the net looks at, as numbered features that a position has or has not after a move. Each block below is one table;
// the comments say what its entries are told apart by. "Beaters" of a set are the ranks that can beat it by what is
// unseen.
const (
	groupAt  = 0                // a rank group in hand: its count, its beaters
	rankAt   = groupAt + 4*13   // a rank group in hand: its count, its rank
	unseenAt = rankAt + 4*13    // the unseen cards of a rank: their count, the rank
	seatAt   = unseenAt + 4*13  // another seat that holds cards: which in turn, has it passed, how many cards
	tableAt  = seatAt + 5*2*12  // the table
	turnAt   = tableAt + Tables // fours turn the order
	playAt   = turnAt + 1       // the set played: its size, its beaters
	highAt   = playAt + 4*13    // the set played: its size, its rank
	holdAt   = highAt + 4*13    // the set played: who is left to answer, its beaters
	dangerAt = holdAt + 6*13    // the set played: its size, the smallest hand that may answer, can it be beaten
	passAt   = dangerAt + 4*5*2 // a pass: the size of the set to beat, its beaters
	leaveAt  = passAt + 4*13    // a pass: how many cards the owner of the set has, how many are left to answer
	ownerAt  = leaveAt + 5*6    // a pass: which in turn the owner is, how many cards it has
	planAt   = ownerAt + 5*6    // what stays: is the trick surely won, groups that can be beaten, groups that cannot
	sizeAt   = planAt + 2*8*4   // the number of cards that stay in hand
	fourAt   = sizeAt + 18      // a four that stays in hand and would turn the order

	// Only a Policy uses the following features; see inputs.go.
	rulesAt   = fourAt + 1    // reenter, penalty, equal=answers, equal=skips
	playersAt = rulesAt + 4   // the number of seats
	roleAt    = playersAt + 4 // a seat that holds cards, starting with the viewer: its role in the exchange
	enderAt   = roleAt + 6*5  // a rank that ends the trick
	threatAt  = enderAt + 13  // the number of unseen cards of such ranks
	effectAt  = threatAt + 5  // the move ends the trick, skips a seat, can be matched, is a pass that allows re-entry
	riskAt    = effectAt + 4  // what stays under H5: penalty ranks, safe ranks

	// Width is the number of features.
	Width = riskAt + 4*5

	stages = 6
	// Tables is the number of kinds of positions: by seats left in the round, 2 to 6, by how far the own hand is, and by
	// whether another seat has three cards or fewer; and the exchange.
	Tables   = 5*stages + 1
	exchange = 5 * stages
)

// Feature is one feature of a position.
type Feature uint16

// Sight is what one decision looks at: made once, used for each of its moves.
type Sight struct {
	Table      int
	hand       Counts
	unseen     Counts
	beat       [5]Counts // by size: the ranks unseen of which there are as many cards
	most       uint8     // the largest hand of another seat
	follow     uint8     // who may still answer in this trick
	sizes      [5]uint8  // by size: who of those has as many cards
	smallest   uint8     // the smallest hand of those, up to 5
	top        Move
	owner      uint8 // the size of its hand
	place      uint8 // which in turn the owner is
	revolution bool
	enders     Counts // the ranks that end the trick (H4)
	penalty    bool   // the highest as the last cards takes the worst place (H5)
	equal      uint8  // 1 if an equal rank answers (H3)
	full       bool   // for a Policy rather than the Baseline
	reenter    bool
	skipped    uint8 // who an equal set would skip, if full

	open, sure, fours int // rank groups in hand: that can be beaten, that cannot, of four cards

	features [72]Feature // before the move
	seats    int         // how many of them are about seats
	n        int
}

// Features returns the features that the position has before the move.
func (s *Sight) Features() []Feature { return s.features[:s.n] }

// Sight returns what the seat whose turn it is looks at. Of hands it looks at its own only.
func (r *Round) Sight() (s Sight) {
	s.init(r, false)
	return s
}

func (s *Sight) init(r *Round, full bool) {
	me := r.Turn
	*s = Sight{
		full: full,
		hand: r.Hand[me], unseen: r.Left - r.Hand[me], top: r.Top, owner: r.Size[r.Owner], revolution: r.Revolution,
	}
	s.follow = r.Active &^ r.Passed &^ (1 << me)
	if !r.House.Sheet() {
		s.house(r)
	}
	s.smallest = 5
	least := uint8(52)
	for others := r.Active &^ (1 << me); others != 0; {
		seat := next(others, me)
		others &^= 1 << seat
		size := r.Size[seat]
		s.most = max(s.most, size)
		least = min(least, size)
		if seat == r.Owner {
			s.place = uint8(s.n)
		}
		s.features[s.n] = Feature(seatAt + (s.n*2+int(r.Passed>>seat&1))*12 + int(min(size, 12)) - 1)
		s.n++
		if s.follow>>seat&1 == 0 {
			continue
		}
		s.smallest = min(s.smallest, size)
		for k := uint8(1); k <= 4 && k <= size; k++ {
			s.sizes[k] |= 1 << seat
		}
	}
	stage := 2
	switch size := r.Size[me]; {
	case size <= 4:
		stage = 0
	case size <= 8:
		stage = 1
	}
	if least <= 3 {
		stage += 3
	}
	s.Table = (bits.OnesCount8(r.Active)-2)*stages + stage
	if r.Revolution {
		s.features[s.n] = turnAt
		s.n++
	}
	if full {
		s.addRules(r)
	}
	s.features[s.n] = Feature(tableAt + s.Table) // the last of these: Kept changes it
	s.seats = s.n + 1
	s.count()
}

// house adds what house rules change: who can answer, and what ends the trick.
func (s *Sight) house(r *Round) {
	if r.House.Reenter { // H2
		s.follow = r.Active &^ (1 << r.Turn)
	}
	for rank := range r.House.Enders.All() { // H4
		s.enders |= some(uint8(rank), 15)
	}
	if r.Reversed {
		s.enders = s.enders.Flip()
	}
	s.penalty = r.House.Penalty
	if r.House.Equal != president.EqualNever { // H3
		s.equal = 1
	}
}

// beaters counts the ranks of which others can have k cards to answer a rank.
func (s *Sight) beaters(rank, k uint8) int {
	return min(s.beat[k].above(rank-s.equal).ranks(), 12) // the network knows no more
}

// worst returns the ranks that take the worst place as the last cards.
func (s *Sight) worst() Counts { return s.enders | some(13, 15) } // H5

// Turned returns the same in the turned order.
func (s *Sight) Turned() Sight {
	t := *s
	t.hand, t.unseen, t.enders = s.hand.Flip(), s.unseen.Flip(), s.enders.Flip()
	if t.top.N != 0 {
		t.top.Rank = 14 - t.top.Rank
	}
	t.count()
	return t
}

// Kept returns what the seat would look at with another hand after the exchange.
func (s *Sight) Kept(hand Counts) Sight {
	t := *s
	t.hand, t.Table, t.features[t.seats-1] = hand, exchange, tableAt+exchange
	t.count()
	return t
}

// count adds the features of cards to those of seats.
func (s *Sight) count() {
	n := s.seats
	for left := s.unseen; left != 0; {
		rank := left.lowest()
		s.features[n] = Feature(unseenAt + int(left.Of(rank)-1)*13 + int(rank) - 1)
		n++
		left = left.above(rank)
	}
	for k := uint8(1); k <= 4; k++ {
		s.beat[k] = 0
		if k <= s.most {
			s.beat[k] = s.unseen.least(k)
		}
	}
	s.open, s.sure, s.fours = 0, 0, s.hand.least(4).ranks()
	for left := s.hand; left != 0; {
		rank := left.lowest()
		beaten := s.group(rank, left.Of(rank), (*[2]Feature)(s.features[n:]))
		s.open += beaten
		s.sure += 1 - beaten
		n += 2
		left = left.above(rank)
	}
	if s.n = n; s.full && s.enders != 0 {
		s.addEnders()
	}
}

// group lists the features of a rank group in hand, and returns 1 if it can be beaten.
func (s *Sight) group(rank, k uint8, list *[2]Feature) int {
	ranks := s.beaters(rank, k)
	if s.full && s.enders.Of(rank) != 0 {
		ranks = 0
	}
	list[0] = Feature(groupAt + int(k-1)*13 + ranks)
	list[1] = Feature(rankAt + int(k-1)*13 + int(rank) - 1)
	return min(ranks, 1)
}

// Turns reports whether a move turns the order.
func (s *Sight) Turns(m Move) bool { return m.N == 4 && s.revolution }

// Change is what a move changes in the features of the position.
type Change struct {
	Certain int // a score that overrides the network: positive for a forced win, negative for a penalty (H5)
	list    [16]Feature
	gone, n int
}

// Gone returns the features that the position no longer has.
func (c *Change) Gone() []Feature { return c.list[:c.gone] }

// New returns the features that it has now.
func (c *Change) New() []Feature { return c.list[c.gone:c.n] }

func (c *Change) add(t int) {
	c.list[c.n] = Feature(t)
	c.n++
}

// Change tells what a move changes. For one that turns the order, it is to be asked in the turned order. A pass where
// there is nothing to beat is no move: what counts is the hand.
func (s *Sight) Change(m Move, c *Change) {
	c.gone, c.n, c.Certain = 0, 0, 0
	open, sure, fours, size, won := s.open, s.sure, s.fours, s.hand.Len()-int(m.N), 0
	switch {
	case m.N == 0 && s.top.N == 0:
	case m.N == 0:
		c.add(passAt + int(s.top.N-1)*13 + s.beaters(s.top.Rank, s.top.N))
		c.add(leaveAt + min(int(s.owner), 4)*6 + bits.OnesCount8(s.follow))
		c.add(ownerAt + int(s.place)*6 + min(int(s.owner), 5))
	case size == 0:
		if c.Certain = Certain; s.full && s.penalty && s.hand&^s.worst() == 0 { // H5
			c.Certain = -Certain / 2
		}
		return
	default:
		k := s.hand.Of(m.Rank)
		beaten := s.group(m.Rank, k, (*[2]Feature)(c.list[:]))
		open -= beaten
		sure -= 1 - beaten
		c.gone, c.n = 2, 2
		if k > m.N {
			beaten = s.group(m.Rank, k-m.N, (*[2]Feature)(c.list[2:]))
			open += beaten
			sure += 1 - beaten
			c.n = 4
		}
		if k == 4 {
			fours--
		}
		beaters, can := s.beaters(m.Rank, m.N), 1
		answer := bits.OnesCount8(s.sizes[m.N])
		if m == s.top {
			answer = bits.OnesCount8(s.sizes[m.N] &^ s.skipped)
		}
		if answer == 0 || beaters == 0 || s.enders.Of(m.Rank) != 0 {
			beaters, can, won = 0, 0, 8*4
		}
		k = m.N - 1
		c.add(playAt + int(k)*13 + beaters)
		c.add(highAt + int(k)*13 + int(m.Rank) - 1)
		c.add(holdAt + answer*13 + beaters)
		c.add(dangerAt + (int(k)*5+int(s.smallest-1))*2 + can)
	}
	if won != 0 && open <= 1 && (fours == 0 || !s.revolution) && (!s.penalty || s.canFinish(s.hand-some(m.Rank, m.N))) {
		c.Certain = Certain - size // rather sooner than later
		return
	}
	c.add(planAt + won + min(open, 7)*4 + min(sure, 3))
	c.add(sizeAt + min(size, 17))
	if fours > 0 && s.revolution {
		c.add(fourAt)
	}
	if s.full {
		s.addEffects(m, c)
	}
}

// Certain is about what a move is worth that takes the best place still free for certain: more than any other.
const Certain = 1_000_000
