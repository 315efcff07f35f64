package president

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
)

// Validate checks the invariants below. Every reachable state passes, but so do some unreachable ones. It returns
// [ErrInvalid] for the zero State, a [Reason] for invalid rules, or an *[InvalidError] for a violated invariant:
//
//   - P2: every card is in exactly one location, and unused seats have no cards
//   - P3, P25: each seat's held and played cards total its deal, allowing for an unfinished exchange; during the deal,
//     hands are filled in seat order and no card has been played
//   - P4, P5: while nothing has been played in a round, the seat that is to lead has the turn
//   - P7: the set to beat is of one rank and was played by its owner
//   - P8 to P11: if there is a set to beat, the turn belongs to the first eligible seat after the one that played it;
//     only other seats that have cards and could have had a turn have passed; the playable ranks match the set and the
//     rank order
//   - P13, P15, P16: the order is reversed only during play, with revolution on, after a seat has played all four cards
//     of a rank; with revolution on, it must be reversed if the only play so far is a set of four
//   - P17, P18: places are taken in order, by the seats without cards; after a round, every seat has a place and the
//     seat with cards left is last
//   - P19: the previous round's places are complete from the second round on, and empty before it
//   - P20: points are consistent with the number of completed rounds and the recorded places
//   - P21: the match is over exactly after the last round; the phase matches the position
//   - P22 to P24: exchanged cards are with their receivers, each giver gave its best cards, and outstanding returns
//     are pending
//   - H1 to H6: house rules modify these invariants as their clauses specify; a seat is skipped only under H3
func (s State) Validate() error {
	if s == (State{}) {
		return ErrInvalid
	}
	if err := s.Rules().Validate(); err != nil {
		return err
	}
	// Each check relies on the earlier ones. A table of functions would move s to the heap.
	clause, invariant := checkRound(&s)
	if clause == 0 {
		clause, invariant = checkCards(&s)
	}
	if clause == 0 {
		clause, invariant = checkPlaces(&s)
	}
	if clause == 0 {
		clause, invariant = checkPoints(&s)
	}
	if clause == 0 {
		clause, invariant = checkTrick(&s)
	}
	if clause == 0 {
		clause, invariant = checkStart(&s)
	}
	if clause == 0 {
		clause, invariant = checkExchange(&s)
	}
	if clause == 0 {
		clause, invariant = checkBeats(&s)
	}
	if clause != 0 {
		return &InvalidError{clause, invariant}
	}
	return nil
}

// betweenRounds reports whether no round is in progress: the match is over, or the next deal has not begun.
func (s *State) betweenRounds() bool { return s.phase == Over || s.phase == Dealing && s.dealt == 0 }

func checkRound(s *State) (Clause, string) {
	switch {
	case !s.phase.valid():
		return P21, "unknown phase"
	case s.house != houseOf(s.Rules()):
		return H3, "unknown house rules"
	case s.round > s.rounds:
		return P21, "the round number exceeds the number of rounds"
	case s.phase == Over && s.round != s.rounds || s.phase == Dealing && s.dealt == 0 && s.round == s.rounds:
		return P21, "the match must end exactly after its last round"
	case s.round == 0 && (s.phase != Dealing || s.dealt != 0):
		return P21, "the match has started but the round number is 0"
	case s.dealt != 0 && (s.phase != Dealing || s.dealt >= s.players):
		return P3, "the number of hands dealt does not match the phase"
	case s.round < 2 && s.phase == Returning:
		return P22, "the first round cannot have an exchange"
	}
	return 0, ""
}

func checkCards(s *State) (Clause, string) {
	l := &s.locations
	all := l.planes[0] | l.planes[1] | l.planes[2] | l.played
	if !all.Valid() || l.played&l.undealt() != 0 {
		return P2, "a card is not in the deck or was played without being dealt"
	}
	beforeFirstDeal := s.round == 0
	each, extra := deckSize/s.players, deckSize%s.players // as in Rules.HandSize
	var dealt cards.Set
	for seat := range cards.Seat(s.players) {
		size := int(each) + boolToInt(uint8(seat) < extra)
		if beforeFirstDeal || s.dealt > 0 && seat >= cards.Seat(s.dealt) {
			size = 0
		}
		if s.phase == Returning {
			size += s.handSizeChange(seat)
		}
		has := l.dealtTo(seat)
		if has.Len() != size {
			return P3, "a seat's held and played cards do not add up to its deal"
		}
		dealt |= has
	}
	if dealt != cards.Deck&^l.undealt() {
		return P2, "cards belong to a seat that is not in the match"
	}
	if (s.dealt > 0 || s.phase == Returning) && l.played != 0 {
		return P3, "cards were played before the first trick"
	}
	return 0, ""
}

