package notation

import (
	"iter"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// AppendRecord appends a whole record: the header as [AppendHead] writes it,
// with a Start-Position tag unless start is empty, and then one line per action.
// A comment follows its action, as in
//
//	1:pass [Comment "saving the twos"]
func AppendRecord[A interface{ Append([]byte) []byte }](
	dst []byte, game, revision, rules, start string, tags cards.Tags, actions []A, comments cards.Comments,
) []byte {
	if dst == nil {
		dst = make([]byte, 0, 256+12*len(actions)) // enough for a typical record
	}
	dst = appendHead(dst, game, revision, rules, start, tags)
	for i, a := range actions {
		dst = a.Append(dst)
		if len(comments) == 0 || comments[0].Action != i {
			dst = append(dst, '\n')
			continue
		}
		dst = AppendTag(append(dst, ' '), cards.Tag{Name: tagComment, Value: comments[0].Text})
		comments = comments[1:]
	}
	return dst
}

// ReadRecord parses what [AppendRecord] writes. It calls rules, then start if
// there is a start position, then action for each action. The error is a
// *[cards.ParseError].
//
// The header must name game and one of the supported rules revisions. It may
// have tags in any order, extra whitespace and standard tag names in any case.
// The exception is Status: in another case, any value but "finished" is a custom
// tag, because stored records rely on that. An empty Date, Event or Status tag
// is treated as absent.
//
// Actions are separated by whitespace. An action is a word containing a colon
// plus any following words without one.
func ReadRecord[A any](
	text, game string, revisions []string,
	rules func(string) (seats, maxActions int, err error), start func(string) error, action func(string) (A, error),
) (tags cards.Tags, actions []A, comments cards.Comments, err error) {
	return ReadRecordWithRevision(text, game, revisions, func(value string) (seats, maxActions int, _ string, err error) {
		if rules != nil {
			seats, maxActions, err = rules(value)
		}
		return seats, maxActions, anyRevision, err
	}, start, action)
}

// ReadRecordWithRevision is like [ReadRecord] for a game whose rules determine
// the revision. The header must name the revision that rules returns, unless
// that is empty.
func ReadRecordWithRevision[A any](
	text, game string, revisions []string,
	rules func(string) (seats, maxActions int, revision string, err error), start func(string) error, action func(string) (A, error),
) (tags cards.Tags, actions []A, comments cards.Comments, err error) {
	maxActions := 0
	tags, rest, err := readHead(text, game, revisions, func(value string) (seats int, revision string, err error) {
		if rules != nil {
			seats, maxActions, revision, err = rules(value)
		}
		return seats, revision, err
	}, start)
	if err != nil {
		return cards.Tags{}, nil, nil, err
	}
	size := 0
	actions, err = readActions(rest, maxActions, action, func(c cards.Comment) error {
		if c.Text == "" {
			return nil
		}
		size += len(c.Text)
		if size > cards.MaxTextBytes {
			return newParseError(0, cards.CodeRange, tooLarge)
		}
		comments = append(comments, c)
		return comments[max(len(comments)-2, 0):].Validate(c.Action + 1) // the earlier ones have been checked
	})
	if err != nil {
		return cards.Tags{}, nil, nil, ShiftOffset(err, len(text)-len(rest))
	}
	return tags, actions, comments, nil
}

// ReadActions parses a record's actions, as [ReadRecord] does; most is the
// maximum number allowed. The error is a *[cards.ParseError].
//
// Deprecated: ReadActions rejects comments. Use [ReadRecord].
func ReadActions[A any](text string, most int, parse func(string) (A, error)) (list []A, err error) {
	return readActions(text, most, parse, nil)
}

// readActions is ReadActions with a callback for comments. If it is nil, a comment is an error.
func readActions[A any](text string, maxActions int, parse func(string) (A, error), comment func(cards.Comment) error) (list []A, err error) {
	maxActions = max(maxActions, 0)
	list = slices.Grow(list, min(maxActions, strings.Count(text, ":")))
	for at, action := range actionsIn(text) {
		switch {
		case comment != nil && isComment(text, at):
			tag, _, err := cutTag(text[at:], 0)
			if err == nil {
				err = comment(cards.Comment{Action: len(list) - 1, Text: tag.Value})
			}
			if err != nil {
				return nil, ShiftOffset(err, at)
			}
			continue
		case action[0] == '[':
			return nil, newParseError(at, cards.CodeSyntax, "tags must come before the actions")
		case len(list) == maxActions:
			return nil, TooMany(at, maxActions)
		}
		a, err := parse(action)
		if err != nil {
			return nil, ShiftOffset(err, at)
		}
		list = append(list, a)
	}
	return list, nil
}

// PlaceOf returns the byte offset of an action in record, counting actions from
// 1, or len(record) if there are fewer. It splits actions as [ReadRecord]
// does.
func PlaceOf(record string, action int) int {
	h, _ := cutHead(record)
	for at := range actionsIn(record[h.end:]) {
		if isComment(record, h.end+at) {
			continue
		}
		action--
		if action < 1 {
			return h.end + at
		}
	}
	return len(record)
}

// actionsIn yields the actions and comments of a text, each with its offset.
func actionsIn(text string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		at := plain.Skip(text, 0)
		for end := plain.Word(text, at); at < len(text); {
			comment := isComment(text, at)
			if comment {
				var err error
				if _, end, err = cutTag(text, at); err != nil {
					end = len(text)
				}
			}
			next := plain.Skip(text, end)
			word := plain.Word(text, next)
			for !comment && continuesAction(text[next:word]) {
				end, next = word, plain.Skip(text, word)
				word = plain.Word(text, next)
			}
			if !yield(at, text[at:end]) {
				return
			}
			at, end = next, word
		}
	}
}

