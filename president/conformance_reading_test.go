package president_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
)

// TestConformanceReading compares the parsers' results with reading.json.
func TestConformanceReading(t *testing.T) {
	var list []gametest.Reading
	for _, r := range readings {
		list = append(list, gametest.Reading(r))
	}
	codes := slices.DeleteFunc(slices.Clone(parseCodes), func(code cards.Code) bool {
		return code == cards.CodeOrder || // the parsers accept any order
			code == cards.CodeUTF8 // a JSON vector cannot contain invalid UTF-8
	})
	gametest.Golden(t, conformanceDir+"reading.json", conformance.Readings(t, list, readers, codes), *update)
}

// TestConformanceSpellings checks the spellings that keyboards and chat programs produce.
func TestConformanceSpellings(t *testing.T) {
	var list []gametest.Reading
	for _, r := range []reading{
		{"variation selectors", "P2", "U+FE0F or U+FE0E may follow a suit.", "cards", "text", "A♠\ufe0f3♥\ufe0e 4❤\ufe0f"},
		{"outlined suits", "P2", "They equal the filled ones.", "cards", "text", "3♧4♢5♡6♤"},
		{"full-width cards", "P2", "Full-width characters equal ASCII.", "action", "text", "0:play=３ｃ\u3000１０ＨｑＳ"},
		{"emoji ranks", "P2", "Keycaps are ranks.", "cards", "text", "3\ufe0f\u20e3c4\u20e3d🔟s"},
		{"two spellings of a card", "P2", "It is a duplicate; offsets count bytes.", "cards", "text", "３♣\ufe0f3c"},
		{"two variation selectors", "P2", "A character has at most one.", "cards", "text", "A♠\ufe0f\ufe0f"},
		{"emoji rank without a suit", "P2", "The suit is required.", "cards", "text", "🔟\ufe0f"},
		{"full-width JSON", "P2", "JSON has one spelling.", "action", "json", `{"type":"play","seat":0,"cards":["３ｃ"]}`},
		{"enders with commas", "H4", "Ranks after a comma continue the list.", "rules", "text", "4x1+last,enders=8,2"},
		{"house rule after enders", "H4", "R is a rank, but reenter is not.", "rules", "text", "4x1+last,ENDERS=８, 10 ,r,reenter"},
		{"duplicate ender", "H4", "Each rank is listed once.", "rules", "text", "4x1+last,enders=8,8"},
		{"comma after enders", "H4", "A rank or a house rule must follow.", "rules", "text", "4x1+last,enders=8,"},
		{"rank after another house rule", "H4", "Only enders has a list.", "rules", "text", "4x1+last,enders=8,penalty,2"},
	} {
		list = append(list, gametest.Reading(r))
	}
	gametest.Golden(t, conformanceDir+"extended/reading.json", conformance.Readings(t, list, readers, nil), *update)
}

const (
	recordHead = `{"v":1,"game":"president","revision":"1.1.0","tags":{"players":[],"date":"","event":"","finished":false,` +
		`"extra":[]},"rules":{"players":4,"rounds":1,"revolution":true,"leader":"last"},`
	textHead          = "[Game \"president/1\"]\n[Revision \"1.1.0\"]\n[Rules \"4x1+last\"]\n"
	officialRulesJSON = `{"players":4,"rounds":1,"revolution":true,"leader":"last"`
	initialPosition   = "president/1 4x1+last 0:dealing -/-/-/- - - - - n - - 0/0/0/0 -"
	trickPrefix       = "president/1 3x1+last 1:playing 3c/4d5d/Ac "
)

type reading gametest.Reading