// handSizeChange returns the number of cards that a seat has gained or, if negative, lost through a gift whose return
// is pending.
func (s *State) handSizeChange(seat cards.Seat) int {
	p, ok := s.pairOf(seat)
	switch {
	case !ok || !s.owes.has(p.taker):
		return 0
	case seat == p.taker:
		return p.size
	}
	return -p.size
}

// placeBits returns the bit set of n consecutive places, in which bit 1 is first place.
func placeBits(first, n int) uint { return ((1 << n) - 1) << first }

// isPermutation reports whether p assigns each place from 1 to players to exactly one seat, and no place to an unused seat.
func (p Places) isPermutation(players int) bool {
	var seen uint
	for seat := range cards.Seat(players) {
		seen |= 1 << p.Of(seat)
	}
	return p.n>>(4*players) == 0 && seen == placeBits(1, players)
}

// checkPlaces checks the places of this round and the previous one.
func checkPlaces(s *State) (Clause, string) {
	switch {
	case s.round > 1 && !s.previous.isPermutation(int(s.players)):
		return P19, "the previous round's places are incomplete"
	case s.round <= 1 && s.previous != (Places{}):
		return P19, "previous places are set before the second round"
	case s.phase == Playing:
		return checkPlacesInPlay(s)
	case s.betweenRounds() && s.round > 0:
		if clause, invariant := checkFinalPlaces(s); clause != 0 {
			return clause, invariant
		}
	case s.places != (Places{}):
		return P18, "places are assigned before play has begun"
	}
	if s.active != 0 {
		return P17, "seats are active outside the playing phase"
	}
	return 0, ""
}

// seatsWithCards returns the seats whose hands are not empty.
func (s *State) seatsWithCards() (seats seatBits) {
	for seat := range cards.Seat(s.players) {
		if s.locations.hand(seat) != 0 {
			seats = seats.with(seat)
		}
	}
	return seats
}

// checkFinalPlaces checks the places of a round that has ended.
func checkFinalPlaces(s *State) (Clause, string) {
	n, holders := int(s.players), s.seatsWithCards()
	switch {
	case !s.places.isPermutation(n):
		return P18, "the round ended with places unassigned"
	case bits.OnesCount8(uint8(holders)) != 1, holders != bit(s.places.At(n)) && !s.house.has(housePenalty):
		return P18, "exactly one seat, the last to get a place, must have cards left"
	}
	return 0, ""
}

// checkPlacesInPlay checks that the seats without cards have taken places in order.
func checkPlacesInPlay(s *State) (Clause, string) {
	n, holders := int(s.players), s.seatsWithCards()
	var taken uint // a bit for each place
	var unplaced seatBits
	for seat := range cards.Seat(n) {
		if place := s.places.Of(seat); place != 0 {
			taken |= 1 << place
		} else {
			unplaced = unplaced.with(seat)
		}
	}
	out := n - bits.OnesCount8(uint8(holders))
	switch {
	case s.active != holders:
		return P17, "the active seats differ from the seats with cards"
	case s.places.Len() != out || !s.placesInOrder(taken, out) || s.places.n>>(4*n) != 0:
		return P17, "places were not assigned in order"
	case out > n-2:
		return P18, "the round continues with fewer than two seats"
	case unplaced != holders:
		return P17, "a seat must have a place exactly when its hand is empty"
	}
	return 0, ""
}

// placesInOrder reports whether the n places in the bit set taken are consecutive from first place. With the penalty
// (H5), some may instead be consecutive from last place.
func (s *State) placesInOrder(taken uint, n int) bool { // P17, H5
	numBest := bits.TrailingZeros(^(taken >> 1))
	numWorst := n - numBest
	bestPlaces := placeBits(1, numBest)
	worstPlaces := placeBits(int(s.players)-numWorst+1, numWorst)
	if taken != (bestPlaces | worstPlaces) {
		return false
	}
	return numWorst == 0 || s.house.has(housePenalty)
}

