package president_test

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// respond is a remote player: it receives the JSON of its seat's observations and View, and returns its action as JSON.
// Call it only when the seat is pending; otherwise it returns an error.
func respond(message []byte) ([]byte, error) {
	var transcript president.Transcript
	if err := json.Unmarshal(message, &transcript); err != nil {
		return nil, err
	}
	bot, err := presidentbot.New(ai.Normal, rand.IntN)
	if err != nil {
		return nil, err
	}
	// Or let a human choose from transcript.View.AppendDistinct(nil).
	action, err := bot.Choose(context.Background(), transcript.View, transcript.Observations)
	if err != nil {
		return nil, err
	}
	return json.Marshal(action)
}

// A Go client decodes the server's JSON and responds with an action. Views, observations, transcripts and IllegalError
// values are all decoded the same way.
func Example_client() {
	action, err := respond([]byte(`{"v":1,"game":"president","revision":"1.1.0",
		"tags":{"players":["Ann","Bo","Cy"],"date":"","event":"","finished":false,"extra":[]},
		"rules":{"players":3,"rounds":1,"revolution":true,"leader":"last"},"observations":[
			{"type":"dealt","seat":0,"count":18},
			{"type":"dealt","seat":1,"count":17,"cards":["3c","3d","4h","5s","6c","6d","7h","8s","9c","9d","10h","Vs","Dc","Dd","Rh","As","2c"]},
			{"type":"dealt","seat":2,"count":17},
			{"type":"began","seat":0,"round":1},
			{"type":"played","seat":0,"count":2,"cards":["4c","4d"]}],
		"view":{"game":"president","rules":{"players":3,"rounds":1,"revolution":true,"leader":"last"},"seat":1,
			"phase":"playing","round":1,"hand":["3c","3d","4h","5s","6c","6d","7h","8s","9c","9d","10h","Vs","Dc","Dd","Rh","As","2c"],
			"counts":[16,17,17],"shown":[["4c","4d"],[],[]],"top":{"seat":0,"cards":["4c","4d"]},"turn":1,"passed":[],
			"reversed":false,"places":[],"previous":[],"roles":["none","none","none"],"points":[0,0,0],"gave":[],"got":[],
			"pending":[1],"legal":[{"type":"play","seat":1,"cards":["6c","6d"]},{"type":"play","seat":1,"cards":["9c","9d"]},
				{"type":"play","seat":1,"cards":["Dc","Dd"]},{"type":"pass","seat":1}]}}`))
	fmt.Println(string(action), err)
	// Output: {"type":"play","seat":1,"cards":["6c","6d"]} <nil>
}

// To send a View with other data, put it in a named field. Embedding it would promote its MarshalJSON method and drop
// the Table field.
func ExampleView_MarshalJSON() {
	match, err := president.New(president.Default(3))
	if err != nil {
		log.Fatal(err)
	}
	message, err := json.Marshal(struct {
		Table string         `json:"table"`
		View  president.View `json:"view"`
	}{"seven", match.View(cards.Spectator)})
	fmt.Println(string(message), err)
	// Output:
	// {"table":"seven","view":{"v":1,"game":"president","rules":{"players":3,"rounds":1,"revolution":true,"leader":"last"},"seat":-1,"phase":"dealing","round":0,"hand":[],"counts":[0,0,0],"shown":[[],[],[]],"passed":[],"reversed":false,"places":[],"previous":[],"roles":["none","none","none"],"points":[0,0,0],"gave":[],"got":[],"pending":[-2],"legal":[]}} <nil>
}
