package train

import (
	"context"
	"errors"
	"strconv"
	"sync"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// Desk is the JSON API through which other languages create and manage batches of [Matches], each identified by an
// integer handle. The zero value is ready to use. Fields in brackets are optional:
//
//	type      fields                                                      response
//	open      game, rows, [players], [rules], [seats], [seed], [threads] opened: matches, the handle
//	reset     matches, row                                               done: see Matches.Reset
//	set       matches, row, text                                         done: see Matches.Set
//	position  matches, row                                               done: text
//	record    matches, row, [last]                                       done: text
//	save      matches, row                                               done: text, a snapshot with the random state
//	restore   matches, row, text                                         done: needs a batch opened with the same fields
//	encode    view, observations, actions                                done: observation and mask
//	decode    view, actions                                              done: action, unless another number is needed
//	stop      matches                                                    done: cancels a step with Expert bots
//	close     matches                                                    done
//	playout   players, actions                                           done: see Playout
//
// Encode and decode let a policy play outside a batch. Their actions field lists the action numbers chosen so far for
// this view: returning two cards takes two.
//
// The rules field overrides the game's default rules, seats lists "learner" or a bot level for each seat, and seed is an
// integer in a string. It defaults to 0, so batches that omit it all play the same deals. The players field must agree
// with the rules. Error responses have type unreadable or failed; their message is for people and may change.
type Desk struct {
	mutex      sync.Mutex
	lastHandle int
	matches    map[int]*openBatch
}

type openBatch struct {
	*Matches
	stop func() // cancels the step in progress
}

// ErrNoMatches is returned for an unknown or closed handle.
var ErrNoMatches = errors.New("train: unknown or closed matches handle")

// find looks up a handle.
func (d *Desk) find(handle int) (*openBatch, error) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	if m := d.matches[handle]; m != nil {
		return m, nil
	}
	return nil, ErrNoMatches
}

// Find returns the batch with the given handle, or [ErrNoMatches].
func (d *Desk) Find(handle int) (*Matches, error) {
	m, err := d.find(handle)
	if err != nil {
		return nil, err
	}
	return m.Matches, nil
}

