package train

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
)

// MaxRows is the maximum batch size. With bots up to level Hard, a step of this size takes a few tenths of a second,
// which bounds the wait for a step that cannot be canceled.
const MaxRows = 1 << 17

// Skip is the action that leaves its row unchanged in a step. It is not MinInt64, because a NaN often converts to that
// value and must be rejected.
const Skip int64 = math.MinInt64 + 1

var (
	// ErrRows is returned if Options.Rows is not between 1 and MaxRows.
	ErrRows = errors.New("train: rows must be from 1 to 131072")
	// ErrSeats is returned if Options.Seats does not have one valid entry per seat, or if no learner ever gets a turn.
	ErrSeats = errors.New("train: seats must list a learner or bot level for each seat, and at least one learner must get a turn")
	// ErrArrays is returned if an array's length does not match the [Shape].
	ErrArrays = errors.New("train: array length does not match the shape")
	// ErrNoRow is returned for a row or a seat that does not exist.
	ErrNoRow = errors.New("train: row or seat out of range")
	// ErrRules is returned for a position or record whose rules differ from the batch's, and ErrOver for a finished one.
	ErrRules = errors.New("train: the match's rules differ from the batch's")
	ErrOver  = errors.New("train: this match is over")
	// ErrNoRecord is returned if the row has no previous match yet, or if the match was loaded from a position.
	ErrNoRecord = errors.New("train: no record: no match has ended yet, or the match was loaded from a position")
)

// IllegalError reports the illegal action that caused a step to fail.
type IllegalError struct {
	Row    int
	Seat   cards.Seat
	Action int64
}

// Error returns a message naming the row, seat and action.
func (e *IllegalError) Error() string {
	return fmt.Sprintf("row %d: seat %d cannot take action %d now; no match was changed (check the action mask)", e.Row, e.Seat, e.Action)
}

// Options configures a batch of matches.
type Options struct {
	Rows    int        // batch size, 1 to MaxRows
	Seed    uint64     // seeds the deals and the bots; 0 is not random, so batches that omit it all play the same deals
	Seats   []ai.Level // bot level per seat, or 0 for a learner; if empty, all seats are learners
	Threads int        // how many processors to use; 0 for all
}

// Arrays holds the caller-owned output of a step, in row-major order with one row per match. Empty slices are skipped.
type Arrays struct {
	Observations []uint8   // Shape.Observation values: the acting seat's observation
	Masks        []uint8   // Shape.Actions values: 1 for each legal action
	Seats        []int8    // the acting seat
	Rewards      []float32 // one value per seat; 0 unless a match ended in this step
	Over         []uint8   // 1 if a match ended in this step; Observations, Masks and Seats describe the next one
	Final        []uint8   // each seat's terminal observation, written only where Over is 1
}

// Shape gives the dimensions of the [Arrays].
type Shape struct {
	Rows        int
	Seats       int
	Actions     int
	Observation int
	Fields      []Field // the parts of an observation, in order
}

// Field describes a contiguous part of an observation.
type Field struct {
	Name  string
	Size  int
	High  uint8  // the largest value
	About string // a description of the values
}

func sizeOf(fields []Field) (size int) {
	for _, f := range fields {
		size += f.Size
	}
	return size
}

// Matches is a batch of matches with the same game and rules, created by [NewPresident] or [NewCore7]. It is safe for
// concurrent use; calls are serialized.
type Matches struct {
	shape      Shape
	levels     []ai.Level // by seat, 0 for a learner
	hasBots    bool
	tables     []table
	seed       uint64 // for Sample
	cancelable bool   // an Expert bot plays, so steps are slow and can be canceled
	pool       workerPool
	// Method values for the pool, stored once to avoid an allocation per step.
	stepTask, outputTask, sampleTask func(from, to int)

	mutex   sync.Mutex
	pending []pendingDecision
	sampled uint64 // the number of calls of Sample, and of Step without actions

	// The step in progress:
	ctx     context.Context
	actions []int64
	out     Arrays
	scratch Arrays // for arrays that the caller omits
}

