package core7_test

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// respond is a remote player: it receives the JSON of its View and returns its action as JSON.
// Call it only when the seat is pending; otherwise it returns an error.
func respond(message []byte) ([]byte, error) {
	var view core7.View
	if err := json.Unmarshal(message, &view); err != nil {
		return nil, err
	}
	bot, err := core7bot.New(ai.Normal, rand.IntN) // an opponent who can predict the bot always wins
	if err != nil {
		return nil, err
	}
	action, err := bot.Choose(context.Background(), view, nil) // or let a human choose from view.AppendLegal(nil)
	if err != nil {
		return nil, err
	}
	return json.Marshal(action)
}

// A Go client decodes the server's JSON and responds with an action. Views, observations, transcripts and IllegalError
// values are all decoded the same way.
func Example_client() {
	response, err := respond([]byte(`{"v":1,"game":"core7","rules":{"cycle":"red-green-blue"},"seat":0,"phase":"locking",
		"hand":["red","red","green","blue","gray","gray"],"counts":[6,5],"chosen":[true,true],"locked":[false,true],
		"wins":[1,0],"rounds":[{"played":["red","green"],"winner":0,"discarded":"blue"}],"pending":[0],
		"legal":[{"type":"lock","seat":0,"color":"red"},{"type":"lock","seat":0,"color":"green"},
		{"type":"lock","seat":0,"color":"blue"},{"type":"lock","seat":0,"color":"gray"}]}`))
	if err != nil {
		log.Fatal(err)
	}
	var action core7.Action // on the server
	if err := json.Unmarshal(response, &action); err != nil {
		log.Fatal(err)
	}
	fmt.Println("seat", action.By(), "sent an action of kind", action.Kind()) // the color is random
	// Output: seat 0 sent an action of kind lock
}

// To send a View with other data, put it in a named field. Embedding it would promote its MarshalJSON method and drop
// the Table field.
func ExampleView_MarshalJSON() {
	match, err := core7.New(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	message, err := json.Marshal(struct {
		Table string     `json:"table"`
		View  core7.View `json:"view"`
	}{"seven", match.View(cards.Spectator)})
	fmt.Println(string(message), err)
	// Output:
	// {"table":"seven","view":{"v":1,"game":"core7","rules":{"cycle":"red-green-blue"},"seat":-1,"phase":"choosing","hand":[],"counts":[0,0],"chosen":[false,false],"locked":[false,false],"wins":[0,0],"rounds":[],"pending":[0,1],"legal":[]}} <nil>
}
