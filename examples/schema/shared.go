package main

import (
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// shared holds the definitions common to both games. Each game gets its own copies, so that its files are
// self-contained.
type shared struct {
	game                                        string
	revision                                    Type
	seat, tableSeat, viewer, tags, versions     *Definition
	termination, rulesReason, reason, parseCode *Definition
	clauses                                     Enum // the clauses that a reason can cite
}

// seatName is the name of each game's definition of a seat.
const seatName = "Seat"

// sharedParts returns the shared definitions for a game with fewest to most players.
func sharedParts(game string, revisions []string, fewest, most int) shared {
	revision := Type(Const{revisions[0]})
	if len(revisions) > 1 {
		var all Enum
		for _, r := range revisions {
			all = append(all, Value{Text: r})
		}
		revision = all
	}
	seat := define(seatName, "A player, counted from 0.", Numbers{Whole{0, most - 1}})
	termination := describeTermination(seat)
	return shared{
		game: game, revision: revision,
		seat:      seat,
		tableSeat: define("TableSeat", "A seat number in an action. Whether the match has that seat is checked when the action is applied.", Whole{0, int(cards.MaxSeat)}),
		viewer: define("Viewer", "The viewpoint: a seat, or -1 for a spectator.",
			Numbers{Whole{int(cards.Spectator), most - 1}}),
		termination: termination,
		tags:        describeTags(termination, fewest, most),
		versions: define("Version", "The format version. New fields may be added without changing it, so clients must ignore unknown fields. It "+
			"increases when a field is removed or changes meaning, so clients should reject any value but 1.", open(version())),
	}
}

func describeTags(termination *Definition, fewest, most int) *Definition {
	players, of := Type(List{Of: Text{}, Max: most}), fmt.Sprintf("%d to %d", fewest, most)
	if fewest == most {
		players, of = Either{List{Of: Text{}}, List{Of: Text{}, Min: most, Max: most}}, fmt.Sprint(most)
	}
	name := Text{Pattern: "^[A-Za-z][A-Za-z0-9_]*$", Except: "^(Seat|(Game|Revision|Rules|Date|Event|Status)$)", Max: 64}
	tag := define("Tag", "A named value.", closed(
		must("name", name, "A letter followed by letters, digits or underscores. It must be unique and not reserved by the record "+
			"notation."),
		must("value", Text{}, "Any text."),
	))
	counters := define("Counters", "The sequence numbers of a match at its start position.", closed(
		must("observed", count, "The number of earlier observations."),
		must("made", List{Of: count, Min: fewest, Max: most}, "The number of earlier actions, by seat."),
	))
	return define("Tags", "Match metadata, which every seat may see.", closed(
		should("players", players, []any{}, "Names by seat: none, or one for each of the "+of+" players."),
		should("date", Text{}, "", "The date, in any format; may be empty."),
		should("event", Text{}, "", "The venue or occasion; may be empty."),
		should("finished", Flag{}, false, "The match was played to its end."),
		should("extra", List{Of: tag, Max: -1}, []any{}, "Additional tags, in order."),
		may("termination", termination, "Why the match was stopped, if it was; finished is then false."),
		may("prior", counters, "The counters from which a restored match continues. Omitted if it counts from 0."),
	))
}

func describeTermination(seat *Definition) *Definition {
	causes := Enum{
		{string(cards.Resigned), "The seat gave up."},
		{string(cards.TimedOut), "The seat ran out of time."},
		{string(cards.Abandoned), "The seat left."},
	}
	return define("Termination", "Why a match stopped before the rules ended it. The match accepts no more actions.", oneOf("cause",
		define("SeatTermination", "One seat stopped the match, which has no result.", closed(
			must("cause", causes, "The cause."), must("seat", seat, "The seat that resigned, timed out or left."),
		)),
		define("EarlyTermination", "The match was shortened and has a regular result. Only President allows this, between rounds.",
			closed(must("cause", Const{string(cards.EndedEarly)}, "The cause."))),
		define("CanceledTermination", "The match was called off without a result, and no seat is to blame.",
			closed(must("cause", Const{string(cards.Canceled)}, "The cause."))),
	))
}

func version() Member { return must("v", Const{1}, "The format version.") }

const whose = "The match metadata."

// head returns the leading fields of records and transcripts.
func (s shared) head(tags Member, rules *Definition) []Member {
	return []Member{
		version(),
		must("game", Const{s.game}, "The game."),
		must("revision", s.revision, "The oldest revision of the official rules that can express the options."),
		tags,
		must("rules", rules, "The options of the match."),
	}
}

func (s shared) recordMembers(rules, action *Definition, longest int) []Member {
	comment := define("Comment", "A note on one action. It may name hidden cards, so transcripts omit it.", closed(
		must("action", count, "The index of the action, from 0."),
		must("text", Text{}, "Any text. An empty comment is ignored."),
	))
	return append(s.head(should("tags", s.tags, struct{}{}, whose), rules),
		may("start", Text{}, "The position before the first action, in notation and with the same rules. Omitted for a new match."),
		must("actions", List{Of: action, Max: longest}, "All actions, in order."),
		may("comments", List{Of: comment, Max: -1}, "At most one comment per action."))
}

func (s shared) transcriptMembers(rules, observed, seen *Definition) []Member {
	return append(s.head(must("tags", s.tags, whose), rules),
		may("start", seen, "The seat's view of the record's start position. Omitted for a new match."),
		must("observations", List{Of: observed, Max: -1}, "All of the seat's observations, in order."),
		must("view", seen, "The view after the last observation."))
}

func (s shared) record(t Type) *Definition {
	return define("Record", "The complete history of a match. It includes every hidden card, so do not send it to a player.", t)
}

func (s shared) transcript(t Type) *Definition {
	return define("Transcript", "A match as a seat saw it.", t)
}

func (s shared) observedAs(kinds ...*Definition) *Definition {
	return define("TranscriptObservation", "An event as one seat saw it, within a transcript.",
		oneOf("type", kinds...))
}

func (s shared) observation(observed *Definition) *Definition {
	return define("Observation", "An event as one seat saw it, with hidden information omitted.",
		Versioned{observed, s.versions})
}

func (s shared) seenAs(phases Type) *Definition {
	return define("TranscriptView", "One seat's view of a match, within a transcript.", phases)
}

func (s shared) view(seen *Definition) *Definition {
	return define("View", "One seat's view of a match. It is sufficient to draw the table.", Versioned{seen, s.versions})
}

// update describes the message of Host.Update, given the documents that it contains.
func (s shared) update(observation, view *Definition) *Definition {
	return define("Update", "The message that brings one seat's client up to date.", open(
		version(),
		must("from", Text{}, "The cursor for which the update was made; empty for a new client. If the client has another "+
			"cursor, it must discard the update and request a new one with its own."),
		must("cursor", Text{}, "The client's cursor after this update. It is opaque."),
		must("made", count, "The sequence number of the seat's next action."),
		may("termination", s.termination, "Why the match was stopped, if it was."),
		may("observations", List{Of: observation, Max: -1}, "The seat's observations since the cursor in from, if the server knows them."),
		may("view", view, "The seat's whole view. If omitted, the client advances its view by the observations."),
	))
}

// refusal describes the error document for an illegal action.
func (s shared) refusal(action *Definition, pending Member) *Definition {
	return define("Refusal", "The response to an illegal action. The match is unchanged.",
		open(
			version(),
			must("type", Const{"refused"}, "Identifies a refusal."),
			may("action", action, "The submitted action; omitted if it cannot be encoded."),
			must("reason", s.reason, "The stable error code."),
			may("clause", s.clauses, "The violated clause, if any."),
			must("message", Text{}, "An English message for people. The wording may change, so programs should use reason."),
			pending,
		))
}

// hostRefusals are the errors that a Host returns without consulting the rules.
var hostRefusals = []game.Refusal{game.ErrSeat, game.ErrStale, game.ErrAhead, game.ErrEnded}

// hostRefusal describes the error document for one of hostRefusals.
func (s shared) hostRefusal() *Definition {
	var reasons Enum
	for _, r := range hostRefusals {
		_, sentence, _ := strings.Cut(r.Error(), ": ")
		reasons = append(reasons, Value{string(r), strings.ToUpper(sentence[:1]) + sentence[1:] + "."})
	}
	refusal := open(
		version(),
		must("type", Const{"refused"}, "Identifies a refusal."),
		must("reason", reasons, "The stable error code."),
		must("message", Text{}, "An English message for people. The wording may change, so programs should use reason."),
	)
	refusal.Absent = []string{"pending"} // only a Refusal has it
	return define("HostRefusal", "The response to an action for another seat, with the wrong sequence number or after a "+
		"termination. The match is unchanged.", refusal)
}

// fault describes the error document for unparsable input.
func (s shared) fault() *Definition {
	return define("Fault", "A parse error. The match is unchanged.",
		open(
			version(),
			must("type", Const{"unreadable"}, "Identifies a parse error."),
			must("code", s.parseCode, "The stable error code."),
			must("offset", Whole{0, -1}, "The byte offset of the error in the input."),
			must("message", Text{}, "An English message for people. The wording may change, so programs should use code."),
			may("member", Text{}, "The path of the offending JSON field, if any, such as rules.rounds or actions[3].seat."),
			may("line", Whole{1, -1}, "The 1-based line of the error, if known."),
			may("column", Whole{1, -1}, "The 1-based column of the error in characters, if known."),
		))
}
