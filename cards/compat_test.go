package cards_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// These tests pin the names of enumerations and the JSON of cards. The API check pins the constants, TestShuffleVectors the
// shuffle, TestCodes the error codes and TestValidName the tag names. Packages notation, core7 and president pin records.

var breakCompat = flag.Bool("break-compat", false, "rewrite the golden files in testdata/compat")

// compatBreakMessage is the failure message for a changed golden file.
const compatBreakMessage = `%s has changed: this is a COMPATIBILITY BREAK for programs that store records, positions or
documents, or compare codes, names and numbers.
If it was unintended, revert it. Added lines are compatible. Any other change needs a new version:
of both games' formats (core7/1 in text, "v":1 in JSON) if old data would be read differently
or not at all, otherwise of the module.
Then "go test ./cards -run Compat -break-compat" rewrites the file.`

// requireFrozen asserts that text equals a golden file in testdata/compat.
func requireFrozen(t *testing.T, name, text string) {
	t.Helper()
	file := filepath.Join("testdata", "compat", name)
	if *breakCompat {
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	}
	require.Equal(t, readGolden(t, name), text, compatBreakMessage, file)
}

// readGolden returns the contents of a file in testdata/compat.
func readGolden(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", "compat", name))
	require.NoError(t, err)
	return string(data)
}

// TestCompat_Names pins the name of every enumeration value, and of the adjacent invalid values.
func TestCompat_Names(t *testing.T) {
	var out strings.Builder
	line := func(words ...any) { fmt.Fprintln(&out, words...) }
	for r := range cards.Two + 2 {
		line("rank", uint8(r), r)
	}
	for s := range cards.Spades + 2 {
		line("suit", uint8(s), s)
	}
	for c := range cards.CardOf(cards.Two, cards.Spades) + 2 {
		line("card", uint8(c), c)
	}
	for seat := cards.Nobody; seat <= cards.MaxSeat; seat++ {
		line("seat", int8(seat), seat)
	}
	for _, list := range [][]cards.Seat{{}, {0}, {cards.Chance}, {cards.MaxSeat, cards.Chance, 2}} {
		seats := cards.SeatsOf(list...)
		line("seats", uint16(seats), seats)
	}
	for _, set := range []cards.Set{0, cards.SetOf(cards.CardOf(cards.Ten, cards.Hearts)), cards.Deck} {
		data, err := json.Marshal(set)
		require.NoError(t, err)
		line("set", uint64(set), set, string(data))
	}
	requireFrozen(t, "names.txt", out.String())
}
