package president_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// stream is an append-only list that survives a restart, such as a database table or a message topic.
type stream[T any] interface {
	Len() (int, error)
	ReadFrom(index int) ([]T, error)
	// Append stores a value, and fails if the index is taken. After a timeout, the value may have been stored.
	Append(index int, value T) error
}

// logEntry is a player's action, a whole deal or a termination. With the rules, the entries rebuild the match.
type logEntry struct {
	Actions     []president.Action `json:"actions,omitempty"`
	Termination cards.Termination  `json:"termination,omitzero"`
}

// streams contains the durable data of one match.
type streams struct {
	log        stream[logEntry]
	trusted    stream[president.Observation] // for your own services; it contains hidden cards
	spectators stream[president.Observation] // for anyone
}

// eventStore is a server that stores a match and publishes its events. It is safe for concurrent use.
//
// A request only appends to the log. The match and the topics then catch up with the log, so the same code recovers
// from a failed write and from a crash, and every request can be retried.
type eventStore struct {
	mu sync.Mutex // held for a whole request, so that nothing changes between a check and its write
	streams
	pick    func(n int) int
	match   *president.Host
	applied int // the number of log entries in match
}

// openEventStore starts a match, or resumes it after a restart. The rules must be the same each time.
func openEventStore(rules president.Rules, data streams, pick func(n int) int) (*eventStore, error) {
	match, err := president.NewHost(rules)
	if err != nil {
		return nil, err
	}
	s := &eventStore{streams: data, pick: pick, match: match}
	return s, s.catchUp()
}

// submit is Host.Submit with a write between checking the action and applying it.
func (s *eventStore) submit(seat cards.Seat, made int, action president.Action) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.catchUp(); err != nil {
		return err
	}
	if receipt, err := s.match.Check(seat, made, action); err != nil || receipt.Repeated {
		return err
	}
	return s.commit(logEntry{Actions: []president.Action{action}})
}

// terminate stops the match, as on a resignation. That is not an action, so it needs a log entry of its own.
func (s *eventStore) terminate(end cards.Termination) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.catchUp(); err != nil {
		return err
	}
	repeated := s.match.Tags().Termination == end
	if err := s.match.Snapshot().Terminate(end); err != nil || repeated { // a dry run on a copy
		return err
	}
	return s.commit(logEntry{Termination: end})
}

// poll returns the update for a seat's client.
func (s *eventStore) poll(seat cards.Seat, cursor string) (president.Update, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.catchUp(); err != nil {
		return president.Update{}, err
	}
	return s.match.Update(seat, cursor), nil
}

// commit stores an entry that has been checked, and lets it take effect.
func (s *eventStore) commit(entry logEntry) error {
	if err := s.log.Append(s.applied, entry); err != nil {
		return err
	}
	return s.catchUp()
}

// catchUp applies the log's new entries, deals if a deal is due, and publishes the events that the topics lack.
func (s *eventStore) catchUp() error {
	entries, err := s.log.ReadFrom(s.applied)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if entry.Termination.Cause != "" {
			err = s.match.Terminate(entry.Termination)
		} else {
			_, err = s.match.Apply(entry.Actions...)
		}
		if err != nil {
			return fmt.Errorf("log entry %d: %w", s.applied, err)
		}
		s.applied++
	}
	if s.match.Pending().Has(cards.Chance) {
		return s.commit(logEntry{Actions: s.match.State().Shuffled(s.pick)})
	}
	return errors.Join(s.publish(s.trusted, s.wholeEvent), s.publish(s.spectators, s.publicEvent))
}

// publish appends the events that a topic lacks. An Event cannot be marshaled, so topics contain Observations.
func (s *eventStore) publish(topic stream[president.Observation], event func(index int) president.Observation) error {
	index, err := topic.Len()
	for ; err == nil && index < s.match.Observed(); index++ {
		err = topic.Append(index, event(index))
	}
	return err
}

// publicEvent returns an event without its hidden cards.
func (s *eventStore) publicEvent(index int) president.Observation {
	return s.match.Observations(cards.Spectator, index)[0]
}

// wholeEvent returns an event as its own seat observes it, which is with all its cards.
func (s *eventStore) wholeEvent(index int) president.Observation {
	return s.match.Observations(s.publicEvent(index).Seat, index)[0]
}

// memory stands in for a real stream. It relies on the lock of the one eventStore that uses it.
type memory[T any] struct{ values []T }

func (m *memory[T]) Len() (int, error)               { return len(m.values), nil }
func (m *memory[T]) ReadFrom(index int) ([]T, error) { return slices.Clone(m.values[index:]), nil }

func (m *memory[T]) Append(index int, value T) error {
	if index != len(m.values) {
		return errors.New("write conflict")
	}
	m.values = append(m.values, value)
	return nil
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

// A server that stores a match as a log, publishes its events and survives a restart. A termination is not an event:
// clients find it in their updates, and your services in the log.
func Example_eventStore() {
	check := func(err error) {
		if err != nil {
			log.Fatal(err)
		}
	}
	rules := president.Default(6)
	rules.Rounds = 2
	var entries memory[logEntry]
	var trusted, spectators memory[president.Observation]
	data := streams{log: &entries, trusted: &trusted, spectators: &spectators}
	pick := rand.New(rand.NewPCG(1, 2)).IntN // a real server must use an unpredictable source, such as rand.IntN
	store, err := openEventStore(rules, data, pick)
	check(err)

	for { // play the first round
		public, err := store.poll(cards.Spectator, "") // without a cursor, an update contains the whole view
		check(err)
		if public.View.Round() > 1 || public.View.Pending() == 0 {
			break
		}
		seat := public.View.Pending().First()
		own, err := store.poll(seat, "")
		check(err)
		action := own.View.AppendLegal(nil)[0]
		check(store.submit(seat, own.Made, action))
		check(store.submit(seat, own.Made, action)) // a retry after a lost response
	}
	if err := store.terminate(cards.Termination{Cause: cards.Resigned, Seat: 1}); err != nil {
		fmt.Println("seat 1 cannot resign:", err)
	}

	for _, message := range []any{entries.values[1], trusted.values[0], spectators.values[0]} {
		text, err := json.Marshal(message)
		check(err)
		fmt.Println(string(text))
	}
	fmt.Println("scoreboard:", scoreboard(rules.Players, spectators.values))

	store, err = openEventStore(rules, data, pick)
	check(err)
	update, err := store.poll(0, "")
	check(err)
	fmt.Printf("after a restart: round %d, termination %q\n", update.View.Round(), update.Termination)
	// Output:
	// {"actions":[{"type":"play","seat":0,"cards":["3s"]}]}
	// {"v":1,"type":"dealt","seat":0,"cards":["3s","5c","6c","8d","9c","Vd","Rd","Rh","2s"],"count":9}
	// {"v":1,"type":"dealt","seat":0,"count":9}
	// scoreboard: [5 6 4 1 2 3]
	// after a restart: round 2, termination "resigned 1"
}
