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

// about packs one seat's observation values, one byte each, little-endian: 16 for the seats field and 8 for declined.
type about [3]uint64

// Byte offsets in about. The per-rank counts of played cards start at seatShown.
const (
	seatCards = 0
	seatPlace = 1
	seatRole  = 2
	seatShown = 3
)

func (a *about) number(at uint8) uint8 { return uint8(a[at>>3] >> (at & 7 * 8)) }

// add adds n to the value at an offset. The result must fit in 8 bits.
func (a *about) add(at uint8, n int) { a[at>>3] += uint64(n) << (at & 7 * 8) }

// set replaces the value at an offset.
func (a *about) set(at uint8, n int) { a.add(at, n-int(a.number(at))) }

// NewPresident creates a batch of President matches. It returns [ErrRows], [ErrSeats] or an error from [president.New].
func NewPresident(r president.Rules, o Options) (*Matches, error) {
	fresh, err := president.New(r)
	if err != nil {
		return nil, err
	}
	return newMatches(o, r.Players, presidentActions, presidentFields(r.Players), func(c *chance) presidentTable {
		return presidentTable{players: uint8(r.Players), skips: r.Equal == president.EqualSkips, presidentRest: &presidentRest{
			fresh: &fresh, chance: c, stories: stories{keep: slices.Contains(o.Seats, ai.Expert)},
		}}
	})
}

// presidentTable is a President match with its observation data, updated incrementally. Rarely used data is behind a
// pointer, because thousands of matches share the CPU cache.
type presidentTable struct {
	state     president.State
	played    cards.Set  // all cards played
	chosen    cards.Set  // the first card of a two-card return
	steps     uint64     // the acting seat's hand field, one bit per value
	points    uint64     // the points field, 8 bits per seat, starting with seat 0
	rounds    uint32     // the part of the table field that is constant within a round
	seat      cards.Seat // the acting seat
	owner     cards.Seat // the seat that played the set to beat
	size      uint8      // size of the set to beat, or 0 if there is none
	rank      uint8      // its zero-based rank
	reversed  uint8
	players   uint8
	skips     bool // an equal set skips a seat (H3)
	later     bool // this is not the first round
	replaying bool // told is set; testing that instead would load another cache line for every action
	*presidentRest
	hands [president.MaxPlayers]cards.Set // including the cards already played
	seats [president.MaxPlayers]about
	tail  tail // of the current story
}

type presidentRest struct {
	given, taken [president.MaxPlayers]cards.Set // these observation fields at the end of the exchange
	stories      stories
	fresh        *president.State
	chance       *chance
	// Used during a replay:
	told   *[]president.Action
	script []cards.Set // the remaining recorded deals
}

func (t *presidentTable) begin(skip bool) cards.Seat {
	t.tail.move(&t.stories)
	t.stories.begin(skip, t.state == president.State{})
	t.reset()
	return t.follow()
}

// reset clears the match but keeps its history.
func (t *presidentTable) reset() {
	*t = presidentTable{state: *t.fresh, players: t.players, skips: t.skips, replaying: t.told != nil, presidentRest: t.presidentRest}
}

func (t *presidentTable) keep() (restore func()) {
	now, rest, source := *t, *t.presidentRest, *t.chance
	return func() { *t, *now.presidentRest, *t.chance = now, rest, source }
}

func (t *presidentTable) act(n int) cards.Seat {
	t.tail.add(n, &t.stories)
	switch {
	case n == passing:
		t.apply(president.Pass(t.seat))
	case n < returning:
		lane, size := uint(n-playing)&^3+4, uint(n-playing)&3
		t.apply(president.Play(t.seat, lowest[t.hand()>>lane&15][size]<<lane))
	default:
		t.chosen |= 1 << (n - returning + 4)
		t.apply(president.Return(t.seat, t.chosen))
		if t.chosen != 0 { // refused, because one more card is due
			t.steps = ladder(t.hand())
			return t.seat
		}
	}
	return t.follow()
}

// number returns the action number of a play or a pass.
func number(a president.Action) int {
	if a.Kind() == president.KindPass {
		return passing
	}
	return playing + int(a.Cards().Lowest()>>2-1)*4 + a.Cards().Len() - 1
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
		seat.add(seatShown+uint8(set.Lowest()>>2)-1, size)
		seat.add(seatCards, -size)
		if seat.number(seatCards) == 0 {
			t.rate()
		}
	case president.KindPass:
		t.decline()
	case president.KindReturn:
		t.chosen = 0
		t.exchange()
	case president.KindDeal:
		t.stories.now.deals = append(t.stories.now.deals, set)
		if t.state.Phase() != president.Dealing {
			t.recall()
		}
	}
	if t.replaying {
		*t.told = append(*t.told, a)
	}
}

