package main

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

const (
	minPlayers = president.MinPlayers
	maxPlayers = president.MaxPlayers

	smallestHand = 8  // with six players (P3)
	largestHand  = 18 // with three players
)

// presidentParts are the definitions that several documents of President use.
type presidentParts struct {
	shared
	card, rank                 *Definition
	rules, role, result        *Definition
	deal, play, pass, giveBack *Definition
	action                     *Definition
}

// presidentGame describes the documents of President.
func presidentGame() Game {
	p := presidentParts{shared: sharedParts("president", president.Revisions(), minPlayers, maxPlayers)}
	p.rulesReason, p.reason, p.clauses = describeReasons(presidentReasons(), president.ErrNotYours)
	p.parseCode = parseCode()
	p.card = define("Card", "A card: rank, 3 to 10, V, D, R, A or 2, then suit, c, d, h or s (P2). "+
		"V, D and R are jack, queen and king, so Dd is the queen of diamonds.", enumOf(slices.Collect(cards.Deck.All())...))
	p.rank = define("Rank", "A rank, low to high: 3 to 10, V (jack), D (queen), R (king), A and 2 (P2, P6).", ranks())
	p.rules = define("Rules", "The options of a match. House rules are omitted when they are off.", closedObject(
		required("players", Integer{minPlayers, maxPlayers}, "The number of players (P1). Seats count from 0."),
		required("rounds", Integer{1, president.MaxRounds}, "How many rounds are played (P21)."),
		required("revolution", Boolean{}, "A set of four reverses the order (P13, P16)."),
		required("leader", enumFrom(president.LeaderLast, "unknown"),
			"Who leads from the second round on: the last place or the president of the round before, or seat 0 (P5)."),
		optional("opener", Either{Const{"seat0"}, enumFrom(president.OpenerThree, "unknown")}, "3c: the holder of the 3 of clubs opens the match, with a set that contains it (H1)."),
		optional("reenter", Boolean{}, "A pass holds until the next set is played, not until the trick ends (H2)."),
		optional("equal", Either{Const{"never"}, enumFrom(president.EqualAnswers, "unknown")},
			"Whether a set of equal rank may be played, and whether it also skips the next seat (H3)."),
		optional("enders", List{Of: p.rank, Max: cards.NumRanks, Unique: true}, "Ranks that end the trick at once (H4)."),
		optional("penalty", Boolean{}, "A player who goes out on the highest rank in force, or on a rank that ends the trick, takes the worst free "+
			"place (H5)."),
		optional("exchange", Either{Const{"two"}, enumFrom(president.ExchangeOne, "unknown")}, "The number of cards that first and last place exchange. With one or none, no other seats exchange cards "+
			"(H6)."),
	))
	p.role = define("Role", "The role earned by a place in a round, held until the next round ends (P19).",
		enumFrom(president.President, "none"))
	p.result = define("Result", "How a match ended.", openObject(
		required("by", Const{president.P21.String()}, "The clause that ended it."),
		required("places", p.allPlaces(), "The seats in the order of their places in the last round, first to last."),
		required("roles", bySeat(p.role), "Roles by seat, from those places."),
		required("points", bySeat(points), "Points by seat, over all rounds (P20)."),
		required("standings", bySeat(Integer{1, maxPlayers}),
			"Places by points, by seat: equal points share one, as in 1, 2, 2, 4 (P21)."),
	))
	p.describeActions()
	nestedObservation, nestedView := p.describeObservation(), p.describeView()
	perSeatLists := []string{"tags.players"}
	longest := president.Rules{Players: maxPlayers, Rounds: president.MaxRounds}
	observation, view := p.observation(nestedObservation), p.view(nestedView)
	return Game{
		Name: "president", Title: "President",
		Doc: "The JSON documents of President. The inputs are Action, Rules and Record. A player receives an Observation " +
			"of each event and a View of the match, or a Transcript with both. A Result describes the outcome. An illegal" +
			" action produces a Refusal, and a parse error a Fault.",
		Documents: []*Definition{
			p.action, p.rules, p.record(Sized{
				closedObject(p.recordFields(p.rules, p.action, longest.MaxActions())...), minPlayers, maxPlayers, perSeatLists,
			}),
			observation, view, p.result,
			p.transcript(Sized{openObject(p.transcriptFields(p.rules, nestedObservation, nestedView)...), minPlayers, maxPlayers, perSeatLists}),
			p.refusal(p.action, required("pending", Either{chancePending, p.seats(0, 2)},
				"The seats that may act now; -2 is the chance seat, which deals.")),
			p.hostRefusal(), p.parseError(), p.update(observation, view),
		},
		Codes: []*Definition{p.rulesReason, p.reason, p.parseCode},
		Match: presidentMatch,
	}
}

// points is bounded by the score for first place in every round (P20).
var points = Integer{0, maxPlayers * president.MaxRounds}

// chancePending is the list of pending seats while hands are dealt.
var chancePending = List{Of: Const{int(cards.Chance)}, Min: 1, Max: 1}

