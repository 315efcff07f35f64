package president_test

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// eventStore is a server that stores a match and publishes its events. The slices stand for a database and two topics.
type eventStore struct {
	match      *president.Host
	actions    []president.Action      // the log: with the rules, it rebuilds the match and every event
	trusted    []president.Observation // for your own services; it contains hidden cards
	spectators []president.Observation // for anyone
}

// submit is Host.Submit in two steps, which gives access to the events.
func (s *eventStore) submit(seat cards.Seat, made int, action president.Action) error {
	receipt, err := s.match.Check(seat, made, action)
	if err != nil || receipt.Repeated { // a retry has been stored and published already
		return err
	}
	return s.commit(action)
}

// commit stores, applies and publishes actions, which must have passed Check or come from Shuffled. Storing comes first,
// so that a failed write changes nothing.
func (s *eventStore) commit(actions ...president.Action) error {
	s.actions = append(s.actions, actions...)
	events, err := s.match.Apply(actions...)
	for _, e := range events {
		// An Event cannot be marshaled, but an Observation can. The event's own seat observes all of it.
		s.trusted = append(s.trusted, e.For(e.Seat()))
		s.spectators = append(s.spectators, e.For(cards.Spectator))
	}
	return err
}

// scoreboard adds up the points. It uses RoundEnded and not WentOut, because the last seat of a round never goes out.
func scoreboard(players int, observations []president.Observation) []int {
	points := make([]int, players)
	for _, o := range observations {
		if o.Kind == president.RoundEnded {
			for seat := range cards.Seat(players) {
				points[seat] += president.PointsOf(o.Places.Of(seat), players)
			}
		}
	}
	return points
}

// A server that stores a match as its actions, and publishes the events.
func Example_eventStore() {
	check := func(err error) {
		if err != nil {
			log.Fatal(err)
		}
	}
	rules := president.Default(6)
	match, err := president.NewHost(rules)
	check(err)
	store := eventStore{match: match}
	pick := rand.New(rand.NewPCG(1, 2)).IntN // a real server needs an unpredictable source
	for match.Pending() != 0 {
		seat := match.Pending().First()
		if seat == cards.Chance { // deals are actions too, and belong in the log
			check(store.commit(match.State().Shuffled(pick)...))
			continue
		}
		made, action := match.Made(seat), match.View(seat).AppendLegal(nil)[0]
		check(store.submit(seat, made, action))
		check(store.submit(seat, made, action)) // a retry after a lost response
	}

	for _, message := range []any{store.actions[0], store.trusted[0], store.spectators[0]} {
		text, err := json.Marshal(message)
		check(err)
		fmt.Println(string(text))
	}
	result, _ := match.State().Result()
	fmt.Println("scoreboard:", scoreboard(rules.Players, store.spectators), "engine:", result.Points)

	restarted, err := president.Record{Rules: rules, Actions: store.actions}.Host()
	check(err)
	fmt.Println("rebuilt from the log:", restarted.State() == match.State())
	// Output:
	// {"type":"deal","seat":0,"cards":["3s","5c","6c","8d","9c","Vd","Rd","Rh","2s"]}
	// {"v":1,"type":"dealt","seat":0,"cards":["3s","5c","6c","8d","9c","Vd","Rd","Rh","2s"],"count":9}
	// {"v":1,"type":"dealt","seat":0,"count":9}
	// scoreboard: [5 6 4 1 2 3] engine: [5 6 4 1 2 3]
	// rebuilt from the log: true
}
