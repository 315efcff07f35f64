package border

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
)

// Game is a game that a [Border] can offer: [Core7], [President], or one of your own.
type Game = match.Game

// Core7 is CORE7. What its actions are worth is exact: what the seat gains in a match on average (a win counts 1, a
// draw 0, a loss -1) if the other plays like a level. By default that is the level of the bot that sits there.
func Core7() Game { return match.Core7() }

// President is President. What its actions are worth is what Expert expects: points of the round, on average over many
// deals of the cards that the seat does not see. Actions that differ only in suits count as one.
func President() Game { return match.President() }

// game finds a game by its name, which stands in v.
func (b *Border) game(r *request, v wire.Value, name string) Game {
	for _, g := range b.games {
		if g.Name() == name {
			return g
		}
	}
	r.FailAt(v, cards.CodeUnknown, "there is no such game here")
	return nil
}

// newMatch creates a match of g with the options in the request's rules field, if any.
func (r *request) newMatch(g Game, players int) match.Match {
	switch {
	case r.Err() != nil:
		return nil
	case r.Has("rules"):
		return read(r, "rules", func(rules []byte) (match.Match, error) { return g.New(players, rules) })
	}
	m, err := g.New(players, nil)
	r.Join(err)
	return m
}

// start reads the game, its rules and the names of its players, and starts a match.
func (b *Border) start(r *request) match.Match {
	m := r.newMatch(b.game(r, r.Value("game"), r.String("game")), len(slices.Collect(r.List("seats"))))
	if r.Err() != nil || !r.Has("names") {
		return m
	}
	tags := cards.Tags{Players: r.Strings("names", m.Players()+1)}
	if tags.Validate(m.Players()) != nil {
		r.Fail("names", cards.CodeRange, "a name for each seat is expected")
	}
	r.limit("names", tags)
	m.SetTags(tags)
	return m
}

// recorded reads the member record, and resumes its match: a document, or a string with what a file of a record has. A
// fault in a string has the place of the string; its message says where it is in the text.
func (b *Border) recorded(r *request) match.Match {
	text, inText := "", !bytes.HasPrefix(r.Value("record").Raw(), []byte("{"))
	if inText {
		text = r.String("record")
	}
	m := read(r, "record", func(record []byte) (match.Match, error) {
		if inText {
			record = []byte(text)
		}
		m, err := match.Read(record, b.games...)
		var fault *cards.ParseError
		switch {
		case errors.Is(err, match.ErrCut): // it goes on here
			return m, nil
		case inText && errors.As(err, &fault):
			err = &cards.ParseError{Code: fault.Code, Msg: strings.TrimSuffix(fault.In(text).Error(), " ("+string(fault.Code)+")")}
		}
		return m, err
	})
	if r.Err() == nil {
		r.limit("record", m.Tags())
	}
	return m
}

// read reads a member as the engine reads such a document.
func read[T any](r *request, member string, document func([]byte) (T, error)) (value T) {
	v := r.Value(member)
	if r.Err() != nil {
		return value
	}
	value, err := document(v.Raw())
	if errors.Is(err, match.ErrGame) {
		r.Fail(member, cards.CodeUnknown, err.Error())
	}
	r.Join(notation.ShiftOffset(err, v.Offset()))
	return value
}

// limit refuses names that are too long. They stand in a member.
func (r *request) limit(member string, tags cards.Tags) {
	for _, name := range tags.Players {
		if utf8.RuneCountInString(name) > MaxName {
			r.Fail(member, cards.CodeRange, "the name of a player is too long")
		}
	}
}
