package border_test

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/goofspiel"
	"github.com/cardverse/rules/examples/house"
)

// object is an arbitrary JSON object.
type object = map[string]any

// send adds the version to a request, sends it and returns the response.
func send(t require.TestingT, b *border.Border, request object) object {
	request["v"] = 1
	text, err := json.Marshal(request)
	require.NoError(t, err)
	return sendText(t, b, string(text))
}

func sendText(t require.TestingT, b *border.Border, request string) object {
	var response object
	text := b.Call(context.Background(), []byte(request))
	require.NoError(t, json.Unmarshal(text, &response), "%s", text)
	require.EqualValues(t, 1, response["v"], "%s", text)
	return response
}

func newBorder() *border.Border {
	b := border.New(border.Core7(), border.President())
	b.Entropy = newEntropy()
	return b
}

// seededEntropy is a reproducible source of random bytes that is safe for concurrent use.
type seededEntropy struct {
	mutex  sync.Mutex
	source *rand.ChaCha8
}

func newEntropy() *seededEntropy { return &seededEntropy{source: rand.NewChaCha8([32]byte{})} }

func (e *seededEntropy) Read(p []byte) (int, error) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	return e.source.Read(p)
}

// drawMatch generates a Border, which may offer a house rule, and an open request with a random game, rules, seats and seed.
func drawMatch(t *rapid.T) (*border.Border, object) {
	b := border.New(border.Core7(), goofspiel.Game(), rapid.SampledFrom([]border.Game{border.President(), house.Game[noTriples]()}).Draw(t, "variant"))
	levels := []string{"person", "random", "easy", "normal", "hard"}
	r := object{"type": "open", "seed": rapid.String().Draw(t, "seed")}
	players := 2
	r["game"] = rapid.SampledFrom([]string{"core7", "president", "goofspiel"}).Draw(t, "game")
	switch r["game"] {
	case "core7":
		r["rules"] = object{"cycle": rapid.SampledFrom([]string{"red-green-blue", "red-blue-green"}).Draw(t, "cycle")}
	case "president":
		players = rapid.IntRange(3, 6).Draw(t, "players")
		r["rules"] = object{
			"players": players, "rounds": rapid.IntRange(1, 3).Draw(t, "rounds"), "revolution": rapid.Bool().Draw(t, "revolution"),
			"leader": rapid.SampledFrom([]string{"last", "president"}).Draw(t, "leader"),
		}
	}
	r["seats"] = rapid.SliceOfN(rapid.SampledFrom(levels), players, players).Draw(t, "seats")
	return b, r
}

// humanSeats returns the human seats of an open request.
func humanSeats(open object) (seats []int) {
	for seat, kind := range open["seats"].([]string) {
		if kind == "person" {
			seats = append(seats, seat)
		}
	}
	return seats
}

// playTurn runs the bots, then plays the legal action chosen by pick for one human. It returns false if the match is over.
func playTurn(t require.TestingT, b *border.Border, match any, humans []int, pick func(n int) int) bool {
	ran := send(t, b, object{"type": "run", "match": match})
	require.Equal(t, "ran", ran["type"], "%v", ran)
	if ran["waits"] == "nobody" {
		return false
	}
	require.Equal(t, "person", ran["waits"])
	for _, seat := range humans {
		view := send(t, b, object{"type": "view", "match": match, "seat": seat})
		legal := view["view"].(object)["legal"].([]any)
		if len(legal) == 0 {
			continue
		}
		action := legal[pick(len(legal))]
		require.Equal(t, "legal", send(t, b, object{"type": "check", "view": view["view"], "action": action})["type"])
		act := object{"type": "act", "match": match, "seat": seat, "made": view["made"], "action": action}
		acted := send(t, b, act)
		require.Equal(t, "acted", acted["type"], "%v", acted)
		require.Equal(t, view["actions"], acted["at"])
		require.Equal(t, view["observed"], acted["observed"])
		require.False(t, acted["repeated"].(bool))
		require.True(t, send(t, b, act)["repeated"].(bool))
		return true
	}
	require.Fail(t, "no human seat has a legal action")
	return false
}

// matchSnapshot returns the record of a match, and the views and observations of the given seats and the spectator.
func matchSnapshot(t require.TestingT, b *border.Border, match any, seats []int) []object {
	list := []object{send(t, b, object{"type": "record", "match": match})}
	for _, seat := range append(seats, -1) {
		list = append(list,
			send(t, b, object{"type": "view", "match": match, "seat": seat}),
			send(t, b, object{"type": "observations", "match": match, "seat": seat, "language": "th"}))
	}
	return list
}

