package core7_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
)

// TestConformanceReading compares the parsers' results with reading.json.
func TestConformanceReading(t *testing.T) {
	codes := slices.DeleteFunc(slices.Clone(parseCodes), func(code cards.Code) bool {
		return code == cards.CodeTwice || code == cards.CodeSeat || // CORE7 has no unique cards or lists of seats
			code == cards.CodeOrder || // the parsers accept any order
			code == cards.CodeUTF8 // a JSON vector cannot contain invalid UTF-8
	})
	var list []gametest.Reading
	for _, r := range readings {
		list = append(list, gametest.Reading(r))
	}
	gametest.Golden(t, conformanceDir+"reading.json", conformance.Readings(t, list, readers, codes), *update)
}

// TestConformanceSpellings checks the spellings that keyboards and chat programs produce.
func TestConformanceSpellings(t *testing.T) {
	var list []gametest.Reading
	for _, r := range []reading{
		{"full-width hand", "C1", "Full-width letters are colors.", "hand", "text", "ｘＲ\u3000gＢ"},
		{"full-width lock", "C1", "Full-width letters are colors.", "action", "text", "0:lock=ｒ"},
		{"unknown full-width letter", "C1", "Offsets count bytes.", "hand", "text", "ＲＹ"},
		{"two full-width colors", "C4", "A lock has one color.", "action", "text", "0:lock=ＲＧ"},
		{"full-width JSON", "C1", "JSON has one spelling.", "action", "json", `{"type":"lock","seat":0,"color":"ｒｅｄ"}`},
	} {
		list = append(list, gametest.Reading(r))
	}
	gametest.Golden(t, conformanceDir+"extended/reading.json", conformance.Readings(t, list, readers, nil), *update)
}

const (
	recordHead = `{"v":1,"game":"core7","revision":"1.0.0","tags":{"players":[],"date":"","event":"","finished":false,` +
		`"extra":[]},"rules":{"cycle":"red-green-blue"},`
	textHead = "[Game \"core7/1\"]\n[Revision \"1.0.0\"]\n[Rules \"RGB\"]\n"
)

type reading gametest.Reading

