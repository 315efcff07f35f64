// Package dotted is an input for the tests of Uncalled and Constants. The runtime escapes the dot in its import path.
package dotted

import "github.com/cardverse/rules/cards"

// Viewer takes its type and value from another package.
const Viewer = cards.Spectator

// New does nothing.
func New() {}
