//go:build js && !core7 && !president

package main

import (
	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/embed/internal/fast"
)

func games() []border.Game { return []border.Game{border.Core7(), border.President()} }

var fastGames = [2]fast.Game{fast.Core7(), fast.President()}
