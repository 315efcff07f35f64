package train

import (
	"context"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// The actions of President, by number. See the package documentation.
const (
	passing          = 0
	playing          = 1                          // + 4*rank + size-1; ranks count from 0
	returning        = playing + 4*cards.NumRanks // + 4*rank + suit
	presidentActions = returning + 4*cards.NumRanks
)

// firstCard is the number of the lowest card, and its bit in a cards.Set, whose first four bits are unused.
const firstCard = 4

// rankIndex returns the zero-based rank of a set's lowest card, or 255 for an empty set.
func rankIndex(set cards.Set) uint8 { return uint8(set.Lowest()>>2) - 1 }

// presidentFields returns the fields of an observation for n seats.
func presidentFields(n int) []Field {
	largestHand := uint8(18)
	if n == 3 {
		largestHand += 2 // the president receives cards before returning any
	}
	return []Field{
		{"hand", 52, 1, "own cards, four numbers for each rank from 3 to 2: at least one card, two, three, four"},
		{"top", 13, 4, "size of the set to beat, at the index of its rank"},
		{"given", 13, 2, "per rank, cards that the viewer knows its exchange partner holds"},
		{"taken", 13, 2, "per rank, the viewer's cards that its exchange partner knows about"},
		{"table", 4, 255, "1 in the exchange; 1 in a reversed order; rounds before this one; rounds after it"},
		{"turn", n, 1, "one-hot acting seat; all per-seat fields start with the viewer and follow turn order"},
		{"owner", n, 1, "who played the set to beat"},
		{"passed", n, 1, "who has passed"},
		{"skipped", n, 1, "who is skipped"},
		{"points", n, 255, "points from earlier rounds, capped at 255"},
		{"seats", 16 * n, largestHand, "16 numbers for each seat: cards in hand; the place taken in this round; the role by the last round " +
			"that has ended, from 1 for the president to 5 for the ass; 13 for the cards played in this round, by rank"},
		{"declined", 8 * n, 13, "8 values per seat, for its passes in this round: for set sizes 1 to 4, the weakest set it passed on, " +
			"encoded as the number of ranks at least as strong; then the same for passes under reversed order"},
	}
}

// seatValues packs one seat's observation values, one byte each, little-endian: 16 for the seats field and 8 for declined.
type seatValues [3]uint64

// Byte offsets in seatValues. The per-rank counts of played cards start at seatShown.
const (
	seatCards = 0
	seatPlace = 1
	seatRole  = 2
	seatShown = 3
)

func (a *seatValues) get(at uint8) uint8 { return uint8(a[at>>3] >> (at & 7 * 8)) }

// add adds n to the value at an offset. The result must fit in 8 bits.
func (a *seatValues) add(at uint8, n int) { a[at>>3] += uint64(n) << (at & 7 * 8) }

// set replaces the value at an offset.
func (a *seatValues) set(at uint8, n int) { a.add(at, n-int(a.get(at))) }

// NewPresident creates a batch of President matches. It returns [ErrRows], [ErrSeats] or an error from [president.New].
func NewPresident(r president.Rules, o Options) (*Matches, error) {
	initial, err := president.New(r)
	if err != nil {
		return nil, err
	}
	return newMatches(o, r.Players, presidentActions, presidentFields(r.Players), func(random *randomSources) presidentTable {
		return presidentTable{
			players: uint8(r.Players),
			skips:   r.Equal == president.EqualSkips,
			presidentColdData: &presidentColdData{
				initial: &initial, random: random, histories: histories{noReuse: slices.Contains(o.Seats, ai.Expert)},
			},
		}
	})
}

// presidentTable is a President match with its observation data, updated incrementally. Rarely used data is behind a
// pointer, because thousands of matches share the CPU cache.
type presidentTable struct {
	state        president.State
	played       cards.Set  // all cards played
	chosen       cards.Set  // the first card of a two-card return
	handBits     uint64     // the acting seat's hand field, one bit per value
	points       uint64     // the points field, 8 bits per seat, starting with seat 0
	rounds       uint32     // the part of the table field that is constant within a round
	seat         cards.Seat // the acting seat
	owner        cards.Seat // the seat that played the set to beat
	size         uint8      // size of the set to beat, or 0 if there is none
	rank         uint8      // zero-based rank of the set to beat
	reversed     uint8      // 1 while the rank order is reversed, otherwise 0
	players      uint8
	skips        bool // an equal set skips a seat (H3)
	isLaterRound bool // this is not the first round
	replaying    bool // caches replayed != nil, which would load another cache line for every action
	*presidentColdData
	hands  [president.MaxPlayers]cards.Set // including the cards already played
	seats  [president.MaxPlayers]seatValues
	recent actionBuffer
}

// presidentColdData is the rarely used part of a presidentTable.
type presidentColdData struct {
	given, taken [president.MaxPlayers]cards.Set // the cards of the observation fields given and taken, as of the end of the exchange
	histories    histories
	initial      *president.State
	random       *randomSources
	// Used during a replay:
	replayed      *[]president.Action
	recordedDeals []cards.Set // the remaining recorded deals
}

func (t *presidentTable) begin(discard bool) cards.Seat {
	t.recent.flush(&t.histories)
	t.histories.begin(discard, t.state == president.State{})
	t.reset()
	return t.dealIfDue()
}

// reset clears the match but keeps its history.
func (t *presidentTable) reset() {
	*t = presidentTable{
		state: *t.initial, players: t.players, skips: t.skips, replaying: t.replayed != nil,
		presidentColdData: t.presidentColdData,
	}
}

func (t *presidentTable) checkpoint() (restore func()) {
	saved := *t
	savedCold := *t.presidentColdData
	savedRandom := *t.random
	return func() {
		*t = saved
		*t.presidentColdData = savedCold
		*t.random = savedRandom
	}
}

func (t *presidentTable) act(n int) cards.Seat {
	t.recent.add(n, &t.histories)
	switch {
	case n == passing:
		t.apply(president.Pass(t.seat))
	case n < returning:
		rankShift := uint(n-playing)&^3 + firstCard // the position of the rank's four bits in a cards.Set
		sizeIndex := uint(n-playing) & 3
		heldSuits := t.hand() >> rankShift & 15
		t.apply(president.Play(t.seat, lowestSuits[heldSuits][sizeIndex]<<rankShift))
	default:
		t.chosen |= 1 << (n - returning + firstCard)
		t.apply(president.Return(t.seat, t.chosen))
		if t.chosen != 0 { // apply rejected the return, because a second card is due
			t.handBits = unaryCounts(t.hand())
			return t.seat
		}
	}
	return t.dealIfDue()
}

// actionNumber returns the action number of a play or a pass.
func actionNumber(a president.Action) int {
	if a.Kind() == president.KindPass {
		return passing
	}
	return playing + int(rankIndex(a.Cards()))*4 + a.Cards().Len() - 1
}

// hand returns the acting seat's cards, excluding a card it has chosen to return.
func (t *presidentTable) hand() cards.Set {
	if uint(t.seat) >= uint(len(t.hands)) { // the match is over
		return 0
	}
	return t.hands[t.seat] &^ t.played &^ t.chosen
}

// apply applies an action. An illegal action changes nothing.
func (t *presidentTable) apply(a president.Action) {
	var err error
	if t.state, err = t.state.Next(a); err != nil {
		return
	}
	switch set := a.Cards(); a.Kind() {
	case president.KindPlay:
		size, seat := set.Len(), &t.seats[t.seat]
		t.played |= set
		seat.add(seatShown+rankIndex(set), size)
		seat.add(seatCards, -size)
		if seat.get(seatCards) == 0 {
			t.cachePlacesAndRoles()
		}
	case president.KindPass:
		t.recordPass()
	case president.KindReturn:
		t.chosen = 0
		t.cacheHands()
	case president.KindDeal:
		t.histories.current.deals = append(t.histories.current.deals, set)
		if t.state.Phase() != president.Dealing {
			t.rebuildCache()
		}
	}
	if t.replaying {
		*t.replayed = append(*t.replayed, a)
	}
}

// recordPass records that the acting seat passed on the set to beat.
func (t *presidentTable) recordPass() {
	// The declined field follows the 16 values of the seats field: four for the normal order, then four for the reversed.
	at, ranks := 16+t.size-1, cards.NumRanks-t.rank
	if t.reversed != 0 {
		at, ranks = at+4, t.rank+1
	}
	seat := &t.seats[t.seat]
	seat.set(at, int(max(seat.get(at), ranks)))
}

// dealIfDue deals if the chance seat is pending, and returns the acting seat.
func (t *presidentTable) dealIfDue() cards.Seat {
	if t.state.Phase() == president.Dealing {
		for _, a := range t.deal() {
			t.apply(a)
		}
	}
	t.cacheTurn()
	return t.seat
}

// deal returns the next round's deal: a random one, or the recorded one during a replay.
func (t *presidentTable) deal() []president.Action {
	if !t.replaying {
		return t.state.Shuffled(t.random.deal)
	}
	due := t.state.Shuffled(nil) // only for its seats: a loaded match may be partly dealt
	var list []president.Action
	for i := range min(len(due), len(t.recordedDeals)) {
		list = append(list, president.Deal(due[i].Seat(), t.recordedDeals[i]))
	}
	t.recordedDeals = t.recordedDeals[len(list):]
	return list
}

// cacheTurn caches the acting seat and the set to beat.
func (t *presidentTable) cacheTurn() {
	t.seat = t.state.Turn()
	if t.seat == cards.Nobody {
		t.seat = t.state.Pending().First()
	}
	t.handBits = unaryCounts(t.hand())
	top, owner := t.state.Top()
	t.size = uint8(top.Len())
	t.rank = rankIndex(top)
	t.owner = owner
	t.reversed = 0
	if t.state.Reversed() {
		t.reversed = 1
	}
}

// rebuildCache rebuilds the round's cached data from the state, except for the pass history.
func (t *presidentTable) rebuildCache() {
	t.played, t.chosen = 0, 0
	clear(t.seats[:])
	t.points = 0
	for seat := range cards.Seat(t.players) {
		shown := t.state.Shown(seat)
		t.played |= shown
		for c := range shown.All() {
			t.seats[seat].add(seatShown+uint8(c.Rank())-1, 1)
		}
		t.points |= uint64(min(t.state.Points(seat), 255)) << (8 * seat)
	}
	round := t.state.Round()
	t.isLaterRound = round > 1
	t.rounds = uint32(min(round-1, 255)<<16 | min(t.initial.Rules().Rounds-round, 255)<<24)
	t.cachePlacesAndRoles()
	t.cacheHands()
}

func (t *presidentTable) cachePlacesAndRoles() {
	for seat := range cards.Seat(t.players) {
		t.seats[seat].set(seatPlace, t.state.Places().Of(seat))
		t.seats[seat].set(seatRole, int(t.state.Role(seat)))
	}
}

// cacheHands caches each seat's hand and the cards that it knows from the exchange.
func (t *presidentTable) cacheHands() {
	for seat := range cards.Seat(t.players) {
		hand := t.state.Hand(seat)
		t.hands[seat] = hand | t.state.Shown(seat)
		t.seats[seat].set(seatCards, hand.Len())
		if !t.isLaterRound {
			continue
		}
		v := t.state.View(seat)
		t.given[seat], t.taken[seat] = 0, 0
		if partner := v.Partner(); partner != cards.Nobody {
			t.given[seat], t.taken[seat] = v.Known(partner), v.Got()&hand
		}
	}
}

func (t *presidentTable) legal() actionSet {
	if t.state.Phase() == president.Returning {
		hand := uint64(t.hand()) >> firstCard
		return actionSet{hand << returning, hand >> (64 - returning)}
	}
	playableRanks := (uint64(t.state.Beats()) >> firstCard & rankLowBits) * 0b1111 // all four bits of each playable rank
	playable := t.handBits & playableRanks
	if t.size == 0 {
		return actionSet{playable << playing, 0}
	}
	sameSize := playable & (rankLowBits << (t.size - 1))
	return actionSet{sameSize<<playing | 1<<passing, 0}
}

// observe writes the fields in the order of presidentFields. Each offset is the total size of the preceding fields.
func (t *presidentTable) observe(seat cards.Seat, row []byte) {
	handBits, chosen := t.handBits, t.chosen
	if seat != t.seat {
		handBits, chosen = unaryCounts(t.hands[seat]&^t.played), 0
	}
	head := (*[103]byte)(row)
	put52((*[56]byte)(head[0:]), handBits)
	var top, given, taken rankCounts
	top.add(t.rank, t.size)
	if t.isLaterRound {
		given, taken = countsOf(t.given[seat]&^t.played|chosen), countsOf(t.taken[seat]&^t.played&^chosen)
	}
	top.put((*[16]byte)(head[52:]))
	given.put((*[16]byte)(head[65:]))
	taken.put((*[16]byte)(head[78:]))
	table := uint64(t.rounds) | uint64(t.reversed)<<8
	if t.state.Phase() == president.Returning {
		table |= 1
	}
	put((*[8]byte)(head[91:]), table)

	// The remaining fields are per seat, starting with the viewer.
	var turn, owner, skipped uint16
	if t.seat >= 0 {
		turn = 1 << t.seat
	}
	if t.size != 0 {
		owner = 1 << t.owner
		if t.skips && t.state.Skipped() != cards.Nobody {
			skipped = 1 << t.state.Skipped()
		}
	}
	n, first := int(t.players), uint8(seat)
	// flags rotates the n seat bits so that the viewer's comes first, and expands each to a byte. The points are rotated
	// likewise, by bytes. Each put writes eight bytes, and the following fields overwrite those after the first n.
	flags := func(seats uint16) uint64 { return bitsToBytes[uint8((seats|seats<<n)>>first)] }
	row = row[95:]
	put((*[8]byte)(row), flags(turn))
	put((*[8]byte)(row[n:]), flags(owner))
	put((*[8]byte)(row[2*n:]), flags(uint16(t.state.Passed())))
	put((*[8]byte)(row[3*n:]), flags(skipped))
	put((*[8]byte)(row[4*n:]), t.points>>(8*first)|t.points<<(8*(uint8(n)-first)))
	row, declined := row[5*n:], row[21*n:]
	for i := int(seat) - n; i < int(seat); i++ {
		// i>>8 is all ones if i is negative and otherwise 0, so the index wraps to i+n without an unpredictable branch.
		values := &t.seats[i+(n&(i>>8))]
		put((*[8]byte)(row), values[0])
		put((*[8]byte)(row[8:]), values[1])
		put((*[8]byte)(declined), values[2])
		row, declined = row[16:], declined[8:]
	}
}

func (t *presidentTable) rewards(row []float32) {
	result, _ := t.state.Result()
	for seat := range row {
		row[seat] = float32(result.Points[seat])
	}
}

func (t *presidentTable) playBot(ctx context.Context, level ai.Level) cards.Seat {
	bot, err := presidentbot.New(level, t.random.pick)
	if err != nil {
		panic(err) // levels have been checked
	}
	var past []president.Observation
	if level == ai.Expert { // the replay is cheap compared with Expert's search
		t.recent.flush(&t.histories)
		transcript, _ := president.Record{Rules: t.initial.Rules(), Actions: t.replayActions(&t.histories.current)}.For(t.seat)
		past = transcript.Observations
	}
	a, err := bot.Choose(ctx, t.state.View(t.seat), past)
	if err != nil {
		panic(err) // the seat has a legal action
	}
	if a.Kind() != president.KindReturn {
		return t.act(actionNumber(a))
	}
	seat := cards.Nobody
	for c := range a.Cards().All() {
		seat = t.act(returning + int(c) - firstCard)
	}
	return seat
}

func (t *presidentTable) position() string { return t.state.Notation() }

func (t *presidentTable) record(last bool) (string, error) {
	t.recent.flush(&t.histories)
	s, err := t.histories.complete(last)
	if err != nil {
		return "", err
	}
	r := president.Record{Rules: t.initial.Rules(), Actions: t.replayActions(s)}
	end, err := r.State()
	r.Tags.Finished = last && end.Pending() == 0 // Reset may have abandoned the match
	return r.Notation(), err
}

func (t *presidentTable) flushHistories() (*histories, *randomSources) {
	t.recent.flush(&t.histories)
	return &t.histories, t.random
}

func (t *presidentTable) replay(s savedHistory) (cards.Seat, bool) {
	defer func() {
		t.replaying = false
		t.replayed, t.recordedDeals = nil, nil
	}()
	t.replayed, t.recordedDeals = new([]president.Action), s.Deals
	t.reset()
	return replay(t, s)
}

// replayActions replays a history on a temporary table, and returns the engine's actions, including the deals.
func (t *presidentTable) replayActions(s *history) []president.Action {
	var replayed []president.Action
	scratch := presidentTable{players: t.players, skips: t.skips, presidentColdData: &presidentColdData{
		initial: t.initial, replayed: &replayed, recordedDeals: s.deals,
	}}
	scratch.reset()
	scratch.resume(s.loadedFrom)
	for _, n := range s.actions {
		scratch.act(int(n))
	}
	return replayed
}

// resume loads a record or position. The text must be valid or empty.
func (t *presidentTable) resume(text string) cards.Seat {
	if isRecord(text) {
		record, _ := president.ParseRecord(text)
		for _, a := range record.Actions {
			t.apply(a)
			t.cacheTurn()
		}
	} else if text != "" {
		t.state, _ = president.ParseState(text)
		t.rebuildCache()
	}
	t.histories.current, t.recent = history{loadedFrom: text}, actionBuffer{}
	return t.dealIfDue()
}

func (t *presidentTable) set(text string) (cards.Seat, error) {
	state, err := president.ParseState(text)
	var record president.Record
	if isRecord(text) {
		if record, err = president.ParseRecord(text); err == nil {
			state, err = record.State()
		}
	}
	switch {
	case err != nil:
		return 0, err
	case record.Tags.Termination.Cause != "":
		return 0, ErrOver
	case state.Rules() != t.initial.Rules():
		return 0, ErrRules
	case state.Phase() == president.Over:
		return 0, ErrOver
	case record.Start != president.State{}: // a history is replayed from a new match, so only the position is usable
		text = state.Notation()
	}
	t.reset()
	return t.resume(text), nil
}

// rankLowBits has the lowest bit of each rank's four bits, in a set shifted so that the first card is bit 0.
const rankLowBits = 0x1_1111_1111_1111

// unaryCounts returns a unary count per rank: for k cards of a rank, the lowest k of its four bits are set.
func unaryCounts(hand cards.Set) uint64 {
	x := uint64(hand) >> firstCard
	some, both := (x|x>>1)&(5*rankLowBits), x&(x>>1)&(5*rankLowBits) // per pair of suits: at least one card, both cards
	low1, low2 := some&rankLowBits, both&rankLowBits
	high1, high2 := some>>2&rankLowBits, both>>2&rankLowBits
	atLeastOne := low1 | high1
	atLeastTwo := low2 | high2 | low1&high1
	atLeastThree := low2&high1 | low1&high2
	allFour := low2 & high2
	return atLeastOne | atLeastTwo<<1 | atLeastThree<<2 | allFour<<3
}

// countsOf counts the cards of each rank.
func countsOf(set cards.Set) (list rankCounts) {
	for ; set != 0; set &= set - 1 {
		list.add(rankIndex(set), 1)
	}
	return list
}

// lowestSuits maps a mask of suits to its lowest one, two, three and four suits.
var lowestSuits = func() (list [16][4]cards.Set) {
	for suits := range cards.Set(16) {
		var set cards.Set
		for n, rest := 0, suits; n < 4; n++ {
			set |= rest & -rest
			rest &= rest - 1
			list[suits][n] = set
		}
	}
	return list
}()
