package main

import "github.com/cardverse/rules/cards"

var stateField = must("state", Text{}, "A state in position notation. It includes every hidden card.")

// partial is input that may omit the fields that the engine always writes.
type partial struct{ Type }

func (t partial) script() string { return "Partial<" + t.Type.script() + ">" }

// reducerRequests describes the stateless requests, other than create.
func (p borderParts) reducerRequests(seat, record Member, rules Either) []*Definition {
	game, view := must("game", p.games, "The game."), must("view", p.of("View"), "The view.")
	seed := func(consequence string) Member {
		return must("seed", Text{}, "Any string. The same request always gets the same response, so "+consequence)
	}
	return []*Definition{
		p.request("Load", "load", "Get the state at the end of a record.", record, may("game", p.games, "The expected game."),
			may("terminated", Flag{}, "Accept the record of a match that was stopped, and return its termination.")),
		p.request("Save", "save", "Get the record of a new match with the given actions.", game,
			may("rules", rules, "Omitted options take their defaults, so pass the match's own, or the record fails or describes a different match."),
			must("actions", List{Of: p.of("Action"), Max: -1}, "All actions, including the deals."),
			may("tags", partial{p.of("Tags")}, "Metadata. The tag finished is set automatically."),
			may("binary", Flag{}, "Also return the compact binary form.")),
		p.request("Deal", "deal", "Deal the next round, if one is due. A seed gives different cards in each round.", game, stateField,
			seed("matches that share a seed get the same deals. Give each match a new secret one.")),
		p.request("Apply", "apply", "Apply an action to a state.", game, stateField, must("action", p.of("Action"), "The action.")),
		p.request("Status", "status", "Get who may act in a state, or its result.", game, stateField),
		p.request("Actions", "actions", "List a seat's legal actions in a state.", game, stateField,
			must("seat", Whole{int(cards.Chance), int(cards.MaxSeat)}, "The seat. The spectator, -1, and the chance seat, -2, have no listed actions."),
			may("distinct", Flag{}, "List actions that differ only in suit once.")),
		p.request("Look", "look", "Get a seat's view of a state.", game, stateField, seat),
		p.request("Advance", "advance", "Advance a view by its seat's observations.", game, view,
			must("observations", List{Of: p.of("Observation"), Max: -1}, "All observations of one or more actions.")),
		p.request("Sample", "sample", "Get a determinization: a random state that is consistent with a view.", game, view,
			seed("a search needs a different seed for each sample.")),
		p.request("Choose", "choose", "Get the action of a bot that knows only a view.", game, view, must("level", p.level, "The bot."),
			seed("if matches share a seed, a replayed win beats even Expert every time.")),
	}
}

func (p borderParts) reducerAnswers() []*Definition {
	secret := define("Secret", "What one seat sees of an event.", open(
		must("seat", Whole{0, int(cards.MaxSeat)}, "The seat."), must("observation", p.of("Observation"), "Its observation.")))
	event := define("Event", "An effect of an action. It may include hidden cards.", open(
		must("public", p.of("Observation"), "What everyone sees."),
		must("private", List{Of: secret, Max: -1}, "The seats that see more.")))
	return []*Definition{
		answer("State", "state", "A state.", stateField,
			may("termination", p.of("Termination"), "After a load with terminated: why the match was stopped, if it was.")),
		answer("Applied", "applied", "The state after an action or a deal.", stateField,
			must("events", List{Of: event, Max: -1}, "What happened, in order."),
			may("actions", List{Of: p.of("Action"), Max: -1}, "After a deal: its actions, which contain every hand.")),
		answer("Status", "status", "The progress of a state.",
			must("pending", List{Of: Whole{int(cards.Chance), int(cards.MaxSeat)}, Max: -1}, "The seats that may act; -2 means that a deal is due."),
			may("result", p.of("Result"), "The result, once the match is over.")),
		answer("Actions", "actions", "The legal actions, or the one that a bot chose.",
			must("actions", List{Of: p.of("Action"), Max: -1}, "The actions.")),
		answer("Look", "look", "A view.", must("view", p.of("View"), "All that the seat may know.")),
	}
}

// reduce sends every stateless request.
func (t *talk) reduce(game, rules, record any) {
	ask := func(kind string, f fields) fields { f["game"] = game; return t.ask(kind, f) }
	t.ask("load", fields{"record": record})
	ask("status", fields{"state": ask("load", fields{"record": record})["state"]})
	state := ask("create", fields{})["state"]
	if rules != nil {
		state = ask("create", fields{"rules": rules})["state"]
	}
	dealt := ask("deal", fields{"state": state, "seed": "a"})
	state = dealt["state"]
	save := fields{"actions": dealt["actions"], "tags": fields{"termination": fields{"cause": "resigned", "seat": 0}}, "binary": true}
	if rules != nil {
		save["rules"] = rules
	}
	ask("load", fields{"record": ask("save", save)["record"], "terminated": true})
	ask("save", fields{"actions": []any{}})
	ask("actions", fields{"state": state, "seat": -2})
	seat := ask("status", fields{"state": state})["pending"].([]any)[0]
	ask("actions", fields{"state": state, "seat": seat})
	ask("actions", fields{"state": state, "seat": -1, "distinct": true})
	view := ask("look", fields{"state": state, "seat": seat})["view"]
	ask("sample", fields{"view": view, "seed": "b"})
	action := ask("choose", fields{"view": view, "level": "hard", "seed": "c"})["actions"].([]any)[0]
	var observations []any
	for _, event := range ask("apply", fields{"state": state, "action": action})["events"].([]any) {
		observations = append(observations, event.(fields)["public"])
	}
	ask("advance", fields{"view": ask("look", fields{"state": state, "seat": -1})["view"], "observations": observations})
}
