package main

import (
	"fmt"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
	"github.com/stretchr/testify/require"
)

// TestSecondPerson covers each grammatical form in which the narrate package names a player.
func TestSecondPerson(t *testing.T) {
	t.Parallel()
	words := api.Build(api.BuildOptions{EntryPoints: []string{"page/src/words.ts"}, Bundle: true, GlobalName: "words"})
	require.Empty(t, words.Errors)
	b := newProfile(t, phone, *seed).tab("/icon.svg")
	eval[any](b, string(words.OutputFiles[0].Contents))
	for _, c := range []struct{ language, player, sentence, want string }{
		{"en", "Player", "Player passes.", "You pass."},
		{"en", "Player", "Player chooses a hand: 7 red.", "You choose a hand: 7 red."},
		{"en", "Player", "Player also discards a red card.", "You also discard a red card."},
		{"en", "Player", "Player goes out on 2♠ and drops to third place as a penalty.", "You go out on 2♠ and drop to third place as a penalty."},
		{"en", "Player", "Player wins the trick but has no cards left, so Ann leads.", "You win the trick but have no cards left, so Ann leads."},
		{"en", "Player", "Ann wins the trick but has no cards left, so Player leads.", "Ann wins the trick but has no cards left, so you lead."},
		{"en", "Player", "Player wins the match: Ann has no cards left, and Player still has some.", "You win the match: Ann has no cards left, and you still have some."},
		{"en", "Player", "Player's four of a kind reverses the order again", "Your four of a kind reverses the order again"},
		{"en", "Player", "Player wins the match: every round was a tie, and Player chose fewer grays.", "You win the match: every round was a tie, and you chose fewer grays."},
		{"en", "Player", "Ann gives Player 2♠ A♥.", "Ann gives you 2♠ A♥."},
		{"en", "Player", "Round 1: Player and Ann both play red, a tie.", "Round 1: you and Ann both play red, a tie."},
		{"en", "คุณ", "Round 1 ends: Ann is President, คุณ is Ass.", "Round 1 ends: Ann is President, you are Ass."},
		{"th", "Player", "Player ลง 3♣", "คุณ ลง 3♣"},
	} {
		require.Equal(t, c.want, eval[string](b, fmt.Sprintf(`words.wordsOf(%q).secondPerson(%q, %q)`, c.language, c.sentence, c.player)))
	}
}