// Step calls [Matches.Step] on a batch, with a context that a stop request cancels.
func (d *Desk) Step(handle int, actions []int64, into Arrays) error {
	m, err := d.find(handle)
	if err != nil {
		return err
	}
	if !m.cancelable {
		return m.Step(context.Background(), actions, into)
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	d.mutex.Lock()
	m.stop = cancel
	d.mutex.Unlock()
	return m.Step(ctx, actions, into)
}

// Call handles a JSON request and returns the response.
func (d *Desk) Call(request []byte) []byte {
	o := wire.Document(request)
	o.Version(1)
	kind := o.String("type")
	if kind == "open" {
		return d.open(o, request)
	}
	if kind == "playout" {
		return playout(o, request)
	}
	if kind == "encode" || kind == "decode" {
		response, err := encodeOrDecode(o, kind == "encode")
		if err != nil {
			return Failed(wire.Locate(err, request))
		}
		return response
	}
	handle := o.Int("matches", 0, 1<<30)
	m, err := d.find(handle)
	row, text := 0, ""
	switch kind {
	case "reset", "set", "position", "record", "save", "restore":
		highest := MaxRows - 1
		if n, _ := strconv.Atoi(string(o.Value("row").Raw())); m != nil && (n < 0 || n > highest) {
			highest = m.shape.Rows - 1 // so that the parse error gives this batch's range
		}
		row = o.Int("row", 0, highest)
	case "stop", "close":
	default:
		o.Fail("type", cards.CodeUnknown, "unknown request type")
	}
	if kind == "set" || kind == "restore" {
		text = o.String("text")
	}
	last := o.Has("last") && o.Bool("last")
	if parseErr := o.Close(); parseErr != nil {
		return Failed(wire.Locate(parseErr, request))
	}
	if err != nil {
		return Failed(err)
	}
	switch kind {
	case "reset":
		err = m.Reset(row)
	case "set":
		err = m.Set(row, text)
	case "save":
		text, err = m.save(row)
	case "restore":
		err = m.restore(row, text)
	case "position":
		text, err = m.Position(row)
	case "record":
		text, err = m.Record(row, last)
	case "stop", "close":
		d.mutex.Lock()
		if m.stop != nil {
			m.stop()
		}
		if kind == "close" {
			delete(d.matches, handle)
		}
		d.mutex.Unlock()
	}
	if err != nil {
		return Failed(err)
	}
	return encodeResponse("done", func(w *wire.Writer) {
		if kind == "position" || kind == "record" || kind == "save" {
			w.Name("text").String(text)
		}
	})
}

func encodeResponse(kind string, writeFields func(w *wire.Writer)) []byte {
	return wire.Marshal(kind, func(kind string, w *wire.Writer) {
		w.Open()
		w.Name("v").Int(1)
		w.Name("type").String(kind)
		writeFields(w)
		w.Close()
	})
}

// Failed encodes err as a JSON error response.
func Failed(err error) []byte {
	if parseErr := new(cards.ParseError); errors.As(err, &parseErr) {
		if parseErr.Member != "" {
			prefixed := *parseErr
			prefixed.Msg = prefixed.Member + ": " + prefixed.Msg
			parseErr = &prefixed
		}
		text, _ := parseErr.MarshalJSON() // never fails
		return text
	}
	return encodeResponse("failed", func(w *wire.Writer) { w.Name("message").String(err.Error()) })
}

func playout(o *wire.Object, request []byte) []byte {
	r := president.Default(o.Int("players", president.MinPlayers, president.MaxPlayers))
	actions := o.Int("actions", 0, 1<<30)
	if err := o.Close(); err != nil {
		return Failed(wire.Locate(err, request))
	}
	Playout(r, actions)
	return encodeResponse("done", func(*wire.Writer) {})
}

func (d *Desk) open(o *wire.Object, request []byte) []byte {
	options := Options{Rows: o.Int("rows", 1, MaxRows)}
	if o.Has("threads") {
		options.Threads = o.Int("threads", 0, 1<<16)
	}
	if o.Has("seed") {
		seed, err := strconv.ParseUint(o.String("seed"), 10, 64)
		options.Seed = seed
		if err != nil {
			o.Fail("seed", cards.CodeRange, "expected an integer from 0 to 2^64-1")
		}
	}
	if o.Has("seats") {
		for v, player := range o.Texts("seats") {
			level, err := ai.ParseLevel(player)
			if err != nil && player != "learner" {
				o.FailAt(v, cards.CodeUnknown, "expected learner or a bot level")
			}
			options.Seats = append(options.Seats, level)
		}
	}
	m, err := newBatch(o, options)
	if parseErr := o.Close(); parseErr != nil {
		err = wire.Locate(parseErr, request)
	}
	if err != nil {
		return Failed(err)
	}
	d.mutex.Lock()
	defer d.mutex.Unlock()
	if d.matches == nil {
		d.matches = map[int]*openBatch{}
	}
	d.lastHandle++
	d.matches[d.lastHandle] = &openBatch{Matches: m}
	return encodeResponse("opened", func(w *wire.Writer) { w.Name("matches").Int(d.lastHandle) })
}

// newBatch parses the game and rules, and creates the batch unless there is a parse error.
func newBatch(o *wire.Object, options Options) (*Matches, error) {
	game, players := o.String("game"), 4
	if len(options.Seats) > 0 {
		players = len(options.Seats)
	}
	if o.Has("players") {
		players = o.Int("players", 0, int(cards.MaxSeat))
	}
	checkPlayers := func(seats int) bool { // the caller sizes its arrays by players
		if o.Err() == nil && o.Has("players") && players != seats {
			o.Fail("players", cards.CodeRange, "the rules have "+strconv.Itoa(seats)+" seats, not "+strconv.Itoa(players))
		}
		return o.Err() == nil
	}
	switch game {
	case "president":
		if r := overrideRules(o, president.Default(players)); checkPlayers(r.Players) {
			return NewPresident(r, options)
		}
	case "core7":
		if r := overrideRules(o, core7.Default()); checkPlayers(2) {
			return NewCore7(r, options)
		}
	default:
		o.Fail("game", cards.CodeUnknown, "unknown game: expected president or core7")
	}
	return nil, nil
}

// overrideRules applies the rules field, if any, to default rules.
func overrideRules[R interface{ With([]byte) (R, error) }](o *wire.Object, rules R) R {
	if !o.Has("rules") {
		return rules
	}
	rules, err := rules.With(o.Value("rules").Raw())
	if err != nil {
		o.Fail("rules", cards.CodeRange, err.Error())
	}
	return rules
}