// pendingDecision is the acting seat of a match and its legal actions.
type pendingDecision struct {
	legal actionSet
	seat  cards.Seat // a learner, or Nobody if no learner ever gets a turn
}

// table is one match and its game-specific cached state.
type table interface {
	// checkpoint takes a snapshot and returns a function that restores it.
	checkpoint() (restore func())
	// begin starts the next match and returns the acting seat. It keeps the ended match's record unless discard is set.
	begin(discard bool) cards.Seat
	// act applies a legal action for the acting seat. It returns the next seat, or Nobody if the match is over.
	act(number int) cards.Seat
	// playBot lets a bot play for the acting seat, and returns the next seat.
	playBot(ctx context.Context, level ai.Level) cards.Seat
	// legal returns the acting seat's legal actions.
	legal() actionSet
	// observe writes a seat's observation.
	observe(seat cards.Seat, row []byte)
	// rewards writes each seat's reward.
	rewards(row []float32)
	// set loads a position or the end of a record.
	set(text string) (cards.Seat, error)
	// resume is like set, but the table must have been reset and the text must be valid or empty.
	resume(text string) cards.Seat
	// flushHistories brings the histories up to date, and returns them with the random sources.
	flushHistories() (*histories, *randomSources)
	// replay replaces the current match, and reports whether the history is valid.
	replay(savedHistory) (cards.Seat, bool)
	// position returns the position as text.
	position() string
	// record returns the record of the current match, or of the previous one if last is true.
	record(last bool) (string, error)
}

// newMatches creates a batch whose tables have type T.
func newMatches[T any, P interface {
	*T
	table
}](o Options, seats, actions int, fields []Field, newTable func(*randomSources) T) (*Matches, error) {
	if o.Rows < 1 || o.Rows > MaxRows {
		return nil, ErrRows
	}
	m := &Matches{
		shape:  Shape{Rows: o.Rows, Seats: seats, Actions: actions, Observation: sizeOf(fields), Fields: fields},
		levels: slices.Clone(o.Seats),
		seed:   mix(o.Seed),
		ctx:    context.Background(),
	}
	if len(m.levels) == 0 {
		m.levels = make([]ai.Level, seats)
	}
	if !slices.Contains(m.levels, 0) || len(m.levels) != seats || slices.Max(m.levels) > ai.Expert {
		return nil, ErrSeats
	}
	m.hasBots = slices.Max(m.levels) > 0
	matches, sources := make([]T, o.Rows), newRandomSources(o.Seed, o.Rows)
	for row := range matches {
		matches[row] = newTable(&sources[row])
		m.tables = append(m.tables, P(&matches[row]))
	}
	minRows := minRowsPerWorker
	m.cancelable = slices.Contains(m.levels, ai.Expert)
	if m.cancelable || o.Threads > 0 {
		minRows = 1
	}
	m.pending = make([]pendingDecision, o.Rows)
	m.pool.init(o.Rows, minRows, o.Threads)
	m.stepTask = m.step
	m.sampleTask = m.sample
	m.outputTask = forEachRow(m.writeOutputs)
	m.pool.run(forEachRow(m.begin))
	if slices.ContainsFunc(m.pending, func(d pendingDecision) bool { return d.seat == cards.Nobody }) {
		return nil, ErrSeats
	}
	return m, nil
}

// Shape returns the dimensions of the batch's arrays.
func (m *Matches) Shape() Shape { return m.shape }

// maxRestarts limits how many consecutive matches may end before a learner gets a turn, which can happen under house
// rules that end a trick immediately.
const maxRestarts = 1000

// begin starts a match in a row and plays the bots until it is a learner's turn.
func (m *Matches) begin(row int) {
	t, seat := m.tables[row], cards.Nobody
	for n := 0; n < maxRestarts && seat == cards.Nobody; n++ {
		seat = m.playBots(t, t.begin(n > 0))
	}
	m.pending[row] = pendingDecision{t.legal(), seat}
}