func checkPoints(s *State) (Clause, string) {
	n := int(s.players)
	rounds := int(s.round) // completed rounds whose points are not yet accounted for
	if !s.betweenRounds() {
		rounds--
	}
	left := s.points
	for _, p := range [...]Places{s.places, s.previous} {
		if rounds <= 0 || p.Len() < n {
			continue
		}
		rounds--
		for seat := range cards.Seat(n) {
			points := uint16(PointsOf(p.Of(seat), n))
			if left[seat] < points {
				return P20, "a seat has fewer points than its recorded places score"
			}
			left[seat] -= points
		}
	}
	// The remaining points come from rounds whose places are not stored. Each such round awards n, n-1, ..., 1 points
	// in some order. So for every k, the k highest remaining totals sum to at most the points of the k best places in that
	// many rounds, with equality for k = n.
	for _, points := range left[n:] {
		if points != 0 {
			return P20, "points belong to a seat that is not in the match"
		}
	}
	for i := 1; i < n; i++ { // insertion sort, descending; slices.Sort would add kilobytes to WebAssembly builds
		for j := i; j > 0 && left[j] > left[j-1]; j-- {
			left[j], left[j-1] = left[j-1], left[j]
		}
	}
	sum, limit := 0, 0
	for i, points := range left[:n] {
		sum += int(points)
		limit += rounds * PointsOf(i+1, n)
		if sum > limit || rounds == 1 && int(points) != PointsOf(i+1, n) {
			return P20, "the completed rounds cannot produce these points"
		}
	}
	if sum != limit {
		return P20, "the total points do not match the completed rounds"
	}
	return 0, ""
}

// checkTrick checks the trick in progress, or that there is none.
func checkTrick(s *State) (Clause, string) {
	if s.phase != Playing {
		return checkNoTrick(s)
	}
	clause, invariant := checkTrickSeats(s)
	if clause == 0 {
		clause, invariant = checkTop(s)
	}
	if clause == 0 {
		clause, invariant = checkSkip(s)
	}
	if clause == 0 {
		clause, invariant = checkTurn(s)
	}
	if clause == 0 {
		clause, invariant = checkOrder(s)
	}
	return clause, invariant
}

// checkNoTrick checks that nothing of a trick remains outside the playing phase.
func checkNoTrick(s *State) (Clause, string) {
	switch {
	case !s.trickIsCleared() || s.turn != 0:
		return P18, "a trick is in progress outside the playing phase"
	case s.reversed:
		return P15, "the rank order is reversed outside the playing phase"
	}
	return 0, ""
}

// trickIsCleared reports whether there is no set, pass or skip.
func (s *State) trickIsCleared() bool {
	return s.top == 0 && s.owner == 0 && s.passed == 0 && s.skipped == 0
}

// checkTrickSeats checks that the seat to act is eligible, and that only seats with cards have passed.
func checkTrickSeats(s *State) (Clause, string) {
	eligible := s.active.except(s.passed).except(s.skipped)
	if s.top != 0 {
		eligible = eligible.without(s.owner)
	}
	switch {
	case !s.isPlayer(s.turn) || !eligible.has(s.turn):
		return P8, "the seat to act is not in the trick"
	case s.passed.except(s.active) != 0:
		return P9, "a seat without cards is marked as passed"
	}
	return 0, ""
}

// checkTop checks the set to beat and its owner.
func checkTop(s *State) (Clause, string) {
	switch {
	case s.trickIsCleared(): // a lead
	case s.top == 0:
		return P10, "the previous trick was not cleared"
	case s.locations.played == 0:
		return P7, "a set is on the table but no cards were played"
	case !s.isPlayer(s.owner) || s.passed.has(s.owner):
		return P9, "the owner of the last set has passed or is not in the match"
	case s.top&laneOf(s.top) != s.top || s.top&^s.locations.shown(s.owner) != 0:
		return P7, "the last set has mixed ranks or was not played by its owner"
	case !s.active.has(s.owner) && !s.ownerPlaceMatchesTop():
		return P17, "the seat that went out on the last set has the wrong place"
	case s.endsTrick(s.top):
		return H4, "the last set should have ended the trick"
	}
	return 0, ""
}

// ownerPlaceMatchesTop reports whether the owner of the last set, who is out, has the place that going out with that set
// would give.
func (s *State) ownerPlaceMatchesTop() bool { // P17, H5
	before := *s
	before.places = s.places.without(s.owner)
	wasReversed := s.reversed != s.reverses(s.top) // the order before that set was played
	return s.places.Of(s.owner) == before.place(s.top, wasReversed)
}

// checkSkip checks that a skipped seat is the first eligible one after the owner of the last set, and that the set can
// cause a skip.
func checkSkip(s *State) (Clause, string) { // H3
	if s.skipped == 0 {
		return 0, ""
	}
	eligible := s.active.except(s.passed).without(s.owner)
	earlierOfRank := s.locations.played & laneOf(s.top) &^ s.top
	if earlierOfRank.Len() < s.top.Len() { // not enough for a set
		earlierOfRank = 0
	}
	switch {
	case !s.skipped.atMostOne() || s.skipped&eligible == 0 || eligible.next(s.owner) != s.Skipped():
		return H3, "the skipped seat is not the next one in the trick"
	case !s.causesSkip(earlierOfRank):
		return H3, "a seat is skipped but the last set causes no skip"
	}
	return 0, ""
}

