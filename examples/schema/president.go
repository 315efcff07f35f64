package main

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

const (
	fewest, most = president.MinPlayers, president.MaxPlayers

	smallestHand, largestHand = 8, 18 // of six and of three players (P3)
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
	p := presidentParts{shared: sharedParts("president", president.Revisions(), fewest, most)}
	p.rulesReason, p.reason, p.clauses = refusals(presidentReasons(), president.ErrNotYours)
	p.parseCode = parseCode()
	p.card = define("Card", "A card: rank, 3 to 10, V, D, R, A or 2, then suit, c, d, h or s (P2). "+
		"V, D and R are jack, queen and king, so Dd is the queen of diamonds.", deck())
	p.rank = define("Rank", "A rank, low to high: 3 to 10, V (jack), D (queen), R (king), A and 2 (P2, P6).", ranks())
	p.rules = define("Rules", "The options of a match. House rules are omitted when they are off.", closed(
		must("players", Whole{fewest, most}, "The number of players (P1). Seats count from 0."),
		must("rounds", Whole{1, president.MaxRounds}, "How many rounds are played (P21)."),
		must("revolution", Flag{}, "A set of four reverses the order (P13, P16)."),
		must("leader", named(president.LeaderLast, "unknown"),
			"Who leads from the second round on: the last place or the president of the round before, or seat 0 (P5)."),
		may("opener", Either{Const{"seat0"}, named(president.OpenerThree, "unknown")}, "3c: the holder of the 3 of clubs opens the match, with a set that contains it (H1)."),
		may("reenter", Flag{}, "A pass holds until the next set is played, not until the trick ends (H2)."),
		may("equal", Either{Const{"never"}, named(president.EqualAnswers, "unknown")},
			"Whether a set of equal rank may be played, and whether it also skips the next seat (H3)."),
		may("enders", List{Of: p.rank, Max: cards.NumRanks, Unique: true}, "Ranks that end the trick at once (H4)."),
		may("penalty", Flag{}, "A player who goes out on the highest rank in force, or on a rank that ends the trick, takes the worst free "+
			"place (H5)."),
		may("exchange", Either{Const{"two"}, named(president.ExchangeOne, "unknown")}, "The number of cards that first and last place exchange. With one or none, no other seats exchange cards "+
			"(H6)."),
	))
	p.role = define("Role", "The role earned by a place in a round, held until the next round ends (P19).",
		named(president.President, "none"))
	p.result = define("Result", "How a match ended.", open(
		must("by", Const{president.P21.String()}, "The clause that ended it."),
		must("places", p.allPlaces(), "The seats in the order of their places in the last round, first to last."),
		must("roles", bySeat(p.role), "Roles by seat, from those places."),
		must("points", bySeat(points), "Points by seat, over all rounds (P20)."),
		must("standings", bySeat(Whole{1, most}),
			"Places by points, by seat: equal points share one, as in 1, 2, 2, 4 (P21)."),
	))
	p.describeActions()
	observed, seen := p.observed(), p.seen()
	names := []string{"tags.players"}
	longest := president.Rules{Players: most, Rounds: president.MaxRounds}
	observation, view := p.observation(observed), p.view(seen)
	return Game{
		Name: "president", Title: "President",
		Doc: "The JSON documents of President. The inputs are Action, Rules and Record. A player receives an Observation " +
			"of each event and a View of the match, or a Transcript with both. A Result describes the outcome. An illegal" +
			" action produces a Refusal, and a parse error a Fault.",
		Documents: []*Definition{
			p.action, p.rules, p.record(Sized{
				closed(p.recordMembers(p.rules, p.action, longest.MaxActions())...), fewest, most, names,
			}),
			observation, view, p.result,
			p.transcript(Sized{open(p.transcriptMembers(p.rules, observed, seen)...), fewest, most, names}),
			p.refusal(p.action, must("pending", Either{chance, p.seats(0, 2)},
				"The seats that may act now; -2 is the chance seat, which deals.")),
			p.hostRefusal(), p.fault(), p.update(observation, view),
		},
		Codes: []*Definition{p.rulesReason, p.reason, p.parseCode},
		Match: presidentMatch,
	}
}

// points is bounded by the score for first place in every round (P20).
var points = Whole{0, most * president.MaxRounds}

// chance is pending while hands are dealt.
var chance = List{Of: Const{int(cards.Chance)}, Min: 1, Max: 1}

// presidentReasons lists the reasons, starting with those that apply only to rules.
func presidentReasons() []president.Reason {
	ofRules := []president.Reason{president.ErrPlayers, president.ErrRounds, president.ErrLeader, president.ErrOpener,
		president.ErrEquals, president.ErrEnders, president.ErrExchange}
	return append(ofRules, slices.DeleteFunc(president.Reasons(), func(r president.Reason) bool {
		return slices.Contains(ofRules, r)
	})...)
}

