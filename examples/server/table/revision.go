package table

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
)

// revisionToLog returns the revision for the entry that starts a match.
func (o Options) revisionToLog() (string, error) {
	g, err := o.game()
	if err != nil {
		return "", err
	}
	if !revisionDependsOnRules(g) {
		return g.Revision(), nil
	}
	m, err := newMatch(&o)
	if err != nil {
		return "", err
	}
	return oldestRevision(m)
}

// checkRevision returns ErrRules if a logged revision is unknown or contradicts the rules. A v1 server logged none, and
// knew no option of a later revision.
func (o Options) checkRevision(logged string) error {
	g, err := o.game()
	if err != nil {
		return err
	}
	if logged != "" && !slices.Contains(g.Revisions(), logged) {
		return fmt.Errorf("%w: %s %s", ErrRules, o.Game, logged)
	}
	if !revisionDependsOnRules(g) {
		return nil
	}
	want, err := o.revisionToLog()
	if err != nil {
		return err
	}
	if got := cmp.Or(logged, g.Revision()); got != want {
		return fmt.Errorf("%w: %s %s, but the table's rules are those of %s", ErrRules, o.Game, got, want)
	}
	return nil
}

// revisionDependsOnRules reports whether a game has revisions after that of its default rules. Such revisions add options.
func revisionDependsOnRules(g match.Game) bool {
	all := g.Revisions()
	return len(all) > 0 && all[len(all)-1] != g.Revision()
}

// oldestRevision returns the oldest revision that can express the rules of a match, as its record names it. For a game
// whose records name none, it returns that of the default rules.
func oldestRevision(m match.Match) (string, error) {
	record := m.Record()
	if record == nil {
		return m.Game().Revision(), nil
	}
	text, err := record.MarshalJSON()
	if err != nil {
		return "", err
	}
	return cmp.Or(wire.Document(text).String("revision"), m.Game().Revision()), nil
}
