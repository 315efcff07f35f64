package gametest_test

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards"
)

// loadCases collects the inputs of one game's loading.json. It assembles them from fragments, because the engine's
// encoders refuse to write invalid records.
type loadCases struct {
	game, revision string
	rules          fmt.Stringer
	seats          int
	vectors        []loadVector
}

// fragment is a part of a record in both formats.
type fragment struct {
	text                 string
	field, tag           string // JSON: a field of the record, or of its tags
	actions, annotations []any  // JSON: items of "actions" and "comments"
}

var early = fragment{text: `[Status "early"]`, tag: `"termination":{"cause":"early"}`}

func startAt(position string) fragment {
	return fragment{text: fmt.Sprintf("[Start-Position %q]", position), field: fmt.Sprintf(`"start":%q`, position)}
}

func stop(cause string, seat int) fragment {
	return fragment{text: fmt.Sprintf(`[Status "%s %d"]`, cause, seat), tag: fmt.Sprintf(`"termination":{"cause":%q,"seat":%d}`, cause, seat)}
}

func counters(observed int, made []int) fragment {
	return fragment{
		text: fmt.Sprintf(`[Start-Counters "%d %s"]`, observed, strings.Trim(fmt.Sprint(made), "[]")),
		tag:  fmt.Sprintf(`"prior":{"observed":%d,"made":%s}`, observed, jsonOf(made)),
	}
}

func moves(actions ...any) fragment {
	return fragment{text: strings.TrimSpace(fmt.Sprintln(actions...)), actions: actions}
}

func comment(action int, text string) fragment {
	return fragment{text: fmt.Sprintf("[Comment %q]", text), annotations: []any{map[string]any{"action": action, "text": text}}}
}

func customTag(name, value string) fragment {
	return fragment{text: fmt.Sprintf("[%s %q]", name, value), tag: fmt.Sprintf(`"extra":[{"name":%q,"value":%q}]`, name, value)}
}

func jsonOf(x any) []byte {
	data, _ := json.Marshal(x) // an error leaves a gap, which fails the case
	return data
}

func (c *loadCases) add(want cards.Code, name, why, format, input string) {
	v := loadVector{Name: name + " (" + format + ")", Clauses: []string{}, Why: why, Format: format, Input: input, want: want}
	if strings.Contains(input, "@") {
		v.Fill = cards.MaxTextBytes/4 - 1 // two bytes each, so @@ is four bytes below the limit
	}
	c.vectors = append(c.vectors, v)
}

func (c *loadCases) text(want cards.Code, name, why string, parts ...fragment) {
	head, body := fmt.Sprintf("[Game \"%s/1\"]\n[Revision %q]\n[Rules %q]\n", c.game, c.revision, c.rules), "\n"
	for _, part := range parts {
		if part.actions == nil && part.annotations == nil {
			head += part.text + "\n"
		} else {
			body += part.text + "\n"
		}
	}
	c.add(want, name, why, "text", head+body)
}

func (c *loadCases) json(want cards.Code, name, why string, parts ...fragment) {
	var tags []string
	fields, actions, comments := "", []any{}, []any{}
	for _, part := range parts {
		actions, comments = append(actions, part.actions...), append(comments, part.annotations...)
		if part.tag != "" {
			tags = append(tags, part.tag)
		}
		if part.field != "" {
			fields += "," + part.field
		}
	}
	if len(comments) > 0 {
		fields += fmt.Sprintf(`,"comments":%s`, jsonOf(comments))
	}
	c.add(want, name, why, "json", fmt.Sprintf(`{"v":1,"game":%q,"revision":%q,"tags":{%s},"rules":%s,"actions":%s%s}`,
		c.game, c.revision, strings.Join(tags, ","), jsonOf(c.rules), jsonOf(actions), fields))
}

func (c *loadCases) both(want cards.Code, name, why string, parts ...fragment) {
	c.text(want, name, why, parts...)
	c.json(want, name, why, parts...)
}