// presidentReasons lists the reasons, starting with those that apply only to rules.
func presidentReasons() []president.Reason {
	rulesReasons := []president.Reason{president.ErrPlayers, president.ErrRounds, president.ErrLeader, president.ErrOpener,
		president.ErrEquals, president.ErrEnders, president.ErrExchange}
	return append(rulesReasons, slices.DeleteFunc(president.Reasons(), func(r president.Reason) bool {
		return slices.Contains(rulesReasons, r)
	})...)
}

func ranks() Enum {
	var list Enum
	for r := cards.Three; r <= cards.Two; r++ {
		list = append(list, Value{Text: r.String()})
	}
	return list
}

// bySeat is a list with a value for each seat.
func bySeat(of Type) List { return List{Of: of, Min: minPlayers, Max: maxPlayers} }

// cards is a list of distinct cards.
func (p presidentParts) cards(low, high int) List {
	return List{Of: p.card, Min: low, Max: high, Unique: true}
}

// seats is a list of distinct seats.
func (p presidentParts) seats(low, high int) List {
	return List{Of: p.seat, Min: low, Max: high, Unique: true}
}

func (p presidentParts) allPlaces() List { return p.seats(minPlayers, maxPlayers) }

func (p *presidentParts) describeActions() {
	kind := func(name string, k president.Kind, doc string, extra ...Field) *Definition {
		return define(name+"Action", doc, closedObject(append([]Field{
			required("type", Const{k.String()}, "The action type."),
			required("seat", p.tableSeat, "The acting seat or, for a deal, the receiving seat."),
		}, extra...)...))
	}
	set := p.cards(0, cards.Deck.Len())
	p.deal = kind("Deal", president.KindDeal, "Deal a hand to a seat (P3). This is a secret action of the chance seat.",
		required("cards", set, "The hand, in any order."))
	p.play = kind("Play", president.KindPlay, "Play a set of cards (P7, P8).",
		required("cards", set, "The set, in any order. A legal one has one to four cards of one rank."))
	p.pass = kind("Pass", president.KindPass, "Pass (P8).")
	p.giveBack = kind("Return", president.KindReturn, "Return cards in the exchange (P24). It is secret.",
		required("cards", set, "The cards, in any order: as many as the seat received."))
	p.action = define("Action",
		"An action of a player or the chance seat. Legality is checked when it is applied.",
		oneOf("type", p.deal, p.play, p.pass, p.giveBack))
}

// describeObservation describes observations as they appear in a transcript.
func (p presidentParts) describeObservation() *Definition {
	number := required("round", Integer{1, president.MaxRounds}, "The number of the round.")
	given := optional("cards", p.cards(1, 2), "The cards, for the giver and the receiver only (P26).")
	return p.defineNestedObservation(
		defineEvent("Dealt", president.Dealt, "A seat has been dealt its hand (P3).",
			required("seat", p.seat, "The seat concerned."),
			optional("cards", p.cards(smallestHand, largestHand), "The hand, for its owner only."),
			required("count", Integer{smallestHand, largestHand}, "The number of cards.")),
		defineEvent("Gave", president.Gave, "A seat gave its best cards in the exchange (P22).",
			required("seat", p.seat, "The giving seat."), required("to", p.seat, "The receiving seat."), given,
			required("count", Integer{1, 2}, "The number of cards.")),
		defineEvent("Returned", president.Returned, "A seat returned cards in the exchange (P24).",
			required("seat", p.seat, "The returning seat."), required("to", p.seat, "The receiving seat."), given,
			required("count", Integer{1, 2}, "The number of cards.")),
		defineEvent("Began", president.Began, "The first trick of a round begins (P4, P5).",
			required("seat", p.seat, "Who leads."), number),
		defineEvent("Played", president.Played, "A seat has played a set of cards (P7, P8).",
			required("seat", p.seat, "The seat concerned."), required("cards", p.cards(1, 4), "The set."),
			required("count", Integer{1, 4}, "The number of cards.")),
		defineEvent("Passed", president.Passed, "A seat has passed (P8).",
			required("seat", p.seat, "The seat concerned.")),
		defineEvent("Revolution", president.Revolution, "A set of four has reversed the order (P13, P14).",
			required("seat", p.seat, "Who played it."), required("reversed", Boolean{}, "The order is reversed now.")),
		defineEvent("WentOut", president.WentOut, "A seat has played its last card (P17).",
			required("seat", p.seat, "The seat concerned."), required("place", Integer{1, maxPlayers}, "The place that it took.")),
		defineEvent("TrickEnded", president.TrickEnded, "The trick ended: no seat is left to follow the last set (P10), or its rank ends the trick (H4).",
			required("seat", p.seat, "Who won the trick."), required("to", p.seat, "Who leads the next one."),
			optional("cards", p.cards(1, 4), "The set whose rank ended the trick; omitted if none did."),
			optional("count", Integer{1, 4}, "How many cards that set has.")),
		defineEvent("RoundEnded", president.RoundEnded, "All seats but one are out (P18).",
			number, required("places", p.allPlaces(), "The seats in the order of their places, first to last.")),
		defineEvent("Ended", president.Ended, "The match is over (P21).",
			required("result", p.result, "How it ended.")),
		defineEvent("Skipped", president.Skipped, "A seat is skipped because the last set equals the one before it (H3).",
			required("seat", p.seat, "The seat concerned.")),
	)
}

