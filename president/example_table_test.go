package president_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// server holds the server-side state of a match.
type server struct {
	match *president.Host
	pick  func(n int) int // for the deals; must be secret and unbiased
}

// submit handles a player's typed move. The seat comes from the server's authentication, not from the message. The
// per-seat sequence number makes retries idempotent. For an action in JSON, decode it and call Submit instead.
func (s server) submit(seat cards.Seat, made int, text string) error {
	if _, err := s.match.SubmitText(seat, made, text); err != nil {
		return err
	}
	return s.deal()
}

// deal deals the hands if they are due: at the start and between rounds.
func (s server) deal() error {
	_, err := s.match.Apply(s.match.State().Shuffled(s.pick)...)
	return err
}

// poll brings a seat's client up to date, and returns the message that crossed the network.
func (s server) poll(seat cards.Seat, client *president.Client) (string, error) {
	message, err := json.Marshal(s.match.Update(seat, client.Cursor)) // on the server
	if err != nil {
		return "", err
	}
	var update president.Update // on the client
	if err := json.Unmarshal(message, &update); err != nil {
		return "", err
	}
	*client, err = client.Apply(update)
	return string(message), err
}

// A minimal server: players type moves and retry them, and a client follows the match.
func Example_table() {
	match, err := president.NewHost(president.Default(3))
	if err != nil {
		fmt.Println(err)
		return
	}
	s := server{match, rand.New(rand.NewPCG(1, 2)).IntN} // a real server needs an unpredictable source
	if err := s.deal(); err != nil {
		fmt.Println(err)
		return
	}
	var client president.Client
	if _, err := s.poll(1, &client); err != nil { // seat 1 joins and receives its whole view
		fmt.Println(err)
		return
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
	fmt.Println(s.match.Terminate(cards.Termination{Cause: cards.Canceled}))
	fmt.Println(s.poll(1, &client))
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