func (c *loadCases) startsAt(want cards.Code, name, why, position string, actions ...any) {
	c.both(want, name, why, startAt(position), moves(actions...))
}

// shared adds the cases of both games, given a position with hidden cards, its next two actions and a final position.
func (c *loadCases) shared(position, over string, first, second any) {
	c.starts(position, first, second)
	c.terminations(startAt(position), startAt(over), moves(first))
	c.comments(startAt(position), moves(first), moves(second))
	c.binary(over)
}

func (c *loadCases) starts(position string, first, second any) {
	start, made := startAt(position), []int{3, 4, 5, 6}
	c.startsAt(loads, "start position", "A transcript has only its seat's view of the start.", position, first, second)
	c.startsAt(breaks, "illegal action after the start", "Actions are checked from the start position.", position, first, first)
	c.startsAt(parses, "start in upper case", "The position is written in canonical form.", " "+strings.ToUpper(position))
	c.startsAt(cards.CodeVersion, "start of another game", "The position names its game.", "chess/1 -")
	c.startsAt(cards.CodeEnd, "truncated start", "The last field is missing.", position[:strings.LastIndex(position, " ")])
	c.startsAt(cards.CodeTrailing, "escapes in an invalid start", "The error is at the start of the value.", position+"\t-")
	c.startsAt(cards.CodeForm, "action as start", "It is not a position.", fmt.Sprint(first))
	c.both(cards.CodeRepeated, "two starts", "A record has at most one.", start, start)
	c.text(parses, "empty start", "Empty tags are absent.", startAt(""), fragment{text: `[Start-Counters ""]`})
	c.json(cards.CodeEmpty, "empty start", "Omit the field instead.", startAt(""))
	c.json(cards.CodeType, "object as start", "The start is a string.", fragment{field: `"start":{}`})
	c.json(parses, "null fields", "Null is absent.", fragment{field: `"start":null,"comments":null`, tag: `"termination":null,"prior":null`})
	c.both(parses, "custom Start tag", "Without the suffix it has no special meaning.", customTag("Start", "noon"))

	c.both(loads, "counters", "Sequence numbers continue from them.", start, counters(20, made[:c.seats]), moves(first))
	c.both(parses, "largest counter", "The limit is 2^30.", start, counters(1<<30, made[:c.seats]))
	c.both(cards.CodeRange, "counter too large", "The limit is 2^30.", start, counters(1<<30+1, made[:c.seats]))
	c.both(cards.CodeRange, "negative counter", "Counters start at 0.", start, counters(-1, made[:c.seats]))
	c.both(cards.CodeRange, "too few counters", "Each seat has one.", start, counters(20, made[:c.seats-1]))
	c.both(cards.CodeRange, "too many counters", "Each seat has one.", start, counters(20, made[:c.seats+1]))
}