// decline records that the acting seat passed on the set to beat.
func (t *presidentTable) decline() {
	at, ranks := 16+t.size-1, cards.NumRanks-t.rank
	if t.reversed != 0 {
		at, ranks = at+4, t.rank+1
	}
	seat := &t.seats[t.seat]
	seat.set(at, int(max(seat.number(at), ranks)))
}

// follow deals if the chance seat is pending, and returns the acting seat.
func (t *presidentTable) follow() cards.Seat {
	if t.state.Phase() == president.Dealing {
		for _, a := range t.deal() {
			t.apply(a)
		}
	}
	t.look()
	return t.seat
}

// deal returns the next round's deal: a random one, or the recorded one during a replay.
func (t *presidentTable) deal() []president.Action {
	if !t.replaying {
		return t.state.Shuffled(t.chance.deal)
	}
	var list []president.Action
	for seat := range cards.Seat(min(int(t.players), len(t.script))) {
		list = append(list, president.Deal(seat, t.script[seat]))
	}
	t.script = t.script[len(list):]
	return list
}

// look caches the acting seat and the set to beat.
func (t *presidentTable) look() {
	t.seat = t.state.Turn()
	if t.seat == cards.Nobody {
		t.seat = t.state.Pending().First()
	}
	t.steps = ladder(t.hand())
	top, owner := t.state.Top()
	t.size, t.rank, t.owner, t.reversed = uint8(top.Len()), uint8(top.Lowest()>>2)-1, owner, 0
	if t.state.Reversed() {
		t.reversed = 1
	}
}

// recall rebuilds the round's cached data from the state, except for the pass history.
func (t *presidentTable) recall() {
	t.played, t.chosen, t.seats, t.points = 0, 0, [len(t.seats)]about{}, 0
	for seat := range cards.Seat(t.players) {
		shown := t.state.Shown(seat)
		t.played |= shown
		for c := range shown.All() {
			t.seats[seat].add(seatShown+uint8(c.Rank())-1, 1)
		}
		t.points |= uint64(min(t.state.Points(seat), 255)) << (8 * seat)
	}
	round := t.state.Round()
	t.later = round > 1
	t.rounds = uint32(min(round-1, 255)<<16 | min(t.fresh.Rules().Rounds-round, 255)<<24)
	t.rate()
	t.exchange()
}

// rate caches each seat's place and role.
func (t *presidentTable) rate() {
	for seat := range cards.Seat(t.players) {
		t.seats[seat].set(seatPlace, t.state.Places().Of(seat))
		t.seats[seat].set(seatRole, int(t.state.Role(seat)))
	}
}

// exchange caches each seat's hand and the cards that it knows from the exchange.
func (t *presidentTable) exchange() {
	for seat := range cards.Seat(t.players) {
		hand := t.state.Hand(seat)
		t.hands[seat] = hand | t.state.Shown(seat)
		t.seats[seat].set(seatCards, hand.Len())
		if !t.later {
			continue
		}
		v := t.state.View(seat)
		t.given[seat], t.taken[seat] = 0, 0
		if partner := v.Partner(); partner != cards.Nobody {
			t.given[seat], t.taken[seat] = v.Known(partner), v.Got()&hand
		}
	}
}

func (t *presidentTable) legal() set {
	if t.state.Phase() == president.Returning {
		hand := uint64(t.hand()) >> 4
		return set{hand << returning, hand >> (64 - returning)}
	}
	can := t.steps & (uint64(t.state.Beats()) >> 4 & ones * 15) // only the playable ranks
	if t.size == 0 {
		return set{can << playing, 0}
	}
	return set{can&(ones<<(t.size-1))<<playing | 1<<passing, 0}
}

