package border

import (
	"bytes"
	"errors"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
)

// Game is a game that a [Border] can offer: [Core7], [President], or one of your own.
type Game = match.Game

// Core7 returns CORE7. Its hints give the exact expected outcome of the match (win 1, draw 0, loss -1) against a bot
// level, by default that of the opposing bot, or Easy against a human.
func Core7() Game { return match.Core7() }

// President returns President. Its hints give Expert's estimate of the points for the round, averaged over many deals
// of the unseen cards. Actions that differ only in suit count as one.
func President() Game { return match.President() }

// game returns the named game, or records a parse error at v.
func (b *Border) game(r *request, v wire.Value, name string) Game {
	known, separator := "", ": expected "
	for _, g := range b.games {
		if g.Name() == name {
			return g
		}
		known += separator + g.Name()
		separator = " or "
	}
	r.FailAt(v, cards.CodeUnknown, "unknown game "+quote(name)+known)
	return nil
}

// newMatch creates a match of g with the options in the request's rules field, if any.
func (r *request) newMatch(g Game, players int) match.Match {
	switch {
	case r.Err() != nil:
		return nil
	case r.Has("rules"):
		return parseField(r, "rules", func(rules []byte) (match.Match, error) { return g.New(players, rules) })
	}
	m, err := g.New(players, nil)
	r.reject("game", err)
	return m
}

// startMatch reads the game, its rules and the names of its players, and starts a match.
func (b *Border) startMatch(r *request) match.Match {
	m := r.newMatch(b.namedGame(r), len(slices.Collect(r.List("seats"))))
	if r.Err() != nil || !r.Has("names") {
		return m
	}
	tags := cards.Tags{Players: r.Strings("names", m.Players()+1)}
	if tags.Validate(m.Players()) != nil {
		r.Fail("names", cards.CodeRange, "expected one name per seat")
	}
	r.checkNameLengths("names", tags)
	m.SetTags(tags)
	return m
}

// resumeRecord resumes the match in the record field, which is a JSON record or a string. A parse error inside a string is
// located at the string, and its message gives the position within it.
func (b *Border) resumeRecord(r *request) match.Match {
	text, isString := "", !bytes.HasPrefix(r.Value("record").Raw(), []byte("{"))
	if isString {
		text = r.String("record")
	}
	m := parseField(r, "record", func(record []byte) (match.Match, error) {
		binary := false
		if data, ok := decodeBinary(text); ok {
			record, binary = data, true
		} else if isString {
			record = []byte(text)
		}
		m, err := match.Read(record, b.games...)
		parseErr, unreadable := errors.AsType[*cards.ParseError](err)
		replayErr, isFault := errors.AsType[*match.Fault](err)
		switch {
		case errors.Is(err, match.ErrCut): // a truncated record can be resumed
			return m, nil
		case !unreadable && isFault && replayErr.Refused == nil: // an impossible termination
			err = &cards.ParseError{Code: cards.CodeState, Msg: err.Error()}
		case !unreadable && isFault: // an action that the rules refused
			err = asIllegal(err)
		case unreadable && binary: // the binary form has no lines
			err = &cards.ParseError{Code: parseErr.Code, Msg: parseErr.Msg}
		case unreadable && isString:
			err = &cards.ParseError{Code: parseErr.Code, Msg: strings.TrimSuffix(parseErr.In(text).Error(), " ("+string(parseErr.Code)+")")}
		}
		return m, err
	})
	if r.Err() == nil {
		r.checkNameLengths("record", m.Tags())
	}
	return m
}

// parseField parses a field with the given function, and makes error offsets relative to the request.
func parseField[T any](r *request, field string, parse func([]byte) (T, error)) (value T) {
	v := r.Value(field)
	if r.Err() != nil {
		return value
	}
	value, err := parse(v.Raw())
	r.reject(field, notation.ShiftOffset(err, v.Offset()))
	return value
}

// reject records a game's error about a field. An error that errorResponse does not know becomes a parse error.
func (r *request) reject(field string, err error) {
	_, located := errors.AsType[*cards.ParseError](err)
	switch {
	case err == nil || located:
	case errors.Is(err, match.ErrGame):
		r.Fail(field, cards.CodeUnknown, strings.TrimPrefix(err.Error(), "match: "))
	case r.border.errorResponse(err, r.lang) == nil:
		r.Fail(field, cards.CodeSyntax, err.Error())
	}
	r.Join(err)
}

// viewpoint parses the seat field as a seat or the spectator. It accepts the seats of any match, but its parse error gives
// the range of m, which may be nil after an earlier parse error.
func (r *request) viewpoint(m match.Match) int {
	lowest, highest := int(cards.Spectator), int(cards.MaxSeat)
	if n, _ := strconv.Atoi(string(r.Value("seat").Raw())); r.Err() == nil && (n < lowest || n > highest) {
		highest = m.Players() - 1
	}
	return r.Int("seat", lowest, highest)
}

// checkNameLengths records a parse error at the given field if a player name exceeds MaxName.
func (r *request) checkNameLengths(field string, tags cards.Tags) {
	for _, name := range tags.Players {
		if utf8.RuneCountInString(name) > MaxName {
			r.Fail(field, cards.CodeRange, "a player name exceeds "+strconv.Itoa(MaxName)+" characters")
		}
	}
}
