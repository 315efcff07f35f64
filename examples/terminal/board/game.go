package board

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/words"
)

// Look holds the views to draw. Eye is the viewer's own. To show all hands, set Open to every seat's view.
type Look struct {
	Eye  match.View
	Open []match.View
	// Below indicates that the viewer's own cards are shown elsewhere, by a Picker or by Game.Hand.
	Below bool
}

// Game draws and narrates one game. The views, observations and actions passed to it must belong to that game.
type Game interface {
	// Draw returns the lines that show the position.
	Draw(l Look, width int) []string
	// Hand draws the viewer's cards without a cursor.
	Hand(v match.View) []string
	// Picker returns a new widget for selecting an action.
	Picker() Picker
	// Hint evaluates each of the player's choices.
	Hint(ctx context.Context, me match.Look) (Hint, error)
	// Say narrates an observation. It returns "" if there is nothing to report.
	Say(o match.Document) string
	// Actor returns the acting seat of an observation, or cards.Nobody.
	Actor(o match.Document) cards.Seat
	// Clause returns the clause that explains an observation, or "" if there is none.
	Clause(o match.Document) string
	// Rules returns a summary of the rules in force.
	Rules(v match.View) []words.Rule
	// Label returns a short description of an action.
	Label(a match.Action) string
	// Parse returns the action for a typed move, such as pass, 5 5, red or lock=R. The action may be illegal.
	Parse(v match.View, text string) (match.Action, error)
	// Round returns the current round number, from 1, or 0 before the first round.
	Round(v match.View) int
}

// Games returns the supported games.
func Games() []match.Game { return []match.Game{match.Core7(), match.President()} }

// New returns the renderer for g.
func New(g match.Game, style *Style) Game {
	if g.Name() == match.Core7().Name() {
		return Core7{style}
	}
	return President{style}
}

// Pending returns the seats that may act, which is public information.
func Pending(v match.View) cards.Seats { return v.(interface{ Pending() cards.Seats }).Pending() }

// Picker is the widget in which a player selects an action.
type Picker interface {
	// Look updates the picker with the player's latest view.
	Look(v match.View)
	// Key handles a key. If the key submits an action, Key returns it and true. The action may be illegal.
	Key(key string) (match.Action, bool)
	// Draw returns the lines of the cards.
	Draw() []string
	// Task returns the prompt.
	Task() string
	// Choice returns the action that Enter would submit, or false if there is none.
	Choice() (match.Action, bool)
	// Keys returns the key bar as alternating keys and descriptions.
	Keys() []string
}

// Style holds the display settings shared by both games.
type Style struct {
	Pen   paint.Pen
	Lang  narrate.Language
	Names []string // player names, by seat
	Kinds []string // by seat: "person", a bot level, or "" if unknown
}

func (s *Style) words() *words.Words { return words.In(s.Lang) }

// count returns a number of cards in words.
func (s *Style) count(n int) string {
	if n == 1 {
		return fmt.Sprintf(s.words().Card1, n)
	}
	return fmt.Sprintf(s.words().CardN, n)
}

// Name returns the name of a player.
func (s *Style) Name(seat cards.Seat) string { return s.Lang.Player(seat, s.Names...) }

// kind returns a seat's kind in parentheses, or "" if it is unknown.
func (s *Style) kind(seat cards.Seat) string {
	if seat < 0 || int(seat) >= len(s.Kinds) || s.Kinds[seat] == "" {
		return ""
	}
	return "(" + s.words().Kinds[s.Kinds[seat]] + ")"
}

// Refusal explains why an action was rejected and names the clause. For a parse error it returns the message and error
// code without the column, which would count a seat prefix that the player did not type.
func (s *Style) Refusal(err error) (sentence, clause string) {
	for _, g := range Games() {
		if r, ok := g.Explain(err, s.Lang); ok {
			return r.Sentence, r.Clause
		}
	}
	var parseErr *cards.ParseError
	if errors.As(err, &parseErr) {
		return parseErr.Msg, string(parseErr.Code)
	}
	return err.Error(), ""
}

// row aligns texts in columns of the given widths.
func (s *Style) row(widths []int, texts ...string) string {
	var line strings.Builder
	for i, text := range texts {
		line.WriteString(s.Pen.Fit(text, widths[i]))
	}
	return line.String()
}
