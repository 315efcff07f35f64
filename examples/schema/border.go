package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// Imported is a definition of a game within the documents of the border.
type Imported struct {
	Game string
	*Definition
}

func (t Imported) schema() *node {
	return &node{Ref: "urn:cardverse:rules:" + t.Game + ":1#/$defs/" + t.Name}
}
func (t Imported) script() string              { return t.Game + "." + t.Name }
func (t Imported) parts() []Type               { return nil }
func (t Imported) places(string, func(string)) {}
func (t Imported) walk(at string, v any, _ func(string)) error {
	return t.Definition.walk(at, v, func(string) {})
}

// Named is a record of which the border takes only names of players up to a length.
type Named struct {
	Imported
	Max int
}

func (t Named) schema() *node {
	n := t.Imported.schema()
	n.Properties.add("tags", &node{Properties: members{{"players", &node{Items: &node{MaxLength: t.Max}}}}})
	return n
}

// Options are rules of which only what is not as usual is told.
type Options struct{ Imported }

// object returns the rules with all members optional.
func (t Options) object() *Object {
	o := *t.Type.(*Object)
	o.Members = slices.Clone(o.Members)
	for i := range o.Members {
		o.Members[i].Optional = true
	}
	return &o
}

func (t Options) schema() *node {
	n := t.object().schema()
	n.of(t.Game)
	return n
}
func (t Options) script() string { return "Partial<" + t.Imported.script() + ">" }
func (t Options) walk(at string, v any, _ func(string)) error {
	return t.object().walk(at, v, func(string) {})
}

// borderParts are what requests and answers have in common.
type borderParts struct {
	of              func(document string) Either // that document of any game
	games           Enum
	options         []*Definition // by game
	level, language *Definition
}

// Border describes the requests that package border takes, and its answers. They hold documents of both games.
func Border() Game {
	p := borderParts{
		of: func(document string) (list Either) {
			for _, g := range Games() {
				d, _ := g.Definition(document)
				list = append(list, Imported{g.Name, d})
			}
			return list
		},
		level: define("Level", "How well a bot plays.", named(ai.Random, "none")),
	}
	for _, g := range Games() {
		p.games = append(p.games, Value{Text: g.Name})
		rules, _ := g.Definition("Rules")
		p.options = append(p.options, define(strings.ToUpper(g.Name[:1])+g.Name[1:]+"Options",
			"Rules of "+g.Title+" for a match to start. What is left out is as usual.", Options{Imported{g.Name, rules}}))
	}
	var languages Enum
	for _, l := range narrate.Languages() {
		languages = append(languages, Value{Text: l.String()})
	}
	p.language = define("Language", "A language of sentences.", languages)
	return Game{
		Name: "border", Title: "The border",
		Doc: "The border to programs in other languages: a program sends a Request and gets an Answer. Package border of " +
			"examples/embed says more.",
		Imports:   Games(),
		Documents: []*Definition{p.requests(), p.answers()},
		Match:     borderMatch,
	}
}

// request describes a request.
func (p borderParts) request(name, kind, doc string, members ...Member) *Definition {
	list := append([]Member{version(), must("type", Const{kind}, "What is asked for.")}, members...)
	return define(name+"Request", doc, closed(append(list,
		may("language", p.language, "The language of sentences in the answer; English if it is left out."))...))
}

// count is a number that nothing in the border exceeds.
var count = Whole{0, 1 << 30}

