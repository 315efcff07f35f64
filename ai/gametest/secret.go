package gametest

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"reflect"
	"slices"
	"strings"
	"text/template"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Alike asserts non-interference: that seat cannot distinguish matches a and b.
// Its views, legal actions, error messages, observations, updates and transcript
// must be identical throughout. The caller supplies matches that differ only in
// information hidden from seat.
//
// Values are also compared as text. Give a view, observation or transcript that
// contains a pointer a Format method, or fmt prints addresses, which differ.
func (g Game[S, V, A, E, O]) Alike(t T, seat cards.Seat, a, b Match[S, A]) {
	t.Helper()
	if !checkEqualLength(t, a, b) {
		return
	}
	a, b = g.withPlayers(a), g.withPlayers(b)
	stateA, stateB := a.Start, b.Start
	for i := 0; ; i++ {
		if leak := g.difference(stateA, stateB, seat); leak != "" {
			t.Fatalf("seat %v can tell %s from %s: %s", seat, g.Notation(stateA), g.Notation(stateB), leak)
			return
		}
		if i == len(a.Actions) {
			break
		}
		nextA, eventsA, errA := stateA.Apply(a.Actions[i])
		observedA := observationsOf(eventsA, seat) // before a reused buffer can hide a difference
		nextB, eventsB, errB := stateB.Apply(b.Actions[i])
		if errA != nil || errB != nil {
			t.Fatalf("an action is refused: %v at %s, %v at %s", errA, g.Notation(stateA), errB, g.Notation(stateB))
			return
		}
		observedB := observationsOf(eventsB, seat)
		if !reflect.DeepEqual(observedA, observedB) || textAndJSON(observedA) != textAndJSON(observedB) {
			t.Fatalf("information leak: seat %v observes %v in one match and %v in the other", seat, observedA, observedB)
			return
		}
		stateA, stateB = nextA, nextB
	}
	if updatesA, updatesB := g.updates(a, seat), g.updates(b, seat); !reflect.DeepEqual(updatesA, updatesB) {
		t.Fatalf("information leak: the updates of seat %v differ: %v and %v", seat, updatesA, updatesB)
		return
	}
	if g.Told != nil {
		if transcriptA, transcriptB := textAndJSON(g.Told(a, seat)), textAndJSON(g.Told(b, seat)); transcriptA != transcriptB {
			t.Fatalf("information leak: the transcripts of seat %v differ: %s and %s", seat, transcriptA, transcriptB)
		}
	}
}

// checkEqualLength asserts that two matches have the same number of actions, and reports whether they do.
func checkEqualLength[S, A any](t T, a, b Match[S, A]) bool {
	t.Helper()
	if len(a.Actions) != len(b.Actions) {
		t.Fatalf("the matches must have equal length, got %d and %d actions", len(a.Actions), len(b.Actions))
		return false
	}
	return true
}

// updates returns a seat's updates during a match: the first, one after each action, then one for a client that missed most of
// them. Their cursors contain the hashes by which a Host detects divergence.
func (g Game[S, V, A, E, O]) updates(m Match[S, A], seat cards.Seat) (list []game.Update[V, O]) {
	host := game.NewHost(m.Start, m.Players)
	list = append(list, host.Update(seat, ""))
	for _, a := range m.Actions {
		host.Apply(a) // Alike has checked it
		list = append(list, host.Update(seat, list[len(list)-1].Cursor))
	}
	return append(list, host.Update(seat, list[len(list)/4].Cursor))
}

// difference describes how a seat can distinguish two positions, or returns "" if it cannot.
func (g Game[S, V, A, E, O]) difference(stateA, stateB S, seat cards.Seat) string {
	viewA, viewB := stateA.View(seat), stateB.View(seat)
	switch {
	case reflect.DeepEqual(stateA, stateB):
		return ""
	case !reflect.DeepEqual(viewA, viewB):
		return fmt.Sprintf("the views are %v and %v", viewA, viewB)
	case textAndJSON(viewA) != textAndJSON(viewB):
		return "the views are written differently"
	case !reflect.DeepEqual(slices.Clone(viewA.AppendLegal(nil)), viewB.AppendLegal(nil)): // the calls may share a buffer
		return "the legal actions differ"
	case g.Tries == nil:
		return ""
	}
	for _, action := range g.Tries(stateA) {
		if action.By() != seat {
			continue
		}
		_, _, errA := stateA.Apply(action)
		_, _, errB := stateB.Apply(action)
		// Formatting is slow, and cannot distinguish equal errors.
		if !reflect.DeepEqual(errA, errB) && textAndJSON(errA) != textAndJSON(errB) {
			return fmt.Sprintf("%v: %v and %v", action, errA, errB)
		}
		if textA, textB := fmt.Sprint(viewA.Check(action)), fmt.Sprint(viewB.Check(action)); textA != textB {
			return fmt.Sprintf("%v: Check returns %s and %s", action, textA, textB)
		}
	}
	return ""
}