func ranks() Enum {
	var list Enum
	for r := cards.Three; r <= cards.Two; r++ {
		list = append(list, Value{Text: r.String()})
	}
	return list
}

func deck() Enum {
	var list Enum
	for c := range cards.Deck.All() {
		list = append(list, Value{Text: c.String()})
	}
	return list
}

// bySeat is a list with a value for each seat.
func bySeat(of Type) List { return List{Of: of, Min: fewest, Max: most} }

// cards is a list of distinct cards.
func (p presidentParts) cards(low, high int) List {
	return List{Of: p.card, Min: low, Max: high, Unique: true}
}

// seats is a list of distinct seats.
func (p presidentParts) seats(low, high int) List {
	return List{Of: p.seat, Min: low, Max: high, Unique: true}
}

func (p presidentParts) allPlaces() List { return p.seats(fewest, most) }

func (p *presidentParts) describeActions() {
	kind := func(name string, k president.Kind, doc string, more ...Member) *Definition {
		return define(name+"Action", doc, closed(append([]Member{
			must("type", Const{k.String()}, "The action type."),
			must("seat", p.tableSeat, "The acting seat or, for a deal, the receiving seat."),
		}, more...)...))
	}
	set := p.cards(0, cards.Deck.Len())
	p.deal = kind("Deal", president.KindDeal, "Deal a hand to a seat (P3). This is a secret action of the chance seat.",
		must("cards", set, "The hand, in any order."))
	p.play = kind("Play", president.KindPlay, "Play a set of cards (P7, P8).",
		must("cards", set, "The set, in any order. A legal one has one to four cards of one rank."))
	p.pass = kind("Pass", president.KindPass, "Pass (P8).")
	p.giveBack = kind("Return", president.KindReturn, "Return cards in the exchange (P24). It is secret.",
		must("cards", set, "The cards, in any order: as many as the seat received."))
	p.action = define("Action",
		"An action of a player or the chance seat. Legality is checked when it is applied.",
		oneOf("type", p.deal, p.play, p.pass, p.giveBack))
}

// observed describes observations as they appear in a transcript.
func (p presidentParts) observed() *Definition {
	kind := func(name string, k president.EventKind, doc string, more ...Member) *Definition {
		return define(name+"Observation", doc, open(append([]Member{
			must("type", Const{k.String()}, "The event type."),
		}, more...)...))
	}
	number := must("round", Whole{1, president.MaxRounds}, "The number of the round.")
	given := may("cards", p.cards(1, 2), "The cards, for the giver and the receiver only (P26).")
	return p.observedAs(
		kind("Dealt", president.Dealt, "A seat has been dealt its hand (P3).",
			must("seat", p.seat, "The seat concerned."),
			may("cards", p.cards(smallestHand, largestHand), "The hand, for its owner only."),
			must("count", Whole{smallestHand, largestHand}, "The number of cards.")),
		kind("Gave", president.Gave, "A seat gave its best cards in the exchange (P22).",
			must("seat", p.seat, "The giving seat."), must("to", p.seat, "The receiving seat."), given,
			must("count", Whole{1, 2}, "The number of cards.")),
		kind("Returned", president.Returned, "A seat returned cards in the exchange (P24).",
			must("seat", p.seat, "The returning seat."), must("to", p.seat, "The receiving seat."), given,
			must("count", Whole{1, 2}, "The number of cards.")),
		kind("Began", president.Began, "The first trick of a round begins (P4, P5).",
			must("seat", p.seat, "Who leads."), number),
		kind("Played", president.Played, "A seat has played a set of cards (P7, P8).",
			must("seat", p.seat, "The seat concerned."), must("cards", p.cards(1, 4), "The set."),
			must("count", Whole{1, 4}, "The number of cards.")),
		kind("Passed", president.Passed, "A seat has passed (P8).",
			must("seat", p.seat, "The seat concerned.")),
		kind("Revolution", president.Revolution, "A set of four has reversed the order (P13, P14).",
			must("seat", p.seat, "Who played it."), must("reversed", Flag{}, "The order is reversed now.")),
		kind("WentOut", president.WentOut, "A seat has played its last card (P17).",
			must("seat", p.seat, "The seat concerned."), must("place", Whole{1, most}, "The place that it took.")),
		kind("TrickEnded", president.TrickEnded, "The trick ended: no seat is left to follow the last set (P10), or its rank ends the trick (H4).",
			must("seat", p.seat, "Who won the trick."), must("to", p.seat, "Who leads the next one."),
			may("cards", p.cards(1, 4), "The set whose rank ended the trick; omitted if none did."),
			may("count", Whole{1, 4}, "How many cards that set has.")),
		kind("RoundEnded", president.RoundEnded, "All seats but one are out (P18).",
			number, must("places", p.allPlaces(), "The seats in the order of their places, first to last.")),
		kind("Ended", president.Ended, "The match is over (P21).",
			must("result", p.result, "How it ended.")),
		kind("Skipped", president.Skipped, "A seat is skipped because the last set equals the one before it (H3).",
			must("seat", p.seat, "The seat concerned.")),
	)
}