func (c *loadCases) terminations(start, over, first fragment) {
	finished := fragment{text: `[Status "finished"]`, tag: `"finished":true`}
	noSeat := fragment{text: `[Status "resigned"]`, tag: `"termination":{"cause":"resigned"}`}
	for i, cause := range []string{"resigned", "timeout", "abandoned"} {
		c.both(loads, cause, "The position is unchanged, but the match accepts no action.", start, stop(cause, i%c.seats), first)
	}
	canceled := fragment{text: `[Status "canceled"]`, tag: `"termination":{"cause":"canceled"}`}
	c.both(loads, "canceled", "It names no seat, and the position is unchanged.", start, canceled, first)
	c.both(loads, "cancellation of a new match", "It is allowed before the first action.", canceled)
	c.both(breaks, "cancellation after the end", "A match that is over cannot be terminated.", over, canceled)
	c.text(cards.CodeUnknown, "cancellation with a seat", "It has no seat.", stop("canceled", 0))
	c.json(cards.CodeMember, "cancellation with a seat", "It has no seat.", stop("canceled", 0))
	c.both(loads, "start at the end", "A finished match needs no action.", over, finished)
	c.both(breaks, "resignation after the end", "A match that is over cannot be terminated.", over, stop("resigned", 0))
	c.both(breaks, "early end during play", "The game does not allow it.", start, early, first)
	c.both(breaks, "early end of a new match", "There is no result yet.", early)
	c.both(cards.CodeRange, "termination by an absent seat", "The seat must be in the match.", stop("timeout", c.seats))
	c.both(cards.CodeUnknown, "unknown cause", "There are five causes.", stop("bored", 0))
	c.both(cards.CodeUnknown, "unknown cause without a seat", "The error is the cause, not the missing seat.",
		fragment{text: `[Status "cancelled"]`, tag: `"termination":{"cause":"cancelled"}`})
	c.text(parses, "cause in upper case", "Text ignores case.", stop("RESIGNED", 1))
	c.json(cards.CodeUnknown, "cause in upper case", "JSON is case-sensitive.", stop("RESIGNED", 1))
	c.json(cards.CodeUnknown, "empty cause", "Omit the termination instead.", stop("", 0))
	c.text(cards.CodeUnknown, "resignation without a seat", "The seat is required.", noSeat)
	c.json(cards.CodeMissing, "resignation without a seat", "The seat is required.", noSeat)
	c.text(cards.CodeUnknown, "early end with a seat", "It has no seat.", stop("early", 0))
	c.json(cards.CodeMember, "early end with a seat", "It has no seat.", stop("early", 0))
	c.text(cards.CodeRepeated, "finished and terminated", "They exclude each other.", finished, stop("resigned", 0))
	c.json(cards.CodeState, "finished and terminated", "They exclude each other.", finished, stop("resigned", 0))
	c.both(parses, "custom status tag", "In lower case it is not a termination.", customTag("status", "resigned 1"))
}

func (c *loadCases) comments(start, first, second fragment) {
	raw := func(text string) fragment { return fragment{text: text, annotations: []any{}} }
	c.both(loads, "comments", "The record keeps them and transcripts omit them.",
		start, first, comment(0, "not 0:pass [Game \"x\"] # 100% \\\n"), second, comment(1, "革命 🂡 ３ｃ"))
	c.both(parses, "empty comment", "It is dropped.", first, comment(0, ""))
	c.both(cards.CodeRepeated, "two comments on one action", "An action has at most one.", first, comment(0, "a"), comment(0, "b"))
	c.text(parses, "comment before the actions", "There it is a custom tag.", comment(0, "a"), first)
	c.text(parses, "comment from a word processor", "It is parsed like any tag.", first, raw("[ comment “a\n b” ]"+second.text))
	c.text(cards.CodeEnd, "unterminated comment", "The closing quotation mark is missing.", first, raw(`[Comment "a`))
	c.text(cards.CodeSyntax, "comment with invalid UTF-8", "Escapes must form characters.", first, comment(0, "\xff"))
	c.text(cards.CodeSyntax, "word after a comment", "A comment ends its action.", first, raw(`[Comment "a"] b`))
	c.json(parses, "comments out of order", "They are sorted by action.", first, second, comment(1, "b"), comment(0, "a"))
	c.json(cards.CodeRange, "comment on an absent action", "Indexes start at 0.", first, comment(1, "a"))
	c.json(cards.CodeRange, "comment with a negative index", "Indexes start at 0.", first, comment(-1, "a"))

	c.both(parses, "largest tags and comments", "Each may total 1 MiB.", customTag("Note", "@@"), first, comment(0, "@ab"), second, comment(1, "@cd"))
	c.both(cards.CodeRange, "comments one byte too large", "The limit is on their total.", first, comment(0, "@ab"), second, comment(1, "@cde"))
	c.both(cards.CodeRange, "tags one byte too large", "Custom names count.", customTag("Notes", "@@"))
	c.both(cards.CodeRange, "oversized value", "One value exceeds the limit.", customTag("Note", "@@@"))
	c.text(cards.CodeRange, "oversized header", "The parser stops at the second tag.", customTag("A", "@@"), customTag("B", "@"))
}
