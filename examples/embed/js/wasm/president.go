//go:build js && president

package main

import (
	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/embed/internal/fast"
)

func games() []border.Game { return []border.Game{border.President()} }

var fastGames = [2]fast.Game{nil, fast.President()}