// playBots plays the bots until it is a learner's turn or the match is over.
func (m *Matches) playBots(t table, seat cards.Seat) cards.Seat {
	for seat != cards.Nobody && m.levels[seat] != 0 {
		seat = t.playBot(m.ctx, m.levels[seat])
	}
	return seat
}

// setOutputs validates and stores the caller's arrays. It substitutes scratch space for omitted ones, so that the step loop
// needs no nil checks.
func (m *Matches) setOutputs(a Arrays) error {
	s, scratch := m.shape, &m.scratch
	ok := ensureArray(&a.Observations, &scratch.Observations, s.Rows*s.Observation) &&
		ensureArray(&a.Masks, &scratch.Masks, s.Rows*s.Actions) &&
		ensureArray(&a.Seats, &scratch.Seats, s.Rows) &&
		ensureArray(&a.Rewards, &scratch.Rewards, s.Rows*s.Seats) &&
		ensureArray(&a.Over, &scratch.Over, s.Rows) &&
		ensureArray(&a.Final, &scratch.Final, s.Rows*s.Seats*s.Observation)
	if !ok {
		return ErrArrays
	}
	m.out = a
	return nil
}

// ensureArray replaces an empty array with scratch space, and reports whether the array then has the given length.
func ensureArray[T any](array, scratch *[]T, length int) bool {
	if len(*array) == 0 {
		if *scratch == nil {
			*scratch = make([]T, length)
		}
		*array = *scratch
	}
	return len(*array) == length
}

// Look fills the arrays with the current state without advancing any match. It zeroes Over and Rewards.
func (m *Matches) Look(into Arrays) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if err := m.setOutputs(into); err != nil {
		return err
	}
	m.look()
	return nil
}

// look writes the current state of every row to the outputs.
func (m *Matches) look() {
	clear(m.out.Rewards)
	clear(m.out.Over)
	m.pool.run(m.outputTask)
}

// Step applies one action per row, plays the bots and fills the arrays. When a match ends, the next one starts in the
// same step. If actions is nil, Step uses the actions that [Matches.Sample] would choose.
//
// If any action is illegal, Step returns an *[IllegalError] and changes neither matches nor arrays. If ctx is canceled
// in a batch with Expert bots, Step rolls back every match, fills the arrays as [Matches.Look] does and returns ctx.Err().
func (m *Matches) Step(ctx context.Context, actions []int64, into Arrays) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.setOutputs(into) != nil || actions != nil && len(actions) != len(m.pending) {
		return ErrArrays
	}
	sampledBefore := m.sampled
	if actions == nil {
		m.sampled++
	}
	for row, n := range actions {
		if d := &m.pending[row]; !d.legal.has(n) && n != Skip {
			return &IllegalError{row, d.seat, n}
		}
	}
	clear(m.out.Rewards)
	clear(m.out.Over)
	m.ctx, m.actions = ctx, actions
	if !m.cancelable {
		m.pool.run(m.stepTask)
		return nil
	}
	before, restore := slices.Clone(m.pending), make([]func(), len(m.pending))
	for row, t := range m.tables {
		restore[row] = t.checkpoint()
	}
	m.pool.run(m.stepTask)
	err := ctx.Err()
	if err != nil {
		m.sampled = sampledBefore
		copy(m.pending, before)
		for _, f := range restore {
			f()
		}
		m.look()
	}
	return err
}

// step advances a range of rows.
func (m *Matches) step(from, to int) {
	for row := from; row < to; row++ {
		t := m.tables[row]
		var n int64
		if m.actions == nil {
			n = m.randomAction(row)
		} else {
			n = m.actions[row]
			if n == Skip {
				m.writeOutputs(row)
				continue
			}
		}
		seat := t.act(int(n))
		if m.hasBots {
			seat = m.playBots(t, seat)
		}
		if seat == cards.Nobody {
			m.finishMatch(row)
		} else {
			m.pending[row] = pendingDecision{t.legal(), seat}
		}
		m.writeOutputs(row)
	}
}

