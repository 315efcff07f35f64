package match

import (
	"bytes"
	"errors"
	"slices"
	"sort"
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/compact"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/narrate"
)

// Read parses a record of one of the given games, in notation, JSON or the binary form, and returns the match after its
// last action and any termination.
//
// A record may be valid only in part: an action is unparsable or illegal, the termination is impossible, or the record
// is marked finished but ends early. Read then returns the match up to that point together with a *[Fault]. With any
// other error, a *[cards.ParseError] or [ErrGame], the match is nil.
//
// Notation has no end marker, so an unfinished or terminated record that is cut between two actions reads as a shorter
// match. One that is cut inside its last action can end with a move that nobody made: 3:play=3c3h becomes 3:play=3c.
// JSON and the binary form detect every truncation.
func Read(record []byte, games ...Game) (Match, error) {
	if !slices.ContainsFunc(games, func(g Game) bool { return g != nil }) {
		return nil, &gameError{"match: Read needs at least one game, such as match.Core7()"}
	}
	if !isBinary(record) {
		record = bytes.TrimRight(record, "\x1a") // the end-of-file mark of DOS
	}
	name, offered := NameOf(record), ""
	for _, g := range games {
		if g == nil {
			continue
		}
		if g.Name() == name {
			return g.read(record)
		}
		if name == "" { // any game's parser can report the error
			m, err := g.read(record)
			return m, explainWrapping(record, err)
		}
		if offered != "" {
			offered += " or "
		}
		offered += g.Name()
	}
	return nil, &gameError{"a record of " + strconv.Quote(name) + ", but " + offered + " is expected"}
}

// explainWrapping replaces the message of a parse error if the document has a record inside something else.
func explainWrapping(document []byte, err error) error {
	p, ok := err.(*cards.ParseError)
	if !ok || p.Code == cards.CodeUTF8 || p.Code == cards.CodeUTF16 {
		return err
	}
	start := notation.Skip(string(document), 0)
	text, msg := document[start:], ""
	switch before := text[:firstRecord(text)]; {
	case len(before) == 0:
	case string(bytes.TrimSpace(before)) == "[":
		msg = "this is an array of records, not one record: read it with package archive, or take one element"
	case !looksLikeTagOrJSON(before):
		msg = "unexpected text before the record: remove any title, comment or Markdown fence"
	case isJSON(text[len(before):]):
		msg = "the record is inside another JSON value: pass the record alone"
	} // otherwise the first tag is mistyped, as err says
	if msg == "" && isQuotedRecord(text) {
		msg = "this is a JSON string, not a record: decode the string first"
	}
	if msg == "" {
		return err
	}
	return cards.ParseError{Offset: start, Code: p.Code, Msg: msg}.In(string(document))
}

// looksLikeTagOrJSON reports whether text, which must not be empty, starts with [ or { and contains a quotation mark.
func looksLikeTagOrJSON(text []byte) bool {
	return (text[0] == '[' || text[0] == '{') && bytes.IndexByte(text, '"') >= 0
}

// isQuotedRecord reports whether text starts with a JSON string, possibly in an array, and has escaped quotation marks,
// as an encoded record would.
func isQuotedRecord(text []byte) bool {
	value := bytes.TrimLeft(text, "[ \t\r\n")
	return bytes.HasPrefix(value, []byte(`"`)) && bytes.Contains(value, []byte(`\"`))
}

// firstRecord returns the offset of the first Game tag or JSON object with a game field, or 0 if there is none. Package
// archive would be more exact, but would add 20 KB to the WebAssembly engine.
func firstRecord(text []byte) int {
	var objects []int // the offsets of the JSON objects that are still open
	for i := range text {
		switch rest := text[i:]; {
		case bytes.HasPrefix(rest, []byte(`[Game "`)):
			return i
		case len(objects) > 0 && bytes.HasPrefix(rest, []byte(`"game"`)):
			return objects[len(objects)-1]
		case rest[0] == '{':
			objects = append(objects, i)
		case len(objects) > 0 && rest[0] == '}':
			objects = objects[:len(objects)-1]
		}
	}
	return 0
}

// NameOf returns the game named in a record or a JSON view, or "" if there is none.
func NameOf(document []byte) string {
	if name := compact.GameOf(document); name != "" {
		return name
	}
	if isJSON(document) {
		return wire.Document(document).String("game")
	}
	return notation.GameOf(string(document))
}

func isBinary(record []byte) bool { return compact.GameOf(record) != "" }