// describeView describes views as they appear in a transcript.
func (p presidentParts) describeView() *Definition {
	top := define("Top", "The set of cards to beat.", openObject(
		required("seat", p.seat, "Who played it."), required("cards", p.cards(1, 4), "The set."),
	))
	legal := func(kind Type, maxActions int) List { return List{Of: kind, Max: maxActions} }
	playOrPass, no := oneOf("type", p.play, p.pass), Const{false}
	phases := oneOf("phase",
		p.phase("Dealing", president.Dealing, "The chance seat deals the hands of a round (P3).", presidentPhase{
			minRound: 0, maxHand: largestHand, maxPassed: 0, maxPlaced: maxPlayers,
			reversed: no, pending: chancePending, legal: legal(p.action, 0),
		}),
		// A recipient holds the extra cards until it has returned as many.
		p.phase("Returning", president.Returning, "President and vice-president choose what to return (P24).", presidentPhase{
			minRound: 2, maxHand: largestHand + 2, maxPassed: 0, maxPlaced: 0,
			reversed: no, pending: p.seats(1, 2), legal: legal(p.giveBack, -1),
		}),
		p.phase("Playing", president.Playing, "Players play sets of cards or pass (P7 to P12).", presidentPhase{
			minRound: 1, maxHand: largestHand, maxPassed: maxPlayers - 1, maxPlaced: maxPlayers - 2,
			reversed: Boolean{}, pending: p.seats(1, 1), legal: legal(playOrPass, -1),
			extra: []Field{
				optional("top", top, "The set of cards to beat; omitted when a trick is to be led."),
				required("turn", p.seat, "The seat whose turn it is."),
				optional("skipped", p.seat, "The seat skipped because the last set equals the one before it (H3)."),
				optional("worst", p.seats(1, maxPlayers-1), "The seats penalized for going out, last place first (H5)."),
			},
		}),
		p.phase("Over", president.Over, "The match has ended (P21).", presidentPhase{
			minRound: 1, maxHand: largestHand, maxPassed: 0, maxPlaced: maxPlayers,
			reversed: no, pending: p.seats(0, 0), legal: legal(p.action, 0),
			extra: []Field{required("result", p.result, "How it ended.")},
		}),
	)
	return p.defineNestedView(Sized{phases, minPlayers, maxPlayers, []string{
		"counts", "shown", "roles", "points", "result.places", "result.roles", "result.points", "result.standings",
	}})
}

// presidentPhase holds the phase-specific parts of a view: limits, the types of some fields, and additional fields.
type presidentPhase struct {
	minRound, maxHand    int
	maxPassed, maxPlaced int // numbers of seats
	reversed             Type
	pending, legal       List
	extra                []Field
}

func (p presidentParts) phase(name string, phase president.Phase, doc string, specific presidentPhase) *Definition {
	return define(name+"View", doc, openObject(append([]Field{
		required("game", Const{p.game}, "The game."),
		required("rules", p.rules, "The options of the match."),
		required("seat", p.viewer, "The viewer's seat."),
		required("phase", Const{phase.String()}, "The current phase."),
		required("round", Integer{specific.minRound, president.MaxRounds},
			"The number of rounds dealt, the one that is being dealt included (P21)."),
		required("hand", p.cards(0, specific.maxHand), "The viewer's cards, by rank from 3 up to 2 even in a revolution, then by suit: "+
			"c, d, h, s. A spectator has none."),
		required("counts", bySeat(Integer{0, specific.maxHand}), "How many cards each seat holds."),
		required("shown", bySeat(p.cards(0, largestHand)),
			"What each seat has played in this round, or in the last one until the next deal."),
		required("passed", p.seats(0, specific.maxPassed), "The seats that have passed in the trick (P9)."),
		required("reversed", specific.reversed, "The order of ranks is reversed (P13 to P15)."),
		required("places", p.seats(0, specific.maxPlaced),
			"The seats that have taken places in this round, first to last, or in the last one until the next deal."),
		required("previous", p.seats(0, maxPlayers), "The seats in the order of their places in the round before that; none in the first."),
		required("roles", bySeat(Either{p.role, Const{"none"}}),
			"Roles by seat, from the last round that ended (P19); none in the first round."),
		required("points", bySeat(points), "Points by seat, over the rounds that have ended (P20)."),
		optional("partner", p.seat, "The seat with which the viewer exchanges cards in this round; omitted if there is none."),
		required("gave", p.cards(0, 2), "The cards that the viewer gave in this round's exchange (P26)."),
		required("got", p.cards(0, 2), "The cards that the viewer got in it (P26)."),
		required("pending", specific.pending, "The seats that may act now; -2 is the chance seat, which deals."),
		required("legal", specific.legal, "The viewer's legal actions. Actions that differ only in suit appear once."),
	}, specific.extra...)...))
}
