package train

import (
	"context"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// The actions of CORE7, by number. See the package documentation.
const (
	choosing     = 0              // + index of the hand in core7.Hands
	locking      = choosing + 120 // + color, from 0
	discarding   = locking + 4    // + color
	core7Actions = discarding + 4
)

// roundSize is the number of observation values per round.
const roundSize = 14

var core7Fields = []Field{
	{"hand", 4, core7.HandSize, "own cards per color; colors are always ordered red, green, blue, gray"},
	{"locked", 4, 1, "one-hot color of the viewer's locked card, which still counts in hand"},
	{"phase", 3, 1, "one-hot phase: choosing hands, locking cards, discarding"},
	{"seats", 8, core7.HandSize, "for the viewer, then the opponent: cards in hand, Round Wins, 1 if it has chosen its hand, " +
		"1 if it has locked a card"},
	{"rounds", core7.HandSize * roundSize, 1, "14 values per round: one-hot colors of the viewer's card, the opponent's card and " +
		"the discard; 1 if the viewer won; 1 if the opponent won"},
}

// NewCore7 creates a batch of CORE7 matches. It returns [ErrRows], [ErrSeats] or an error from [core7.New].
func NewCore7(r core7.Rules, o Options) (*Matches, error) {
	initial, err := core7.New(r)
	if err != nil {
		return nil, err
	}
	return newMatches(o, core7.NumSeats, core7Actions, core7Fields, func(random *randomSources) core7Table {
		return core7Table{initial: &initial, random: random, histories: histories{noReuse: slices.Contains(o.Seats, ai.Expert)}}
	})
}

// core7Table is a CORE7 match. It caches the revealed rounds, encoded from each seat's viewpoint.
type core7Table struct {
	state     core7.State
	seat      cards.Seat            // the acting seat
	revealed  uint8                 // the number of revealed rounds
	wins      [core7.NumSeats]uint8 // Round Wins in the revealed rounds
	recent    actionBuffer
	rounds    [core7.NumSeats][core7.HandSize * roundSize]uint8
	histories histories
	initial   *core7.State
	random    *randomSources
	replayed  *[]core7.Action // collects the actions during a replay
}

func (t *core7Table) checkpoint() (restore func()) {
	saved, savedRandom := *t, *t.random
	return func() { *t, *t.random = saved, savedRandom }
}

func (t *core7Table) begin(discard bool) cards.Seat {
	t.recent.flush(&t.histories)
	t.histories.begin(discard, t.state == core7.State{})
	t.reset()
	return t.cacheTurn()
}

// reset clears the match but keeps its history.
func (t *core7Table) reset() {
	*t = core7Table{state: *t.initial, histories: t.histories, initial: t.initial, random: t.random, replayed: t.replayed}
}

func (t *core7Table) act(n int) cards.Seat {
	t.recent.add(n, &t.histories)
	switch {
	case n < locking:
		return t.apply(core7.Choose(t.seat, hands[n]))
	case n < discarding:
		return t.apply(core7.Lock(t.seat, core7.Red+core7.Color(n-locking)))
	}
	return t.apply(core7.Discard(t.seat, core7.Red+core7.Color(n-discarding)))
}

// hands lists the hands that a player can choose, indexed by action number.
var hands = slices.Collect(core7.Hands(core7.HandSize))

// apply applies a legal action and records what it reveals.
func (t *core7Table) apply(a core7.Action) cards.Seat {
	seat := a.Seat()
	locked := t.state.Lock(1 - seat)
	t.state, _ = t.state.Next(a)
	switch a.Kind() {
	case core7.KindLock:
		if locked != 0 {
			r := core7.Round{Winner: cards.Nobody}
			r.Played[seat], r.Played[1-seat] = a.Color(), locked
			for seat, wins := range t.wins {
				if t.state.Wins(cards.Seat(seat)) > int(wins) {
					r.Winner = cards.Seat(seat)
				}
			}
			t.recordRound(r)
		}
	case core7.KindDiscard:
		t.revealed-- // the discard belongs to the last revealed round, so recordRound must update that round
		t.recordRound(core7.Round{Winner: cards.Nobody, Discarded: a.Color()})
	}
	if t.replayed != nil {
		*t.replayed = append(*t.replayed, a)
	}
	return t.cacheTurn()
}

// recordRound records a revealed round, or updates the last one.
func (t *core7Table) recordRound(r core7.Round) {
	for seat := range t.rounds {
		row := t.rounds[seat][int(t.revealed)*roundSize:]
		for i, c := range [...]core7.Color{r.Played[seat], r.Played[1-seat], r.Discarded} {
			if c != 0 {
				row[4*i+int(c-core7.Red)] = 1
			}
		}
		switch r.Winner {
		case cards.Seat(seat):
			row[12] = 1 // the viewer won
			t.wins[seat]++
		case cards.Seat(1 - seat):
			row[13] = 1 // the opponent won
		}
	}
	t.revealed++
}

// cacheTurn caches and returns the acting seat.
func (t *core7Table) cacheTurn() cards.Seat {
	t.seat = t.state.Pending().First()
	return t.seat
}

func (t *core7Table) legal() actionSet {
	if t.state.Phase() == core7.Choosing {
		return actionSet{1<<64 - 1, 1<<(locking-64) - 1}
	}
	colors, hand := uint64(0), t.state.Hand(t.seat)
	for c := core7.Red; c <= core7.Gray; c++ {
		if hand.Has(c) {
			colors |= 1 << (c - core7.Red)
		}
	}
	if t.state.Phase() == core7.Discarding {
		return actionSet{0, colors << (discarding - 64)}
	}
	return actionSet{0, colors << (locking - 64)}
}

// observe writes the fields in the order of core7Fields. Each offset is the total size of the preceding fields.
func (t *core7Table) observe(seat cards.Seat, row []byte) {
	clear(row[:19])
	hand, lock := t.state.Hand(seat), t.state.Lock(seat)
	for c := core7.Red; c <= core7.Gray; c++ {
		row[c-core7.Red] = uint8(hand.Count(c))
	}
	if lock != 0 {
		row[4+lock-core7.Red] = 1
	}
	if phase := t.state.Phase(); phase < core7.Over {
		row[8+phase-core7.Choosing] = 1
	}
	for i, other := range [...]cards.Seat{seat, 1 - seat} {
		values := row[11+4*i : 15+4*i]
		size := t.state.Hand(other).Len()
		values[0], values[1] = uint8(size), t.wins[other]
		if size != 0 || t.revealed != 0 {
			values[2] = 1
		}
		if t.state.Lock(other) != 0 {
			values[3] = 1
		}
	}
	copy(row[19:], t.rounds[seat][:])
}

func (t *core7Table) rewards(row []float32) {
	result, _ := t.state.Result()
	if !result.Draw() {
		row[result.Winner], row[1-result.Winner] = 1, -1
	}
}

func (t *core7Table) playBot(ctx context.Context, level ai.Level) cards.Seat {
	bot, err := core7bot.New(level, t.random.deal) // CORE7's bots draw from the otherwise unused deal source; pick would change the matches of released seeds
	if err != nil {
		panic(err) // levels have been checked
	}
	a, err := bot.Choose(ctx, t.state.View(t.seat), nil)
	if err != nil {
		panic(err) // the seat has a legal action
	}
	switch a.Kind() {
	case core7.KindChoose:
		return t.act(choosing + slices.Index(hands, a.Hand()))
	case core7.KindLock:
		return t.act(locking + int(a.Color()-core7.Red))
	}
	return t.act(discarding + int(a.Color()-core7.Red))
}

func (t *core7Table) position() string { return t.state.Notation() }

func (t *core7Table) record(last bool) (string, error) {
	t.recent.flush(&t.histories)
	s, err := t.histories.complete(last)
	if err != nil {
		return "", err
	}
	var replayed []core7.Action
	scratch := core7Table{initial: t.initial, replayed: &replayed}
	scratch.reset()
	scratch.resume(s.loadedFrom)
	for _, n := range s.actions {
		scratch.act(int(n))
	}
	r := core7.Record{Rules: t.initial.Rules(), Actions: replayed}
	r.Tags.Finished = last && scratch.state.Pending() == 0 // Reset may have abandoned the match
	return r.Notation(), nil
}

func (t *core7Table) flushHistories() (*histories, *randomSources) {
	t.recent.flush(&t.histories)
	return &t.histories, t.random
}

func (t *core7Table) replay(s savedHistory) (cards.Seat, bool) {
	t.reset()
	return replay(t, s)
}

func (t *core7Table) set(text string) (cards.Seat, error) {
	state, err := core7.ParseState(text)
	var record core7.Record
	if isRecord(text) {
		if record, err = core7.ParseRecord(text); err == nil {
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
	case state.Phase() == core7.Over:
		return 0, ErrOver
	case record.Start != core7.State{}: // a history is replayed from a new match, so only the position is usable
		text = state.Notation()
	}
	t.reset()
	return t.resume(text), nil
}

// resume loads a record or position. The text must be valid or empty.
func (t *core7Table) resume(text string) cards.Seat {
	if isRecord(text) {
		record, _ := core7.ParseRecord(text)
		for _, a := range record.Actions {
			t.apply(a)
		}
	} else if text != "" {
		t.state, _ = core7.ParseState(text)
		for r := range t.state.Rounds() {
			t.recordRound(r)
		}
	}
	t.histories.current, t.recent = history{loadedFrom: text}, actionBuffer{}
	return t.cacheTurn()
}
