package match

import (
	"slices"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// Revision treats a variant that keeps the revisions of a built-in game like that game. Otherwise a new revision of the
// library would relabel the variant's matches, although their rules are unchanged.
func (g *typedGame[S, V, A, E, O]) Revision() string {
	all := g.Revisions()
	switch {
	case isType[E, core7.Event]() && slices.Equal(all, core7.Revisions()):
		return core7.Revision
	case isType[E, president.Event]() && slices.Equal(all, president.Revisions()):
		return president.Revision
	case len(all) == 0:
		return ""
	}
	return all[len(all)-1]
}

// isType reports whether T and U are the same type.
func isType[T, U any]() bool {
	_, same := any((*T)(nil)).(*U)
	return same
}
