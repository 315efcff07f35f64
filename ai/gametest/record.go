package gametest

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// These types contain the fields that the records, steps and transcripts of all games share.
type (
	recordOf[U, A any] struct {
		Tags    cards.Tags
		Rules   U
		Actions []A
	}
	stepOf[S, A, E any] struct {
		Index  int
		State  S
		Action A
		Events []E
	}
	transcriptOf[U, O, V any] struct {
		Tags         cards.Tags
		Rules        U
		Observations []O
		View         V
	}
)

// convert copies the leading fields that two struct types have in common.
func convert[To any](from any) (to To) {
	src, dst := reflect.ValueOf(from), reflect.ValueOf(&to).Elem()
	for i := range min(src.NumField(), dst.NumField()) {
		dst.Field(i).Set(src.Field(i))
	}
	return to
}

// Records tests a record type like those of core7 and president. It takes the
// record of a finished match without a start position or comments,
// an action that is always illegal, invalid rules
// and the game's RecordOf function. It asserts that:
//   - for every prefix, Replay, State, For and Host reproduce the match
//   - an illegal action stops each with its index and reason, and For reveals
//     only what the seat may know
//   - invalid rules do the same with index -1
//   - a record is valid and can be marshaled if its actions are legal and its
//     Finished tag is accurate
//   - printing or logging it shows only public information
//   - modifying returned slices does not affect the record
func Records[R interface {
	~struct {
		Tags    cards.Tags
		Rules   U
		Actions []A
	} | ~struct {
		Tags     cards.Tags
		Rules    U
		Actions  []A
		Start    S
		Comments cards.Comments
	}
	Replay() iter.Seq2[P, error]
	State() (S, error)
	For(cards.Seat) (X, error)
	Host() (*game.Host[S, V, A, E, O], error)
	Validate() error
	MarshalText() ([]byte, error)
	Notation() string
	Clone() R
}, P interface {
	~struct {
		Index  int
		State  S
		Action A
		Events []E
	}
}, X interface {
	~struct {
		Tags         cards.Tags
		Rules        U
		Observations []O
		View         V
	} | ~struct {
		Tags         cards.Tags
		Rules        U
		Observations []O
		View         V
		Start        V
	}
}, U any, S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any](
	t T, whole R, refused A, wrong U, makeRecord func(*game.Host[S, V, A, E, O]) R,
) {
	t.Helper()
	c := recordTest[R, P, X, U, S, V, A, E, O]{t: t, whole: whole, makeRecord: makeRecord}
	c.text, c.actions = whole.Notation(), convert[recordOf[U, A]](whole).Actions
	c.checkInvalidRules(wrong)
	c.checkEarlyStop()
	c.checkPrefixes(refused)
}

// recordMethods contains the methods that Records tests.
type recordMethods[R, P, X, S, H any] interface {
	Replay() iter.Seq2[P, error]
	State() (S, error)
	For(cards.Seat) (X, error)
	Host() (H, error)
	Validate() error
	MarshalText() ([]byte, error)
	Notation() string
	Clone() R
}

// recordTest walks through the prefixes of a record of the type R, whose steps have the type P, transcripts X and rules U.
// In its methods, r is the current prefix. If why is not nil, r continues with an action that is illegal for that reason.
type recordTest[
	R recordMethods[R, P, X, S, *game.Host[S, V, A, E, O]], P, X, U any,
	S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any,
] struct {
	t          T
	makeRecord func(*game.Host[S, V, A, E, O]) R
	whole      R
	text       string // the notation of whole before the test
	actions    []A    // of whole

	steps []stepOf[S, A, E] // of the current prefix
	state S                 // after those steps
}

// finished reports whether the current prefix is the whole match.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) finished() bool {
	return len(c.steps) == len(c.actions)
}

// prefix returns the record of the current prefix, with the given Finished tag and further actions.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) prefix(finished bool, more ...A) R {
	r, n := convert[recordOf[U, A]](c.whole.Clone()), len(c.steps)
	r.Tags.Finished, r.Actions = finished, append(r.Actions[:n:n], more...)
	return convert[R](r)
}

// checkInvalidRules asserts that every method reports invalid rules at index -1.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) checkInvalidRules(wrong U) {
	c.t.Helper()
	bad := convert[R](recordOf[U, A]{Rules: wrong})
	_, err := bad.State()
	why := errors.Unwrap(err)
	_, forErr := bad.For(0)
	host, hostErr := bad.Host()
	for _, err := range []error{err, forErr, hostErr, bad.Validate()} {
		if why == nil || !isReplayError(err, -1, why) || host != nil {
			c.t.Fatalf("invalid rules: want a replay error at index -1, got %v", err)
		}
	}
	steps := 0
	for p, err := range bad.Replay() {
		if !isReplayError(err, -1, why) || !reflect.DeepEqual(convert[stepOf[S, A, E]](p), stepOf[S, A, E]{Index: -1}) {
			c.t.Fatalf("invalid rules: want an empty step and a replay error at index -1, got %v, %v", p, err)
		}
		steps++
	}
	if steps != 1 {
		c.t.Fatalf("invalid rules: Replay must yield one step, got %d", steps)
	}
}

