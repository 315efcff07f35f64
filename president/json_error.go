package president

import (
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

var errCauseLost = errors.New("president: the cause of the error was not preserved in JSON")

// MarshalJSON encodes the error for the sender of the action:
//
//	{"v":1,"type":"refused","action":{"type":"pass","seat":1},"reason":"leader_passes","clause":"P7","message":"...","pending":[1]}
//
// The action is omitted if it has no JSON form, and the clause if the reason has none.
func (e IllegalError) MarshalJSON() ([]byte, error) {
	return wire.Marshal(e.Reason.message(), e.write), nil
}

// write writes the error with the given message. The decoder passes the message that it read, because the wording may
// differ between releases.
func (e IllegalError) write(message string, w *wire.Writer) {
	w.Open()
	w.Version(jsonVersion)
	w.Name("type").String("refused")
	if _, err := e.Action.AppendText(nil); err == nil {
		e.Action.write(w.Name("action"))
	}
	w.Name("reason").String(e.Reason.Code())
	if c := e.Reason.Clause(); c != 0 {
		w.Name("clause").String(c.String())
	}
	w.Name("message").String(message)
	w.Name("pending").Seats(e.Pending)
	w.Close()
}

// UnmarshalJSON decodes the error, ignoring the wording of its message. On failure it returns a *[ParseError] and
// leaves e unchanged.
func (e *IllegalError) UnmarshalJSON(data []byte) error {
	return wire.Form[IllegalError]{Name: "a refusal", Read: readIllegalError}.Unmarshal(e, data)
}

func readIllegalError(o *wire.Object) (IllegalError, error) {
	if o.Version(jsonVersion); o.String("type") != "refused" {
		o.Fail("type", cards.CodeUnknown, "expected the type refused")
	}
	e := IllegalError{Pending: o.Seats("pending", cards.Seats(1<<MaxPlayers-1).With(cards.Chance))}
	if o.Has("action") {
		e.Action = wire.Member(o, "action", readAction)
	}
	e.Reason = readReason(o, "reason")
	o.Agree(wire.Marshal(o.String("message"), e.write), "action", "clause")
	return e, o.Err()
}

func readReason(o *wire.Object, name string) Reason {
	code := o.String(name)
	reason, _ := ParseReason(code)
	if reason.Code() != code {
		o.Fail(name, cards.CodeUnknown, "unknown reason code")
	}
	return reason
}

// UnmarshalJSON decodes the error as encoding/json writes it. It restores Index, and Err if that was a [Reason], an
// *[IllegalError] or nil; other causes are not preserved. On failure it returns a *[ParseError] and leaves e unchanged.
func (e *ReplayError) UnmarshalJSON(data []byte) error {
	return wire.Form[ReplayError]{Name: "a replay error", Read: readReplayError}.Unmarshal(e, data)
}

func readReplayError(o *wire.Object) (ReplayError, error) {
	e := ReplayError{Index: o.Int("Index", -1, 1<<30)}
	if !o.Has("Err") {
		return e, o.Err()
	}
	switch v := o.Value("Err"); {
	case string(v.Raw()) == "{}":
		e.Err = errCauseLost
	case v.Raw() != nil && v.Raw()[0] == '"':
		e.Err = readReason(o, "Err")
	default:
		illegal := wire.Member(o, "Err", readIllegalError)
		e.Err = &illegal
	}
	return e, o.Err()
}