func (t *presidentTable) observe(seat cards.Seat, row []byte) {
	steps, chosen := t.steps, t.chosen
	if seat != t.seat {
		steps, chosen = ladder(t.hands[seat]&^t.played), 0
	}
	head := (*[103]byte)(row)
	put52((*[56]byte)(head[0:]), steps)
	var top, given, taken ranks
	top.add(t.rank, t.size)
	if t.later {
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
	flags := func(seats uint16) uint64 { return spread[uint8((seats|seats<<n)>>first)] }
	row = row[95:]
	put((*[8]byte)(row), flags(turn))
	put((*[8]byte)(row[n:]), flags(owner))
	put((*[8]byte)(row[2*n:]), flags(uint16(t.state.Passed())))
	put((*[8]byte)(row[3*n:]), flags(skipped))
	put((*[8]byte)(row[4*n:]), t.points>>(8*first)|t.points<<(8*(uint8(n)-first)))
	row, last := row[5*n:], row[21*n:]
	for i := int(seat) - n; i < int(seat); i++ {
		part := &t.seats[i+n&(i>>8)] // wraps around without an unpredictable branch
		put((*[8]byte)(row), part[0])
		put((*[8]byte)(row[8:]), part[1])
		put((*[8]byte)(last), part[2])
		row, last = row[16:], last[8:]
	}
}

func (t *presidentTable) rewards(row []float32) {
	result, _ := t.state.Result()
	for seat := range row {
		row[seat] = float32(result.Points[seat])
	}
}

func (t *presidentTable) decide(ctx context.Context, level ai.Level) cards.Seat {
	bot, err := presidentbot.New(level, t.chance.pick)
	if err != nil {
		panic(err) // levels have been checked
	}
	var past []president.Observation
	if level == ai.Expert { // the replay is cheap compared with Expert's search
		t.tail.move(&t.stories)
		told, _ := president.Record{Rules: t.fresh.Rules(), Actions: t.tell(&t.stories.now)}.For(t.seat)
		past = told.Observations
	}
	a, err := bot.Choose(ctx, t.state.View(t.seat), past)
	if err != nil {
		panic(err) // the seat has a legal action
	}
	if a.Kind() != president.KindReturn {
		return t.act(number(a))
	}
	seat := cards.Nobody
	for c := range a.Cards().All() {
		seat = t.act(returning + int(c) - 4)
	}
	return seat
}

func (t *presidentTable) position() string { return t.state.Notation() }

func (t *presidentTable) record(last bool) (string, error) {
	t.tail.move(&t.stories)
	s, err := t.stories.of(last)
	if err != nil {
		return "", err
	}
	r := president.Record{Rules: t.fresh.Rules(), Actions: t.tell(s)}
	end, err := r.State()
	r.Tags.Finished = last && end.Pending() == 0 // Reset may have abandoned the match
	return r.Notation(), err
}

func (t *presidentTable) history() (*stories, *chance) {
	t.tail.move(&t.stories)
	return &t.stories, t.chance
}

func (t *presidentTable) replay(s savedStory) (cards.Seat, bool) {
	defer func() { t.replaying, t.told, t.script = false, nil, nil }()
	t.told, t.script = new([]president.Action), s.Deals
	t.reset()
	return replay(t, s)
}

// tell replays a story and returns the actions that it records.
func (t *presidentTable) tell(s *story) []president.Action {
	var told []president.Action
	again := presidentTable{players: t.players, skips: t.skips, presidentRest: &presidentRest{
		fresh: t.fresh, told: &told, script: s.deals,
	}}
	again.reset()
	again.resume(s.before)
	for _, n := range s.actions {
		again.act(int(n))
	}
	return told
}

// resume loads a record or position. The text must be valid or empty.
func (t *presidentTable) resume(text string) cards.Seat {
	if isRecord(text) {
		record, _ := president.ParseRecord(text)
		for _, a := range record.Actions {
			t.apply(a)
			t.look()
		}
	} else if text != "" {
		t.state, _ = president.ParseState(text)
		t.recall()
	}
	t.stories.now, t.tail = story{before: text}, tail{}
	return t.follow()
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
	case state.Rules() != t.fresh.Rules():
		return 0, ErrRules
	case state.Phase() == president.Over:
		return 0, ErrOver
	case record.Start != president.State{}: // a story is replayed from a new match, so only the position is usable
		text = state.Notation()
	}
	t.reset()
	return t.resume(text), nil
}

// ones has the lowest bit of each rank's four bits, in a set shifted so that the first card is bit 0.
const ones = 0x1_1111_1111_1111

// ladder returns a unary count per rank: for k cards of a rank, the lowest k of its four bits are set.
func ladder(of cards.Set) uint64 {
	x := uint64(of) >> 4
	some, both := (x|x>>1)&(5*ones), x&(x>>1)&(5*ones) // per pair of suits: at least one card, both cards
	low1, low2, high1, high2 := some&ones, both&ones, some>>2&ones, both>>2&ones
	return low1 | high1 | (low2|high2|low1&high1)<<1 | (low2&high1|low1&high2)<<2 | low2&high2<<3
}

// countsOf counts the cards of each rank.
func countsOf(set cards.Set) (list ranks) {
	for ; set != 0; set &= set - 1 {
		list.add(uint8(set.Lowest()>>2)-1, 1)
	}
	return list
}

// lowest maps a mask of suits to its lowest one, two, three and four suits.
var lowest = func() (list [16][4]cards.Set) {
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