// observationsOf returns a seat's observations of events.
func observationsOf[E interface{ For(cards.Seat) O }, O any](events []E, seat cards.Seat) []O {
	list := make([]O, len(events))
	for i, e := range events {
		list[i] = e.For(seat)
	}
	return list
}

// textAndJSON formats a value as text and as JSON.
func textAndJSON(x any) string {
	data, err := json.Marshal(x)
	return fmt.Sprintf("%v %+v %#v %s %d %s %v", x, x, x, x, x, data, err)
}

// Discreet asserts that printing leaks no hidden information. Matches a and b
// must look the same to a spectator, as for [Game.Alike]. Their final states
// and events must print as the spectator's view and observations, and
// identically under fmt, log, slog, templates, XML and gob, alone or nested.
// Marshaling them as JSON must fail. Leaks that no type can prevent are not
// tested: unexported fields, %p and %w.
//
// If the View has a State in an exported field, give the View a String method
// that does not print it. Otherwise State.Format recurses forever.
func (g Game[S, V, A, E, O]) Discreet(t T, a, b Match[S, A]) {
	t.Helper()
	if !checkEqualLength(t, a, b) {
		return
	}
	stateA, stateB := a.Start, b.Start
	var eventsA, eventsB []E
	for i := range a.Actions {
		var errA, errB error
		stateA, eventsA, errA = stateA.Apply(a.Actions[i])
		eventsA = slices.Clone(eventsA) // a reused buffer would hide a difference
		stateB, eventsB, errB = stateB.Apply(b.Actions[i])
		if err := errors.Join(errA, errB); err != nil {
			t.Fatalf("action %d is refused: %v", i, err)
			return
		}
	}
	if len(eventsA) != len(eventsB) {
		t.Fatalf("information leak: the last actions produce %d and %d events", len(eventsA), len(eventsB))
		return
	}
	checkPrinting(t, stateA, stateB, fmt.Sprint(stateA.View(cards.Spectator)))
	for i, e := range eventsA {
		checkPrinting(t, e, eventsB[i], fmt.Sprint(e.For(cards.Spectator)))
	}
}

// checkPrinting asserts that x prints as spectatorText, and that no printer can distinguish it from y.
func checkPrinting[X any](t T, x, y X, spectatorText string) {
	t.Helper()
	for _, format := range []string{"%v", "%+v", "%#v", "%s", "%q", "%x", "%08b"} {
		if text := fmt.Sprintf(format, asPointer(x)); text != spectatorText {
			t.Fatalf("%s prints %s, not %s; give %T a Format method that prints what a spectator sees", format, text, spectatorText, x)
		}
	}
	if data, err := json.Marshal(x); err == nil {
		t.Fatalf("json.Marshal must fail for a value with hidden information, got %s", data)
	}
	printers := listPrinters()
	xs, ys := inContainers(x), inContainers(y)
	if isHashable(x) && isHashable(y) {
		xs = append(xs, inMapKeys(x)...)
		ys = append(ys, inMapKeys(y)...)
	}
	for i := range xs {
		for _, print := range printers {
			if textX, textY := print(xs[i]), print(ys[i]); textX != textY {
				t.Fatalf("information leak: %T prints as %s and as %s", xs[i], textX, textY)
				return
			}
		}
		if gobX, gobY := encodeGob(xs[i]), encodeGob(ys[i]); !sameGob(reflect.TypeOf(xs[i]), gobX, gobY) {
			t.Fatalf("information leak: gob encodes %T as %q and as %q", xs[i], gobX, gobY)
			return
		}
	}
}

