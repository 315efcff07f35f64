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

// Imported refers to a game's definition from the schema of the JSON API.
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

// Named is a record whose player names are limited to Max characters.
type Named struct {
	Imported
	Max int
}

func (t Named) schema() *node {
	n := t.Imported.schema()
	n.Properties.add("tags", &node{Properties: members{{"players", &node{Items: &node{MaxLength: t.Max}}}}})
	return n
}

// Options is a game's rules with every field optional.
type Options struct{ Imported }

// object returns the rules with all fields optional.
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

// borderParts holds the definitions shared by requests and responses.
type borderParts struct {
	of              func(document string) Either // the named document of any game
	games           Enum
	options         []*Definition // by game
	level, language *Definition
}

// Border describes the requests and responses of package border, which embed documents of both games.
func Border() Game {
	p := borderParts{
		of: func(document string) (list Either) {
			for _, g := range Games() {
				d, _ := g.Definition(document)
				list = append(list, Imported{g.Name, d})
			}
			return list
		},
		level: define("Level", "The strength of a bot.", named(ai.Random, "none")),
	}
	for _, g := range Games() {
		p.games = append(p.games, Value{Text: g.Name})
		rules, _ := g.Definition("Rules")
		p.options = append(p.options, define(strings.ToUpper(g.Name[:1])+g.Name[1:]+"Options",
			"Rules of "+g.Title+" for a new match. Omitted options take their defaults.", Options{Imported{g.Name, rules}}))
	}
	var languages Enum
	for _, l := range narrate.Languages() {
		languages = append(languages, Value{Text: l.String()})
	}
	p.language = define("Language", "The language of text for players.", languages)
	return Game{
		Name: "border", Title: "JSON API",
		Doc: "The JSON API behind the language bindings. A client sends a Request and receives a response, Answer. See the" +
			" Go package examples/embed/border.",
		Imports:   Games(),
		Documents: []*Definition{p.requests(), p.answers()},
		Match:     borderMatch,
	}
}

// request describes a request.
func (p borderParts) request(name, kind, doc string, members ...Member) *Definition {
	list := append([]Member{version(), must("type", Const{kind}, "The request type.")}, members...)
	return define(name+"Request", doc, closed(append(list,
		may("language", p.language, "The language of text for players in the response. Defaults to English."))...))
}

// undoTo describes the second shape of the undo request.
func (p borderParts) undoTo(match Member) *Definition {
	d := p.request("UndoTo", "undo", "Keep exactly the first actions, and take back the rest and any termination. The request is atomic, "+
		"so it is safe while bots act. Moves that were chosen earlier become stale.", match,
		must("to", count, "The number of actions to keep. The at of an acted response takes back that move."))
	d.Type.(*Object).Untyped = []string{"actions"} // code written for v1.4 reads it from every undo request
	return d
}

// count is the range of every counter and ID in the JSON API.
var count = Whole{0, 1 << 30}