// seen describes views as they appear in a transcript.
func (p presidentParts) seen() *Definition {
	top := define("Top", "The set of cards to beat.", open(
		must("seat", p.seat, "Who played it."), must("cards", p.cards(1, 4), "The set."),
	))
	legal := func(kind Type, most int) List { return List{Of: kind, Max: most} }
	turn, no := oneOf("type", p.play, p.pass), Const{false}
	phases := oneOf("phase",
		p.phase("Dealing", president.Dealing, "The chance seat deals the hands of a round (P3).",
			presidentPhase{0, largestHand, 0, most, no, chance, legal(p.action, 0), nil}),
		// A recipient holds the extra cards until it has returned as many.
		p.phase("Returning", president.Returning, "President and vice-president choose what to return (P24).",
			presidentPhase{2, largestHand + 2, 0, 0, no, p.seats(1, 2), legal(p.giveBack, -1), nil}),
		p.phase("Playing", president.Playing, "Players play sets of cards or pass (P7 to P12).",
			presidentPhase{1, largestHand, most - 1, most - 2, Flag{}, p.seats(1, 1), legal(turn, -1), []Member{
				may("top", top, "The set of cards to beat; omitted when a trick is to be led."),
				must("turn", p.seat, "The seat whose turn it is."),
				may("skipped", p.seat, "The seat skipped because the last set equals the one before it (H3)."),
				may("worst", p.seats(1, most-1), "The seats penalized for going out, last place first (H5)."),
			}}),
		p.phase("Over", president.Over, "The match has ended (P21).",
			presidentPhase{1, largestHand, 0, most, no, p.seats(0, 0), legal(p.action, 0), []Member{
				must("result", p.result, "How it ended."),
			}}),
	)
	return p.seenAs(Sized{phases, fewest, most, []string{
		"counts", "shown", "roles", "points", "result.places", "result.roles", "result.points", "result.standings",
	}})
}

// presidentPhase holds the phase-specific parts of a view: the lowest round number, the largest hand, the maximum
// numbers of seats that have passed and gone out, the types of some fields, and additional fields.
type presidentPhase struct {
	round, hand, passed, out int
	reversed                 Type
	pending, legal           List
	more                     []Member
}

func (p presidentParts) phase(name string, phase president.Phase, doc string, own presidentPhase) *Definition {
	return define(name+"View", doc, open(append([]Member{
		must("game", Const{p.game}, "The game."),
		must("rules", p.rules, "The options of the match."),
		must("seat", p.viewer, "The viewer's seat."),
		must("phase", Const{phase.String()}, "The current phase."),
		must("round", Whole{own.round, president.MaxRounds},
			"The number of rounds dealt, the one that is being dealt included (P21)."),
		must("hand", p.cards(0, own.hand), "The viewer's cards, by rank from 3 up to 2 even in a revolution, then by suit: "+
			"c, d, h, s. A spectator has none."),
		must("counts", bySeat(Whole{0, own.hand}), "How many cards each seat holds."),
		must("shown", bySeat(p.cards(0, largestHand)),
			"What each seat has played in this round, or in the last one until the next deal."),
		must("passed", p.seats(0, own.passed), "The seats that have passed in the trick (P9)."),
		must("reversed", own.reversed, "The order of ranks is reversed (P13 to P15)."),
		must("places", p.seats(0, own.out),
			"The seats that have taken places in this round, first to last, or in the last one until the next deal."),
		must("previous", p.seats(0, most), "The seats in the order of their places in the round before that; none in the first."),
		must("roles", bySeat(Either{p.role, Const{"none"}}),
			"Roles by seat, from the last round that ended (P19); none in the first round."),
		must("points", bySeat(points), "Points by seat, over the rounds that have ended (P20)."),
		may("partner", p.seat, "The seat with which the viewer exchanges cards in this round; omitted if there is none."),
		must("gave", p.cards(0, 2), "The cards that the viewer gave in this round's exchange (P26)."),
		must("got", p.cards(0, 2), "The cards that the viewer got in it (P26)."),
		must("pending", own.pending, "The seats that may act now; -2 is the chance seat, which deals."),
		must("legal", own.legal, "The viewer's legal actions. Actions that differ only in suit appear once."),
	}, own.more...)...))
}
