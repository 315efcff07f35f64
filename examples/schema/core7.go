package main

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// core7Parts are the definitions that several documents of CORE7 use.
type core7Parts struct {
	shared
	color, rules, result          *Definition
	choose, lock, discard, action *Definition
}

// core7Game describes the documents of CORE7.
func core7Game() Game {
	p := core7Parts{shared: sharedParts("core7", core7.Revisions(), core7.NumSeats, core7.NumSeats)}
	p.rulesReason, p.reason, p.clauses = describeReasons(core7.Reasons(), core7.ErrNotYours)
	p.parseCode = parseCode(cards.CodeTwice, cards.CodeSeat) // cards repeat, and seats are positional
	p.color = define("Color", "A card's only property (C1): a cycle color or gray.", enumFrom(core7.Red, "none"))
	p.rules = define("Rules", "The options of a match.", closedObject(
		required("cycle", enumFrom(core7.RedGreenBlue, "unknown"),
			"The color cycle: each color beats the next, and the last beats the first (C2)."),
		optional("fewergrays", Boolean{}, "The tiebreak of revision 1.1.0: if the match would be a draw, the seat that chose fewer grays wins (C15)."),
	))
	p.result = p.describeResult()
	p.describeActions()
	nestedObservation, nestedView := p.describeObservation(), p.describeView()
	observation, view := p.observation(nestedObservation), p.view(nestedView)
	record := closedObject(p.recordFields(p.rules, p.action, core7.Default().MaxActions())...)
	transcript := openObject(p.transcriptFields(p.rules, nestedObservation, nestedView)...)
	revisions := []Revision{{Name: core7.Revision}, {core7.Rules{FewerGrays: true}.Revision(), "fewergrays"}}
	record.Revisions, transcript.Revisions = revisions, revisions
	return Game{
		Name: "core7", Title: "CORE7",
		Doc: "The JSON documents of CORE7. The inputs are Action, Rules and Record. A player receives an Observation of " +
			"each event and a View of the match, or a Transcript with both. A Result describes the outcome. An illegal " +
			"action produces a Refusal, and a parse error a Fault.",
		Documents: []*Definition{
			p.action, p.rules, p.record(record), observation,
			view, p.result, p.transcript(transcript),
			p.refusal(p.action, required("pending", List{Of: p.seat, Max: core7.NumSeats, Unique: true},
				"The seats that may act now.")),
			p.hostRefusal(), p.parseError(), p.update(observation, view),
		},
		Codes: []*Definition{p.rulesReason, p.reason, p.parseCode},
		Match: core7Match,
	}
}

// pairOf returns a list with a value for each of the two seats.
func pairOf(of Type) List { return List{Of: of, Min: core7.NumSeats, Max: core7.NumSeats} }

func (p core7Parts) describeResult() *Definition {
	wins := pairOf(Integer{0, 3})
	return define("Result", "How a match ended.", oneOf("by",
		define("Win", "A match that a player has won.", openObject(
			required("winner", p.seat, "The winning seat."),
			required("by", enumOf(core7.C10, core7.C11, core7.C13, core7.C14, core7.C15),
				"The clause that decided. C15 with no Round Wins is a win by fewer grays."),
			required("wins", wins, "Round Wins by seat."),
		)),
		define("Draw", "A draw: every round was a tie.", openObject(
			required("by", Const{core7.C16.String()}, "The clause that decided."),
			required("wins", wins, "Round Wins by seat."),
		)),
	))
}

func (p *core7Parts) describeActions() {
	kind := func(name string, k core7.Kind, doc string, extra ...Field) *Definition {
		return define(name+"Action", doc, closedObject(append([]Field{
			required("type", Const{k.String()}, "The action type."), required("seat", p.tableSeat, "The acting seat."),
		}, extra...)...))
	}
	hand := List{Of: p.color, Max: -1, AtMost: p.color.Type.(Enum), Limit: maxPerColor}
	p.choose = kind("Choose", core7.KindChoose, "Choose a hand (C3). It is secret.",
		required("hand", hand, "The cards, in any order. A legal hand has seven."))
	p.lock = kind("Lock", core7.KindLock,
		"Lock a card of the hand for the round (C4). It is secret until both have locked.",
		required("color", p.color, "The card."))
	p.discard = kind("Discard", core7.KindDiscard, "Discard one more card, face up, after a lost round (C8).",
		required("color", p.color, "The card."))
	p.action = define("Action", "A player's action. Legality is checked when it is applied.",
		oneOf("type", p.choose, p.lock, p.discard))
}

// maxPerColor is the maximum number of cards of one color in a core7.Hand.
const maxPerColor = 15

