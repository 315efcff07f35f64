package table

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Alike gives two names the same key exactly if a reader would confuse them.
func TestAlike(t *testing.T) {
	for _, same := range [][]string{
		{"Ann", "ann", "ANN", "\uff21nn", " Ann ", "A\u200bnn", "Ann\u3164", "Ann\ufe0f"},
		{"Ann Lee", "ann  lee", "Ann\u00a0Lee", "Ann\u3000Lee"},
		{"Zoë", "Zoe\u0308", "ZOË"},
		{"Strauß", "STRAUSS"},
		{"น้ำ", "น้\u0e4d\u0e32"},
		{"", " ", "\u200b", "\u3164", "\u115f", "\u1160", "\uffa0", "\u2800", "\u2060", "\u00ad", "\u034f", "\ufe0f", "\U000e0020", "\u3000", "\u2003"},
	} {
		for _, name := range same {
			require.Equal(t, Alike(same[0]), Alike(name), "%+q", name)
		}
	}
	different := []string{"Ann", "Anna", "AnnLee", "Ann Lee", "Zoë", "Zoe", "เบน", "เบ็น", "👩‍🚀", "👩", "I", "l", "-", ""}
	seen := map[string]bool{}
	for _, name := range different {
		require.False(t, seen[Alike(name)], name)
		seen[Alike(name)] = true
	}
}

// No bot has the name of a person.
func TestNames(t *testing.T) {
	table := Table{Seats: []Seat{{Name: "ben", Key: "a"}, {}, {Name: "Hana", Key: "b"}, {}, {Name: "Eve", Key: "c", Free: true}}}
	require.Equal(t, []string{"ben", "Player 1", "Hana", "Dao", "Emil"}, table.Names())
	table.Seats[2].Name = "Joe"
	require.Equal(t, []string{"ben", "Hana", "Joe", "Dao", "Emil"}, table.Names())
}
