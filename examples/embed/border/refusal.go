package border

import (
	"errors"
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// refusal converts an error to a response.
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
		return fail(failure)
	}
	if host := game.Refusal(""); errors.As(err, &host) {
		return refuse(host, lang.Refusal(host))
	}
	for _, g := range b.games {
		if why, ok := g.Explain(err, lang); ok {
			return refuse(why.Document, why.Sentence)
		}
	}
	return fail(ErrBroken)
}

// refuse wraps the engine's refusal in a response, with a sentence for the player.
func refuse(refusal match.Document, sentence string) []byte {
	return answer("refused", func(w *wire.Writer) {
		write(w.Name("refusal"), refusal)
		w.Name("sentence").String(sentence)
	})
}

// quote quotes a value from a request for an error message, truncating a long one.
func quote(value string) string {
	const limit = 40
	if len(value) > limit {
		return strconv.Quote(value[:limit]) + "..."
	}
	return strconv.Quote(value)
}

func fail(f Failure) []byte {
	return answer("failed", func(w *wire.Writer) {
		w.Name("code").String(string(f))
		w.Name("message").String(f.Error())
	})
}
