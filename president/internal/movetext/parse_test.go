package movetext_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/president/internal/movetext"
)

// Each row shows the effect of the function that it names. Readings are separated by "|", an unlikely one ends in "?", and
// "unclear" means that Move.Unclear is set. V, D and R are jack, queen and king.
func TestHeuristics(t *testing.T) {
	for _, c := range []struct{ function, text, want string }{
		{"firstToken", "1010", "10 10"},
		{"lookupName", "pair of jacks", "V V"},
		{"shortcodeName", ":keycap_ten: :club_suit:", "10c"},
		{"isFiller", "the 5 of clubs", "5c"},
		{"isLaughter", "ha", "unknown_value"},
		{"isLaughter", "play ha", "Ah"},
		{"parsePass", "pass 5", "trailing_data"},

		{"isCountedQueens", "2ds", "unknown_value"},
		{"isRunOfQueens", "ddd", "D D D"},
		{"isRunOfQueens", "dd", "Dd | D D"},
		{"startsProseWithSuit", "cat", "unknown_value"},
		{"isOfDiamonds", "5 of d", "5d"},
		{"isOneNumber", "12", "unknown_value"},
		{"isOneCard", "5dh", "5d 5h"},
		{"lastMayStartSuitList", "5 dh", "5 Dh | 5d 5h?"},
		{"lastMayStartSuitList", "5 Dh", "5 Dh"},
		{"lastMayStartSuitList", "d dh", "Dh D"},
		{"isAceOf", "a of spades 5", "5 As | 5s A?"},
		{"isCountNoun", "a pair of kings", "R R"},
		{"isAceInNotation", "A 5h", "5h A"},
		{"isAceInNotation", "a 5h", "5h A | 5h"},
		{"isAnyOfSuit", "a spade", "unknown_value"},

		{"styleOf", "4 4", "4 4"},
		{"styleOf", "Ks", "Rs"},
		{"styleOf", "4 4s", "4s 4 | 4 4 4 4"},
		{"styleOf", "give a king", "R A | R"},
		{"styleOf", "give a ten", "10 A? | 10"},
		{"mixesAlphabets", "Q d", "D D | Dd"},
		{"mixesAlphabets", "D d", "D D"},
		{"everyRankHasArticle", "a K", "R A | R"},
		{"everyRankHasArticle", "a 3 5", "3 5 A | unclear"},
		{"articleError", "a k", "R A | unclear"},
		{"proseError", "tack", "10 R Ac | unclear"},

		{"acceptsSuitAfter", "5 h s", "5h 5s"},
		{"continuesSuitList", "4s h c", "4c 4h 4s | 4c 4h"},
		{"continuesSuitList", "4s of hearts, clubs", "4c 4h"},
		{"acceptsCountAfter", "king 2", "R 2 | R R"},
		{"acceptsCountAfter", "king, 2", "R 2"},
		{"acceptsCountAfter", "king a", "R A"},
		{"acceptsTimesAfterCount", "2x king", "R R"},
		{"acceptsTimesAfterCount", "2 x3", "2 2 2?"},
		{"mayBeTimesBeforeCount", "king x2", "R R"},
		{"mayBeTimesBeforeCount", "2x 3", "3 3"},
		{"releasesSuit", "♣5♥5", "5c 5h"},
		{"releasesSuit", "5♥6", "5h 6"},
		{"isConsistent", "one kings", "unknown_value"},
		{"isConsistent", "two 5s of spades", "unknown_value"},
		{"isConsistent", "five kings", "out_of_range"},
		{"isConsistent", "five king", "5 R"},

		{"isBarePlural", "jacks", "V V | V V V | V V V V"},
		{"isBarePlural", "5's", "5 5 | 5 5 5 | 5 5 5 5"},
		{"appendUseful", "3 4 5 6 7 8", "3 4 5 6 7 8"},
		{"endGroup", "5 5 h s", "5h 5s"},
		{"endGroup", "5h 5h", "card_twice"},
		{"repeatsCountedRank", "pair of kings, king", "unknown_value"},

		{"splitsQueenOfDiamonds", "dd, h", "Dd Dh | Dh D?"},
		{"rankLooksLikeSuit", "five d", "5 D? | 5d"},
		{"rankLooksLikeSuit", "three d's", "D D D"},
		{"rankLooksLikeCount", "two k", "R 2? | R R"},
		{"suitMayBeReturnedQueen", "give five d", "5 D? | 5d?"},
		{"suitBelongsToPreviousRank", "6 ♥ 10", "6h 10 | 6 10h?"},
		{"suitBelongsToPreviousRank", "a ♥ 10", "10 Ah? | 10h A? | 10h?"},
		{"suitBelongsToNextRank", "6 ♥10", "6h 10? | 6 10h"},
		{"suitFollowsWholeCard", "5h d", "5h D | 5d 5h?"},
		{"pluralLooksLikeSuit", "pair of 7 s", "7 7?"},
		{"countMayBeReturnedRank", "give king two", "R 2 | R R?"},
		{"countMayBeReturnedRank", "give king x2", "R R"},
	} {
		assert.Equal(t, c.want, describe(t, c.text), "%s: %q", c.function, c.text)
	}
}

func TestTooManyTerms(t *testing.T) {
	longest := strings.Repeat("3 4 5 6 7 8 9 10 j q k 2 ", 4)
	require.Len(t, strings.Fields(describe(t, longest)), 48)
	require.Equal(t, "out_of_range", describe(t, longest+"A"))
}

// The vocabulary has its own tables, which must contain every rank and suit that cards.ParseCard reads. Full-width forms
// are converted before they get here.
func TestSymbolsMatchParseCard(t *testing.T) {
	found := 0
	for r := rune(0); r <= '🔟'; r++ {
		for _, text := range []string{string(r) + "c", "5" + string(r)} {
			if card, err := cards.ParseCard(text); err == nil && (r < '！' || r > '～') {
				require.Equal(t, card.String(), describe(t, text))
				found++
			}
		}
	}
	require.Greater(t, found, 40)
}

// describe returns the readings of a text, or the code of its error.
func describe(t *testing.T, text string) string {
	var words []notation.Word
	for word := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ,")) {
		words = append(words, notation.Word{Text: word})
	}
	move, err := movetext.Parse(words, movetext.Play)
	if invalid, ok := errors.AsType[*cards.ParseError](err); ok {
		return string(invalid.Code)
	}
	require.NoError(t, err)
	var list []string
	for _, reading := range move.Readings {
		list = append(list, formatReading(reading))
	}
	if move.Unclear != nil {
		list = append(list, "unclear")
	}
	return strings.Join(list, " | ")
}

// formatReading returns the cards of a reading, as ranks where no suit is named. An unlikely reading ends in "?".
func formatReading(reading movetext.Reading) string {
	var list []string
	for rank := cards.Three; rank <= cards.Two; rank++ {
		named := reading.Named.OfRank(rank)
		for card := range named.All() {
			list = append(list, card.String())
		}
		for range int(reading.Counts[rank]) - named.Len() {
			list = append(list, rank.String())
		}
	}
	if reading.Doubt != nil {
		return strings.Join(list, " ") + "?"
	}
	return strings.Join(list, " ")
}
