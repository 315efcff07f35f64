package arena

import (
	"slices"
	"strings"
)

// shuffles reports whether ShuffleSeats has any effect.
func (a *Arena[S, V, A, E, O]) shuffles() bool { return a.ShuffleSeats && !a.hasOneSeating() }

// hasOneSeating reports whether every order of the entrants' names is a rotation of the listed order. That is so if all
// entrants but one have the same name.
func (a *Arena[S, V, A, E, O]) hasOneSeating() bool {
	seats, most := map[string]int{}, 0
	for _, e := range a.Seats {
		seats[e.Name]++
		most = max(most, seats[e.Name])
	}
	return most >= len(a.Seats)-1
}

// seating returns the entrant of each seat in the first rotation of a deal.
func (a *Arena[S, V, A, E, O]) seating(deal int) []Entrant[V, O, A] {
	if !a.shuffles() {
		return a.Seats
	}
	// Sorting first gives every listed order the same matches.
	seats := slices.SortedStableFunc(slices.Values(a.Seats), func(x, y Entrant[V, O, A]) int { return strings.Compare(x.Name, y.Name) })
	a.stream(deal, seatingStream).Shuffle(len(seats), func(i, j int) { seats[i], seats[j] = seats[j], seats[i] })
	return seats
}