// checkEarlyStop asserts that a caller can stop Replay. It calls the iterator directly, because a range loop would panic.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) checkEarlyStop() {
	c.t.Helper()
	steps := 0
	c.whole.Replay()(func(P, error) bool {
		steps++
		return false
	})
	if steps > 1 {
		c.t.Fatalf("Replay continues after yield returned false")
	}
}

// checkPrefixes checks each prefix, alone and followed by an illegal action.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) checkPrefixes(refused A) {
	c.t.Helper()
	var err error
	if c.state, err = c.prefix(false).State(); err != nil {
		c.t.Fatalf("the match does not start: %v", err)
		return
	}
	for n := 0; ; n++ {
		if !c.checkRecord(c.prefix(c.finished()), refused, nil) {
			return
		}
		if _, _, why := c.state.Apply(refused); why != nil && !c.checkRecord(c.prefix(c.finished(), refused, refused), refused, why) {
			return
		}
		if err := c.prefix(!c.finished()).Validate(); err == nil || !isReplayError(err, n, errors.Unwrap(err)) {
			c.t.Fatalf("after %d actions, Validate must reject a wrong Finished tag, got %v", n, err)
		}
		if c.whole.Notation() != c.text {
			c.t.Fatalf("the record has changed to %s", c.whole.Notation())
		}
		if c.finished() {
			return
		}
		next, events, err := c.state.Apply(c.actions[n])
		if err != nil {
			c.t.Fatalf("action %d: %v", n, err)
			return
		}
		c.steps, c.state = append(c.steps, stepOf[S, A, E]{n, next, c.actions[n], events}), next
	}
}

// checkRecord checks every method of a record, and reports whether the test can continue.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) checkRecord(r R, refused A, why error) bool {
	c.t.Helper()
	if !c.checkReplay(r, refused, why) {
		return false
	}
	n := len(c.steps)
	host, err := r.Host()
	if !isReplayError(err, n, why) || c.makeRecord(host).Notation() != c.prefix(c.finished()).Notation() {
		c.t.Fatalf("the host after %d actions has the record %v, %v", n, c.makeRecord(host), err)
	}
	for seat := cards.Spectator; int(seat) < host.Players(); seat++ {
		var known error // the reason, as far as the seat may know it
		if why != nil {
			known = c.state.View(seat).Check(refused)
		}
		c.checkTranscript(r, seat, host.Observations(seat, 0), known)
	}
	if _, marshalErr := r.MarshalText(); !isReplayError(r.Validate(), n, why) || why == nil && marshalErr != nil {
		c.t.Fatalf("after %d actions, Validate returns %v and MarshalText returns %v", n, r.Validate(), marshalErr)
	}
	checkPrintsAs(c.t, r, fmt.Sprint(len(convert[recordOf[U, A]](r).Actions), c.state))
	return c.checkCopies(withSampleTags(convert[recordOf[U, A]](r), host.Players()), host.Players())
}

// withSampleTags adds player names and a custom tag to a record that has none, because sharing an empty slice has no effect.
func withSampleTags[U, A any](r recordOf[U, A], players int) recordOf[U, A] {
	if len(r.Tags.Players) == 0 {
		for seat := range players {
			r.Tags.Players = append(r.Tags.Players, fmt.Sprint("Player ", seat))
		}
	}
	if len(r.Tags.Extra) == 0 {
		r.Tags.Extra = []cards.Tag{{Name: "Sample", Value: "text"}}
	}
	return r
}

// checkCopies asserts that the results of Clone and For share no tags or actions with a record, and reports whether the
// test can continue.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) checkCopies(fields recordOf[U, A], players int) bool {
	c.t.Helper()
	r := convert[R](fields) // shares its slices with fields
	tags, actions := fields.Tags.Clone(), slices.Clone(fields.Actions)
	changed := func() bool { return !reflect.DeepEqual(fields.Tags, tags) || !slices.Equal(fields.Actions, actions) }

	clone := r.Clone()
	if clone.Notation() != r.Notation() {
		c.t.Fatalf("Clone returns %s, want %s", clone.Notation(), r.Notation())
		return false
	}
	cloned := convert[recordOf[U, A]](clone)
	overwrite(cloned.Actions)
	overwriteTags(cloned.Tags)
	if changed() {
		c.t.Fatalf("after %d actions, modifying the result of Clone changes the record", len(c.steps))
		return false
	}
	for seat := cards.Spectator; int(seat) < players; seat++ {
		x, _ := r.For(seat) // checkTranscript checks the error
		overwriteTags(convert[transcriptOf[U, O, V]](x).Tags)
		if changed() {
			c.t.Fatalf("after %d actions, modifying the result of For(%v) changes the record", len(c.steps), seat)
			return false
		}
	}
	return true
}