func (p borderParts) requests() *Definition {
	match := must("match", count, "The match ID.")
	seat := must("seat", Whole{int(cards.Spectator), int(cards.MaxSeat)}, "The viewpoint: a seat, or -1 for a spectator.")
	actor := must("seat", Whole{0, int(cards.MaxSeat)}, "The acting seat.")
	made := must("made", count, "The per-seat sequence number, from the view response on which the player decided.")
	at := may("at", count, "A point in the match, as a number of actions. Defaults to the current state.")
	task := may("task", Text{}, "A name by which a stop request can cancel this request.")
	seats := must("seats", List{Of: Either{Const{"person"}, p.level}, Max: president.MaxPlayers}, "The player in each seat: person for a human, or a bot level.")
	seed := may("seed", Text{}, "Any string. It determines the deals and bot decisions, so a player can replay a win if it is reused. "+
		"Defaults to a random seed.")
	var records Either
	for _, r := range p.of("Record") {
		records = append(records, Named{r.(Imported), border.MaxName})
	}
	record := must("record", append(records, Text{}), fmt.Sprintf("A JSON record, or a string with the contents of a record file in notation or JSON, "+
		"or with the binary form in base64url. Player names are limited to %d characters.", border.MaxName))
	rules := p.of("Rules")
	for _, options := range p.options {
		rules = append(rules, options)
	}
	open := p.request("Open", "open", "Start a match.",
		must("game", p.games, "The game."), seats, may("rules", rules, "The match options. Omitted options take their defaults."),
		may("names", List{Of: Text{Max: border.MaxName}, Max: president.MaxPlayers}, "The names of the players by seat, for sentences and the record."),
		seed)
	describe := p.request("Rules", "rules", "Get the rules of a game as text for players. No match is needed.",
		must("game", p.games, "The game."),
		may("rules", rules, "The options to describe. Omitted options take their defaults; President defaults to four players."))
	create := p.request("Create", "create", "Get the initial state of a match.", must("game", p.games, "The game."),
		may("rules", rules, "The match options. Omitted options take their defaults; President defaults to four players."))
	for i, options := range p.options {
		for _, request := range []*Object{open.Type.(*Object), describe.Type.(*Object), create.Type.(*Object)} {
			request.Where = append(request.Where, Where{"game", p.games[i].Text, "rules", options})
		}
	}
	return define("Request", "A request to the engine.", oneOf("type", append([]*Definition{
		p.request("About", "about", "List the games, bot levels, languages and limits."),
		describe,
		open,
		p.request("Resume", "resume", "Resume a match from its record.", record, seats, seed),
		p.request("Replay", "replay", "Open a record as a read-only match that can be viewed from any seat.", record),
		p.request("View", "view", "Get a seat's view of a match.", match, seat, at),
		p.request("Observations", "observations", "Get a seat's observations.", match, seat,
			may("from", count, "The index of the first observation to return. Defaults to 0."),
			may("undos", count, "The undos of the previous response, or 0 if it had none. After a later undo, the response starts at "+
				"the first observation that was taken back, if that is before from.")),
		p.request("Update", "update", "Get the message that brings a seat's remote client up to date.", match, seat,
			may("cursor", Text{}, "The client's cursor. Defaults to that of a new client."),
			may("view", Flag{}, "Always include the whole view beside the observations, for a client that cannot advance a view.")),
		p.request("Act", "act", "Apply a human player's action. The request is idempotent, so it is safe to retry.", match, actor, made,
			must("action", p.of("Action"), "The action.")),
		p.request("ActText", "act", "Apply a human player's typed move. The request is idempotent, so it is safe to retry.", match, actor, made,
			must("text", Text{}, "The move as the player typed it, such as 5 5 or red. If it is not a move, the sentence of the unreadable "+
				"response is for the player.")),
		p.request("Undo", "undo", "Take back the last actions and any termination. Moves that were chosen earlier become stale. "+
			"The request is not idempotent.", match, must("actions", count, "The number of actions; 0 removes only a termination.")),
		p.undoTo(match),
		p.request("Terminate", "terminate", "Stop a match, as for a resignation. The request is idempotent.", match,
			must("termination", p.of("Termination"), "Why the match stops.")),
		p.request("Run", "run", "Deal and let bots act until only human players can act or the match ends.", match,
			may("most", Whole{1, 1 << 20}, "Stop after this many actions; a deal is always completed. Defaults to no limit."), task),
		p.request("Hint", "hint", "Get the expected value of each legal action of a seat.", match, seat, at,
			may("against", p.level, "CORE7: the opponent's assumed level. Defaults to the opposing bot's level, or easy."), task),
		p.request("Check", "check", "Check whether an action is legal in a view.",
			must("view", p.of("View"), "The view."), must("action", p.of("Action"), "The action.")),
		p.request("Record", "record", "Get the record of a match, including every hidden card.", match,
			may("binary", Flag{}, "Also return the compact binary form.")),
		p.request("Close", "close", "Close a match and free its memory.", match),
		p.request("Stop", "stop", "Cancel running run and hint requests.", must("task", Text{}, "The task name of the requests to cancel.")),
		create,
	}, p.reducerRequests(seat, record, rules)...)...))
}

// answer describes a response.
func answer(name, kind, doc string, members ...Member) *Definition {
	return define(name, doc, open(append([]Member{version(), must("type", Const{kind}, "The response type.")}, members...)...))
}

