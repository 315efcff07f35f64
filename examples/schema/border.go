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
func (t Imported) typeScript() string                  { return t.Game + "." + t.Name }
func (t Imported) parts() []Type                       { return nil }
func (t Imported) coveragePoints(string, func(string)) {}
func (t Imported) walk(at string, v any, _ func(string)) error {
	return t.Definition.walk(at, v, func(string) {})
}

// NameLimited is a record whose player names are limited to Max characters.
type NameLimited struct {
	Imported
	Max int
}

func (t NameLimited) schema() *node {
	n := t.Imported.schema()
	n.Properties.add("tags", &node{Properties: properties{{"players", &node{Items: &node{MaxLength: t.Max}}}}})
	return n
}

// Options is a game's rules with every field optional.
type Options struct{ Imported }

// object returns the rules with all fields optional.
func (t Options) object() *Object {
	o := *t.Type.(*Object)
	o.Fields = slices.Clone(o.Fields)
	for i := range o.Fields {
		o.Fields[i].Optional = true
	}
	return &o
}

func (t Options) schema() *node {
	n := t.object().schema()
	n.qualifyRefs(t.Game)
	return n
}
func (t Options) typeScript() string { return "Partial<" + t.Imported.typeScript() + ">" }
func (t Options) walk(at string, v any, _ func(string)) error {
	return t.object().walk(at, v, func(string) {})
}

// borderParts holds the definitions shared by requests and responses.
type borderParts struct {
	anyGame         func(document string) Either // the named document of any game
	games           Enum
	options         []*Definition // by game
	level, language *Definition
}

// Border describes the requests and responses of package border, which embed documents of both games.
func Border() Game {
	p := borderParts{
		anyGame: func(document string) (list Either) {
			for _, g := range Games() {
				d, _ := g.Definition(document)
				list = append(list, Imported{g.Name, d})
			}
			return list
		},
		level: define("Level", "The strength of a bot.", enumFrom(ai.Random, "none")),
	}
	for _, g := range Games() {
		p.games = append(p.games, Value{Text: g.Name})
		rules, _ := g.Definition("Rules")
		p.options = append(p.options, define(strings.ToUpper(g.Name[:1])+g.Name[1:]+"Options",
			"Rules of "+g.Title+" for a new match. Omitted options take their defaults.", Options{Imported{g.Name, rules}}))
	}
	p.language = define("Language", "The language of text for players.", enumOf(narrate.Languages()...))
	return Game{
		Name: "border", Title: "JSON API",
		Doc: "The JSON API behind the language bindings. A client sends a Request and receives a response, Answer. See the" +
			" Go package examples/embed/border.",
		Imports:   Games(),
		Documents: []*Definition{p.requests(), p.responses()},
		Match:     borderMatch,
	}
}

// request describes a request.
func (p borderParts) request(name, kind, doc string, fields ...Field) *Definition {
	list := append([]Field{version(), required("type", Const{kind}, "The request type.")}, fields...)
	return define(name+"Request", doc, closedObject(append(list,
		optional("language", p.language, "The language of text for players in the response. Defaults to English."))...))
}

// undoTo describes the second shape of the undo request.
func (p borderParts) undoTo(match Field) *Definition {
	d := p.request("UndoTo", "undo", "Keep exactly the first actions, and take back the rest and any termination. The request is atomic, "+
		"so it is safe while bots act. Moves that were chosen earlier become stale.", match,
		required("to", counter, "The number of actions to keep. The at of an acted response takes back that move."))
	d.Type.(*Object).Untyped = []string{"actions"} // code written for v1.4 reads it from every undo request
	return d
}

// counter is the range of every counter and ID in the JSON API.
var counter = Integer{0, 1 << 30}