// readings contains valid inputs for every parser, and at least one invalid input for each error code.
var readings = []reading{
	{"a choice", "C3", "The hand is a list of seven colors.", "action", "json",
		`{"type":"choose","seat":0,"hand":["red","red","green","green","blue","blue","gray"]}`},
	{"a choice in any order", "C3",
		"Colors of a hand and members of an object may come in any order; one order is written.", "action",
		"json", `{"hand":["gray","blue","red","blue","green","red","green"],"seat":0,"type":"choose"}`},
	{"a choice of two", "C3", "Whether an action is legal is not the reader's concern.", "action", "json",
		`{"type":"choose","seat":14,"hand":["gray","blue"]}`},
	{"a lock with spaces", "", "Spaces between tokens mean nothing.", "action", "json",
		" {\n\t\"type\" : \"lock\", \"seat\" : 1, \"color\" : \"gray\" }\r\n"},
	{"a lock with escapes", "", "Escapes in strings are read.", "action", "json",
		`{"type":"lo\u0063k","seat":0,"color":"\u0072ed"}`},
	{"a fifth color", "C1", "There are four colors; the offset is that of the value.", "action", "json",
		`{"type":"lock","seat":0,"color":"purple"}`},
	{"a letter is no name", "C1", "Letters are for the text form.", "action", "json",
		`{"type":"lock","seat":0,"color":"R"}`},
	{"a fifth color in a hand", "C1", "The offset is that of the color.", "action", "json",
		`{"type":"choose","seat":0,"hand":["red","pink"]}`},
	{"a color that is null", "C1", "A lock has a color, and null is none.", "action", "json", `{"type":"lock","seat":0,"color":null}`},
	{"a hand that is null", "", "null stands for what is left out: a lock has no hand.", "action", "json",
		`{"type":"lock","seat":0,"color":"red","hand":null}`},
	{"a seat below zero", "C1", "Seats are numbered from 0.", "action", "json",
		`{"type":"lock","seat":-1,"color":"red"}`},
	{"a seat too high", "C1",
		"The highest seat that an action can hold is 14; that of CORE7 is for the engine to say.", "action",
		"json", `{"type":"lock","seat":15,"color":"red"}`},
	{"a seat with a point", "C1", "A whole number is one however it is written.", "action", "json",
		`{"type":"lock","seat":1.0,"color":"red"}`},
	{"a seat with an exponent", "C1", "This is 12.", "action", "json", `{"type":"lock","seat":0.120E+2,"color":"red"}`},
	{"a seat of minus zero", "C1", "This is 0.", "action", "json", `{"type":"lock","seat":-0,"color":"red"}`},
	{"a seat and a half", "C1", "No whole number.", "action", "json", `{"type":"lock","seat":1.5,"color":"red"}`},
	{"a seat far too high", "C1", "No number is too long to be compared.", "action", "json",
		`{"type":"lock","seat":1e999999999,"color":"red"}`},
	{"a byte order mark", "", "Some editors put it at the front. It counts in offsets.", "action", "json",
		"\ufeff" + `{"type":"lock","seat":0,"color":"red"}`},
	{"a fault behind a byte order mark", "", "It has three bytes.", "action", "json", "\ufeff" + `{"type":"lock","seat":15,"color":"red"}`},
	{"a seat in quotes", "C1", "A number is no string.", "action", "json",
		`{"type":"lock","seat":"1","color":"red"}`},
	{"another type", "", "There are three types of action.", "action", "json",
		`{"type":"Lock","seat":0,"color":"red"}`},
	{"no seat", "", "Every member must be there; the offset is that of the end of the object.", "action", "json",
		`{"type":"lock","color":"red"}`},
	{"a member too many", "C17", "Nothing but the color can be said of a card; the offset is that of the name.",
		"action", "json", `{"type":"lock","seat":0,"color":"red","rarity":"gold"}`},
	{"a member of another type", "", "A discard has no hand.", "action", "json",
		`{"type":"discard","seat":0,"color":"red","hand":[]}`},
	{"a member in capitals", "", "Members are written exactly so.", "action", "json",
		`{"type":"lock","Seat":0,"color":"red"}`},
	{"a member twice", "", "Readers do not agree on which one counts.", "action", "json",
		`{"type":"lock","seat":0,"seat":1,"color":"red"}`},
	{"two documents", "", "One document and nothing after it.", "action", "json",
		`{"type":"lock","seat":0,"color":"red"}{}`},
	{"a document cut off", "", "The end comes too early.", "action", "json", `{"type":"lock","seat":0,"color":`},
	{"no document", "", "Nothing is there.", "action", "json", ``},
	{"blanks", "", "Nothing is there; the offset is that of the end.", "action", "json", " \r\n"},
	{"a document in UTF-16", "", "Every second byte is zero.", "action", "json", "{\x00}\x00"},
	{"an action in text for one in JSON", "", "A reader of JSON says what it was given.", "action", "json", "0:lock=R"},
	{"a record for an action", "", "A reader says what it was given.", "action", "json", recordHead + `"actions":[]}`},
	{"a comma too many", "", "Not well-formed JSON.", "action", "json", `{"type":"lock","seat":0,"color":"red",}`},
	{"an unknown escape", "", "The offset is that of the first byte with which no document can go on.",
		"action", "json", `{"seat":0,"type":"lo\qck","color":"red"}`},
	{"an escape of no number", "", "Four hexadecimal digits; the offset is that of the first that is none.", "action",
		"json", `{"seat":0,"type":"lo\u00zz","color":"red"}`},
	{"a point without a fraction", "", "A digit could stand there.", "action", "json", `{"seat":1.}`},
	{"a minus without a number", "", "A digit could stand there.", "action", "json", `{"seat":-}`},
	{"a word cut off", "", "An e could stand there.", "action", "json", `{"seat":tru}`},
	{"a list", "", "A document is an object.", "action", "json", `["lock",0,"red"]`},
	{"sixteen of a color", "C3",
		"An action can hold fifteen cards of a color, enough to say that seven are wanted.", "action", "json",
		`{"type":"choose","seat":0,"hand":[` + strings.Repeat(`"red",`, 15) + `"red"]}`},

	{"the default cycle", "C2", "The name of the cycle.", "rules", "json", `{"cycle":"red-green-blue"}`},
	{"the reversed cycle", "C2", "The name of the other cycle.", "rules", "json", `{"cycle":"red-blue-green"}`},
	{"a third cycle", "C2", "There is no third one.", "rules", "json", `{"cycle":"blue-red-green"}`},
	{"no cycle", "C2", "Rules are told in full.", "rules", "json", `{}`},
	{"a cycle that is a number", "C2", "A cycle is a string.", "rules", "json", `{"cycle":0}`},

	{"a record", "", "Rules and actions.", "record", "json",
		recordHead + `"actions":[{"type":"lock","seat":0,"color":"red"}]}`},
	{"a record without actions", "", "An empty list, not a missing one.", "record", "json",
		recordHead + `"actions":[]}`},
	{"a record without tags", "", "Tags that are left out are empty.", "record", "json",
		strings.Replace(recordHead, `"tags":{"players":[],"date":"","event":"","finished":false,"extra":[]},`, ``, 1) + `"actions":[]}`},
	{"a record with a few tags", "", "So is each of them, and null is left out.", "record", "json",
		strings.Replace(recordHead, `"players":[],"date":"","event":""`, `"date":"2026","event":null`, 1) + `"actions":[]}`},
	{"two records", "", "The offset is that of the second.", "record", "json",
		recordHead + `"actions":[]}` + "\n" + recordHead + `"actions":[]}`},
	{"an action for a record", "", "A reader says what it was given.", "record", "json", `{"type":"lock","seat":0,"color":"red"}`},
	{"a record with a bad action", "C1", "Offsets count from the start of the document.", "record", "json",
		recordHead + `"actions":[{"type":"lock","seat":0,"color":"pink"}]}`},
	{"a record of another version", "", "A reader of version 1 reads version 1.", "record", "json",
		strings.Replace(recordHead, `"v":1`, `"v":2`, 1) + `"actions":[]}`},
	{"a record of another game", "", "The game is named.", "record", "json",
		strings.Replace(recordHead, `core7`, `president`, 1) + `"actions":[]}`},
	{"a record of other rules", "", "So is the revision of the rules.", "record", "json",
		strings.Replace(recordHead, `1.0.0`, `1.0`, 1) + `"actions":[]}`},
	{"a record with one name", "C1", "Two names or none.", "record", "json",
		strings.Replace(recordHead, `"players":[]`, `"players":["Ann"]`, 1) + `"actions":[]}`},
	{"a tag twice", "", "Each extra tag once.", "record", "json", strings.Replace(recordHead, `"extra":[]`,
		`"extra":[{"name":"A","value":""},{"name":"A","value":"b"}]`, 1) + `"actions":[]}`},
	{"a reserved tag", "", "An extra tag has a name of its own.", "record", "json",
		strings.Replace(recordHead, `"extra":[]`, `"extra":[{"name":"Date","value":"x"}]`, 1) + `"actions":[]}`},

	{"a choice in text", "C3", "A letter for each card.", "action", "text", "0:choose=RRGGBBX"},
	{"an empty hand in text", "C3", "- is an empty hand.", "action", "text", "1:choose=-"},
	{"a lock in text", "C4", "One letter.", "action", "text", "0:lock=R"},
	{"a discard in text", "C8", "One letter.", "action", "text", "1:discard=X"},
	{"letters out of order", "C3", "Cards may come in any order; one order is written.", "action", "text", "0:choose=RRGGBXB"},
	{"a choice in small letters", "C3", "Letter case means nothing in text.", "action", "text", "0:Choose=rrggbbx"},
	{"a choice with blanks", "C3", "Nor do blanks between cards and beside the signs, ends of lines among them.", "action", "text",
		" 0: choose = RRGG\tBB\r\nX\n"},
	{"a choice with other blanks", "C3", "Those of Unicode are as good.", "action", "text", "0:\u00a0choose\u00a0=\u00a0RRGG\u2009BBX"},
	{"a letter of no color", "C1", "There are four.", "action", "text", "0:lock=Y"},
	{"two letters to lock", "C4", "One card.", "action", "text", "0:lock=RG"},
	{"a seat of two digits", "C1", "Numbers have no zero in front.", "action", "text", "01:lock=R"},
	{"no letter", "C4", "The end comes too early.", "action", "text", "0:lock="},
	{"another kind in text", "", "There are three kinds of action.", "action", "text", "0:pass=R"},
	{"a hand", "C3", "A hand may have any size up to fifteen of a color.", "hand", "text", "RRX"},
	{"an empty hand", "C3", "- is an empty hand.", "hand", "text", "-"},
	{"a hand out of order", "C3", "Cards may come in any order; one order is written.", "hand", "text", "XR"},
	{"a record for an action in text", "", "The error names what the text is.", "action", "text", textHead},
	{"JSON for text", "", "The error names what the text is.", "action", "text", `{"type":"lock","seat":0,"color":"red"}`},
	{"two actions for one", "", "One action.", "action", "text", "0:lock=R 1:lock=R"},

	{"the start", "C3", "Nobody has chosen.", "state", "text", "core7/1 RGB -/- -/- -"},
	{"a state with a lock", "C4", "A locked card stands in the hand, too.", "state", "text",
		"core7/1 RBG RRGGBB/RRGGBB R/- XX"},
	{"a state with a discard due", "C8", "The last round has a loser and no discard.", "state", "text",
		"core7/1 RGB RRGGBX/GGGGBX -/- RG"},
	{"a state with eight cards", "C3", "Hand, played and discarded cards of a seat are seven.", "state", "text",
		"core7/1 RGB RRRGGBBX/RRGGBBX -/- -"},
	{"a state with a card missing", "C3", "Hand, played and discarded cards of a seat are seven.", "state", "text",
		"core7/1 RGB RRGGBB/RRGGBBX -/- XX"},
	{"a state with two locks", "C4", "They would have been revealed.", "state", "text",
		"core7/1 RGB RRGGBBX/RRGGBBX R/G -"},
	{"a state with a lock not held", "C4", "Only a card of the hand is locked.", "state", "text",
		"core7/1 RGB RRGGBBB/RRGGBBX X/- -"},
	{"a state with a discard after a tie", "C9", "A tie has no discard.", "state", "text",
		"core7/1 RGB RRGGBB/RRGGBB -/- XX:R"},
	{"a state with a round after the end", "C10", "Three Round Wins ended the match before the fourth round.",
		"state", "text", "core7/1 RGB XXX/- -/- RG:X,RG:X,RG:X,RG"},
	{"a state with a round too early", "C8", "The first round lacks its discard.", "state", "text",
		"core7/1 RGB RRRRR/GGGGG -/- RG,RG"},
	{"a state with eight rounds", "C6", "A match has at most seven.", "state", "text",
		"core7/1 RGB -/- -/- XX,XX,XX,XX,XX,XX,XX,XX"},
	{"a state of another version", "", "A state names its version.", "state", "text", "core7/2 RGB -/- -/- -"},
	{"a state of a third cycle", "C2", "RGB or RBG.", "state", "text", "core7/1 GRB -/- -/- -"},
	{"a state in small letters", "", "Letter case means nothing in text.", "state", "text", "CORE7/1 rgb r/- -/- rr,gg,bb,xx,rg:r,gg"},
	{"a state on two lines", "", "Any blanks may stand between two fields, as where a line was wrapped.", "state", "text",
		"\ufeffcore7/1  RGB\t-/-\r\n-/-\u00a0-\n"},
	{"a state of another game", "", "The error names the game.", "state", "text", "president/1 RGB -/- -/- -"},
	{"an action for a state", "", "The error names what the text is.", "state", "text", "0:lock=R"},
	{"a state cut off", "", "Five fields.", "state", "text", "core7/1 RGB -/- -/-"},
	{"a state with a sixth field", "", "Five fields.", "state", "text", "core7/1 RGB -/- -/- - -"},
	{"a state of one hand", "C1", "A hand for each of two seats.", "state", "text", "core7/1 RGB RRGGBBX -/- -"},

	{"a record in text", "", "Tags, an empty line, actions.", "record", "text", textHead + "\n0:choose=RRGGBBX\n"},
	{"a record in text without actions", "", "Tags and an empty line.", "record", "text", textHead + "\n"},
	{"a record in text with tags", "", "Names, then date, event, status, then others.", "record", "text",
		textHead + "[Seat0 \"Ann \\\"A\\\"\"]\n[Seat1 \"\"]\n[Date \"2026-11-30\"]\n[Status " +
			"\"finished\"]\n[Table \"7\"]\n\n"},
	{"tags out of order", "", "Tags may come in any order; one order is written.", "record", "text",
		"[Status \"finished\"]\n[Seat1 \"Ben\"]\n[Seat0 \"Ann\"]\n" + textHead + "\n"},
	{"tags in small letters", "", "Standard tags that are missing, and values that fit them.", "record", "text",
		strings.ToLower(textHead) + "[seat0 \"Ann\"]\n[seat1 \"Ben\"]\n[status \"finished\"]\n\n"},
	{"extra tags in small letters", "", "The first does not fit Status, there is a Date, and names are missing for Seat1.", "record", "text",
		textHead + "[Date \"2026\"]\n[status \"Ann gave up\"]\n[date \"today\"]\n[seat0 \"Ann\"]\n\n"},
	{"standard tags that are empty", "", "They are as good as none.", "record", "text",
		textHead + "[Date \"\"]\n[Event \"\"]\n[Status \"\"]\n\n"},
	{"a standard tag and an empty one", "", "An empty one is none, wherever it stands.", "record", "text",
		textHead + "[Date \"\"]\n[Date \"2026\"]\n[Date \"\"]\n\n"},
	{"escapes in a tag", "", "Those of Go, and of JSON, which has a character in two halves.", "record", "text",
		textHead + `[Event "Zo\u00eb \x41\101\U0001f0a1 \ud83c\udca1 \/\t\"\\"]` + "\n\n"},
	{"an unknown escape in a tag", "", "The offset is that of the backslash.", "record", "text", textHead + `[Event "C:\qux"]` + "\n\n"},
	{"quotation marks of a word processor", "", "The value ends at a mark with a bracket behind it.", "record", "text",
		textHead + "[Event “the “big” cup”]\n[Place „\\“here\\”“]\n\n"},
	{"such marks in a value", "", "Between plain marks they are part of the value.", "record", "text",
		textHead + "[Event \"the “big”] cup\"]\n\n"},
	{"a value on two lines", "", "A long line was wrapped where a space was.", "record", "text",
		textHead + "[Event \"a cup with a long\n name\"]\n\n"},
	{"a value without an end", "", "The next line is another tag; the offset is that of the quotation mark.", "record", "text",
		textHead + "[Event \"cup]\n[Place \"here\"]\n\n"},
	{"a tag of no form", "", "Name and quoted value in brackets.", "record", "text", textHead + "[Date 2026]\n\n"},
	{"a tag twice in text", "", "Each extra tag once.", "record", "text", textHead + "[A \"1\"]\n[A \"2\"]\n\n"},
	{"a standard tag twice", "", "Each tag once.", "record", "text", textHead + "[Date \"1\"]\n[Date \"2\"]\n\n"},
	{"a name too few in text", "C1", "As many names as players, or none; the offset is that of the first.", "record", "text",
		textHead + "[Seat0 \"Ann\"]\n\n"},
	{"another status", "", "finished, or no such tag.", "record", "text", textHead + "[Status \"running\"]\n\n"},
	{"a record of another version in text", "", "The tag Game names the version.", "record", "text",
		strings.Replace(textHead, "core7/1", "core7/2", 1) + "\n"},
	{"a record of another game in text", "", "The tag Game names the game.", "record", "text",
		strings.Replace(textHead, "core7", "president", 1) + "\n"},
	{"a record of another game with its tags out of order", "", "It is no second record, wherever the tag stands.", "record", "text",
		"[Date \"2026\"]\n" + strings.Replace(textHead, "core7", "president", 1) + "\n"},
	{"a record of later rules in text", "", "Records of all known revisions are read.", "record", "text",
		strings.Replace(textHead, "1.0.0", "9.0.0", 1) + "\n"},
	{"a record without rules", "C2", "The tag Rules is missing; the offset is that of the end of the head.", "record", "text",
		"[Game \"core7/1\"]\n[Revision \"1.0.0\"]\n[Date \"2026\"]\n\n0:lock=R\n"},
	{"the last line is not ended", "", "Blanks at the end mean nothing, nor do none.", "record", "text", textHead + "\n0:lock=R"},
	{"a record from Windows", "", "Ends of lines of any system, and a byte order mark.", "record", "text",
		"\ufeff" + strings.ReplaceAll(textHead+"\n0:lock=R\n1:lock=G\n", "\n", "\r\n")},
	{"a record with other blanks", "", "Blanks and empty lines between words mean nothing.", "record", "text",
		"\n" + strings.ReplaceAll(textHead, "\"]\n", "\" ] \r\r") + "\t0:lock=R  1:lock=\n\nG\u00a0"},
	{"no empty line", "", "The head ends where there is no tag.", "record", "text", textHead + "0:lock=R\n"},
	{"a tag behind the actions", "", "Tags come first.", "record", "text", textHead + "\n0:lock=R\n[Status \"finished\"]\n"},
	{"a comment", "", "A # does not start a comment.", "record", "text", textHead + "\n0:lock=R\n# second lock\n1:lock=R\n"},
	{"two records in text", "", "One record; the offset is that of the second.", "record", "text",
		textHead + "\n0:lock=R\n\n" + textHead + "\n0:lock=R\n"},
	{"no record", "", "Nothing but blanks.", "record", "text", " \n"},
	{"a record in UTF-16", "", "Zeros between the characters.", "record", "text", "[\x00G\x00a\x00m\x00e\x00"},
	{"a position for a record", "", "The error names what the text is.", "record", "text", "core7/1 RGB -/- -/- -"},
	{"a record in text with a bad action", "C1", "Offsets count from the start of the text.", "record", "text",
		textHead + "\n0:lock=R\n1:lock=Y\n"},
}

