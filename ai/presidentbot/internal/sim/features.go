package sim

import (
	"math/bits"

	"github.com/cardverse/rules/president"
)

// The network's inputs are binary features of the position after a move. Each constant is the offset of a block of
// features, and its comment lists the block's dimensions. The "beaters" of a set are the ranks whose unseen cards can
// beat it.
const (
	groupAt      = 0                // a rank group in hand: its count, its beaters
	rankAt       = groupAt + 4*13   // a rank group in hand: its count, its rank
	unseenAt     = rankAt + 4*13    // the unseen cards of a rank: their count, the rank
	seatAt       = unseenAt + 4*13  // another seat that holds cards: turn order, passed or not, hand size
	tableAt      = seatAt + 5*2*12  // the kind of position; see Tables
	revolutionAt = tableAt + Tables // revolution is on
	playAt       = revolutionAt + 1 // the set played: its size, its beaters
	highAt       = playAt + 4*13    // the set played: its size, its rank
	holdAt       = highAt + 4*13    // the set played: how many seats may follow, its beaters
	dangerAt     = holdAt + 6*13    // the set played: its size, the smallest hand that may follow, beatable or not
	passAt       = dangerAt + 4*5*2 // a pass: the size of the set to beat, its beaters
	leaveAt      = passAt + 4*13    // a pass: the hand size of the set's owner, how many seats may follow
	ownerAt      = leaveAt + 5*6    // a pass: the owner's turn order, its hand size
	planAt       = ownerAt + 5*6    // after the move: trick certainly won or not, beatable groups, unbeatable groups
	sizeAt       = planAt + 2*8*4   // the hand size after the move
	fourAt       = sizeAt + 18      // a four remains in hand and would reverse the order

	// Only a Policy uses the following features; see inputs.go.
	rulesAt   = fourAt + 1    // reenter, penalty, equal=answers, equal=skips
	playersAt = rulesAt + 4   // the number of seats
	roleAt    = playersAt + 4 // a seat that holds cards, starting with the viewer: its role in the exchange
	enderAt   = roleAt + 6*5  // a rank that ends the trick
	threatAt  = enderAt + 13  // the number of unseen cards of such ranks
	effectAt  = threatAt + 5  // the move ends the trick, skips a seat, can be matched, is a pass that allows re-entry
	riskAt    = effectAt + 4  // after the move, under H5: penalty ranks, safe ranks

	// Width is the number of features.
	Width = riskAt + 4*5

	stages = 6
	// Tables is the number of kinds of positions. They differ by the seats left in the round (2 to 6), the size class
	// of the acting hand, and whether another seat has three cards or fewer. The exchange is one more kind.
	Tables   = 5*stages + 1
	exchange = 5 * stages
)

// Feature is one feature of a position.
type Feature uint16

// Encoder converts a decision to network inputs. It computes the features of the position once, and then the change
// that each move makes to them.
type Encoder struct {
	Table      int
	hand       Counts
	unseen     Counts
	beat       [5]Counts // by set size: the ranks with at least that many unseen cards
	maxHand    uint8     // the largest hand of another seat
	follow     uint8     // the seats that may still follow in this trick
	sizes      [5]uint8  // by set size: those of them with enough cards
	smallest   uint8     // their smallest hand, capped at 5
	top        Move
	ownerSize  uint8 // the hand size of top's owner
	ownerOrder uint8 // the owner's position in turn order
	revolution bool
	enders     Counts // the ranks that end the trick (H4)
	penalty    bool   // going out on the highest rank takes the worst place (H5)
	equal      uint8  // 1 if an equal rank may follow (H3)
	full       bool   // for a Policy rather than the Baseline
	reenter    bool
	skipped    uint8 // the seat that an equal set would skip, if full

	beatable, unbeatable, fours int // rank groups in hand: beatable, unbeatable, of four cards

	features [72]Feature // before the move
	seats    int         // the length of the prefix that does not depend on cards
	n        int
}

// Features returns the features of the position before the move.
func (s *Encoder) Features() []Feature { return s.features[:s.n] }

