package core7

// This file contains the text for %#v, with which rapid and testify report values. It uses the notation, and unequal
// values always print differently, because the secrecy tests compare this text. For the types that contain hidden cards,
// see redact.go.

import "fmt"

// GoString returns the text that %#v prints, as in core7.Color(red).
func (c Color) GoString() string { return "core7.Color(" + nameOrNumber(c) + ")" }

// GoString returns the text that %#v prints, as in core7.Cycle(red-green-blue).
func (c Cycle) GoString() string { return "core7.Cycle(" + nameOrNumber(c) + ")" }

// GoString returns the text that %#v prints, as in core7.Kind(lock).
func (k Kind) GoString() string { return "core7.Kind(" + nameOrNumber(k) + ")" }

// GoString returns the text that %#v prints, as in core7.EventKind(revealed).
func (k EventKind) GoString() string { return "core7.EventKind(" + nameOrNumber(k) + ")" }

// GoString returns the text that %#v prints, as in core7.Phase(locking).
func (p Phase) GoString() string { return "core7.Phase(" + nameOrNumber(p) + ")" }

// GoString returns the text that %#v prints, as in core7.Clause(C14).
func (c Clause) GoString() string { return "core7.Clause(" + nameOrNumber(c) + ")" }

// GoString returns the text that %#v prints, as in core7.Reason(not_held).
func (r Reason) GoString() string {
	if r == 0 || r >= numReasons {
		return fmt.Sprintf("core7.Reason(%d)", uint8(r))
	}
	return "core7.Reason(" + r.Code() + ")"
}

// GoString returns the text that %#v prints, which shows the cause instead of its address.
func (e ReplayError) GoString() string {
	return fmt.Sprintf("core7.ReplayError{Index:%d, Err:%#v}", e.Index, e.Err)
}

// GoString returns the text that %#v prints, as in core7.Hand(RRGBX).
func (h Hand) GoString() string { return "core7.Hand(" + h.String() + ")" }

// GoString returns the text that %#v prints, as in core7.Action(0:lock=R). A malformed action shows its fields.
func (a Action) GoString() string {
	if parsed, err := parseAction(a.String()); err == nil && parsed == a {
		return "core7.Action(" + a.String() + ")"
	}
	return fmt.Sprintf("core7.Action{kind:%s, seat:%v, hand:%v, color:%s}", nameOrNumber(a.kind), a.seat, a.hand, nameOrNumber(a.color))
}

// GoString returns the text that %#v prints: the seat and [View.String].
func (v View) GoString() string {
	if v == (View{}) {
		return "core7.View{}"
	}
	if s := v.Sample(nil); s.Validate() != nil || s.View(v.seat) != v {
		// The view is invalid or depends on hidden cards, so String might omit what makes it differ.
		type rawView View // without this method
		return fmt.Sprintf("%#v", rawView(v))
	}
	return "core7.View(seat " + v.seat.String() + ": " + v.String() + ")"
}

// GoString returns the text that %#v prints, which omits zero fields other than the kind and seats:
//
//	core7.Observation{Kind:locked, Seat:1, Color:red}
//
// Unlike with String, unequal observations always print differently, even invalid ones.
func (o Observation) GoString() string {
	text := fmt.Sprintf("core7.Observation{Kind:%s, Seat:%v", nameOrNumber(o.Kind), o.Seat)
	if o.Hand != (Hand{}) {
		text += fmt.Sprintf(", Hand:%v", o.Hand)
	}
	if o.Color != 0 {
		text += ", Color:" + nameOrNumber(o.Color)
	}
	if o.Number != 0 {
		text += fmt.Sprintf(", Number:%d", o.Number)
	}
	if r := o.Round; r != (Round{}) {
		text += fmt.Sprintf(", Round:{Played:[%s %s], Winner:%v, Discarded:%s}",
			nameOrNumber(r.Played[0]), nameOrNumber(r.Played[1]), r.Winner, nameOrNumber(r.Discarded))
	}
	if r := o.Result; r != (Result{}) {
		text += fmt.Sprintf(", Result:{Winner:%v, By:%s, Wins:%v}", r.Winner, nameOrNumber(r.By), r.Wins)
	}
	return text + "}"
}

// enum is an enumeration whose MarshalText fails for a value without a name.
type enum interface {
	~uint8
	MarshalText() ([]byte, error)
}

// nameOrNumber returns the name of v, or its number if it has none. String would give all such values the same name.
func nameOrNumber[T enum](v T) string {
	name, err := v.MarshalText()
	if err != nil {
		return fmt.Sprint(uint8(v))
	}
	return string(name)
}
