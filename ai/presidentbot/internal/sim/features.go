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
	penalty    bool   // going out on the highest or a trick-ending rank takes the worst free place (H5)
	equal      uint8  // 1 if an equal rank may follow (H3)
	full       bool   // for a Policy rather than the Baseline
	reenter    bool
	skipped    uint8 // the bit of the seat that an equal set would skip; set only if full is true

	beatable, unbeatable, fours int // rank groups in hand: beatable, unbeatable, of four cards

	features [72]Feature // before the move
	seats    int         // the length of the prefix that does not depend on cards
	n        int
}

// Features returns the features of the position before the move.
func (enc *Encoder) Features() []Feature { return enc.features[:enc.n] }

// Encoder returns the Baseline's encoder for the acting seat. It reads no other seat's cards.
func (r *Round) Encoder() (s Encoder) {
	s.init(r, false)
	return s
}

func (enc *Encoder) init(r *Round, full bool) {
	me := r.Turn
	*enc = Encoder{
		full: full,
		hand: r.Hand[me], unseen: r.Left - r.Hand[me], top: r.Top, ownerSize: r.Size[r.Owner], revolution: r.Revolution,
	}
	enc.follow = r.Active &^ r.Passed &^ (1 << me)
	if !r.House.Official() {
		enc.applyHouse(r)
	}
	enc.smallest = 5
	minHand := uint8(52)
	for others := r.Active &^ (1 << me); others != 0; {
		seat := next(others, me)
		others &^= 1 << seat
		size := r.Size[seat]
		enc.maxHand = max(enc.maxHand, size)
		minHand = min(minHand, size)
		if seat == r.Owner {
			enc.ownerOrder = uint8(enc.n)
		}
		enc.features[enc.n] = Feature(seatAt + (enc.n*2+int(r.Passed>>seat&1))*12 + int(min(size, 12)) - 1)
		enc.n++
		if enc.follow>>seat&1 == 0 {
			continue
		}
		enc.smallest = min(enc.smallest, size)
		for k := uint8(1); k <= 4 && k <= size; k++ {
			enc.sizes[k] |= 1 << seat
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
	enc.Table = (bits.OnesCount8(r.Active)-2)*stages + stage
	if r.Revolution {
		enc.features[enc.n] = revolutionAt
		enc.n++
	}
	if full {
		enc.addRules(r)
	}
	enc.features[enc.n] = Feature(tableAt + enc.Table) // must be last, because WithHand replaces it
	enc.seats = enc.n + 1
	enc.addCardFeatures()
}

// applyHouse applies the house rules that affect who may follow and which ranks end the trick.
func (enc *Encoder) applyHouse(r *Round) {
	if r.House.Reenter { // H2
		enc.follow = r.Active &^ (1 << r.Turn)
	}
	for rank := range r.House.Enders.All() { // H4
		enc.enders |= rankCounts(uint8(rank), 15)
	}
	if r.Reversed {
		enc.enders = enc.enders.Flip()
	}
	enc.penalty = r.House.Penalty
	if r.House.Equal != president.EqualNever { // H3
		enc.equal = 1
	}
}

// beaters counts the ranks with which other seats might beat k cards of rank.
func (enc *Encoder) beaters(rank, k uint8) int {
	return min(enc.beat[k].above(rank-enc.equal).numRanks(), 12) // the network's maximum
}

// penaltyRanks returns the ranks that are penalized as a last play.
func (enc *Encoder) penaltyRanks() Counts { return enc.enders | rankCounts(13, 15) } // H5

// Flipped returns s with the rank order reversed.
func (enc *Encoder) Flipped() Encoder {
	t := *enc
	t.hand, t.unseen, t.enders = enc.hand.Flip(), enc.unseen.Flip(), enc.enders.Flip()
	if t.top.N != 0 {
		t.top.Rank = 14 - t.top.Rank
	}
	t.addCardFeatures()
	return t
}

// WithHand returns a copy of s for a seat that holds hand after the exchange.
func (enc *Encoder) WithHand(hand Counts) Encoder {
	t := *enc
	t.hand, t.Table, t.features[t.seats-1] = hand, exchange, tableAt+exchange
	t.addCardFeatures()
	return t
}

// addCardFeatures appends the card features to the seat features.
func (enc *Encoder) addCardFeatures() {
	n := enc.seats
	for left := enc.unseen; left != 0; {
		rank := left.lowest()
		enc.features[n] = Feature(unseenAt + int(left.Of(rank)-1)*13 + int(rank) - 1)
		n++
		left = left.above(rank)
	}
	for k := uint8(1); k <= 4; k++ {
		enc.beat[k] = 0
		if k <= enc.maxHand {
			enc.beat[k] = enc.unseen.atLeast(k)
		}
	}
	enc.beatable, enc.unbeatable, enc.fours = 0, 0, enc.hand.atLeast(4).numRanks()
	for left := enc.hand; left != 0; {
		rank := left.lowest()
		beaten := enc.group(rank, left.Of(rank), (*[2]Feature)(enc.features[n:]))
		enc.beatable += beaten
		enc.unbeatable += 1 - beaten
		n += 2
		left = left.above(rank)
	}
	if enc.n = n; enc.full && enc.enders != 0 {
		enc.addEnders()
	}
}

// group lists the features of a rank group in hand, and returns 1 if it can be beaten.
func (enc *Encoder) group(rank, k uint8, list *[2]Feature) int {
	ranks := enc.beaters(rank, k)
	if enc.full && enc.enders.Of(rank) != 0 {
		ranks = 0
	}
	list[0] = Feature(groupAt + int(k-1)*13 + ranks)
	list[1] = Feature(rankAt + int(k-1)*13 + int(rank) - 1)
	return min(ranks, 1)
}

// Flips reports whether a move reverses the order.
func (enc *Encoder) Flips(m Move) bool { return m.N == 4 && enc.revolution }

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
func (enc *Encoder) Change(m Move, c *Change) {
	c.removed, c.n, c.Certain = 0, 0, 0
	beatable, unbeatable, fours, size, won := enc.beatable, enc.unbeatable, enc.fours, enc.hand.Len()-int(m.N), 0
	switch {
	case m.N == 0 && enc.top.N == 0:
	case m.N == 0:
		c.add(passAt + int(enc.top.N-1)*13 + enc.beaters(enc.top.Rank, enc.top.N))
		c.add(leaveAt + min(int(enc.ownerSize), 4)*6 + bits.OnesCount8(enc.follow))
		c.add(ownerAt + int(enc.ownerOrder)*6 + min(int(enc.ownerSize), 5))
	case size == 0:
		if c.Certain = Certain; enc.full && enc.penalty && enc.hand&^enc.penaltyRanks() == 0 { // H5
			c.Certain = -Certain / 2
		}
		return
	default:
		k := enc.hand.Of(m.Rank)
		beaten := enc.group(m.Rank, k, (*[2]Feature)(c.list[:]))
		beatable -= beaten
		unbeatable -= 1 - beaten
		c.removed, c.n = 2, 2
		if k > m.N {
			beaten = enc.group(m.Rank, k-m.N, (*[2]Feature)(c.list[2:]))
			beatable += beaten
			unbeatable += 1 - beaten
			c.n = 4
		}
		if k == 4 {
			fours--
		}
		beaters, can := enc.beaters(m.Rank, m.N), 1
		followers := bits.OnesCount8(enc.sizes[m.N])
		if m == enc.top {
			followers = bits.OnesCount8(enc.sizes[m.N] &^ enc.skipped)
		}
		if followers == 0 || beaters == 0 || enc.enders.Of(m.Rank) != 0 {
			beaters, can, won = 0, 0, 8*4
		}
		k = m.N - 1
		c.add(playAt + int(k)*13 + beaters)
		c.add(highAt + int(k)*13 + int(m.Rank) - 1)
		c.add(holdAt + followers*13 + beaters)
		c.add(dangerAt + (int(k)*5+int(enc.smallest-1))*2 + can)
	}
	if won != 0 && beatable <= 1 && (fours == 0 || !enc.revolution) && (!enc.penalty || enc.canFinish(enc.hand-rankCounts(m.Rank, m.N))) {
		c.Certain = Certain - size // prefer the faster win
		return
	}
	c.add(planAt + won + min(beatable, 7)*4 + min(unbeatable, 3))
	c.add(sizeAt + min(size, 17))
	if fours > 0 && enc.revolution {
		c.add(fourAt)
	}
	if enc.full {
		enc.addEffects(m, c)
	}
}

// Certain is the approximate score of a move that guarantees the best free place. It exceeds all other scores.
const Certain = 1_000_000