func (p borderParts) requests() *Definition {
	match := must("match", count, "The number of the match.")
	seat := must("seat", Whole{int(cards.Spectator), int(cards.MaxSeat)}, "Through whose eyes: a seat's, or -1 for a spectator's.")
	at := may("at", count, "After how many actions; now if it is left out.")
	task := may("task", Text{}, "A name for the work, by which it can be stopped.")
	seats := must("seats", List{Of: Either{Const{"person"}, p.level}, Max: president.MaxPlayers}, "Who plays, by seat.")
	seed := may("seed", Text{}, "Any text: deals and bots follow from it. Without one, they are random.")
	var records Either
	for _, r := range p.of("Record") {
		records = append(records, Named{r.(Imported), border.MaxName})
	}
	record := must("record", append(records, Text{}), fmt.Sprintf("The record: a document, or the text of a file that has one in either form. No "+
		"name of a player is longer than %d characters.", border.MaxName))
	rules := p.of("Rules")
	for _, options := range p.options {
		rules = append(rules, options)
	}
	open := p.request("Open", "open", "Start a match.",
		must("game", p.games, "The game."), seats, may("rules", rules, "The options of the match: those that are not as usual are enough."),
		may("names", List{Of: Text{Max: border.MaxName}, Max: president.MaxPlayers}, "The names of the players by seat, for sentences and the record."),
		seed)
	describe := p.request("Rules", "rules", "Get the rules of a game as text for players. No match is needed.",
		must("game", p.games, "The game."),
		may("rules", rules, "The options to describe. Omitted options take their defaults; President defaults to four players."))
	for i, options := range p.options {
		for _, request := range []*Object{open.Type.(*Object), describe.Type.(*Object)} {
			request.Where = append(request.Where, Where{"game", p.games[i].Text, "rules", options})
		}
	}
	return define("Request", "What a program asks of the engine.", oneOf("type",
		p.request("About", "about", "Ask what the engine offers."),
		describe,
		open,
		p.request("Resume", "resume", "Go on with a match from its record.", record, seats, seed),
		p.request("Replay", "replay", "Open a record to look at it through any eyes. Nobody acts there.", record),
		p.request("View", "view", "Ask how a match stands.", match, seat, at),
		p.request("Observations", "observations", "Ask what a seat has observed.", match, seat,
			may("from", count, "The number of the first one that is wanted, from 0; all if it is left out.")),
		p.request("Act", "act", "Carry out an action of a person.", match,
			must("seat", Whole{0, int(cards.MaxSeat)}, "Whose action it is."),
			must("made", count, "How many actions the seat had made when the person decided. A view says it."),
			must("action", p.of("Action"), "The action.")),
		p.request("Run", "run", "Let chance and bots act until a person is to act.", match,
			may("most", Whole{1, 1 << 20}, "The most decisions; no bound if it is left out."), task),
		p.request("Hint", "hint", "Ask what each action of a seat is worth.", match, seat, at,
			may("against", p.level, "For CORE7: how the other plays. Without it, like the bot there, or like easy."), task),
		p.request("Check", "check", "Ask whether a view allows an action.",
			must("view", p.of("View"), "The view."), must("action", p.of("Action"), "The action.")),
		p.request("Record", "record", "Ask for the record of a match, with everything that is hidden.", match),
		p.request("Close", "close", "Forget a match.", match),
		p.request("Stop", "stop", "End work early.", must("task", Text{}, "The name of the work.")),
	))
}