// isComment reports whether a Comment tag begins at an offset.
func isComment(text string, at int) bool {
	if text[at] != '[' {
		return false
	}
	name := plain.Skip(text, at+1)
	end := min(name+len(tagComment), len(text))
	return strings.EqualFold(text[name:end], tagComment) && quotation(text, plain.Skip(text, end)) > 0
}

// continuesAction reports whether a word is part of the action before it: it has no colon, and does not begin a tag or
// a comment.
func continuesAction(word string) bool {
	return word != "" && strings.IndexByte("[/"+commentStarts, word[0]) < 0 && strings.IndexByte(word, ':') < 0
}

// ReadAction parses seat:kind=what or seat:kind, where kind names a value in
// [first, last], and returns the argument what unparsed. Whitespace is allowed
// after the colon and around the equals sign. The error is a
// *[cards.ParseError].
func ReadAction[K Named](text string, first, last K) (seat cards.Seat, kind K, what string, err error) {
	const form = "an action is written as seat:kind=what"
	digits, _, ok := strings.Cut(text, ":")
	switch {
	case !ok && isNumber(text):
		return 0, 0, "", newParseError(len(text), cards.CodeEnd, form)
	case !ok:
		return 0, 0, "", newParseError(0, cards.CodeSyntax, form)
	}
	if seat, err = cards.ParseSeat(digits); err != nil {
		return 0, 0, "", err
	}
	at := plain.Skip(text, len(digits)+1)
	end := at
	for end < len(text) && text[end] > ' ' && text[end] != '=' && plain.Skip(text, end) == end {
		end++
	}
	if kind, err = ReadName(text[at:end], first, last); err != nil {
		return 0, 0, "", ShiftOffset(err, at)
	}
	end = plain.Skip(text, end)
	if end == len(text) {
		return seat, kind, "", nil
	}
	if text[end] != '=' {
		return 0, 0, "", newParseError(end, cards.CodeSyntax, form)
	}
	return seat, kind, text[plain.Skip(text, end+1):], nil
}

// TooMany returns the error for a record with more actions than its rules
// allow; most is the maximum.
func TooMany(offset, most int) error {
	return newParseError(offset, cards.CodeRange, "a match under these rules has at most "+strconv.Itoa(most)+" actions")
}