// describeObservation describes observations as they appear in a transcript.
func (p core7Parts) describeObservation() *Definition {
	fullHand := List{Of: p.color, Min: core7.HandSize, Max: core7.HandSize}
	return p.defineNestedObservation(
		defineEvent("Chosen", core7.Chosen, "A seat has chosen its hand (C3).",
			required("seat", p.seat, "The seat concerned."), optional("hand", fullHand, "The hand, for its owner only.")),
		defineEvent("Locked", core7.Locked, "A seat has locked a card (C4).",
			required("seat", p.seat, "The seat concerned."), optional("color", p.color, "The card, for its owner only.")),
		defineEvent("Revealed", core7.Revealed, "Both cards of a round are turned face up (C4 to C9).",
			required("round", Integer{1, core7.HandSize}, "The number of the round."),
			required("played", pairOf(p.color), "The cards by seat."),
			optional("winner", p.seat, "Who won the round; omitted for a tie.")),
		defineEvent("Discarded", core7.Discarded, "The loser of a round has discarded (C8).",
			required("seat", p.seat, "The seat concerned."), required("color", p.color, "The card.")),
		defineEvent("Ended", core7.Ended, "The match is over (C10 to C16).",
			required("result", p.result, "How it ended.")),
	)
}

// describeView describes views as they appear in a transcript.
func (p core7Parts) describeView() *Definition {
	discarded := optional("discarded", p.color, "The loser's discard, if one has been made.")
	discarded.Requires = "winner"
	round := define("Round", "A round in the face-up pile.", openObject(
		required("played", pairOf(p.color), "The cards by seat."),
		optional("winner", p.seat, "Who won the round; omitted for a tie."),
		discarded,
	))
	rounds := func(low, high int) List { return List{Of: round, Min: low, Max: high} }
	pending := func(low, high int) List { return List{Of: p.seat, Min: low, Max: high, Unique: true} }
	legal := func(kind *Definition, maxActions int) List { return List{Of: kind, Max: maxActions} }
	yes, no := Const{true}, Const{false}
	lock := []Field{optional("lock", p.color, "The card that the viewer has locked; it is still in the hand.")}
	return p.defineNestedView(oneOf("phase",
		p.phase("Choosing", core7.Choosing, "Players choose their hands (C3).", core7Phase{
			chosen: Boolean{}, locked: no, rounds: rounds(0, 0),
			pending: pending(1, 2), legal: legal(p.choose, 120),
		}),
		p.phase("Locking", core7.Locking, "Players lock a card (C4).", core7Phase{
			chosen: yes, locked: Boolean{}, rounds: rounds(0, core7.HandSize-1),
			pending: pending(1, 2), legal: legal(p.lock, core7.NumColors),
			extra: lock,
		}),
		p.phase("Discarding", core7.Discarding, "The loser of the round discards (C8).", core7Phase{
			chosen: yes, locked: no, rounds: rounds(1, core7.HandSize-1),
			pending: pending(1, 1), legal: legal(p.discard, core7.NumColors),
		}),
		p.phase("Over", core7.Over, "The match has ended.", core7Phase{
			chosen: yes, locked: no, rounds: rounds(3, core7.HandSize),
			pending: pending(0, 0), legal: legal(p.action, 0),
			extra: []Field{required("result", p.result, "How it ended.")},
		}),
	))
}

// core7Phase holds the phase-specific parts of a view: the types of some fields, and additional fields.
type core7Phase struct {
	chosen, locked         Type
	rounds, pending, legal List
	extra                  []Field
}

func (p core7Parts) phase(name string, phase core7.Phase, doc string, specific core7Phase) *Definition {
	return define(name+"View", doc, openObject(append([]Field{
		required("game", Const{p.game}, "The game."),
		required("rules", p.rules, "The options of the match."),
		required("seat", p.viewer, "The viewer's seat."),
		required("phase", Const{phase.String()}, "The current phase."),
		required("hand", List{Of: p.color, Max: core7.HandSize},
			"The viewer's cards in the order red, green, blue, gray, a locked one included; none for a spectator and before the choice."),
		required("counts", pairOf(Integer{0, core7.HandSize}), "How many cards each seat holds, a locked one included."),
		required("chosen", pairOf(specific.chosen), "Which seats have chosen a hand."),
		required("locked", pairOf(specific.locked), "Which seats have locked a card."),
		required("wins", pairOf(Integer{0, 3}), "Round Wins by seat."),
		required("rounds", specific.rounds, "The rounds revealed so far, oldest first: the face-up pile."),
		required("pending", specific.pending, "The seats that may act now."),
		required("legal", specific.legal, "The legal actions of the viewer."),
	}, specific.extra...)...))
}
