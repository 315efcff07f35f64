package gametest

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"reflect"
	"slices"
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
	toldOf[U, O, V any] struct {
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
	text, all := whole.Notation(), convert[recordOf[U, A]](whole).Actions
	part := func(finished bool, n int, more ...A) R {
		r := convert[recordOf[U, A]](whole.Clone())
		r.Tags.Finished, r.Actions = finished, append(r.Actions[:n:n], more...)
		return convert[R](r)
	}
	bad := convert[R](recordOf[U, A]{Rules: wrong})
	_, err := bad.State()
	why := errors.Unwrap(err)
	_, untold := bad.For(0)
	host, unhosted := bad.Host()
	for _, err := range []error{err, untold, unhosted, bad.Validate()} {
		if why == nil || !isReplayError(err, -1, why) || host != nil {
			t.Fatalf("invalid rules: want a replay error at index -1, got %v", err)
		}
	}
	for p, err := range bad.Replay() {
		if !isReplayError(err, -1, why) || !reflect.DeepEqual(stepOf[S, A, E](p), stepOf[S, A, E]{Index: -1}) {
			t.Fatalf("invalid rules: want a replay error at index -1, got %v, %v", p, err)
		}
	}
	for range whole.Replay() { // the caller may stop early
		break
	}

	s, err := part(false, 0).State()
	if err != nil {
		t.Fatalf("the match does not start: %v", err)
		return
	}
	var steps []stepOf[S, A, E]
	for n := 0; ; n++ {
		_, _, why := s.Apply(refused)
		for _, why := range []error{nil, why} {
			r, want := part(n == len(all), n), steps
			if why != nil {
				r = part(n == len(all), n, refused, refused)
				want = append(steps[:n:n], stepOf[S, A, E]{Index: n, State: s, Action: refused})
			}
			i := 0
			for p, err := range r.Replay() {
				step := stepOf[S, A, E](p)
				if i == len(want) || !reflect.DeepEqual(step, want[i]) || i < n && err != nil || i == n && !isReplayError(err, n, why) {
					t.Fatalf("step %d of %d is %v, %v", i, n, p, err)
					return
				}
				overwrite(step.Events)
				i++
			}
			last, err := r.State()
			if i != len(want) || !reflect.DeepEqual(last, s) || !isReplayError(err, n, why) {
				t.Fatalf("%d actions lead to %v by %d steps, %v", n, last, i, err)
			}
			host, err := r.Host()
			if !isReplayError(err, n, why) || makeRecord(host).Notation() != part(n == len(all), n).Notation() {
				t.Fatalf("the host after %d actions has the record %v, %v", n, makeRecord(host), err)
			}
			for seat := cards.Spectator; int(seat) < host.Players(); seat++ {
				x, err := r.For(seat)
				told, hint := convert[toldOf[U, O, V]](x), why
				if why != nil {
					hint = s.View(seat).Check(refused)
				}
				if !isReplayError(err, n, hint) || !reflect.DeepEqual(told.View, s.View(seat)) ||
					!reflect.DeepEqual(append([]O{}, told.Observations...), append([]O{}, host.Observations(seat, 0)...)) {
					t.Fatalf("after %d actions seat %v has the wrong transcript %v, error %v", n, seat, x, err)
				}
				legal := told.View.AppendLegal(nil)
				again := slices.Clone(legal)
				overwrite(legal)
				if !slices.Equal(again, told.View.AppendLegal(nil)) {
					t.Fatalf("after %d actions, AppendLegal for seat %v returns shared memory", n, seat)
				}
				overwrite(told.Observations)
				overwrite(told.Tags.Players)
				overwrite(told.Tags.Extra)
			}
			if _, unwritten := r.MarshalText(); !isReplayError(r.Validate(), n, why) || why == nil && unwritten != nil {
				t.Fatalf("after %d actions: %v, %v", n, r.Validate(), unwritten)
			}
			checkPrintsAs(t, r, fmt.Sprint(len(convert[recordOf[U, A]](r).Actions), s))
			copied := convert[recordOf[U, A]](r.Clone())
			overwrite(copied.Actions)
			overwrite(copied.Tags.Players)
			overwrite(copied.Tags.Extra)
		}
		if err := part(n != len(all), n).Validate(); err == nil || !isReplayError(err, n, errors.Unwrap(err)) {
			t.Fatalf("after %d actions, Validate must reject a wrong Finished tag, got %v", n, err)
		}
		if whole.Notation() != text {
			t.Fatalf("the record has changed to %s", whole.Notation())
		}
		if n == len(all) {
			return
		}
		next, events, err := s.Apply(all[n])
		if err != nil {
			t.Fatalf("action %d: %v", n, err)
			return
		}
		steps, s = append(steps, stepOf[S, A, E]{n, next, all[n], events}), next
	}
}

// isReplayError reports whether err is a replay error with the given index and reason. If why is nil, err must be nil.
func isReplayError(err error, index int, why error) bool {
	if err == nil || why == nil {
		return err == nil && why == nil
	}
	at := reflect.Indirect(reflect.ValueOf(err)).FieldByName("Index")
	return at.IsValid() && at.Int() == int64(index) && reflect.DeepEqual(errors.Unwrap(err), why)
}

// overwrite modifies a slice up to its capacity, to expose aliasing.
func overwrite[X any](list []X) {
	list = list[:cap(list)]
	slices.Reverse(list)
	clear(list)
}

// checkPrintsAs asserts that x prints as text with every verb, inside any container and in logs.
func checkPrintsAs[X any](t T, x X, text string) {
	t.Helper()
	for _, format := range []string{"%v", "%+v", "%#v", "%s", "%q", "%d", "%x"} {
		if one, other := fmt.Sprintf(format, x), fmt.Sprintf(format, &x); one != text || other != text {
			t.Fatalf("%s prints %s and %s, not %s", format, one, other, text)
		}
	}
	var log bytes.Buffer
	for _, handler := range []slog.Handler{slog.NewTextHandler(&log, nil), slog.NewJSONHandler(&log, nil)} {
		slog.New(handler).Info("", "value", x)
	}
	if held := fmt.Sprint(struct{ List []X }{[]X{x}}); held != "{["+text+"]}" || strings.Count(log.String(), `"`+text+`"`) != 2 {
		t.Fatalf("when nested, %s prints as %s, and in logs as %s", text, held, log.String())
	}
}