// TestConformanceRevisions checks the text and JSON of FewerGrays, and that a record names the revision of its rules.
func TestConformanceRevisions(t *testing.T) {
	text := func(revision, rules string) string {
		return strings.NewReplacer("1.0.0", revision, "RGB", rules).Replace(textHead)
	}
	document := func(revision, options string) string {
		return strings.NewReplacer("1.0.0", revision, `-blue"`, `-blue"`+options).Replace(recordHead) + `"actions":[]}`
	}
	const on, off = `,"fewergrays":true`, `,"fewergrays":false`
	const why = "A record names the oldest revision that can express its rules."
	var list []gametest.Reading
	for _, r := range []reading{
		{"the option in a position", "C15", "It follows the cycle.", "state", "text", "core7/1 RBG,fewergrays -/- -/- -"},
		{"an unknown option", "", "There is one option.", "state", "text", "core7/1 RGB,moregrays -/- -/- -"},
		{"an empty option", "", "A comma needs an option.", "state", "text", "core7/1 RGB, -/- -/- -"},
		{"the option twice", "", "An option appears once.", "state", "text", "core7/1 RGB,fewergrays,fewergrays -/- -/- -"},
		{"the option as a number", "", "It is a boolean.", "rules", "json", `{"cycle":"red-green-blue","fewergrays":1}`},
		{"spaces and capitals", "C15", "They are accepted.", "record", "text", text("1.1.0", "rgb , FewerGrays")},
		{"1.1.0 with the option in text", "C15", why, "record", "text", text("1.1.0", "RGB,fewergrays")},
		{"1.0.0 with the option in text", "", why, "record", "text", text("1.0.0", "RGB,fewergrays")},
		{"1.1.0 without the option in text", "", why, "record", "text", text("1.1.0", "RGB")},
		{"1.1.0 with the option", "C15", why, "record", "json", document("1.1.0", on)},
		{"1.0.0 with the option", "", why, "record", "json", document("1.0.0", on)},
		{"1.1.0 without the option", "", why, "record", "json", document("1.1.0", off)},
		{"the option turned off", "", "It is written only when set.", "record", "json", document("1.0.0", off)},
	} {
		list = append(list, gametest.Reading(r))
	}
	gametest.Golden(t, conformanceDir+"extended/revisions.json", conformance.Readings(t, list, readers, nil), *update)
}