// Any match can be played to the end. Play depends only on the seed and the actions: a resumed match continues identically,
// and hints have no effect.
func TestMatch_DeterministicAndResumable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		b, open := drawMatch(t)
		opened := send(t, b, open)
		require.Equal(t, "opened", opened["type"], "%v", opened)
		match, seats := opened["match"], humanSeats(open)
		var choices []int
		pick := func(n int) int {
			choices = append(choices, rapid.IntRange(0, n-1).Draw(t, "choice"))
			return choices[len(choices)-1]
		}
		turnsBeforeSave := rapid.IntRange(0, 20).Draw(t, "turns before saving")
		for len(choices) < turnsBeforeSave && playTurn(t, b, match, seats, pick) {
		}
		record := send(t, b, object{"type": "record", "match": match})
		resume := object{"type": "resume", "record": record["record"], "seats": open["seats"], "seed": open["seed"]}
		if rapid.Bool().Draw(t, "notation") {
			resume["record"] = record["text"]
		}
		nextChoice := len(choices)
		if open["game"] == "goofspiel" { // Goofspiel has no records, so play the match again from the start
			resume, nextChoice = open, 0
		}
		resumed := send(t, b, resume)["match"]
		for playTurn(t, b, match, seats, pick) {
			if len(seats) > 0 && open["game"] == "president" && len(choices)%16 == 0 {
				hint := send(t, b, object{"type": "hint", "match": match, "seat": seats[0]})
				require.Contains(t, []any{"hint", "failed"}, hint["type"])
			}
		}
		repeatChoice := func(int) int {
			nextChoice++
			return choices[nextChoice-1]
		}
		for playTurn(t, b, resumed, seats, repeatChoice) {
		}
		require.Equal(t, matchSnapshot(t, b, match, seats), matchSnapshot(t, b, resumed, seats))
		if open["game"] != "goofspiel" {
			checkReplayViews(t, b, match, seats, len(open["seats"].([]string)))
		}
	})
}

// A President match with every house rule can be played, observed and resumed through the API.
func TestHouseRules(t *testing.T) {
	b, counts := newBorder(), map[any]int{}
	for _, exchange := range []string{"one", "none"} {
		rules := object{
			"players": 4, "rounds": 3, "revolution": true, "leader": "last", "opener": "3c", "reenter": true, "equal": "skips",
			"enders": []any{"8"}, "penalty": true, "exchange": exchange,
		}
		seats := []string{"person", "easy", "person", "hard"}
		opened := send(t, b, object{"type": "open", "game": "president", "rules": rules, "seats": seats, "seed": "7"})
		require.Equal(t, "opened", opened["type"], "%v", opened)
		match, humans := opened["match"], []int{0, 2}
		for playTurn(t, b, match, humans, func(int) int { return 0 }) { // lowest first, so the highest cards are played last
			view := send(t, b, object{"type": "view", "match": match, "seat": -1})["view"].(object)
			if view["worst"] != nil {
				counts["worst"]++
			}
		}
		for _, observation := range send(t, b, object{"type": "observations", "match": match, "seat": 0})["observations"].([]any) {
			observation := observation.(object)
			counts[observation["type"]]++
			if observation["type"] == "trick_ended" && observation["cards"] != nil {
				counts["ender"]++
			}
		}
		record := send(t, b, object{"type": "record", "match": match})
		require.Contains(t, record["text"], "4x3+last,opener=3c,reenter,equal=skips,enders=8,penalty,exchange="+exchange)
		resumed := send(t, b, object{"type": "resume", "record": record["text"], "seats": seats, "seed": "7"})["match"]
		require.Equal(t, matchSnapshot(t, b, match, humans), matchSnapshot(t, b, resumed, humans))
	}
	require.Equal(t, 2, counts["gave"], "one card is given in two of the three rounds")
	for _, kind := range []string{"skipped", "worst", "ender", "ended"} {
		require.NotZero(t, counts[kind], kind)
	}
	invalidRules := object{"players": 4, "rounds": 3, "revolution": true, "leader": "last", "equal": "burns"}
	response := send(t, b, object{"type": "open", "game": "president", "rules": invalidRules, "seats": []string{"random"}, "seed": ""})
	require.Equal(t, []any{"unknown_value", "rules.equal"}, []any{response["code"], response["member"]}, "%v", response)
}

// checkReplayViews checks that a replay of the match's record shows the same views as the live match, at random points.
func checkReplayViews(t *rapid.T, b *border.Border, match any, seats []int, players int) {
	record := send(t, b, object{"type": "record", "match": match})
	replay := send(t, b, object{"type": "replay", "record": record["record"]})["match"]
	actions := len(record["record"].(object)["actions"].([]any))
	require.Equal(t, matchSnapshot(t, b, match, seats), matchSnapshot(t, b, replay, seats))
	for range 5 {
		at := rapid.IntRange(0, actions).Draw(t, "at")
		for seat := -1; seat < players; seat++ { // -1 is a spectator
			view := object{"type": "view", "match": match, "seat": seat, "at": at}
			live := send(t, b, view)
			view["match"] = replay
			if live["type"] == "view" {
				require.Equal(t, live, send(t, b, view))
			} else {
				require.Equal(t, "hidden", live["code"])
				require.Equal(t, "view", send(t, b, view)["type"])
			}
		}
	}
	require.Equal(t, "not_your_seat", send(t, b, object{"type": "act", "match": replay, "seat": 0, "made": 0,
		"action": record["record"].(object)["actions"].([]any)[0]})["refusal"].(object)["reason"])
	require.Equal(t, "nobody", send(t, b, object{"type": "run", "match": replay})["waits"])
}

func TestNew_CopiesGames(t *testing.T) {
	games := []border.Game{border.Core7()}
	b := border.New(games...)
	want := send(t, b, object{"type": "about"})
	games[0] = border.President()
	require.Equal(t, want, send(t, b, object{"type": "about"}))
}
