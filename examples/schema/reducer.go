package main

import "github.com/cardverse/rules/cards"

var stateField = required("state", Text{}, "A state in position notation. It includes every hidden card.")

// partial is input that may omit the fields that the engine always writes.
type partial struct{ Type }

func (t partial) typeScript() string { return "Partial<" + t.Type.typeScript() + ">" }

// reducerRequests describes the stateless requests, other than create.
func (p borderParts) reducerRequests(seat, record Field, rules Either) []*Definition {
	game, view := required("game", p.games, "The game."), required("view", p.anyGame("View"), "The view.")
	seed := func(consequence string) Field {
		return required("seed", Text{}, "Any string. The same request always gets the same response, so "+consequence)
	}
	return []*Definition{
		p.request("Load", "load", "Get the state at the end of a record.", record, optional("game", p.games, "The expected game."),
			optional("terminated", Boolean{}, "Accept the record of a match that was stopped, and return its termination.")),
		p.request("Save", "save", "Get the record of a new match with the given actions.", game,
			optional("rules", rules, "Omitted options take their defaults, so pass the match's own, or the record fails or describes a different match."),
			required("actions", List{Of: p.anyGame("Action"), Max: -1}, "All actions, including the deals."),
			optional("tags", partial{p.anyGame("Tags")}, "Metadata. The tag finished is set automatically."),
			optional("binary", Boolean{}, "Also return the compact binary form.")),
		p.request("Deal", "deal", "Deal the next round, if one is due. A seed gives different cards in each round.", game, stateField,
			seed("matches that share a seed get the same deals. Give each match a new secret one.")),
		p.request("Apply", "apply", "Apply an action to a state.", game, stateField, required("action", p.anyGame("Action"), "The action.")),
		p.request("Status", "status", "Get who may act in a state, or its result.", game, stateField),
		p.request("Actions", "actions", "List a seat's legal actions in a state.", game, stateField,
			required("seat", Integer{int(cards.Chance), int(cards.MaxSeat)}, "The seat. The spectator, -1, and the chance seat, -2, have no listed actions."),
			optional("distinct", Boolean{}, "List actions that differ only in suit once.")),
		p.request("Look", "look", "Get a seat's view of a state.", game, stateField, seat),
		p.request("Advance", "advance", "Advance a view by its seat's observations.", game, view,
			required("observations", List{Of: p.anyGame("Observation"), Max: -1}, "All observations of one or more actions.")),
		p.request("Sample", "sample", "Get a determinization: a random state that is consistent with a view.", game, view,
			seed("a search needs a different seed for each sample.")),
		p.request("Choose", "choose", "Get the action of a bot that knows only a view.", game, view, required("level", p.level, "The bot."),
			seed("if matches share a seed, a replayed win beats even Expert every time.")),
	}
}

func (p borderParts) reducerResponses() []*Definition {
	secret := define("Secret", "What one seat sees of an event.", openObject(
		required("seat", Integer{0, int(cards.MaxSeat)}, "The seat."), required("observation", p.anyGame("Observation"), "Its observation.")))
	event := define("Event", "An effect of an action. It may include hidden cards.", openObject(
		required("public", p.anyGame("Observation"), "What everyone sees."),
		required("private", List{Of: secret, Max: -1}, "The seats that see more.")))
	return []*Definition{
		response("State", "state", "A state.", stateField,
			optional("termination", p.anyGame("Termination"), "After a load with terminated: why the match was stopped, if it was.")),
		response("Applied", "applied", "The state after an action or a deal.", stateField,
			required("events", List{Of: event, Max: -1}, "What happened, in order."),
			optional("actions", List{Of: p.anyGame("Action"), Max: -1}, "After a deal: its actions, which contain every hand.")),
		response("Status", "status", "The progress of a state.",
			required("pending", List{Of: Integer{int(cards.Chance), int(cards.MaxSeat)}, Max: -1}, "The seats that may act; -2 means that a deal is due."),
			optional("result", p.anyGame("Result"), "The result, once the match is over.")),
		response("Actions", "actions", "The legal actions, or the one that a bot chose.",
			required("actions", List{Of: p.anyGame("Action"), Max: -1}, "The actions.")),
		response("Look", "look", "A view.", required("view", p.anyGame("View"), "All that the seat may know.")),
	}
}

// sendStatelessRequests sends every stateless request.
func (s *apiSession) sendStatelessRequests(game, rules, record any) {
	send := func(kind string, f jsonObject) jsonObject {
		f["game"] = game
		return s.send(kind, f)
	}
	s.send("load", jsonObject{"record": record})
	send("status", jsonObject{"state": send("load", jsonObject{"record": record})["state"]})
	state := send("create", jsonObject{})["state"]
	if rules != nil {
		state = send("create", jsonObject{"rules": rules})["state"]
	}
	dealt := send("deal", jsonObject{"state": state, "seed": "a"})
	state = dealt["state"]
	save := jsonObject{"actions": dealt["actions"], "tags": jsonObject{"termination": jsonObject{"cause": "resigned", "seat": 0}}, "binary": true}
	if rules != nil {
		save["rules"] = rules
	}
	send("load", jsonObject{"record": send("save", save)["record"], "terminated": true})
	send("save", jsonObject{"actions": []any{}})
	send("actions", jsonObject{"state": state, "seat": -2})
	seat := send("status", jsonObject{"state": state})["pending"].([]any)[0]
	send("actions", jsonObject{"state": state, "seat": seat})
	send("actions", jsonObject{"state": state, "seat": -1, "distinct": true})
	view := send("look", jsonObject{"state": state, "seat": seat})["view"]
	send("sample", jsonObject{"view": view, "seed": "b"})
	action := send("choose", jsonObject{"view": view, "level": "hard", "seed": "c"})["actions"].([]any)[0]
	var observations []any
	for _, event := range send("apply", jsonObject{"state": state, "action": action})["events"].([]any) {
		observations = append(observations, event.(jsonObject)["public"])
	}
	send("advance", jsonObject{"view": send("look", jsonObject{"state": state, "seat": -1})["view"], "observations": observations})
}
