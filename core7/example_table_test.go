package core7_test

import (
	"encoding/json"
	"fmt"
	"log"
	"sync"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// server holds the server-side state of a match. It is safe for concurrent use.
type server struct {
	mu    sync.Mutex // a Host has no lock of its own
	match *core7.Host
}

// submit handles a player's typed move. The seat comes from the server's authentication, not from the message. The
// per-seat sequence number makes retries idempotent. For an action in JSON, decode it and call Submit instead.
func (s *server) submit(seat cards.Seat, made int, text string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, err := s.match.SubmitText(seat, made, text)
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
func refresh(client *core7.Client, s *server, seat cards.Seat) (string, error) {
	message, err := s.poll(seat, client.Cursor)
	if err != nil {
		return "", err
	}
	var update core7.Update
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

// A minimal server: players type moves and retry them, and a client follows the match.
func Example_table() {
	match, err := core7.NewHost(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	s := &server{match: match}
	var client core7.Client
	if _, err := refresh(&client, s, 1); err != nil { // seat 1 joins and receives its whole view
		log.Fatal(err)
	}
	for _, m := range []struct {
		seat cards.Seat
		made int // a real client sends its Client.Made
		text string
	}{
		{0, 0, "RRRGBXX"},
		{1, 0, "red, 2 green, 3 blue, gray"},
		{0, 1, "red"},
		{0, 1, "red"}, // a retry after a lost response
		{0, 1, "gray"},
		{0, 2, "gray"},
		{1, 1, "pink"},
		{1, 1, "green"}, // not stale: sequence numbers are per seat
	} {
		fmt.Println(m.seat, m.made, s.submit(m.seat, m.made, m.text))
	}
	fmt.Println(s.terminate(cards.Termination{Cause: cards.Canceled}))
	fmt.Println(refresh(&client, s, 1))
	fmt.Println(client.View == s.match.View(1), client.Made, client.Termination)
	// Output:
	// 0 0 <nil>
	// 1 0 <nil>
	// 0 1 <nil>
	// 0 1 <nil>
	// 0 1 game: the sequence number was already used
	// 0 2 core7: that seat has already locked a card (0:lock=X), C4; to act: 1
	// 1 1 line 1, column 1: "pink" is not a color: write red, green, blue or gray (R, G, B or X), with any count first, as in 4 red (unknown_value)
	// 1 1 <nil>
	// <nil>
	// {"v":1,"from":"1~0.tsZSrff0","cursor":"2~5.V70MoO42.canceled0","made":2,"termination":{"cause":"canceled"},"observations":[{"v":1,"type":"chosen","seat":0},{"v":1,"type":"chosen","seat":1,"hand":["red","green","green","blue","blue","blue","gray"]},{"v":1,"type":"locked","seat":0},{"v":1,"type":"locked","seat":1,"color":"green"},{"v":1,"type":"revealed","round":1,"played":["red","green"],"winner":0}]} <nil>
	// true 2 canceled
}
