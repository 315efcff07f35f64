//go:build js && core7

package main

import (
	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/embed/internal/fast"
)

func games() []border.Game { return []border.Game{border.Core7()} }

var fastGames = [2]fast.Game{fast.Core7(), nil}