func isJSON(document []byte) bool {
	return bytes.HasPrefix(bytes.TrimLeft(document, " \t\r\n\ufeff"), []byte("{"))
}

// isNotation reports whether an action is in notation, which begins with a seat number, rather than JSON.
func isNotation(action []byte) bool {
	action = bytes.TrimLeft(action, " \t\r\n\ufeff")
	return len(action) > 0 && '0' <= action[0] && action[0] <= '9'
}

// parse reads a record in any of its forms.
func parse[R any, P interface {
	*R
	UnmarshalJSON([]byte) error
	UnmarshalBinary([]byte) error
}](record []byte, parseText func(string) (R, error)) (r R, err error) {
	if isJSON(record) {
		err = P(&r).UnmarshalJSON(record)
		return r, err
	}
	if isBinary(record) {
		err = P(&r).UnmarshalBinary(record)
		return r, err
	}
	r, err = parseText(string(record))
	return r, notation.Locate(err, string(record))
}

// Fault is the error for a record that can be replayed only in part.
type Fault struct {
	Action       int    // 1-based index of the bad action, or of the last action of a truncated record
	Refused      Action // the illegal action, or nil if there is none
	Offset       int    // byte offset of the action in the record; 0 in the binary form
	Line, Column int    // 1-based position of the action; 0 in the binary form
	Err          error  // a rule violation, an impossible termination, a *cards.ParseError, or ErrCut

	game Game
}

// ErrCut is the cause of a [Fault] for a truncated record: it is marked finished, but the match is not over.
var ErrCut = errors.New("the record is truncated: it is marked finished, but the match is not over")

// Error returns the position and the cause on one line.
func (f *Fault) Error() string { return f.Say(narrate.English) }

// Unwrap returns f.Err.
func (f *Fault) Unwrap() error {
	if f == nil {
		return nil
	}
	return f.Err
}

// Say is like Error, but explains a rule violation in the given language.
func (f *Fault) Say(lang narrate.Language) string {
	if f == nil || f.Err == nil {
		return "<nil>"
	}
	cause := f.Err.Error()
	if f.Refused == nil || f.game == nil {
		return cause
	}
	if refusal, ok := f.game.Explain(f.Err, lang); ok {
		cause = refusal.Sentence
		if refusal.Clause != "" {
			cause += " (" + refusal.Clause + ")"
		}
	}
	cause = "action " + strconv.Itoa(f.Action) + ", " + f.Refused.String() + ": " + cause
	if f.Line == 0 {
		return cause
	}
	return "line " + strconv.Itoa(f.Line) + ", column " + strconv.Itoa(f.Column) + ", " + cause
}

func newFault(g Game, record []byte, number int, refused Action, err error) *Fault {
	if isBinary(record) {
		return &Fault{Action: number, Refused: refused, Err: err, game: g}
	}
	position := cards.ParseError{Offset: offsetOf(record, number)}.In(string(record))
	return &Fault{
		Action:  number,
		Refused: refused,
		Offset:  position.Offset,
		Line:    position.Line,
		Column:  position.Column,
		Err:     err,
		game:    g,
	}
}

// newParseFault returns the Fault for an unparsable action in notation, or nil for any other error.
func newParseFault(g Game, record []byte, err error) *Fault {
	var parseErr *cards.ParseError
	if isJSON(record) || isBinary(record) || !errors.As(err, &parseErr) || parseErr.Offset < offsetOf(record, 1) {
		return nil
	}
	at := min(parseErr.Offset, len(record)-1) // an unexpected end belongs to the last action
	// The bad action's number is the count of those that start at or before the error; len(record) is only an upper bound.
	number := sort.Search(len(record), func(n int) bool { return offsetOf(record, n+1) > at })
	fault := newFault(g, record, max(number, 1), nil, err)
	if i := bytes.Index(record[fault.Offset:max(fault.Offset, at+1)], []byte(" [")); i > 0 {
		// The action is complete, and the error is in its comment.
		position := cards.ParseError{Offset: fault.Offset + i + 1}.In(string(record))
		fault.Offset = position.Offset
		fault.Line = position.Line
		fault.Column = position.Column
	}
	return fault
}

// offsetOf returns the byte offset of the action with the given 1-based index.
func offsetOf(record []byte, number int) int {
	if isJSON(record) {
		list := slices.Collect(wire.Document(record).List("actions"))
		if number < 1 || number > len(list) {
			return 0
		}
		return list[number-1].Offset()
	}
	return notation.PlaceOf(string(record), number)
}
