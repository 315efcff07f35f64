package border_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/embed/border"
)

// Each invalid request gets the expected error response and leaves the match unchanged.
func TestRefusals(t *testing.T) {
	b := newBorder()
	open := `{"v":1,"type":"open","game":"core7","rules":{"cycle":"red-green-blue"},"seats":["person","easy"],"seed":"1"}`
	opened := string(b.Call(context.Background(), []byte(open)))
	require.Equal(t, `{"v":1,"type":"opened","match":1}`, opened)
	view := `{"v":1,"type":"view","match":1,"seat":0}`
	initialView := b.Call(context.Background(), []byte(view))
	act := func(made, action string) string {
		return `{"v":1,"type":"act","match":1,"seat":0,"made":` + made + `,"action":` + action + `}`
	}
	longName := strings.Repeat("ก", border.MaxName+1)
	longNameRecord := `"[Game \"core7/1\"]\n[Revision \"1.0.0\"]\n[Rules \"RGB\"]\n[Seat0 \"` + longName + `\"]\n[Seat1 \"B\"]\n\n"`
	for _, c := range []struct{ request, want string }{
		{``, `"type":"unreadable","code":"empty"`},
		{`{"v":1,"type":"about","language":null,"match":null}`, `"type":"about"`},
		{`[]`, `"code":"wrong_type"`},
		{`{"v":2,"type":"about"}`, `"code":"wrong_version","offset":5`},
		{`{"type":"about"}`, `"code":"missing_member"`},
		{`{"v":1,"type":"nothing"}`, `"code":"unknown_value","offset":14`},
		{`{"v":1,"type":"about","more":1}`, `"code":"unknown_member","offset":22`},
		{`{"v":1,"type":"about","language":"de"}`, `"code":"unknown_value","offset":33`},
		{`{"v":1,"type":"view","match":2,"seat":0}`, `"type":"failed","code":"no_such_match"`},
		{`{"v":1,"type":"view","match":1,"seat":2}`, `"code":"no_such_seat"`},
		{`{"v":1,"type":"view","match":1,"seat":1}`, `"code":"hidden"`},
		{`{"v":1,"type":"observations","match":1,"seat":1}`, `"code":"hidden"`},
		{`{"v":1,"type":"hint","match":1,"seat":1}`, `"code":"hidden"`},
		{`{"v":1,"type":"hint","match":1,"seat":-1}`, `"code":"nothing_to_do"`},
		{`{"v":1,"type":"view","match":1,"seat":0,"at":1}`, `"code":"out_of_range","offset":45`},
		{`{"v":1,"type":"observations","match":1,"seat":0,"from":1}`, `"code":"out_of_range"`},
		{strings.Replace(open, "person", "expertt", 1), `"code":"unknown_value"`},
		{strings.Replace(open, `"person",`, "", 1), `"code":"out_of_range"`},
		{`{"v":1,"type":"open","game":"president","seats":["easy","easy"]}`, `"reason":"player_count","clause":"P1"`},
		{strings.Replace(open, "core7", "chess", 1), `"code":"unknown_value","offset":28`},
		{`{"v":1,"type":"open","game":"president","rules":{"players":4,"rounds":0,"revolution":true,"leader":"last"},` +
			`"seats":["easy","easy","easy","easy"]}`, `"code":"out_of_range"`},
		{`{"v":1,"type":"replay","record":"[Game \"core7/1\"]\n"}`, `"type":"unreadable"`},
		{`{"v":1,"type":"replay","record":{"game":"core7"}}`, `"type":"unreadable","code":"missing_member"`},
		{`{"v":1,"type":"replay","record":{"v":1,"game":"core7","revision":"1.0.0","tags":{"players":[],"date":"","event":"",` +
			`"finished":false,"extra":[]},"rules":{"cycle":"red-green-blue"},"actions":[{"type":"lock","seat":0,"color":"red"}]}}`,
			`"type":"refused","refusal":{"v":1,"type":"refused","action":{"type":"lock","seat":0,"color":"red"},"reason":"not_all_chosen"`},
		{act("0", `{"type":"lock","seat":0,"color":"red"}`), `"action":{"type":"lock","seat":0,"color":"red"},` +
			`"reason":"not_all_chosen","clause":"C3","message":"both players must choose a hand first","pending":[0,1]},"sentence":"Both`},
		{act("0", `{"type":"lock","seat":1,"color":"red"}`), `"reason":"not_your_seat"`},
		{act("1", `{"type":"lock","seat":0,"color":"red"}`), `"reason":"ahead"`},
		{act("0", `{"type":"lock","seat":0,"color":"pink"}`), `"code":"unknown_value","offset":89`},
		{act("0", `{"type":"lock","seat":0,"color":"pink"}`), `"member":"action.color","line":1,"column":90}`},
		{`{"v":1,"type":"check","view":{"game":"core7"},"action":{}}`, `"type":"unreadable"`},
		{`{"v":1,"type":"check","view":{"v":1},"action":{}}`, `"code":"missing_member","offset":36,"message":"view.game: the field game`},
		{`{"v":1,"type":"replay","record":7}`, `"code":"wrong_type","offset":32`},
		{`{"v":1,"type":"replay","record":""}`, `"offset":32,"message":"record: line 1, column 1: `},
		{strings.Replace(open, `"seed"`, `"names":["`+longName+`","B"],"seed"`, 1), `"code":"out_of_range","offset":105`},
		{`{"v":1,"type":"replay","record":` + longNameRecord + `}`, `"code":"out_of_range","offset":32`},
		{`{"v":1,"type":"resume","record":` + longNameRecord + `,"seats":["easy","easy"]}`, `"code":"out_of_range","offset":32`},
		{`{"v":1,"type":"close","match":1,"now":true}`, `"code":"unknown_member"`},
		{strings.Repeat(" ", border.MaxRequest+1), `"code":"too_large"`},
		{strings.Repeat("[", border.MaxRequest), `"type":"unreadable"`},
	} {
		shown := c.request[:min(len(c.request), 200)]
		require.Contains(t, string(b.Call(context.Background(), []byte(c.request))), c.want, "%s", shown)
		require.Equal(t, string(initialView), string(b.Call(context.Background(), []byte(view))), "%s", shown)
	}
}

type noEntropy struct{}

func (noEntropy) Read([]byte) (int, error) { return 0, errors.New("none") }

// If the entropy source fails, opening a match requires a seed.
func TestEntropy(t *testing.T) {
	b := newBorder()
	b.Entropy = noEntropy{}
	open := object{"type": "open", "game": "core7", "rules": object{"cycle": "red-green-blue"}, "seats": []string{"easy", "easy"}}
	require.Equal(t, "no_entropy", send(t, b, open)["code"])
	open["seed"] = ""
	require.Equal(t, "opened", send(t, b, open)["type"])
}
