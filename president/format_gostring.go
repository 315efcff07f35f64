package president

// This file contains the text for %#v, with which rapid and testify report values. It uses the notation, and unequal
// values always print differently, because the secrecy tests compare this text. For the types that contain hidden cards,
// see redact.go.

import "fmt"

// GoString returns the text that %#v prints, as in president.Leader(last).
func (l Leader) GoString() string { return "president.Leader(" + nameOrNumber(l) + ")" }

// GoString returns the text that %#v prints, as in president.Opener(3c).
func (o Opener) GoString() string { return "president.Opener(" + nameOrNumber(o) + ")" }

// GoString returns the text that %#v prints, as in president.Equal(skips).
func (e Equal) GoString() string { return "president.Equal(" + nameOrNumber(e) + ")" }

// GoString returns the text that %#v prints, as in president.Exchange(one).
func (e Exchange) GoString() string { return "president.Exchange(" + nameOrNumber(e) + ")" }

// GoString returns the text that %#v prints, as in president.Role(president).
func (r Role) GoString() string { return "president.Role(" + nameOrNumber(r) + ")" }

// GoString returns the text that %#v prints, as in president.Kind(play).
func (k Kind) GoString() string { return "president.Kind(" + nameOrNumber(k) + ")" }

// GoString returns the text that %#v prints, as in president.EventKind(played).
func (k EventKind) GoString() string { return "president.EventKind(" + nameOrNumber(k) + ")" }

// GoString returns the text that %#v prints, as in president.Phase(playing).
func (p Phase) GoString() string { return "president.Phase(" + nameOrNumber(p) + ")" }

// GoString returns the text that %#v prints, as in president.Clause(P8).
func (c Clause) GoString() string { return "president.Clause(" + nameOrNumber(c) + ")" }

// GoString returns the text that %#v prints, as in president.Reason(not_held).
func (r Reason) GoString() string {
	if r == 0 || r >= numReasons {
		return fmt.Sprintf("president.Reason(%d)", uint8(r))
	}
	return "president.Reason(" + r.Code() + ")"
}

// GoString returns the text that %#v prints, which shows the cause instead of its address.
func (e ReplayError) GoString() string {
	return fmt.Sprintf("president.ReplayError{Index:%d, Err:%#v}", e.Index, e.Err)
}

// GoString returns the text that %#v prints, as in president.Places(203).
func (p Places) GoString() string { return "president.Places(" + p.textOrBits() + ")" }

// GoString returns the text that %#v prints, as in president.Action(0:play=6h). A malformed action shows its fields.
func (a Action) GoString() string {
	if parsed, err := parseAction(a.String()); err == nil && parsed == a {
		return "president.Action(" + a.String() + ")"
	}
	return fmt.Sprintf("president.Action{kind:%s, seat:%v, cards:%#v}", nameOrNumber(a.kind), a.seat, a.cards)
}

// GoString returns the text that %#v prints: the seat and [View.String].
func (v View) GoString() string {
	if v == (View{}) {
		return "president.View{}"
	}
	if s := v.Sample(nil); s.Validate() != nil || s.View(v.seat) != v {
		// The view is invalid or depends on hidden cards, so String might omit what makes it differ.
		type rawView View // without this method
		return fmt.Sprintf("%#v", rawView(v))
	}
	return "president.View(seat " + v.seat.String() + ": " + v.String() + ")"
}

// GoString returns the text that %#v prints, which omits zero fields other than the kind and seats:
//
//	president.Observation{Kind:played, Seat:1, To:nobody, Cards:cards.Set(5c 5d), Count:2}
//
// Unlike with String, unequal observations always print differently, even invalid ones.
func (o Observation) GoString() string {
	text := fmt.Sprintf("president.Observation{Kind:%s, Seat:%v, To:%v", nameOrNumber(o.Kind), o.Seat, o.To)
	if o.Cards != 0 {
		text += fmt.Sprintf(", Cards:%#v", o.Cards)
	}
	if o.Count != 0 {
		text += fmt.Sprintf(", Count:%d", o.Count)
	}
	if o.Number != 0 {
		text += fmt.Sprintf(", Number:%d", o.Number)
	}
	if o.Reversed {
		text += ", Reversed:true"
	}
	if o.Places != (Places{}) {
		text += ", Places:" + o.Places.textOrBits()
	}
	if r := o.Result; r != (Result{}) {
		text += fmt.Sprintf(", Result:{By:%s, Players:%d, Places:%s, Points:%v}",
			nameOrNumber(r.By), r.Players, r.Places.textOrBits(), r.Points)
	}
	return text + "}"
}

// textOrBits returns String, or the bits of invalid places that String does not identify, such as two seats in one place.
func (p Places) textOrBits() string {
	var parsed Places
	if err := parsed.UnmarshalText(p.append(nil)); err != nil || parsed != p {
		return fmt.Sprintf("%#x", p.n)
	}
	return p.String()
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