// finishMatch writes the outcome of a row's match and starts the next one.
func (m *Matches) finishMatch(row int) {
	t := m.tables[row]
	m.out.Over[row] = 1
	t.rewards(rowOf(m.out.Rewards, row, m.shape.Seats))
	final := rowOf(m.out.Final, row, m.shape.Seats*m.shape.Observation)
	for seat := range m.shape.Seats {
		t.observe(cards.Seat(seat), rowOf(final, seat, m.shape.Observation))
	}
	m.begin(row)
}

// writeOutputs writes the acting seat, its mask and its observation.
func (m *Matches) writeOutputs(row int) {
	d := &m.pending[row]
	m.out.Seats[row] = int8(d.seat)
	d.legal.put(rowOf(m.out.Masks, row, m.shape.Actions))
	m.tables[row].observe(d.seat, rowOf(m.out.Observations, row, m.shape.Observation))
}

func rowOf[T any](array []T, row, size int) []T { return array[row*size:][:size:size] }

// Sample writes one uniformly random legal action per row. The choice is deterministic: it depends on the seed, the
// row, its legal actions and the number of earlier samples.
func (m *Matches) Sample(actions []int64) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if len(actions) != len(m.pending) {
		return ErrArrays
	}
	m.sampled++
	m.actions = actions
	m.pool.run(m.sampleTask)
	return nil
}

func (m *Matches) sample(from, to int) {
	for row := from; row < to; row++ {
		m.actions[row] = m.randomAction(row)
	}
}

// randomAction returns a random legal action for a row.
func (m *Matches) randomAction(row int) int64 {
	legal := m.pending[row].legal
	return legal.at(uniformBelow(mix(m.seed+m.sampled<<32+uint64(row)), legal.len()))
}

// mix is the SplitMix64 bit mixer.
func mix(x uint64) uint64 {
	x *= 0x9e37_79b9_7f4a_7c15
	x = (x ^ x>>30) * 0xbf58_476d_1ce4_e5b9
	x = (x ^ x>>27) * 0x94d0_49bb_1331_11eb
	return x ^ x>>31
}

// tableAt returns the table of a row, or ErrNoRow.
func (m *Matches) tableAt(row int) (table, error) {
	if row < 0 || row >= len(m.tables) {
		return nil, ErrNoRow
	}
	return m.tables[row], nil
}

// Observe writes the observation of the given seat, whether or not it is that seat's turn.
func (m *Matches) Observe(row, seat int, into []uint8) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	t, err := m.tableAt(row)
	switch {
	case err != nil || seat < 0 || seat >= m.shape.Seats:
		return ErrNoRow
	case len(into) != m.shape.Observation:
		return ErrArrays
	}
	t.observe(cards.Seat(seat), into)
	return nil
}

// Reset starts a new match in a row. The abandoned match becomes the previous match for [Matches.Record].
func (m *Matches) Reset(row int) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if _, err := m.tableAt(row); err != nil {
		return err
	}
	m.ctx = context.Background()
	m.begin(row)
	return nil
}

// Set loads a position or the end of a record, in text notation, into a row, then plays the bots until it is a
// learner's turn. On error, the row is unchanged.
//
// A record with a start position is loaded as its last position, so [Matches.Record] then returns [ErrNoRecord].
// A terminated record is refused with [ErrOver]. Tags and comments are not kept.
func (m *Matches) Set(row int, text string) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	t, err := m.tableAt(row)
	if err != nil {
		return err
	}
	seat, err := t.set(text)
	if err != nil {
		return err
	}
	m.ctx = context.Background()
	seat = m.playBots(t, seat)
	if seat == cards.Nobody {
		m.begin(row)
		return nil
	}
	m.pending[row] = pendingDecision{t.legal(), seat}
	return nil
}

// Position returns the position of a row as text, with all hidden cards.
func (m *Matches) Position(row int) (string, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	t, err := m.tableAt(row)
	if err != nil {
		return "", err
	}
	return t.position(), nil
}

// Record returns the text record of a row's current match, or of its previous match if last is true. The record
// includes all hidden cards.
func (m *Matches) Record(row int, last bool) (string, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	t, err := m.tableAt(row)
	if err != nil {
		return "", err
	}
	return t.record(last)
}
