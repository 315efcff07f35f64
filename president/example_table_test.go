package president_test

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"sync"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// server holds the server-side state of a match. It is safe for concurrent use.
type server struct {
	mu    sync.Mutex // a Host has no lock of its own
	match *president.Host
	pick  func(n int) int // for the deals; must be unpredictable and unbiased
}

// newServer starts a match and deals its first round.
func newServer(rules president.Rules, pick func(n int) int) (*server, error) {
	match, err := president.NewHost(rules)
	if err != nil {
		return nil, err
	}
	s := &server{match: match, pick: pick}
	return s, s.deal()
}

// submit handles a player's typed move. The seat comes from the server's authentication, not from the message. The
// per-seat sequence number makes retries idempotent. For an action in JSON, decode it and call Submit instead.
func (s *server) submit(seat cards.Seat, made int, text string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, err := s.match.SubmitText(seat, made, text); err != nil {
		return err
	}
	return s.deal()
}

// deal deals the hands if they are due: at the start and between rounds. The caller must have exclusive access.
func (s *server) deal() error {
	_, err := s.match.Apply(s.match.State().Shuffled(s.pick)...)
	return err
}

// terminate stops the match, as on a resignation.
func (s *server) terminate(end cards.Termination) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.match.Terminate(end)
}

// poll returns the message for a seat's client, which has sent its cursor.
func (s *server) poll(seat cards.Seat, cursor string) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return json.Marshal(s.match.Update(seat, cursor))
}

// refresh runs on the client. It brings the client up to date, and returns the message that crossed the network.
func refresh(client *president.Client, s *server, seat cards.Seat) (string, error) {
	message, err := s.poll(seat, client.Cursor)
	if err != nil {
		return "", err
	}
	var update president.Update
	if err := json.Unmarshal(message, &update); err != nil {
		return "", err
	}
	next, err := client.Apply(update)
	if err != nil {
		return "", err
	}
	*client = next
	return string(message), nil
}

// A minimal server: players type moves and retry them, and a client follows the match. The moves below fit the hands
// of this deal; after another, the server rejects them.
func Example_table() {
	pick := rand.New(rand.NewPCG(1, 2)).IntN // a real server must use an unpredictable source, such as rand.IntN
	s, err := newServer(president.Default(3), pick)
	if err != nil {
		log.Fatal(err)
	}
	var client president.Client
	if _, err := refresh(&client, s, 1); err != nil { // seat 1 joins and receives its whole view
		log.Fatal(err)
	}
	for _, m := range []struct {
		seat cards.Seat
		made int // a real client sends its Client.Made
		text string
	}{
		{0, 0, "j j"},
		{0, 0, "j j"}, // a retry after a lost response: the jacks are gone, but it succeeds
		{0, 0, "pass"},
		{2, 0, "pass"},
		{1, 0, "5 5"},
		{1, 0, "jokers"},
		{1, 0, "Ac, Ad"},
	} {
		fmt.Println(m.seat, m.made, s.submit(m.seat, m.made, m.text))
	}
	fmt.Println(s.terminate(cards.Termination{Cause: cards.Canceled}))
	fmt.Println(refresh(&client, s, 1))
	fmt.Println(client.View == s.match.View(1), client.Made, client.Termination)
	// Output:
	// 0 0 <nil>
	// 0 0 <nil>
	// 0 0 game: the sequence number was already used
	// 2 0 president: it is another seat's turn (2:pass), P8; to act: 1
	// 1 0 president: the play is weaker than the last set in the current rank order (1:play=5d5h), P8; to act: 1
	// 1 0 line 1, column 1: "jokers" is not a card or a rank: write a move as 5c 5d, 5 5, K or pass (unknown_value)
	// 1 0 <nil>
	// <nil>
	// {"v":1,"from":"1~4.25UyYA10","cursor":"2~6.ayA41H41.canceled0","made":1,"termination":{"cause":"canceled"},"observations":[{"v":1,"type":"played","seat":0,"cards":["Vd","Vh"],"count":2},{"v":1,"type":"played","seat":1,"cards":["Ac","Ad"],"count":2}]} <nil>
	// true 1 canceled
}