func (p borderParts) requests() *Definition {
	match := required("match", counter, "The match ID.")
	seat := required("seat", Integer{int(cards.Spectator), int(cards.MaxSeat)}, "The viewpoint: a seat, or -1 for a spectator.")
	actor := required("seat", Integer{0, int(cards.MaxSeat)}, "The acting seat.")
	made := required("made", counter, "The per-seat sequence number, from the view response on which the player decided.")
	at := optional("at", counter, "A point in the match, as a number of actions. Defaults to the current state.")
	task := optional("task", Text{}, "A name by which a stop request can cancel this request.")
	seats := required("seats", List{Of: Either{Const{"person"}, p.level}, Max: president.MaxPlayers}, "The player in each seat: person for a human, or a bot level.")
	seed := optional("seed", Text{}, "Any string. It determines the deals and bot decisions, so a player can replay a win if it is reused. "+
		"Defaults to a random seed.")
	var records Either
	for _, r := range p.anyGame("Record") {
		records = append(records, NameLimited{r.(Imported), border.MaxName})
	}
	record := required("record", append(records, Text{}), fmt.Sprintf("A JSON record, or a string with the contents of a record file in notation or JSON, "+
		"or with the binary form in base64url. Player names are limited to %d characters.", border.MaxName))
	rules := p.anyGame("Rules")
	for _, options := range p.options {
		rules = append(rules, options)
	}
	open := p.request("Open", "open", "Start a match.",
		required("game", p.games, "The game."), seats, optional("rules", rules, "The match options. Omitted options take their defaults."),
		optional("names", List{Of: Text{Max: border.MaxName}, Max: president.MaxPlayers}, "The names of the players by seat, for sentences and the record."),
		seed)
	describe := p.request("Rules", "rules", "Get the rules of a game as text for players. No match is needed.",
		required("game", p.games, "The game."),
		optional("rules", rules, "The options to describe. Omitted options take their defaults; President defaults to four players."))
	create := p.request("Create", "create", "Get the initial state of a match.", required("game", p.games, "The game."),
		optional("rules", rules, "The match options. Omitted options take their defaults; President defaults to four players."))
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
			optional("from", counter, "The index of the first observation to return. Defaults to 0."),
			optional("undos", counter, "The undos of the previous response, or 0 if it had none. After a later undo, the response starts at "+
				"the first observation that was taken back, if that is before from.")),
		p.request("Update", "update", "Get the message that brings a seat's remote client up to date.", match, seat,
			optional("cursor", Text{}, "The client's cursor. Defaults to that of a new client."),
			optional("view", Boolean{}, "Always include the whole view beside the observations, for a client that cannot advance a view.")),
		p.request("Act", "act", "Apply a human player's action. The request is idempotent, so it is safe to retry.", match, actor, made,
			required("action", p.anyGame("Action"), "The action.")),
		p.request("ActText", "act", "Apply a human player's typed move. The request is idempotent, so it is safe to retry.", match, actor, made,
			required("text", Text{}, "The move as the player typed it, such as 5 5 or red. If it is not a move, the sentence of the unreadable "+
				"response is for the player.")),
		p.request("Undo", "undo", "Take back the last actions and any termination. Moves that were chosen earlier become stale. "+
			"The request is not idempotent.", match, required("actions", counter, "The number of actions; 0 removes only a termination.")),
		p.undoTo(match),
		p.request("Terminate", "terminate", "Stop a match, as for a resignation. The request is idempotent.", match,
			required("termination", p.anyGame("Termination"), "Why the match stops.")),
		p.request("Run", "run", "Deal and let bots act until only human players can act or the match ends.", match,
			optional("most", Integer{1, 1 << 20}, "Stop after this many actions; a deal is always completed. Defaults to no limit."), task),
		p.request("Hint", "hint", "Get the expected value of each legal action of a seat.", match, seat, at,
			optional("against", p.level, "CORE7: the opponent's assumed level. Defaults to the opposing bot's level, or easy."), task),
		p.request("Check", "check", "Check whether an action is legal in a view.",
			required("view", p.anyGame("View"), "The view."), required("action", p.anyGame("Action"), "The action.")),
		p.request("Record", "record", "Get the record of a match, including every hidden card.", match,
			optional("binary", Boolean{}, "Also return the compact binary form.")),
		p.request("Close", "close", "Close a match and free its memory.", match),
		p.request("Stop", "stop", "Cancel running run and hint requests.", required("task", Text{}, "The task name of the requests to cancel.")),
		create,
	}, p.reducerRequests(seat, record, rules)...)...))
}

// response describes a response.
func response(name, kind, doc string, fields ...Field) *Definition {
	return define(name, doc, openObject(append([]Field{version(), required("type", Const{kind}, "The response type.")}, fields...)...))
}

