package sim

import "github.com/cardverse/rules/president"

// Encoder converts a decision to the network's inputs. It computes the features of the position once, and then the
// [Change] that each move makes to them. It reads no other seat's cards.
type Encoder struct {
	Kind int // the kind of position; see kindOf

	// The rules.
	full       bool // it includes the features that the Baseline lacks
	revolution bool
	house      House
	equalStep  uint8  // 1 if a set may follow one of the same rank (H3), otherwise 0
	enders     Counts // the mask of the ranks that end the trick (H4)

	// The trick and the opponents.
	top              Move
	ownerSize        uint8             // the hand size of top's owner
	ownerOrder       int               // its order, as in opponentFeature
	largestOpponent  uint8             // the size of the largest hand
	followers        Seats             // the opponents that may still follow in this trick
	followersBySize  [maxSet + 1]Seats // those of them with enough cards for a set of each size
	shortestFollower uint8             // the size of their smallest hand
	skipped          Seats             // the one that an equal set would skip; set only if full is true

	// The cards. addCards derives the other fields from hand and unseen.
	hand, unseen Counts
	handSize     int
	unseenSets   [maxSet + 1]Counts // by size, the ranks of which an opponent might hold a set
	groups       groupCounts

	features  [maxPositionFeatures]Feature
	n         int // the number of features
	cardsFrom int // the index of the first feature that depends on the cards or the rank order
}

// groupCounts contains the numbers of groups in a hand that an opponent might beat, and that none can.
type groupCounts struct{ beatable, unbeatable int }

// with returns g with another group, which has that many beaters.
func (g groupCounts) with(beaters int) groupCounts {
	return groupCounts{g.beatable + bit(beaters > 0), g.unbeatable + bit(beaters == 0)}
}

// without is the opposite of with.
func (g groupCounts) without(beaters int) groupCounts {
	return groupCounts{g.beatable - bit(beaters > 0), g.unbeatable - bit(beaters == 0)}
}

// Features returns the features of the position before the move.
func (enc *Encoder) Features() []Feature { return enc.features[:enc.n] }

func (enc *Encoder) add(f Feature) {
	enc.features[enc.n] = f
	enc.n++
}

func (enc *Encoder) addIf(condition bool, f Feature) {
	if condition {
		enc.add(f)
	}
}

// Init sets enc to the position of the acting seat, with all features, as for Strong.
func (enc *Encoder) Init(r *Round) { enc.init(r, Strong.full) }

// init is like Init, but leaves out the features that the Baseline lacks unless full is true.
func (enc *Encoder) init(r *Round, full bool) {
	*enc = Encoder{}
	enc.full = full
	enc.revolution = r.Revolution
	enc.house = r.House
	enc.hand, enc.unseen = r.Hand[r.Turn], r.Left-r.Hand[r.Turn]
	enc.top, enc.ownerSize = r.Top, r.Size[r.Owner]
	enc.followers = r.Opponents().Except(r.Passed)
	if !r.House.Official() {
		enc.applyHouse(r)
	}
	shortestOpponent := enc.addOpponents(r)
	enc.addIf(r.Revolution, revolutionFeature)
	if full {
		enc.addFullPosition(r)
	}
	enc.Kind = kindOf(r.Active.Len(), r.Size[r.Turn], shortestOpponent)
	enc.add(kindFeature(enc.Kind)) // directly before the cards, where afterExchange replaces it
	enc.cardsFrom = enc.n
	enc.addCards()
}

// applyHouse applies the house rules that affect who may follow and which ranks end the trick.
func (enc *Encoder) applyHouse(r *Round) {
	if r.House.Reenter { // H2
		enc.followers = r.Opponents()
	}
	if r.House.equalFollows() { // H3
		enc.equalStep = 1
	}
	if enc.full && r.House.Equal == president.EqualSkips && enc.followers != 0 { // H3
		enc.skipped = only(enc.followers.next(r.Turn))
	}
	enc.enders = r.enders()
}

// addOpponents adds the opponents in turn order, and returns the size of their smallest hand.
func (enc *Encoder) addOpponents(r *Round) (shortest uint8) {
	shortest, enc.shortestFollower = noHand, noHand
	for order, left := 0, r.Opponents(); left != 0; order++ {
		seat := left.next(r.Turn)
		left = left.Without(seat)
		size := r.Size[seat]
		enc.add(opponentFeature(order, r.Passed.Has(seat), size))
		shortest, enc.largestOpponent = min(shortest, size), max(enc.largestOpponent, size)
		if seat == r.Owner {
			enc.ownerOrder = order
		}
		if enc.followers.Has(seat) {
			enc.noteFollower(seat, size)
		}
	}
	return shortest
}

