package core7_test

import (
	"encoding/json"
	"fmt"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// server holds the server-side state of a match.
type server struct{ match *core7.Host }

// submit handles a player's message. The seat comes from the server's authentication, not from the message. The
// per-seat sequence number makes retries idempotent.
func (s server) submit(seat cards.Seat, made int, message string) error {
	var action core7.Action
	if err := json.Unmarshal([]byte(message), &action); err != nil {
		return err
	}
	_, err := s.match.Submit(seat, made, action)
	return err
}

// news returns the update for a player who already has the given number of observations (0 when joining).
func (s server) news(seat cards.Seat, seen int) ([]byte, error) {
	return json.Marshal(map[string]any{
		"made":         s.match.Made(seat), // the sequence number for the next action
		"observations": s.match.Observations(seat, seen),
		"view":         s.match.View(seat), // includes the legal actions
	})
}

// A minimal server: players join, submit actions and reconnect.
func Example_table() {
	match, err := core7.NewHost(core7.Default())
	if err != nil {
		fmt.Println(err)
		return
	}
	s := server{match}
	for _, m := range []struct {
		seat cards.Seat
		made int
		text string
	}{
		{0, 0, `{"type":"choose","seat":0,"hand":["red","red","red","green","blue","gray","gray"]}`},
		{1, 0, `{"type":"choose","seat":1,"hand":["red","green","green","blue","blue","blue","gray"]}`},
		{0, 1, `{"type":"lock","seat":0,"color":"red"}`},
		{0, 1, `{"type":"lock","seat":0,"color":"red"}`}, // a retry after a lost response
		{0, 1, `{"type":"lock","seat":0,"color":"gray"}`},
		{0, 2, `{"type":"lock","seat":0,"color":"gray"}`},
		{0, 2, `{"type":"lock","seat":1,"color":"gray"}`},
		{1, 1, `{"type":"lock","seat":1,"color":"green"}`}, // not stale: sequence numbers are per seat
	} {
		fmt.Println(m.seat, m.made, s.submit(m.seat, m.made, m.text))
	}
	back, err := s.news(1, 3) // seat 1 reconnects with three observations
	fmt.Println(string(back), err)
	// Output:
	// 0 0 <nil>
	// 1 0 <nil>
	// 0 1 <nil>
	// 0 1 <nil>
	// 0 1 game: the sequence number was already used
	// 0 2 core7: that seat has already locked a card (0:lock=X), C4; to act: 1
	// 0 2 game: the action is not for your seat
	// 1 1 <nil>
	// {"made":2,"observations":[{"v":1,"type":"locked","seat":1,"color":"green"},{"v":1,"type":"revealed","round":1,"played":["red","green"],"winner":0}],"view":{"v":1,"game":"core7","rules":{"cycle":"red-green-blue"},"seat":1,"phase":"discarding","hand":["red","green","blue","blue","blue","gray"],"counts":[6,6],"chosen":[true,true],"locked":[false,false],"wins":[1,0],"rounds":[{"played":["red","green"],"winner":0}],"pending":[1],"legal":[{"type":"discard","seat":1,"color":"red"},{"type":"discard","seat":1,"color":"green"},{"type":"discard","seat":1,"color":"blue"},{"type":"discard","seat":1,"color":"gray"}]}} <nil>
}
