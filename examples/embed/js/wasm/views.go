//go:build js

package main

import (
	"context"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/embed/internal/seed"
	"github.com/cardverse/rules/examples/match"
)

// A client usually passes back a view that it has just received. src/fast.ts remembers the JSON of recent views, and this
// file caches their parsed form. Like package fast, it serves valid requests only.

type look interface {
	match.Look
	SamplePosition(pick func(n int) int) string
	AdvanceView(observations []wire.Value) (match.View, error)
}

// lookMaker is a game that makes a Look from a view without parsing its JSON.
type lookMaker interface {
	LookOf(match.View) match.Look
}

type recentView struct {
	look
	json []byte // the view's canonical JSON, or nil if it has not been encoded
}

var (
	views [16]recentView
	// servedGames lists the games in the same order as fastGames. A build with one game has it in both entries, so that
	// it is found at its index in fastGames.
	servedGames = [2]match.Game{games()[0], games()[len(games())-1]}
)

// The operations of useView. The first three store a view in views[to].
const (
	parseView = iota // the text is a view
	stateView        // from is a shared state, and arg a seat
	advance          // the text is an object with the list "observations"
	sample           // the text is a seed
	choose           // the text is a seed, and to is an index into ai.Levels
)

// useView performs an operation on views[from]. If the operation takes text, arg is its length. useView replaces the text
// with the result and returns the result's length, or 0 if the request is invalid.
//
//go:wasmexport useView
func useView(game, op uint32, arg int32, from, to uint32) uint32 {
	defer func() { _ = recover() }() // the fallback to the JSON API reports the error
	if op == stateView {
		return storeView(game, fastGames[game].View(&shared.states[from], arg), to)
	}
	text, v := shared.Text[:arg], views[from]
	switch op {
	case parseView:
		if l, err := servedGames[game].Look(text); err == nil {
			views[to] = recentView{look: l.(look)}
			return 1
		}
	case advance:
		request := wire.Document(text)
		observations := slices.Collect(request.List("observations"))
		if next, err := v.AdvanceView(observations); err == nil && request.Close() == nil {
			return storeView(game, next, to)
		}
	case sample:
		return uint32(copy(shared.Text[:], v.SamplePosition(seed.ForSample(string(text)))))
	case choose:
		if v.json == nil {
			v.json, _ = v.View().MarshalJSON()
		}
		if len(v.Choices()) == 0 {
			return 0
		}
		if a, err := v.Choose(context.Background(), ai.Levels()[to], seed.ForChoice(string(text), v.json, v.View().Seat())); err == nil {
			text, _ = a.MarshalJSON()
			return uint32(copy(shared.Text[:], text))
		}
	}
	return 0
}

// storeView stores a view, unless it is nil, and writes its JSON.
func storeView(game uint32, view any, to uint32) uint32 {
	v, ok := view.(match.View)
	if !ok {
		return 0
	}
	text, _ := v.MarshalJSON()
	l := servedGames[game].(lookMaker).LookOf(v)
	views[to] = recentView{look: l.(look), json: text}
	return uint32(copy(shared.Text[:], text))
}