func (p borderParts) responses() *Definition {
	match := required("match", counter, "The match ID.")
	offer := define("Offer", "A game that can be played.", openObject(
		required("name", p.games, "The game."), required("revision", Text{}, "The revision of its rules."),
	))
	optionalNumber := func(name, doc string) Field { return optional(name, Real{}, doc) }
	choice := define("Choice", "An action with its expected value.", openObject(
		required("action", p.anyGame("Action"), "The action. In President it represents all actions that differ only in suit."),
		optionalNumber("worth", "The expected value. President: Expert's estimate of the points for the round. CORE7: the exact expected "+
			"match outcome, where a win is 1 and a loss -1. Omitted if the action was not evaluated."),
		optionalNumber("low", "The lower bound of a 95% confidence interval, which covers only sampling error; omitted if the value is exact."),
		optionalNumber("high", "The upper bound."),
		optionalNumber("chance", "CORE7: the probability that Expert takes the action."),
	))
	ruleText := define("RuleText", "One rule, worded for players and for the options in force.", openObject(
		required("topic", Text{}, "A stable key, such as follow. The Go package narrate lists the topics; later releases may add more."),
		required("clause", Text{}, "The clauses that state the rule in full, separated by spaces, such as P8 H3."),
		required("text", Text{}, "One or two short sentences, for a help screen or a tip."),
	))
	var failures Enum
	for _, f := range border.Failures() {
		failures = append(failures, Value{string(f), strings.ToUpper(f.Error()[:1]) + f.Error()[1:] + "."})
	}
	rules := define("RulesRefusal", "The error for invalid rules.", openObject(
		version(), required("type", Const{"refused"}, "Identifies a refusal."), required("reason", p.anyGame("RulesReason"), "The stable error code."),
		required("clause", Text{Pattern: "^[CP][0-9]+$"}, "The violated clause."),
		required("message", Text{}, "An English message for people. The wording may change."),
		required("pending", List{Of: counter}, "Always empty, because there is no match."),
	))
	return define("Answer", "A response from the engine.", oneOf("type", append([]*Definition{
		response("About", "about", "The engine's games, bot levels, languages and limits.",
			required("games", List{Of: offer, Max: -1}, "The games."),
			required("levels", List{Of: p.level, Max: -1}, "The levels of bots, weakest first."),
			required("languages", List{Of: p.language, Max: -1}, "The supported languages."),
			required("max_request", counter, "The maximum size of a request, in bytes of UTF-8."),
			required("max_matches", counter, "The maximum number of open matches.")),
		response("RuleTexts", "rules", "The rules of a game as text for players.",
			required("rules", List{Of: ruleText, Max: -1}, "The rules in reading order. Topics that do not apply are absent.")),
		response("Opened", "opened", "A match is open.", match),
		response("Seen", "view", "A seat's view of a match.",
			required("view", p.anyGame("View"), "All that the seat may know."),
			required("at", counter, "The number of actions before this view."),
			required("actions", counter, "The total number of actions so far."),
			required("observed", counter, "The number of observations before this view."),
			required("made", counter, "The per-seat sequence number to send with act: the number of actions that the seat had made, "+
				"plus those skipped by an undo."),
			optional("termination", p.anyGame("Termination"), "Why the match was stopped, if it was. An earlier view has none."),
			optional("sentence", Text{}, "The termination in words.")),
		response("Observed", "observations", "A seat's observations.",
			required("from", counter, "The index of the first observation returned. Those before a start position are not available."),
			required("observations", List{Of: p.anyGame("Observation"), Max: -1}, "The observations, oldest first."),
			required("sentences", List{Of: Text{}, Max: -1}, "One sentence of narration per observation."),
			required("over", Boolean{}, "The match is over or is a replay."),
			optional("undos", counter, "The number of undo requests so far, if any.")),
		response("Updated", "update", "The message for a seat's remote client.",
			required("update", p.anyGame("Update"), "The message. It contains only what the seat may know."),
			required("up_to_date", Boolean{}, "The client has the current view, sequence number and termination, so a long poll can wait.")),
		response("Undone", "undone", "The actions were taken back.",
			required("actions", counter, "The number of actions that remain."), required("observed", counter, "The number of observations that remain.")),
		response("Terminated", "terminated", "The match was stopped.", required("sentence", Text{}, "The termination in words.")),
		response("Acted", "acted", "The action was applied.",
			required("at", counter, "The number of actions before this one."),
			required("observed", counter, "The number of observations before this action."),
			required("repeated", Boolean{}, "The request was a retry: the action had already been applied, and nothing changed.")),
		response("Ran", "ran", "The result of a run request.",
			required("actions", counter, "The number of actions applied."),
			required("waits", Enum{{"person", "A human player must act."}, {"bots", "A deal or bot action is due; send run again."},
				{"nobody", "The match is over or was terminated."}}, "Who must act next.")),
		response("Hint", "hint", "The expected value of each action.",
			required("choices", List{Of: choice, Max: -1}, "The actions. The best is first, but worth need not descend."),
			optional("against", p.level, "CORE7: the opponent level that was assumed.")),
		response("Legal", "legal", "The action is legal."),
		response("Written", "record", "The record of a match. It includes every hidden card, so keep it in trusted code.",
			required("record", p.anyGame("Record"), "The record."), required("text", Text{}, "The record in text notation."),
			optional("binary", Text{Pattern: "^[A-Za-z0-9_-]+$"}, "The binary form in base64url without padding, if requested.")),
		response("Closed", "closed", "The match was closed."),
		response("Stopped", "stopped", "Cancellation was requested.", required("requests", counter, "The number of requests being canceled.")),
		response("Refused", "refused", "The rules or the match forbid the request. Nothing changed.",
			required("refusal", append(append(p.anyGame("Refusal"), p.anyGame("HostRefusal")...), rules), "The machine-readable refusal."),
			required("sentence", Text{}, "An explanation for the player, in the requested language.")),
		response("Unreadable", "unreadable", "The request could not be parsed. Nothing changed.",
			required("code", parseCode(), "The stable error code."),
			required("offset", counter, "The byte offset of the error in the request. For a record passed as a string, this is the offset of the "+
				"string, and the message gives the line and column within it."),
			required("message", Text{}, "An English message for people. The wording may change."),
			optional("sentence", Text{}, "For a typed text that is not a move: advice for the player, in the requested language."),
			optional("member", Text{}, "The path of the offending field, if any."),
			optional("line", counter, "The 1-based line of the error, if known."),
			optional("column", counter, "The 1-based column of the error in characters, if known.")),
		response("Failed", "failed", "The request failed for another reason. Nothing changed, except for actions that a run had already applied.",
			required("code", define("Failure", "The stable code of a failed request.", failures), "The stable error code."),
			required("message", Text{}, "An English message for people. The wording may change.")),
	}, p.reducerResponses()...)...))
}
