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

// submit handles a player's message. The seat comes from the server's authentication, not from the message. The
// per-seat sequence number makes retries idempotent.
func (s server) submit(seat cards.Seat, made int, message string) error {
	var action president.Action
	if err := json.Unmarshal([]byte(message), &action); err != nil {
		return err
	}
	if _, err := s.match.Submit(seat, made, action); err != nil {
		return err
	}
	return s.deal()
}

// deal deals the hands if they are due: at the start and between rounds.
func (s server) deal() error {
	_, err := s.match.Apply(s.match.State().Shuffled(s.pick)...)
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
	for _, m := range []struct {
		seat cards.Seat
		made int
		text string
	}{
		{0, 0, `{"type":"play","seat":0,"cards":["Vd","Vh"]}`},
		{0, 0, `{"type":"play","seat":0,"cards":["Vd","Vh"]}`}, // a retry after a lost response
		{0, 0, `{"type":"pass","seat":0}`},
		{0, 1, `{"type":"pass","seat":1}`},
		{2, 0, `{"type":"pass","seat":2}`},
		{1, 0, `{"type":"pass","seat":1}`},
	} {
		fmt.Println(m.seat, m.made, s.submit(m.seat, m.made, m.text))
	}
	back, err := s.news(1, 4) // seat 1 reconnects with four observations
	fmt.Println(string(back), err)
	// Output:
	// 0 0 <nil>
	// 0 0 <nil>
	// 0 0 game: the sequence number was already used
	// 0 1 game: the action is not for your seat
	// 2 0 president: it is another seat's turn (2:pass), P8; to act: 1
	// 1 0 <nil>
	// {"made":1,"observations":[{"v":1,"type":"played","seat":0,"cards":["Vd","Vh"],"count":2},{"v":1,"type":"passed","seat":1}],"view":{"v":1,"game":"president","rules":{"players":3,"rounds":1,"revolution":true,"leader":"last"},"seat":1,"phase":"playing","round":1,"hand":["3c","3h","4h","5d","5h","6d","6h","7d","7s","8s","9d","10h","Vc","Vs","Dc","Ac","Ad"],"counts":[16,17,17],"shown":[["Vd","Vh"],[],[]],"top":{"seat":0,"cards":["Vd","Vh"]},"turn":2,"passed":[1],"reversed":false,"places":[],"previous":[],"roles":["none","none","none"],"points":[0,0,0],"gave":[],"got":[],"pending":[2],"legal":[]}} <nil>
}