// noteFollower records the hand size of an opponent that may follow.
func (enc *Encoder) noteFollower(seat, size uint8) {
	enc.shortestFollower = min(enc.shortestFollower, size)
	for n := uint8(1); n <= min(size, maxSet); n++ {
		enc.followersBySize[n] = enc.followersBySize[n].with(seat)
	}
}

// addFullPosition adds the features of a position that the Baseline lacks, except those that depend on cards.
func (enc *Encoder) addFullPosition(r *Round) {
	enc.addIf(r.House.Reenter, reenterFeature)
	enc.addIf(r.House.Penalty, penaltyFeature)
	enc.addIf(r.House.Equal == president.EqualAnswers, equalAnswersFeature)
	enc.addIf(r.House.Equal == president.EqualSkips, equalSkipsFeature)
	enc.add(playersFeature(r.Players))
	if hasRoles := r.Roles[r.Turn] != 0; hasRoles {
		seat := r.Turn
		for order := range r.Active.Len() {
			enc.add(roleFeature(order, r.Roles[seat]))
			seat = r.Active.next(seat)
		}
	}
}

// addCards adds or replaces the features that depend on the hand, the unseen cards or the rank order.
func (enc *Encoder) addCards() {
	features, groups := enc.features[:enc.cardsFrom], groupCounts{} // local variables keep these loops in registers
	for rank, n := range enc.unseen.Groups() {
		features = append(features, unseenFeature(rank, n))
	}
	for n := uint8(1); n <= min(enc.largestOpponent, maxSet); n++ {
		enc.unseenSets[n] = enc.unseen.atLeast(n)
	}
	for rank, n := range enc.hand.Groups() {
		beaters := enc.groupBeaters(rank, n)
		features = append(features, groupBeatersFeature(n, beaters), groupRankFeature(rank, n))
		groups = groups.with(beaters)
	}
	enc.n = len(features)
	enc.groups = groups
	enc.handSize = enc.hand.Len()
	if enc.full {
		enc.addFullUnseen()
	}
}

// addFullUnseen is the part of addCards that the Baseline lacks.
func (enc *Encoder) addFullUnseen() {
	if enc.enders != 0 { // H4
		for rank := range enc.enders.Groups() {
			enc.add(enderFeature(rank))
		}
		enc.add(unseenEndersFeature((enc.unseen & enc.enders).Len()))
	}
}

// beaters returns the number of ranks with which an opponent might beat n cards of a rank.
func (enc *Encoder) beaters(rank, n uint8) int {
	return min(enc.unseenSets[n].above(rank-enc.equalStep).numRanks(), beaterCounts-1)
}

// groupBeaters is like beaters for a group in hand, which has none if it ends the trick. The Baseline does not know that.
func (enc *Encoder) groupBeaters(rank, n uint8) int {
	if enc.full && enc.endsTrick(rank) {
		return 0
	}
	return enc.beaters(rank, n)
}

func (enc *Encoder) endsTrick(rank uint8) bool { return enc.enders.Of(rank) != 0 } // H4

// Flips reports whether a move must be rated in the opposite rank order. The last set of a hand need not be, because
// it counts in the order in which it is played (H5).
func (enc *Encoder) Flips(m Move) bool {
	return m.N == maxSet && enc.revolution && enc.handSize > maxSet
}

// Flipped returns a copy of enc with the rank order reversed.
func (enc *Encoder) Flipped() Encoder {
	other := *enc
	other.hand = enc.hand.Flip()
	other.unseen = enc.unseen.Flip()
	other.enders = enc.enders.Flip()
	other.top = enc.top.Flip()
	other.addCards()
	return other
}

// afterExchange returns a copy of enc for a seat that holds hand after the exchange.
func (enc *Encoder) afterExchange(hand Counts) Encoder {
	other := *enc
	other.hand, other.Kind = hand, exchangeKind
	other.features[other.cardsFrom-1] = kindFeature(exchangeKind)
	other.addCards()
	return other
}