func (p borderParts) answers() *Definition {
	match := must("match", count, "The match ID.")
	offer := define("Offer", "A game that can be played.", open(
		must("name", p.games, "The game."), must("revision", Text{}, "The revision of its rules."),
	))
	worth := func(name, doc string) Member { return may(name, Real{}, doc) }
	choice := define("Choice", "An action with its expected value.", open(
		must("action", p.of("Action"), "The action. In President it represents all actions that differ only in suit."),
		worth("worth", "The expected value. President: Expert's estimate of the points for the round. CORE7: the exact expected "+
			"match outcome, where a win is 1 and a loss -1. Omitted if the action was not evaluated."),
		worth("low", "The lower bound of a 95% confidence interval, which covers only sampling error; omitted if the value is exact."),
		worth("high", "The upper bound."),
		worth("chance", "CORE7: the probability that Expert takes the action."),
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
	rules := define("RulesRefusal", "The error for invalid rules.", open(
		version(), must("type", Const{"refused"}, "Identifies a refusal."), must("reason", p.of("RulesReason"), "The stable error code."),
		must("clause", Text{Pattern: "^[CP][0-9]+$"}, "The violated clause."),
		must("message", Text{}, "An English message for people. The wording may change."),
		must("pending", List{Of: count}, "Always empty, because there is no match."),
	))
	return define("Answer", "A response from the engine.", oneOf("type", append([]*Definition{
		answer("About", "about", "The engine's games, bot levels, languages and limits.",
			must("games", List{Of: offer, Max: -1}, "The games."),
			must("levels", List{Of: p.level, Max: -1}, "The levels of bots, weakest first."),
			must("languages", List{Of: p.language, Max: -1}, "The supported languages."),
			must("max_request", count, "The maximum size of a request, in bytes of UTF-8."),
			must("max_matches", count, "The maximum number of open matches.")),
		answer("RuleTexts", "rules", "The rules of a game as text for players.",
			must("rules", List{Of: ruleText, Max: -1}, "The rules in reading order. Topics that do not apply are absent.")),
		answer("Opened", "opened", "A match is open.", match),
		answer("Seen", "view", "A seat's view of a match.",
			must("view", p.of("View"), "All that the seat may know."),
			must("at", count, "The number of actions before this view."),
			must("actions", count, "The total number of actions so far."),
			must("observed", count, "The number of observations before this view."),
			must("made", count, "The per-seat sequence number to send with act: the number of actions that the seat had made, "+
				"plus those skipped by an undo."),
			may("termination", p.of("Termination"), "Why the match was stopped, if it was. An earlier view has none."),
			may("sentence", Text{}, "The termination in words.")),
		answer("Observed", "observations", "A seat's observations.",
			must("from", count, "The index of the first observation returned. Those before a start position are not available."),
			must("observations", List{Of: p.of("Observation"), Max: -1}, "The observations, oldest first."),
			must("sentences", List{Of: Text{}, Max: -1}, "One sentence of narration per observation."),
			must("over", Flag{}, "The match is over or is a replay."),
			may("undos", count, "The number of undo requests so far, if any.")),
		answer("Updated", "update", "The message for a seat's remote client.",
			must("update", p.of("Update"), "The message. It contains only what the seat may know."),
			must("up_to_date", Flag{}, "The client has the current view, sequence number and termination, so a long poll can wait.")),
		answer("Undone", "undone", "The actions were taken back.",
			must("actions", count, "The number of actions that remain."), must("observed", count, "The number of observations that remain.")),
		answer("Terminated", "terminated", "The match was stopped.", must("sentence", Text{}, "The termination in words.")),
		answer("Acted", "acted", "The action was applied.",
			must("at", count, "The number of actions before this one."),
			must("observed", count, "The number of observations before this action."),
			must("repeated", Flag{}, "The request was a retry: the action had already been applied, and nothing changed.")),
		answer("Ran", "ran", "The result of a run request.",
			must("actions", count, "The number of actions applied."),
			must("waits", Enum{{"person", "A human player must act."}, {"bots", "A deal or bot action is due; send run again."},
				{"nobody", "The match is over or was terminated."}}, "Who must act next.")),
		answer("Hint", "hint", "The expected value of each action.",
			must("choices", List{Of: choice, Max: -1}, "The actions, best first."),
			may("against", p.level, "CORE7: the opponent level that was assumed.")),
		answer("Legal", "legal", "The action is legal."),
		answer("Written", "record", "The record of a match. It includes every hidden card, so keep it in trusted code.",
			must("record", p.of("Record"), "The record."), must("text", Text{}, "The record in text notation."),
			may("binary", Text{Pattern: "^[A-Za-z0-9_-]+$"}, "The binary form in base64url without padding, if requested.")),
		answer("Closed", "closed", "The match was closed."),
		answer("Stopped", "stopped", "Cancellation was requested.", must("requests", count, "The number of requests being canceled.")),
		answer("Refused", "refused", "The rules or the match forbid the request. Nothing changed.",
			must("refusal", append(append(p.of("Refusal"), p.of("HostRefusal")...), rules), "The machine-readable refusal."),
			must("sentence", Text{}, "An explanation for the player, in the requested language.")),
		answer("Unreadable", "unreadable", "The request could not be parsed. Nothing changed.",
			must("code", parseCode(), "The stable error code."),
			must("offset", count, "The byte offset of the error in the request. For a record passed as a string, this is the offset of the "+
				"string, and the message gives the line and column within it."),
			must("message", Text{}, "An English message for people. The wording may change."),
			may("sentence", Text{}, "For a typed text that is not a move: advice for the player, in the requested language."),
			may("member", Text{}, "The path of the offending field, if any."),
			may("line", count, "The 1-based line of the error, if known."),
			may("column", count, "The 1-based column of the error in characters, if known.")),
		answer("Failed", "failed", "The request failed for another reason. Nothing changed, except for actions that a run had already applied.",
			must("code", define("Failure", "The stable code of a failed request.", failures), "The stable error code."),
			must("message", Text{}, "An English message for people. The wording may change.")),
	}, p.reducerAnswers()...)...))
}
