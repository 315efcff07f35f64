package border

import (
	"bytes"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// refusal converts an error to a response. It returns nil for an error that the API does not know.
func (b *Border) refusal(err error, lang narrate.Language) []byte {
	var fault *cards.ParseError
	var failure Failure
	switch {
	case errors.As(err, &fault):
		if fault.Member != "" && fault.Member != textField { // the message for a typed move is shown to the player
			named := *fault
			named.Msg = fault.Member + ": " + fault.Msg
			fault = &named
		}
		text, _ := fault.MarshalJSON() // never fails
		return text
	case errors.As(err, &failure):
		return fail(failure, failure)
	case errors.Is(err, match.ErrGame) || errors.Is(err, match.ErrUnknown):
		return fail(ErrNone, err)
	}
	if host := game.Refusal(""); errors.As(err, &host) {
		return refuse(host, lang.Refusal(host))
	}
	for _, g := range b.games {
		if why, ok := g.Explain(err, lang); ok {
			if why.Document == nil {
				why.Document = illegalAction{err}
			}
			return refuse(why.Document, why.Sentence)
		}
	}
	if illegal, ok := errors.AsType[illegalAction](err); ok {
		return refuse(illegal, illegal.Error())
	}
	return nil
}

// illegalAction is a game's reason to reject the caller's action. It is the refusal of a game that does not explain it.
type illegalAction struct{ error }

func asIllegal(err error) error {
	if err == nil {
		return nil
	}
	return illegalAction{err}
}

func (e illegalAction) Unwrap() error { return e.error }

func (e illegalAction) MarshalJSON() ([]byte, error) {
	return answer("refused", func(w *wire.Writer) {
		w.Name("reason").String("illegal")
		w.Name("message").String(e.Error())
	}), nil
}

// missing is an optional function or method that a request needs.
type missing string

func (m missing) Error() string { return "this game does not supply " + string(m) }
func (m missing) Unwrap() error { return match.ErrGame }

// refuse wraps the engine's refusal in a response, with a sentence for the player.
func refuse(refusal match.Document, sentence string) []byte {
	return answer("refused", func(w *wire.Writer) {
		write(w.Name("refusal"), refusal)
		w.Name("sentence").String(sentence)
	})
}

// withSentence adds the field sentence to an encoded response.
func withSentence(response []byte, sentence string) []byte {
	value := wire.Marshal(sentence, func(sentence string, w *wire.Writer) { w.String(sentence) })
	return slices.Concat(bytes.TrimSuffix(response, []byte("}")), []byte(`,"sentence":`), value, []byte("}"))
}

// quote quotes a value from a request for an error message, truncating a long one.
func quote(value string) string {
	const limit = 40
	if len(value) > limit {
		return strconv.Quote(value[:limit]) + "..."
	}
	return strconv.Quote(value)
}

func fail(f Failure, cause error) []byte {
	return answer("failed", func(w *wire.Writer) {
		w.Name("code").String(string(f))
		w.Name("message").String(strings.TrimPrefix(cause.Error(), "match: "))
	})
}
