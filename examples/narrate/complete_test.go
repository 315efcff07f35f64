package narrate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// requireSentences checks that each value has a distinct sentence in every language, and that no other value has one.
func requireSentences[T ~uint8](t *testing.T, values []T, sentence func(narrate.Language, T) string) {
	t.Helper()
	for _, l := range narrate.Languages() {
		neutral := sentence(l, 0)
		require.NotEmpty(t, neutral)
		require.Equal(t, neutral, sentence(l, 255))
		seen := map[string]bool{neutral: true}
		for _, v := range values {
			require.False(t, seen[sentence(l, v)], "%s: %v", l, v)
			seen[sentence(l, v)] = true
		}
	}
}

func TestEveryReasonHasASentence(t *testing.T) {
	requireSentences(t, core7.Reasons(), narrate.Language.Core7Reason)
	requireSentences(t, president.Reasons(), narrate.Language.PresidentReason)
}

func TestEveryRefusalHasASentence(t *testing.T) {
	for _, l := range narrate.Languages() {
		seen := map[string]bool{}
		for _, r := range []game.Refusal{"", game.ErrSeat, game.ErrStale, game.ErrAhead, game.ErrEnded} {
			seen[l.Refusal(r)] = true
		}
		require.Len(t, seen, 5)
		require.Equal(t, l.Refusal(""), l.Refusal("later"))
	}
}

func TestEveryTerminationHasASentence(t *testing.T) {
	for _, l := range narrate.Languages() {
		seen := map[string]bool{l.Termination(cards.Termination{Cause: "unknown"}): true}
		for _, cause := range []cards.Cause{"", cards.Resigned, cards.TimedOut, cards.Abandoned, cards.EndedEarly, cards.Canceled} {
			sentence := l.Termination(cards.Termination{Cause: cause}, "Ann", "Ben")
			require.False(t, seen[sentence], "%s: %s", l, cause)
			require.Equal(t, cause.HasSeat(), strings.Contains(sentence, "Ann"), sentence)
			seen[sentence] = true
		}
	}
}

// eventKinds returns all event kinds that have a name, so that new kinds are covered automatically.
func eventKinds[K interface {
	~uint8
	String() string
}]() (list []K) {
	for k := K(1); k != 0; k++ {
		if k.String() != K(0).String() {
			list = append(list, k)
		}
	}
	return list
}

func TestEveryEventHasASentence(t *testing.T) {
	requireSentences(t, eventKinds[core7.EventKind](), func(l narrate.Language, k core7.EventKind) string {
		return l.Core7(core7.Observation{Kind: k})
	})
	requireSentences(t, eventKinds[president.EventKind](), func(l narrate.Language, k president.EventKind) string {
		return l.President(president.Observation{Kind: k})
	})
}