// checkTurn checks that the turn and the passes are consistent with play in seat order.
func checkTurn(s *State) (Clause, string) {
	if s.top == 0 {
		return 0, ""
	}
	between := true // seat lies after the owner and before the turn
	all := allSeats(s.players)
	for seat := all.next(s.owner); seat != s.owner; seat = all.next(seat) {
		switch {
		case seat == s.turn:
			between = false
		case between && s.active.except(s.passed).except(s.skipped).has(seat):
			return P8, "the turn has bypassed a seat that may still follow"
		case !between && s.passed.has(seat) && (s.locations.played == s.top || s.house.has(houseReenter)): // H2
			return P8, "a seat passed before its turn"
		}
	}
	return 0, ""
}

// checkOrder checks that an opening set of four reversed the order, and that a reversed order has a possible cause.
func checkOrder(s *State) (Clause, string) {
	switch {
	case !s.reversed && s.locations.played == s.top && s.reverses(s.top):
		return P13, "a set of four did not reverse the rank order"
	case s.reversed && (!s.revolution || !s.wholeRankPlayed()):
		return P13, "the rank order is reversed without a revolution"
	}
	return 0, ""
}

// wholeRankPlayed reports whether one seat has played all four cards of a rank.
func (s *State) wholeRankPlayed() bool {
	for seat := range cards.Seat(s.players) {
		for rest := s.locations.shown(seat); rest != 0; rest &^= laneOf(rest) {
			if rest&laneOf(rest) == laneOf(rest) {
				return true
			}
		}
	}
	return false
}

// checkStart checks the leader of a round's first trick and, under H1, that the first round opened with the 3 of clubs.
func checkStart(s *State) (Clause, string) {
	switch {
	case s.phase != Playing:
		return 0, ""
	case s.locations.played != 0:
		if s.round == 1 && s.house.has(houseOpener) && s.locations.played&threeOfClubs == 0 {
			return H1, "the match was not opened with the 3 of clubs"
		}
		return 0, ""
	case s.round == 1 && s.house.has(houseOpener) && s.locations.hand(s.turn)&threeOfClubs == 0:
		return H1, "the first leader does not hold the 3 of clubs"
	case s.round == 1 && !s.house.has(houseOpener) && s.turn != 0:
		return P4, "the first leader is not seat 0"
	case s.round > 1 && s.turn != s.firstLeader():
		return P5, "the round's first leader does not match the leader option"
	}
	return 0, ""
}

func checkExchange(s *State) (Clause, string) {
	if s.previous.Len() == 0 || s.dealt > 0 {
		switch {
		case s.exchange != exchange{}:
			return P22, "cards were given in a round without an exchange"
		case s.owes != 0:
			return P24, "a return is due in a round without an exchange"
		}
		return 0, ""
	}
	var owes seatBits
	var rebuilt exchange
	for _, p := range s.pairs() {
		if p.giver == cards.Nobody {
			continue
		}
		gift, returned := s.exchange.gift(p), s.exchange.returned(p)
		storeCards(&rebuilt.gifts, p, gift)
		storeCards(&rebuilt.returns, p, returned)
		if returned == 0 {
			owes = owes.with(p.taker)
		}
		giverCards, takerCards := s.locations.dealtTo(p.giver), s.locations.dealtTo(p.taker)
		switch {
		case gift.Len() != p.size || returned != 0 && returned.Len() != p.size:
			return P22, "the exchange has the wrong number of cards"
		case returned&^giverCards != 0 || gift&^(takerCards|returned) != 0:
			return P24, "exchanged cards are not with their receiver"
		case gift.Lowest() < (giverCards &^ returned).Highest():
			return P23, "a seat did not give its best cards"
		}
	}
	switch {
	case s.exchange != rebuilt:
		return P22, "exchanged cards have no giver or are out of order"
	case s.owes != owes || (owes != 0) != (s.phase == Returning):
		return P24, "the pending returns do not match the exchange"
	}
	return 0, ""
}

// checkBeats checks the cached set of playable cards.
func checkBeats(s *State) (Clause, string) {
	var beats cards.Set
	if s.phase == Playing {
		beats = s.playable(s.locations.played)
	}
	if s.beats != beats {
		return P8, "the cached playable cards do not match the last set"
	}
	return 0, ""
}
