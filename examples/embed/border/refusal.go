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

// errorResponse converts an error to a response. It returns nil for an error that the API does not know.
func (b *Border) errorResponse(err error, lang narrate.Language) []byte {
	var parseErr *cards.ParseError
	var failure Failure
	switch {
	case errors.As(err, &parseErr):
		if parseErr.Member != "" && parseErr.Member != textField { // the message for a typed move is shown to the player
			prefixed := *parseErr
			prefixed.Msg = parseErr.Member + ": " + parseErr.Msg
			parseErr = &prefixed
		}
		text, _ := parseErr.MarshalJSON() // never fails
		return text
	case errors.As(err, &failure):
		return failedResponse(failure, failure)
	case errors.Is(err, match.ErrGame) || errors.Is(err, match.ErrUnknown):
		return failedResponse(ErrNone, err)
	}
	if host := game.Refusal(""); errors.As(err, &host) {
		return refusedResponse(host, lang.Refusal(host))
	}
	for _, g := range b.games {
		if explanation, ok := g.Explain(err, lang); ok {
			if explanation.Document == nil {
				explanation.Document = illegalAction{err}
			}
			return refusedResponse(explanation.Document, explanation.Sentence)
		}
	}
	if illegal, ok := errors.AsType[illegalAction](err); ok {
		return refusedResponse(illegal, illegal.Error())
	}
	return nil
}

// illegalAction wraps a game's error for a rejected action. It also serves as the refusal document if the game supplies none.
type illegalAction struct{ error }

func asIllegal(err error) error {
	if err == nil {
		return nil
	}
	return illegalAction{err}
}

func (e illegalAction) Unwrap() error { return e.error }

func (e illegalAction) MarshalJSON() ([]byte, error) {
	return encodeResponse("refused", func(w *wire.Writer) {
		w.Name("reason").String("illegal")
		w.Name("message").String(e.Error())
	}), nil
}

// missingCapabilityError names an optional function or method that a request needs and the game lacks.
type missingCapabilityError string

func (m missingCapabilityError) Error() string { return "this game does not supply " + string(m) }
func (m missingCapabilityError) Unwrap() error { return match.ErrGame }

// refusedResponse wraps the engine's refusal in a response, with a sentence for the player.
func refusedResponse(refusal match.Document, sentence string) []byte {
	return encodeResponse("refused", func(w *wire.Writer) {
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

func failedResponse(f Failure, cause error) []byte {
	return encodeResponse("failed", func(w *wire.Writer) {
		w.Name("code").String(string(f))
		w.Name("message").String(strings.TrimPrefix(cause.Error(), "match: "))
	})
}
