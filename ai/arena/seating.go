package arena

import (
	"math/rand/v2"
	"slices"
	"strings"
)

// hasOneSeating reports whether every order of the entrants' names is a rotation of the listed order. That is so if all
// entrants but one have the same name.
func hasOneSeating(names []string) bool {
	seats, most := map[string]int{}, 0
	for _, name := range names {
		seats[name]++
		most = max(most, seats[name])
	}
	return most >= len(names)-1
}

// listedSeating returns the seating that has the entrants in their listed order. A seating contains the index of each
// seat's entrant, in the first rotation of a deal.
func listedSeating(seats int) []int {
	seating := make([]int, seats)
	for seat := range seating {
		seating[seat] = seat
	}
	return seating
}

// shuffledSeating returns a random seating. It sorts the entrants by name first, so that every listed order gives the
// same matches.
func shuffledSeating(names []string, random *rand.Rand) []int {
	seating := listedSeating(len(names))
	slices.SortStableFunc(seating, func(a, b int) int { return strings.Compare(names[a], names[b]) })
	random.Shuffle(len(seating), func(i, j int) { seating[i], seating[j] = seating[j], seating[i] })
	return seating
}
