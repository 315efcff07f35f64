package cards

import (
	"strconv"
	"unicode/utf8"
)

// Comment is a note on one action of a record. It may name hidden cards, so transcripts omit it.
type Comment struct {
	Action int // the index of the action, from 0
	Text   string
}

// Comments lists the comments of a record in the order of their actions, at most one for each.
type Comments []Comment

// Validate checks the comments of a record with the given number of actions: they must be in order, nonempty, valid
// UTF-8 and at most [MaxTextBytes] in total. The error is a *[ParseError] without a meaningful offset.
func (c Comments) Validate(actions int) error {
	next, size := 0, 0
	for _, comment := range c {
		size += len(comment.Text)
		switch {
		case size > MaxTextBytes:
			return tooLarge("comments")
		case comment.Action < 0 || comment.Action >= actions:
			return &ParseError{Code: CodeRange, Msg: "the record has a comment on action " + strconv.Itoa(comment.Action) + " but no such action"}
		case comment.Action < next:
			return &ParseError{Code: CodeRepeated, Msg: "expected at most one comment per action, in the order of the actions"}
		case comment.Text == "" || !utf8.ValidString(comment.Text):
			return &ParseError{Code: CodeSyntax, Msg: "a comment is empty or not valid UTF-8"}
		}
		next = comment.Action + 1
	}
	return nil
}