// Encoder returns the Baseline's encoder for the acting seat. It reads no other seat's cards.
func (r *Round) Encoder() (s Encoder) {
	s.init(r, false)
	return s
}

func (s *Encoder) init(r *Round, full bool) {
	me := r.Turn
	*s = Encoder{
		full: full,
		hand: r.Hand[me], unseen: r.Left - r.Hand[me], top: r.Top, ownerSize: r.Size[r.Owner], revolution: r.Revolution,
	}
	s.follow = r.Active &^ r.Passed &^ (1 << me)
	if !r.House.Official() {
		s.applyHouse(r)
	}
	s.smallest = 5
	minHand := uint8(52)
	for others := r.Active &^ (1 << me); others != 0; {
		seat := next(others, me)
		others &^= 1 << seat
		size := r.Size[seat]
		s.maxHand = max(s.maxHand, size)
		minHand = min(minHand, size)
		if seat == r.Owner {
			s.ownerOrder = uint8(s.n)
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
	if minHand <= 3 {
		stage += 3
	}
	s.Table = (bits.OnesCount8(r.Active)-2)*stages + stage
	if r.Revolution {
		s.features[s.n] = revolutionAt
		s.n++
	}
	if full {
		s.addRules(r)
	}
	s.features[s.n] = Feature(tableAt + s.Table) // must be last, because WithHand replaces it
	s.seats = s.n + 1
	s.addCardFeatures()
}

// applyHouse applies the house rules that affect who may follow and which ranks end the trick.
func (s *Encoder) applyHouse(r *Round) {
	if r.House.Reenter { // H2
		s.follow = r.Active &^ (1 << r.Turn)
	}
	for rank := range r.House.Enders.All() { // H4
		s.enders |= rankCounts(uint8(rank), 15)
	}
	if r.Reversed {
		s.enders = s.enders.Flip()
	}
	s.penalty = r.House.Penalty
	if r.House.Equal != president.EqualNever { // H3
		s.equal = 1
	}
}

// beaters counts the ranks with which other seats might beat k cards of rank.
func (s *Encoder) beaters(rank, k uint8) int {
	return min(s.beat[k].above(rank-s.equal).numRanks(), 12) // the network's maximum
}

// penaltyRanks returns the ranks that are penalized as a last play.
func (s *Encoder) penaltyRanks() Counts { return s.enders | rankCounts(13, 15) } // H5

// Flipped returns s with the rank order reversed.
func (s *Encoder) Flipped() Encoder {
	t := *s
	t.hand, t.unseen, t.enders = s.hand.Flip(), s.unseen.Flip(), s.enders.Flip()
	if t.top.N != 0 {
		t.top.Rank = 14 - t.top.Rank
	}
	t.addCardFeatures()
	return t
}

// WithHand returns a copy of s for a seat that holds hand after the exchange.
func (s *Encoder) WithHand(hand Counts) Encoder {
	t := *s
	t.hand, t.Table, t.features[t.seats-1] = hand, exchange, tableAt+exchange
	t.addCardFeatures()
	return t
}

// addCardFeatures appends the card features to the seat features.
func (s *Encoder) addCardFeatures() {
	n := s.seats
	for left := s.unseen; left != 0; {
		rank := left.lowest()
		s.features[n] = Feature(unseenAt + int(left.Of(rank)-1)*13 + int(rank) - 1)
		n++
		left = left.above(rank)
	}
	for k := uint8(1); k <= 4; k++ {
		s.beat[k] = 0
		if k <= s.maxHand {
			s.beat[k] = s.unseen.atLeast(k)
		}
	}
	s.beatable, s.unbeatable, s.fours = 0, 0, s.hand.atLeast(4).numRanks()
	for left := s.hand; left != 0; {
		rank := left.lowest()
		beaten := s.group(rank, left.Of(rank), (*[2]Feature)(s.features[n:]))
		s.beatable += beaten
		s.unbeatable += 1 - beaten
		n += 2
		left = left.above(rank)
	}
	if s.n = n; s.full && s.enders != 0 {
		s.addEnders()
	}
}

// group lists the features of a rank group in hand, and returns 1 if it can be beaten.
func (s *Encoder) group(rank, k uint8, list *[2]Feature) int {
	ranks := s.beaters(rank, k)
	if s.full && s.enders.Of(rank) != 0 {
		ranks = 0
	}
	list[0] = Feature(groupAt + int(k-1)*13 + ranks)
	list[1] = Feature(rankAt + int(k-1)*13 + int(rank) - 1)
	return min(ranks, 1)
}

// Flips reports whether a move reverses the order.
func (s *Encoder) Flips(m Move) bool { return m.N == 4 && s.revolution }

// Change is the difference that a move makes to a position's features.
type Change struct {
	Certain    int // a score that overrides the network: positive for a forced win, negative for a penalty (H5)
	list       [16]Feature
	removed, n int
}

// Removed returns the features that the move removes.
func (c *Change) Removed() []Feature { return c.list[:c.removed] }

// Added returns the features that the move adds.
func (c *Change) Added() []Feature { return c.list[c.removed:c.n] }

func (c *Change) add(t int) {
	c.list[c.n] = Feature(t)
	c.n++
}

// Change sets c to the effect of m. If m reverses the order, call it on the result of Flipped. A pass with no set to
// beat evaluates the hand alone.
func (s *Encoder) Change(m Move, c *Change) {
	c.removed, c.n, c.Certain = 0, 0, 0
	beatable, unbeatable, fours, size, won := s.beatable, s.unbeatable, s.fours, s.hand.Len()-int(m.N), 0
	switch {
	case m.N == 0 && s.top.N == 0:
	case m.N == 0:
		c.add(passAt + int(s.top.N-1)*13 + s.beaters(s.top.Rank, s.top.N))
		c.add(leaveAt + min(int(s.ownerSize), 4)*6 + bits.OnesCount8(s.follow))
		c.add(ownerAt + int(s.ownerOrder)*6 + min(int(s.ownerSize), 5))
	case size == 0:
		if c.Certain = Certain; s.full && s.penalty && s.hand&^s.penaltyRanks() == 0 { // H5
			c.Certain = -Certain / 2
		}
		return
	default:
		k := s.hand.Of(m.Rank)
		beaten := s.group(m.Rank, k, (*[2]Feature)(c.list[:]))
		beatable -= beaten
		unbeatable -= 1 - beaten
		c.removed, c.n = 2, 2
		if k > m.N {
			beaten = s.group(m.Rank, k-m.N, (*[2]Feature)(c.list[2:]))
			beatable += beaten
			unbeatable += 1 - beaten
			c.n = 4
		}
		if k == 4 {
			fours--
		}
		beaters, can := s.beaters(m.Rank, m.N), 1
		followers := bits.OnesCount8(s.sizes[m.N])
		if m == s.top {
			followers = bits.OnesCount8(s.sizes[m.N] &^ s.skipped)
		}
		if followers == 0 || beaters == 0 || s.enders.Of(m.Rank) != 0 {
			beaters, can, won = 0, 0, 8*4
		}
		k = m.N - 1
		c.add(playAt + int(k)*13 + beaters)
		c.add(highAt + int(k)*13 + int(m.Rank) - 1)
		c.add(holdAt + followers*13 + beaters)
		c.add(dangerAt + (int(k)*5+int(s.smallest-1))*2 + can)
	}
	if won != 0 && beatable <= 1 && (fours == 0 || !s.revolution) && (!s.penalty || s.canFinish(s.hand-rankCounts(m.Rank, m.N))) {
		c.Certain = Certain - size // prefer the faster win
		return
	}
	c.add(planAt + won + min(beatable, 7)*4 + min(unbeatable, 3))
	c.add(sizeAt + min(size, 17))
	if fours > 0 && s.revolution {
		c.add(fourAt)
	}
	if s.full {
		s.addEffects(m, c)
	}
}

// Certain is the approximate score of a move that guarantees the best free place. It exceeds all other scores.
const Certain = 1_000_000
