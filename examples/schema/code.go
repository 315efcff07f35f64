package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
)

// enumOf returns an Enum of the values' names.
func enumOf[T fmt.Stringer](list ...T) Enum {
	var values Enum
	for _, v := range list {
		values = append(values, Value{Text: v.String()})
	}
	return values
}

// enumFrom lists the names of consecutive values, from first until the name none.
func enumFrom[T interface {
	~uint8
	fmt.Stringer
}](first T, none string) Enum {
	var list Enum
	for k := first; k.String() != none; k++ {
		list = append(list, Value{Text: k.String()})
	}
	return list
}

// reason is a Reason of one of the games.
type reason[C fmt.Stringer] interface {
	error
	Code() string
	Clause() C
}

// reasons returns an Enum of a game's reasons, documented with their messages and clauses.
func reasons[R reason[C], C fmt.Stringer](list []R) Enum {
	var values Enum
	for _, r := range list {
		_, sentence, _ := strings.Cut(r.Error(), ": ")
		doc := strings.ToUpper(sentence[:1]) + sentence[1:]
		if clause := r.Clause().String(); clause != "-" {
			doc += " (" + clause + ")"
		}
		values = append(values, Value{r.Code(), doc + "."})
	}
	return values
}

// reasonClauses lists the distinct clauses that the reasons enforce, in order.
func reasonClauses[R reason[C], C clause](list []R) Enum {
	var found []C
	for _, r := range list {
		if c := r.Clause(); c != 0 && !slices.Contains(found, c) {
			found = append(found, c)
		}
	}
	slices.Sort(found)
	return enumOf(found...)
}

// clause is a Clause of one of the games.
type clause interface {
	~uint8
	fmt.Stringer
}

// describeReasons describes the reasons for rejecting rules and actions. In list, the reasons that apply only to rules
// precede first, and the reasons for actions start there.
func describeReasons[R interface {
	comparable
	reason[C]
}, C clause](list []R, first R) (rulesReason, actionReason *Definition, enforced Enum) {
	at := slices.Index(list, first)
	const order = " If several apply, the first in this list is reported."
	return define("RulesReason", "The stable error code for invalid rules."+order, reasons(list[:at])),
		define("Reason", "The stable error code for a refused action."+order, reasons(list[at:])),
		reasonClauses(list[at:])
}

// parseCodes documents each parse error code.
var parseCodes = Enum{
	{string(cards.CodeSyntax), "A syntax error."},
	{string(cards.CodeEnd), "The input ends too early."},
	{string(cards.CodeTrailing), "Unexpected data after the end."},
	{string(cards.CodeType), "A value of the wrong type, or null where a value is required."},
	{string(cards.CodeMissing), "A required field is missing."},
	{string(cards.CodeMember), "An unknown field. Names are case-sensitive."},
	{string(cards.CodeRepeated), "A duplicate field or tag."},
	{string(cards.CodeUnknown), "No such card, color, kind or option."},
	{string(cards.CodeRange), "A number or length outside its bounds."},
	{string(cards.CodeTwice), "A duplicate card."},
	{string(cards.CodeSeat), "A duplicate seat."},
	{string(cards.CodeOrder), "Valid content that is not in canonical form."},
	{string(cards.CodeVersion), "The wrong game or an unsupported version."},
	{string(cards.CodeState), "An impossible position."},
	{string(cards.CodeEmpty), "The input is empty or only whitespace."},
	{string(cards.CodeUTF8), "Invalid UTF-8, such as Latin-1 text."},
	{string(cards.CodeUTF16), "UTF-16, which Windows calls Unicode."},
	{string(cards.CodeSecond), "A second record follows the first."},
	{string(cards.CodeForm), "The wrong kind of document, such as an action instead of a record."},
}

// parseCode describes a game's parse error codes, without the excluded ones, which its parsers never return.
func parseCode(excluded ...cards.Code) *Definition {
	codes := slices.DeleteFunc(slices.Clone(parseCodes), func(v Value) bool {
		return slices.Contains(excluded, cards.Code(v.Text))
	})
	return define("ParseCode", "The stable code of a parse error.", codes)
}