func (p borderParts) answers() *Definition {
	answer := func(name, kind, doc string, members ...Member) *Definition {
		return define(name, doc, open(append([]Member{version(), must("type", Const{kind}, "What it answers.")}, members...)...))
	}
	match := must("match", count, "The number of the match.")
	offer := define("Offer", "A game that can be played.", open(
		must("name", p.games, "The game."), must("revision", Text{}, "The revision of its rules."),
	))
	worth := func(name, doc string) Member { return may(name, Real{}, doc) }
	choice := define("Choice", "An action and what it is worth.", open(
		must("action", p.of("Action"), "The action. In President it stands for all that differ from it in suits only."),
		worth("worth", "President: points of the round, as Expert expects. CORE7: what is gained in a match on average, exactly, "+
			"where a win counts 1 and a loss -1. Left out if the action was not tried."),
		worth("low", "The lower bound of a 95% interval; left out if the worth is exact."),
		worth("high", "The upper bound."),
		worth("chance", "CORE7: how often Expert takes the action, from 0 to 1."),
	))
	ruleText := define("RuleText", "One rule, worded for players and for the options in force.", open(
		must("topic", Text{}, "A stable key, such as follow. The Go package narrate lists the topics; later releases may add more."),
		must("clause", Text{}, "The clauses that state the rule in full, separated by spaces, such as P8 H3."),
		must("text", Text{}, "One or two short sentences, for a help screen or a tip."),
	))
	var failures Enum
	for _, f := range border.Failures() {
		failures = append(failures, Value{string(f), strings.ToUpper(f.Error()[:1]) + f.Error()[1:] + "."})
	}
	rules := define("RulesRefusal", "What rules get that the engine refuses.", open(
		version(), must("type", Const{"refused"}, "It is a refusal."), must("reason", p.of("RulesReason"), "Why."),
		must("clause", Text{Pattern: "^[CP][0-9]+$"}, "The clause behind the reason."),
		must("message", Text{}, "The reason as an English sentence."),
		must("pending", List{Of: count}, "Nobody: there is no match."),
	))
	return define("Answer", "What the engine answers.", oneOf("type",
		answer("About", "about", "What the engine offers.",
			must("games", List{Of: offer, Max: -1}, "The games."),
			must("levels", List{Of: p.level, Max: -1}, "The levels of bots, weakest first."),
			must("languages", List{Of: p.language, Max: -1}, "The languages of sentences."),
			must("max_request", count, "The length of the longest request, in bytes of UTF-8."),
			must("max_matches", count, "How many matches can be open at the same time.")),
		answer("RuleTexts", "rules", "The rules of a game as text for players.",
			must("rules", List{Of: ruleText, Max: -1}, "The rules in reading order. Topics that do not apply are absent.")),
		answer("Opened", "opened", "A match is open.", match),
		answer("Seen", "view", "How a match stands.",
			must("view", p.of("View"), "All that the seat may know."),
			must("at", count, "How many actions led to it."),
			must("actions", count, "How many actions there are by now."),
			must("observed", count, "How many observations led to it."),
			must("made", count, "How many actions the seat had made: needed to act.")),
		answer("Observed", "observations", "What a seat has observed.",
			must("from", count, "The number of the first one."),
			must("observations", List{Of: p.of("Observation"), Max: -1}, "The observations, oldest first."),
			must("sentences", List{Of: Text{}, Max: -1}, "The same in words."),
			must("over", Flag{}, "Nothing more will happen in the match.")),
		answer("Acted", "acted", "The action is carried out.",
			must("at", count, "How many actions there were before it."),
			must("observed", count, "How many observations there were before it."),
			must("repeated", Flag{}, "It had been carried out before; nothing has happened now.")),
		answer("Ran", "ran", "Chance and bots have acted.",
			must("actions", count, "How many actions there were."),
			must("waits", Enum{{"person", "A person is to act."}, {"bots", "Chance or a bot is to act: send run again."},
				{"nobody", "The match is over."}}, "For whom the match waits.")),
		answer("Hint", "hint", "What each action is worth.",
			must("choices", List{Of: choice, Max: -1}, "The actions, the best first."),
			may("against", p.level, "CORE7: how the other is taken to play.")),
		answer("Legal", "legal", "The view allows the action."),
		answer("Written", "record", "The record of a match, with everything that is hidden: the authority's.",
			must("record", p.of("Record"), "The record."), must("text", Text{}, "The same in notation.")),
		answer("Closed", "closed", "The match is forgotten."),
		answer("Stopped", "stopped", "The work will end soon.", must("requests", count, "On how many requests.")),
		answer("Refused", "refused", "The rules or the match forbid it. Nothing has changed.",
			must("refusal", append(append(p.of("Refusal"), p.of("HostRefusal")...), rules), "Why, for programs."),
			must("sentence", Text{}, "Why, for people.")),
		answer("Unreadable", "unreadable", "The request is not as it should be. Nothing has changed.",
			must("code", parseCode(), "What is wrong."),
			must("offset", count, "Where: a number of bytes from the start of the request. For a record in a string, it is that of the string, "+
				"and the message has the line and the column."),
			must("message", Text{}, "What is wrong, in English."),
			may("member", Text{}, "The member at fault; left out if it is none."),
			may("line", count, "The line of the place, from 1; left out if it is not known."),
			may("column", count, "The column of the place in characters, from 1; left out if it is not known.")),
		answer("Failed", "failed", "It cannot be done, for another reason. Nothing has changed.",
			must("code", define("Failure", "Why something failed, for programs.", failures), "Why."),
			must("message", Text{}, "Why, in English.")),
	))
}
