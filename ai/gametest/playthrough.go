package gametest

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/cardverse/rules/cards"
)

// Playthrough renders a match as readable text for [Golden] or [Frozen]: every
// position, the legal actions and the observations. Public observations appear
// once, and views are omitted when only one player is to act.
func (g Game[S, V, A, E, O]) Playthrough(t T, m Match[S, A]) string {
	t.Helper()
	m = g.withPlayers(m)
	var out strings.Builder
	s := m.Start
	for i := 0; ; i++ {
		fmt.Fprintf(&out, "\n## %d\n%s\n", i, g.Notation(s))
		due := s.Pending()
		onePlayerToAct := due.Len() == 1 && due.First() != cards.Chance
		if !onePlayerToAct {
			for _, viewer := range m.Viewers() {
				fmt.Fprintf(&out, "view of %v: %v\n", viewer, s.View(viewer))
			}
		}
		for _, viewer := range m.Viewers() {
			if legal := s.View(viewer).AppendLegal(nil); len(legal) > 0 {
				fmt.Fprintf(&out, "legal for %v: %v\n", viewer, legal)
			}
		}
		if i == len(m.Actions) {
			return out.String()
		}
		next, events, err := s.Apply(m.Actions[i])
		if err != nil {
			t.Fatalf("action %d is refused: %v", i, err)
			return ""
		}
		fmt.Fprintf(&out, "> %v\n", m.Actions[i])
		for _, e := range events {
			public := e.For(cards.Spectator)
			for _, viewer := range m.Viewers() {
				if seen := e.For(viewer); viewer == cards.Spectator || !reflect.DeepEqual(seen, public) {
					fmt.Fprintf(&out, "%v sees %v\n", viewer, seen)
				}
			}
		}
		s = next
	}
}