// checkReplay checks Replay and State, and reports whether the test can continue.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) checkReplay(r R, refused A, why error) bool {
	c.t.Helper()
	want, n := c.steps, len(c.steps)
	if why != nil {
		want = append(want[:n:n], stepOf[S, A, E]{Index: n, State: c.state, Action: refused})
	}
	i := 0
	for p, err := range r.Replay() {
		var reason error
		if i == n {
			reason = why
		}
		step := convert[stepOf[S, A, E]](p)
		if i == len(want) || !reflect.DeepEqual(step, want[i]) || !isReplayError(err, n, reason) {
			c.t.Fatalf("step %d of %d is %v, %v", i, n, p, err)
			return false
		}
		overwrite(step.Events)
		i++
	}
	last, err := r.State()
	if i != len(want) || !reflect.DeepEqual(last, c.state) || !isReplayError(err, n, why) {
		c.t.Fatalf("%d actions lead to %v by %d steps, %v", n, last, i, err)
	}
	return true
}

// checkTranscript asserts that For returns a seat's view and the wanted observations.
func (c *recordTest[R, P, X, U, S, V, A, E, O]) checkTranscript(r R, seat cards.Seat, want []O, why error) {
	c.t.Helper()
	x, err := r.For(seat)
	got, n := convert[transcriptOf[U, O, V]](x), len(c.steps)
	sameObservations := slices.EqualFunc(got.Observations, want, func(a, b O) bool { return reflect.DeepEqual(a, b) })
	if !isReplayError(err, n, why) || !reflect.DeepEqual(got.View, c.state.View(seat)) || !sameObservations {
		c.t.Fatalf("after %d actions seat %v has the wrong transcript %v, error %v", n, seat, x, err)
	}
	legal := got.View.AppendLegal(nil)
	saved := slices.Clone(legal)
	overwrite(got.View.AppendLegal(nil))
	if !slices.Equal(saved, legal) || !slices.Equal(saved, got.View.AppendLegal(nil)) {
		c.t.Fatalf("after %d actions, AppendLegal for seat %v returns shared memory", n, seat)
	}
	overwrite(got.Observations)
}

// isReplayError reports whether err is a replay error with the given index and reason. If why is nil, err must be nil.
func isReplayError(err error, index int, why error) bool {
	if err == nil || why == nil {
		return err == nil && why == nil
	}
	value := reflect.Indirect(reflect.ValueOf(err))
	if value.Kind() != reflect.Struct {
		return false
	}
	at := value.FieldByName("Index")
	return at.CanInt() && at.Int() == int64(index) && reflect.DeepEqual(errors.Unwrap(err), why)
}

// overwrite modifies a slice up to its capacity, to expose aliasing.
func overwrite[X any](list []X) {
	clear(list[:cap(list)])
}

// overwriteTags overwrites every slice in tags.
func overwriteTags(tags cards.Tags) {
	overwrite(tags.Players)
	overwrite(tags.Extra)
	overwrite(tags.Prior.Made)
}

// checkPrintsAs asserts that x prints as text with every verb, inside any container and in logs.
func checkPrintsAs[X any](t T, x X, text string) {
	t.Helper()
	for _, format := range []string{"%v", "%+v", "%#v", "%s", "%q", "%d", "%x"} {
		if one, other := fmt.Sprintf(format, x), fmt.Sprintf(format, &x); one != text || other != text {
			t.Fatalf("%s prints %s and %s, not %s", format, one, other, text)
		}
	}
	var textLog, jsonLog bytes.Buffer
	slog.New(slog.NewTextHandler(&textLog, nil)).Info("", "value", x)
	slog.New(slog.NewJSONHandler(&jsonLog, nil)).Info("", "value", x)
	jsonText, _ := encode(text) // a string can always be encoded
	logged := strings.Count(textLog.String(), strconv.Quote(text)) == 1 && strings.Count(jsonLog.String(), jsonText) == 1
	if held := fmt.Sprint(struct{ List []X }{[]X{x}}); held != "{["+text+"]}" || !logged {
		t.Fatalf("when nested, %s prints as %s, and in logs as %s%s", text, held, &textLog, &jsonLog)
	}
}