// readings contains valid inputs for every parser, and at least one invalid input for each error code.
var readings = []reading{
	{"a play", "P7", "The cards are a list.", "action", "json", `{"type":"play","seat":2,"cards":["5c","5d"]}`},
	{"cards in any order", "P2", "Cards and members may come in any order; one order is written.", "action",
		"json", `{"cards":["10s","3h","Vc","3c"],"type":"deal","seat":0}`},
	{"a pass", "P8", "A pass has no cards.", "action", "json", `{"type":"pass","seat":1}`},
	{"a return of nothing", "P24", "Whether an action is legal is not the reader's concern.", "action", "json",
		`{"type":"return","seat":14,"cards":[]}`},
	{"a pass with cards", "P8", "A member that does not belong there.", "action", "json",
		`{"type":"pass","seat":1,"cards":["3c"]}`},
	{"a pass with no cards", "P8", "Also an empty list does not belong there.", "action", "json",
		`{"type":"pass","seat":1,"cards":[]}`},
	{"a card twice", "P2", "A deck has each card once.", "action", "json",
		`{"type":"play","seat":0,"cards":["6c","6d","6c"]}`},
	{"a joker", "P2", "There are no jokers.", "action", "json", `{"type":"play","seat":0,"cards":["joker"]}`},
	{"a rank of another language", "P2", "V, D and R, not J, Q and K.", "action", "json",
		`{"type":"play","seat":0,"cards":["Jc"]}`},
	{"a suit in capitals", "P2", "Suits are c, d, h and s.", "action", "json",
		`{"type":"play","seat":0,"cards":["3C"]}`},
	{"a one", "P2", "The ranks are 3 to 10, V, D, R, A, 2.", "action", "json",
		`{"type":"play","seat":0,"cards":["3c","1c"]}`},
	{"a card with a space", "P2", "Text stands exactly so.", "action", "json",
		`{"type":"play","seat":0,"cards":[" 3c"]}`},
	{"cards that are null", "P8", "null stands for what is left out: a pass has no cards.", "action", "json",
		`{"type":"pass","seat":1,"cards":null}`},
	{"a play of null", "P7", "A play has cards, and null is none.", "action", "json", `{"type":"play","seat":1,"cards":null}`},
	{"a card that is null", "P2", "null is no card.", "action", "json",
		`{"type":"play","seat":0,"cards":[null]}`},
	{"cards as one text", "P2", "Cards are a list.", "action", "json", `{"type":"play","seat":0,"cards":"5c5d"}`},
	{"no cards member", "P7", "A play has cards.", "action", "json", `{"type":"play","seat":0}`},
	{"a seat below zero", "P1", "Seats are numbered from 0; chance is no seat of an action.", "action", "json",
		`{"type":"pass","seat":-2}`},
	{"a seat too high", "P1", "The highest seat that an action can hold is 14.", "action", "json",
		`{"type":"pass","seat":15}`},
	{"a seat with an exponent", "P1", "A whole number is one however it is written.", "action", "json",
		`{"type":"pass","seat":10e-1}`},
	{"a seat with a fraction", "P1", "No whole number.", "action", "json", `{"type":"pass","seat":0.1}`},
	{"another type", "", "There are four types of action.", "action", "json", `{"type":"fold","seat":1}`},
	{"a member twice", "", "Readers do not agree on which one counts.", "action", "json",
		`{"type":"pass","seat":1,"type":"pass"}`},
	{"a member in capitals", "", "Members are written exactly so.", "action", "json",
		`{"type":"play","seat":0,"Cards":["3c"]}`},
	{"two documents", "", "One document and nothing after it.", "action", "json", `{"type":"pass","seat":1} 1`},
	{"a document cut off", "", "The end comes too early.", "action", "json",
		`{"type":"play","seat":0,"cards":["3c"`},
	{"not well-formed", "", "Not JSON.", "action", "json", `{'type':"pass","seat":1}`},
	{"no document", "", "Nothing is there.", "action", "json", ``},
	{"a document in UTF-16", "", "Every second byte is zero.", "action", "json", "\x00{\x00}"},
	{"a position for an action", "", "A reader of JSON says what it was given.", "action", "json", initialPosition},

	{"rules", "P1", "All options are told.", "rules", "json",
		`{"players":6,"rounds":1000,"revolution":false,"leader":"seat0"}`},
	{"two players", "P1", "3 to 6.", "rules", "json",
		`{"players":2,"rounds":1,"revolution":true,"leader":"last"}`},
	{"no rounds", "P21", "1 to 1000.", "rules", "json",
		`{"players":4,"rounds":0,"revolution":true,"leader":"last"}`},
	{"an unknown leader", "P5", "last, president or seat0.", "rules", "json",
		`{"players":4,"rounds":1,"revolution":true,"leader":"Last"}`},
	{"revolution as a text", "P16", "true or false.", "rules", "json",
		`{"players":4,"rounds":1,"revolution":"on","leader":"last"}`},
	{"no revolution", "P16", "Every member must be there.", "rules", "json",
		`{"players":4,"rounds":1,"leader":"last"}`},
	{"an option too many", "P16", "There are no jokers.", "rules", "json",
		`{"players":4,"rounds":1,"revolution":true,"leader":"last","jokers":2}`},

	{"house rules", "H1", "Each can be left out.", "rules", "json",
		officialRulesJSON + `,"exchange":"one","penalty":true,"enders":["2","8"],"equal":"skips","reenter":true,"opener":"3c"}`},
	{"house rules that are those of the sheet", "H1", "They may be named, and are not written.", "rules", "json",
		officialRulesJSON + `,"opener":"seat0","reenter":false,"equal":"never","enders":[],"penalty":false,"exchange":"two"}`},
	{"house rules that are null", "H1", "null stands for what is left out.", "rules", "json",
		officialRulesJSON + `,"opener":null,"reenter":null,"equal":null,"enders":null,"penalty":null,"exchange":null}`},
	{"another opener", "H1", "seat0 or 3c.", "rules", "json", officialRulesJSON + `,"opener":"3d"}`},
	{"a rank twice", "H4", "The offset is that of the second.", "rules", "json", officialRulesJSON + `,"enders":["8","2","8"]}`},
	{"ranks as one text", "H4", "Ranks are a list.", "rules", "json", officialRulesJSON + `,"enders":"82"}`},
	{"a penalty that is no truth", "H5", "true or false.", "rules", "json", officialRulesJSON + `,"penalty":1}`},
	{"two faults in house rules", "H6", "They are read in the order in which they are written.", "rules", "json",
		officialRulesJSON + `,"exchange":"three","penalty":1,"equal":"burns"}`},

	{"a record", "", "Rules and actions.", "record", "json", recordHead + `"actions":[{"type":"pass","seat":0}]}`},
	{"a record without tags", "", "Tags that are left out are empty.", "record", "json",
		strings.Replace(recordHead, `"tags":{"players":[],"date":"","event":"","finished":false,"extra":[]},`, `"tags":null,`, 1) + `"actions":[]}`},
	{"a record with 4.0 players", "P1", "A whole number is one however it is written.", "record", "json",
		strings.Replace(recordHead, `"players":4`, `"players":4.0`, 1) + `"actions":[]}`},
	{"two records", "", "The offset is that of the second.", "record", "json",
		recordHead + `"actions":[]}` + recordHead + `"actions":[]}`},
	{"a record with a card twice", "P2", "Offsets count from the start of the document.", "record", "json",
		recordHead + `"actions":[{"type":"play","seat":0,"cards":["3c","3c"]}]}`},
	{"a record of another version", "", "A reader of version 1 reads version 1.", "record", "json",
		strings.Replace(recordHead, `"v":1`, `"v":0`, 1) + `"actions":[]}`},
	{"a rank as a number", "H4", "Ranks are strings.", "rules", "json",
		`{"players":4,"rounds":1,"revolution":true,"leader":"last","enders":[8]}`},
	{"a record of other rules", "", "The revision of the rules is told.", "record", "json",
		strings.Replace(recordHead, `1.1.0`, `1.0.0`, 1) + `"actions":[]}`},
	{"a record with two names", "P1", "As many names as players, or none.", "record", "json",
		strings.Replace(recordHead, `"players":[]`, `"players":["Ann","Bo"]`, 1) + `"actions":[]}`},

	{"a play in text", "P7", "Cards one after the other.", "action", "text", "2:play=5c5d"},
	{"a pass in text", "P8", "No cards.", "action", "text", "1:pass"},
	{"a return of nothing in text", "P24", "- is no cards.", "action", "text", "0:return=-"},
	{"cards out of order in text", "P2", "Cards may come in any order; one order is written.", "action", "text", "2:play=5d5c"},
	{"cards with blanks", "P2", "Blanks between cards and beside the signs mean nothing, ends of lines among them.", "action", "text",
		" 2: play = 5c 5d\t5h\r\n5s\n"},
	{"an action in other letters", "", "Letter case means nothing in text.", "action", "text", "1:PASS"},
	{"ranks of another language", "P2", "J, Q, K and T are V, D, R and 10.", "cards", "text", "JcQdKhTs"},
	{"cards in small letters", "P2", "Where it stands tells the queen from the diamond.", "cards", "text", "vc dd ds 3d rh as"},
	{"suits as signs", "P2", "As screens show them.", "cards", "text", "5♣ 5♦ 5♥ 10♠"},
	{"a record for an action in text", "", "The error names what the text is.", "action", "text", textHead},
	{"two actions for one", "", "One action.", "action", "text", "0:pass 1:pass"},
	{"a card twice in text", "P2", "A deck has each card once.", "action", "text", "2:play=5c5c"},
	{"a pass with cards in text", "P8", "A pass has no cards.", "action", "text", "1:pass=3c"},
	{"a play without cards in text", "P7", "The end comes too early.", "action", "text", "1:play"},
	{"a card without suit in text", "P2", "The end comes too early.", "action", "text", "1:play=10"},
	{"another kind in text", "", "There are four kinds of action.", "action", "text", "1:fold"},
	{"a seat with a sign", "P1", "Plain numbers.", "action", "text", "+1:pass"},
	{"the deck", "P2", "52 cards, by rank from 3 to 2 and by suit c d h s.", "cards", "text",
		strings.Join(cardNames(), "")},
	{"no cards in text", "P2", "- is no cards.", "cards", "text", "-"},
	{"an eleven", "P2", "There is no such rank.", "cards", "text", "11c"},

	{"nothing dealt", "P3", "The start of a match.", "state", "text", initialPosition},
	{"a trick", "P8", "The reader derives who is in the round.", "state", "text",
		trickPrefix + "4c4h4s5c5h5s6c6d6h6s7c7d7h7s8c8d8h/3d3h3s8s9c9d9h9s10c10d10h10sVcVdVh/VsDcDdDhDsRcRdRhRsAdAhAs2c2d2h2s - 0 - n - - 0/0/0 -"},
	{"a card in two hands", "P2", "Each card is in one place.", "state", "text",
		"president/1 3x1+last 1:playing 3c/3c/4c - - 0 - n - - 0/0/0 -"},
	{"a card missing", "P2", "Each card is in one place.", "state", "text",
		"president/1 3x1+last 1:playing 3c/3d/4c - - 0 - n - - 0/0/0 -"},
	{"a state of two players", "P1", "3 to 6.", "state", "text",
		"president/1 2x1+last 0:dealing -/- - - - - n - - 0/0 -"},
	{"a state with a hand too many", "P1", "A hand for each seat.", "state", "text",
		"president/1 3x1+last 0:dealing -/-/-/- - - - - n - - 0/0/0 -"},
	{"a state with a hand too few", "P1", "A hand for each seat.", "state", "text",
		"president/1 3x1+last 0:dealing -/- - - - - n - - 0/0/0 -"},
	{"another order", "P13", "n or r.", "state", "text", strings.Replace(initialPosition, " n ", " x ", 1)},
	{"a seat twice", "P17", "A seat takes one place.", "state", "text",
		strings.Replace(initialPosition, "n - -", "n 11 -", 1)},
	{"a reversed order before the play", "P15", "It is normal when a round begins.", "state", "text",
		strings.Replace(initialPosition, " n ", " r ", 1)},
	{"another phase", "", "dealing, returning, playing, over.", "state", "text",
		strings.Replace(initialPosition, "dealing", "waiting", 1)},
	{"a zero in front", "", "Numbers are plain.", "state", "text",
		strings.Replace(initialPosition, "0:dealing", "00:dealing", 1)},
	{"a state in capitals", "", "Letter case means nothing in text.", "state", "text", strings.ToUpper(initialPosition)},
	{"a state on two lines", "", "Any blanks may stand between two fields, as where a line was wrapped.", "state", "text",
		strings.Replace(strings.Replace(initialPosition, " ", "\r\n", 2), " ", "\u00a0\t", 1) + "\n"},
	{"nothing shown by each seat", "P7", "The same as nothing shown by anybody.", "state", "text",
		strings.Replace(initialPosition, "-/-/-/- -", "-/-/-/- -/-/-/-", 1)},
	{"a turn before the play", "P8", "It would be lost.", "state", "text", strings.Replace(initialPosition, " - - - - n", " - - 0 - n", 1)},
	{"an empty set on the table", "P7", "It would be lost.", "state", "text", strings.Replace(initialPosition, " - - - - n", " - 0=- - - n", 1)},
	{"a state of another game", "", "The error names the game.", "state", "text", "core7/1 RGB -/- -/- -"},
	{"an action for a state", "", "The error names what the text is.", "state", "text", "0:pass"},
	{"twelve fields", "", "Thirteen fields.", "state", "text", strings.TrimSuffix(initialPosition, " -")},
	{"fourteen fields", "", "Thirteen fields.", "state", "text", initialPosition + " -"},
	{"a state of another version", "", "A state names its version.", "state", "text",
		strings.Replace(initialPosition, "/1", "/2", 1)},

	{"a record in text", "", "Tags, an empty line, actions.", "record", "text",
		textHead + "\n0:deal=3c\n1:pass\n"},
	{"a record in text with tags", "", "Names, then date, event, status, then others.", "record", "text",
		textHead + "[Seat0 \"A\"]\n[Seat1 \"B\"]\n[Seat2 \"\"]\n[Seat3 \"D\"]\n[Event \"x\"]\n[Table \"7\"]\n\n"},
	{"two players in text", "P1", "The same code as in JSON.", "record", "text",
		strings.Replace(textHead, "4x1", "2x1", 1) + "\n"},
	{"no rounds in text", "P21", "1 to 1000.", "record", "text", strings.Replace(textHead, "4x1", "4x0", 1) + "\n"},
	{"an unknown leader in text", "P5", "last, president or seat0.", "record", "text",
		strings.Replace(textHead, "last", "unknown", 1) + "\n"},
	{"house rules in text", "H1", "In any order and letter case; one order is written.", "record", "text",
		strings.Replace(textHead, "last", "last,Penalty,enders=T82,equal=skips,opener=3C,reenter,exchange=ONE", 1) + "\n"},
	{"no such house rule", "H1", "There are six.", "record", "text", strings.Replace(textHead, "last", "last,jokers", 1) + "\n"},
	{"a house rule with another value", "H6", "two, one or none.", "record", "text",
		strings.Replace(textHead, "last", "last,exchange=three", 1) + "\n"},
	{"rules of no form", "P1", "players x rounds, + or -, the leader.", "record", "text",
		strings.Replace(textHead, "4x1+last", "4", 1) + "\n"},
	{"rules in text", "H1", "What is written.", "rules", "text", "6x1000-seat0,opener=3c,reenter,equal=answers,enders=810,penalty,exchange=none"},
	{"house rules in any order", "H1", "Letter case means nothing, and ranks are read as those of cards.", "rules", "text",
		"4x1+last,Exchange=ONE,enders=2 k8,PENALTY,equal=Skips"},
	{"house rules with blanks", "H1", "Blanks beside a comma mean nothing.", "rules", "text", "4x1+last, penalty , equal=skips,\treenter"},
	{"a house rule twice, with blanks", "H5", "The offset is that of the second.", "rules", "text", "4x1+last, penalty , penalty"},
	{"house rules of the sheet in text", "H1", "They are not written.", "rules", "text",
		"4x1+last,opener=seat0,equal=never,enders=-,exchange=two"},
	{"an unknown house rule in text", "H1", "There are no jokers; the offset is that of the name.", "rules", "text", "4x1+last,penalty,jokers=2"},
	{"a house rule with a value too many", "H2", "It is in force or not.", "rules", "text", "4x1+last,reenter=true"},
	{"a house rule without its value", "H3", "answers or skips.", "rules", "text", "4x1+last,equal"},
	{"an unknown value in text", "H6", "The offset is that of the value.", "rules", "text", "4x1+last,penalty,exchange=three"},
	{"an unknown rank in text", "H4", "There is no such rank.", "rules", "text", "4x1+last,enders=81"},
	{"a house rule twice", "H5", "The offset is that of the second.", "rules", "text", "4x1+last,penalty,equal=skips,penalty"},
	{"no house rule behind a comma", "H1", "One is expected.", "rules", "text", "4x1+last,"},
	{"a record by house rules", "H5", "They are part of the rules.", "record", "text",
		strings.Replace(textHead, "last", "last,penalty,enders=2", 1) + "\n"},
	{"a state by house rules", "H5", "They are part of the rules.", "state", "text",
		strings.Replace(initialPosition, "last", "last,enders=82,penalty", 1)},
	{"a state with an outdated set", "P17", "Other seats went out after seat 2, so its set cannot be on the table.", "state", "text",
		"president/1 6x1+last 1:playing 4h6c/-/-/-/-/8c 3h9sVhDdRhAs2c/3d4c5c5d7c8sDcDhRs/4d7d8d8h10hVdVs2d2h/" +
			"4s6h6s7s10c10sVcAh2s/3s5s6d7h9dDsRcAd/3c5h9c9h10dRdAc 2=2d 0 5 n 2341 - 0/0/0/0/0/0 -"},
	{"a name too few", "P1", "As many names as players, or none; the offset is that of the first.", "record",
		"text", textHead + "[Seat0 \"A\"]\n\n"},
	{"a name too many", "P1", "As many names as players, or none; the offset is that of the tag.", "record", "text",
		textHead + "[Seat0 \"A\"]\n[Seat1 \"B\"]\n[Seat2 \"C\"]\n[Seat3 \"D\"]\n[Seat4 \"E\"]\n\n"},
	{"a tag twice", "", "Each extra tag once; the offset is that of the second.", "record", "text", textHead + "[A \"1\"]\n[A \"2\"]\n\n"},
	{"no rules", "P1", "The tag Rules is missing; the offset is that of the end of the head.", "record", "text",
		"[Game \"president/1\"]\n[Revision \"1.1.0\"]\n[Date \"2026\"]\n\n0:pass\n"},
	{"tags out of order", "", "Tags may come in any order; one order is written.", "record", "text",
		"[Table \"7\"]\n[Date \"2026\"]\n" + textHead + "\n"},
	{"tags in other letters", "", "Standard tags that are missing, and values that fit them.", "record", "text",
		strings.ToUpper(textHead) + "[status \"Finished\"]\n\n"},
	{"extra tags in small letters", "", "There are names of two players, not of four.", "record", "text",
		textHead + "[seat0 \"A\"]\n[seat1 \"B\"]\n\n"},
	{"the last line is not ended", "", "Blanks at the end mean nothing, nor do none.", "record", "text", textHead + "\n0:pass"},
	{"a record from Windows", "", "Ends of lines of any system, and a byte order mark.", "record", "text",
		"\ufeff" + strings.ReplaceAll(textHead+"\n0:deal=3c\n1:pass\n", "\n", "\r\n")},
	{"actions on one line", "", "An action starts with its seat and a colon.", "record", "text",
		textHead + "0:deal=3c 4c 5c 1:pass 2:play=3d\n3:pass\n"},
	{"a comment", "", "A # does not start a comment.", "record", "text", textHead + "\n0:pass\n# a long wait\n1:pass\n"},
	{"two records in text", "", "One record; the offset is that of the second.", "record", "text",
		textHead + "\n0:pass\n\n" + textHead + "\n0:pass\n"},
	{"no record", "", "Nothing but blanks.", "record", "text", "\n"},
	{"a record in UTF-16", "", "Zeros between the characters.", "record", "text", "[\x00G\x00a\x00m\x00e\x00"},
}

// cardNames returns the notation of every card in the deck.
func cardNames() (list []string) {
	for c := range cards.Deck.All() {
		list = append(list, c.String())
	}
	return list
}