// encodeGob returns the gob encoding of x, followed by the text of any error.
func encodeGob(x any) string {
	var out strings.Builder
	if err := gob.NewEncoder(&out).Encode(x); err != nil {
		out.WriteString(err.Error())
	}
	return out.String()
}

// sameGob reports whether two gob encodings of a type contain the same value. Their bytes may differ, because gob writes
// the entries of a map in random order.
func sameGob(kind reflect.Type, a, b string) bool {
	if a == b {
		return true
	}
	x, y := reflect.New(kind).Interface(), reflect.New(kind).Interface()
	errX := gob.NewDecoder(strings.NewReader(a)).Decode(x)
	errY := gob.NewDecoder(strings.NewReader(b)).Decode(y)
	return errX == nil && errY == nil && reflect.DeepEqual(x, y)
}

// inContainers returns x inside various containers.
func inContainers[X any](x X) []any {
	type holder struct{ Value X }
	type nested struct {
		Holder  holder
		Pointer *X
		Any     any
		List    []X
	}
	list := []any{
		x, asPointer(x), []X{x, x}, []any{x}, [1]X{x}, map[string]X{"x": x}, holder{x}, &holder{x},
		map[string]any{"x": []any{x, asPointer(x)}},
	}
	if isPointer[X]() {
		return append(list, nested{holder{x}, nil, x, []X{x}})
	}
	return append(list, nested{holder{x}, &x, x, []X{x}}, []*X{&x})
}

// inMapKeys returns maps whose keys contain x, which must be hashable.
func inMapKeys[X any](x X) []any {
	type holder struct{ Value X }
	return []any{map[any]int{x: 1}, map[any]holder{holder{x}: {x}}}
}

// isHashable reports whether x can be a map key. Checking only the type would miss a slice in an interface, and checking
// only the value would miss a field like [0]func().
func isHashable[X any](x X) bool {
	value := reflect.ValueOf(&x).Elem()
	return value.Type().Comparable() && value.Comparable()
}

// isPointer reports whether X is a pointer or interface type. If so, *X has no methods and prints as an address.
func isPointer[X any]() bool {
	kind := reflect.TypeFor[X]().Kind()
	return kind == reflect.Pointer || kind == reflect.Interface
}

// asPointer returns a pointer to x, unless x is one already.
func asPointer[X any](x X) any {
	if isPointer[X]() {
		return x
	}
	return &x
}

// listPrinters returns the ways to print a value. A package-level variable would link text/template, and with it every
// exported method, into each program that imports this package.
func listPrinters() (list []func(x any) string) {
	verbs := strings.Fields("%v %+v %#v %s %q %d %x %X %t %b %o %O %c %U %e %g %f %z %20v %-20v %+q %#x %020d %.2f %+.3s %[1]v %!")
	for _, format := range append(verbs, "% x", "% d", "nothing", "%d %d") {
		list = append(list, func(x any) string { return fmt.Sprintf(format, x) })
	}
	encoded := func(data []byte, err error) string { return fmt.Sprintf("%s %v", data, err) }
	return append(list,
		func(x any) string { return fmt.Sprintln("a", x) + errors.Join(fmt.Errorf("failed at %v", x)).Error() },
		func(x any) string {
			var out bytes.Buffer
			log.New(&out, "", 0).Printf("%v %+v", x, x)
			for _, handler := range []slog.Handler{slog.NewTextHandler(&out, omitTime), slog.NewJSONHandler(&out, omitTime)} {
				slog.New(handler).With("with", x).WithGroup("group").Info("message", "value", x, slog.Group("in", "deeper", x))
			}
			return out.String()
		},
		func(x any) string {
			var out bytes.Buffer
			err := template.Must(template.New("").Parse("{{.}} {{printf `%#v` .}} {{print .}}")).Execute(&out, x)
			return encoded(out.Bytes(), err)
		},
		func(x any) string { return encoded(json.Marshal(map[string]any{"x": x})) },
		func(x any) string { return encoded(xml.Marshal(x)) },
	)
}

// omitTime omits the time from log records.
var omitTime = &slog.HandlerOptions{ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
	if a.Key == slog.TimeKey {
		return slog.Attr{}
	}
	return a
}}
