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

// sharedParts returns a game's copies of the shared definitions.
func sharedParts(game string, revisions []string, minPlayers, maxPlayers int) shared {
	revision := Type(Const{revisions[0]})
	if len(revisions) > 1 {
		var all Enum
		for _, r := range revisions {
			all = append(all, Value{Text: r})
		}
		revision = all
	}
	seat := define(seatName, "A player, counted from 0.", IntegerEnum{Integer{0, maxPlayers - 1}})
	termination := describeTermination(seat)
	return shared{
		game: game, revision: revision,
		seat:      seat,
		tableSeat: define("TableSeat", "A seat number in an action. Whether the match has that seat is checked when the action is applied.", Integer{0, int(cards.MaxSeat)}),
		viewer: define("Viewer", "The viewpoint: a seat, or -1 for a spectator.",
			IntegerEnum{Integer{int(cards.Spectator), maxPlayers - 1}}),
		termination: termination,
		tags:        describeTags(termination, minPlayers, maxPlayers),
		versions: define("Version", "The format version. New fields may be added without changing it, so clients must ignore unknown fields. It "+
			"increases when a field is removed or changes meaning, so clients should reject any value but 1.", openObject(version())),
	}
}

func describeTags(termination *Definition, minPlayers, maxPlayers int) *Definition {
	players := Type(List{Of: Text{}, Max: maxPlayers})
	playerCount := fmt.Sprintf("%d to %d", minPlayers, maxPlayers)
	if minPlayers == maxPlayers {
		noNames := List{Of: Text{}, Max: 0}
		players = Either{noNames, List{Of: Text{}, Min: maxPlayers, Max: maxPlayers}}
		playerCount = fmt.Sprint(maxPlayers)
	}
	name := Text{Pattern: "^[A-Za-z][A-Za-z0-9_]*$", Except: "^(Seat|(Game|Revision|Rules|Date|Event|Status)$)", Max: 64}
	tag := define("Tag", "A named value.", closedObject(
		required("name", name, "A letter followed by letters, digits or underscores. It must be unique and not reserved by the record "+
			"notation."),
		required("value", Text{}, "Any text."),
	))
	counters := define("Counters", "The sequence numbers of a match at its start position.", closedObject(
		required("observed", counter, "The number of earlier observations."),
		required("made", List{Of: counter, Min: minPlayers, Max: maxPlayers}, "The number of earlier actions, by seat."),
	))
	return define("Tags", "Match metadata, which every seat may see.", closedObject(
		defaulted("players", players, []any{}, "Names by seat: none, or one for each of the "+playerCount+" players."),
		defaulted("date", Text{}, "", "The date, in any format; may be empty."),
		defaulted("event", Text{}, "", "The venue or occasion; may be empty."),
		defaulted("finished", Boolean{}, false, "The match was played to its end."),
		defaulted("extra", List{Of: tag, Max: -1}, []any{}, "Additional tags, in order."),
		optional("termination", termination, "Why the match was stopped, if it was; finished is then false."),
		optional("prior", counters, "The counters from which a restored match continues. Omitted if it counts from 0."),
	))
}

func describeTermination(seat *Definition) *Definition {
	causes := Enum{
		{string(cards.Resigned), "The seat gave up."},
		{string(cards.TimedOut), "The seat ran out of time."},
		{string(cards.Abandoned), "The seat left."},
	}
	return define("Termination", "Why a match stopped before the rules ended it. The match accepts no more actions.", oneOf("cause",
		define("SeatTermination", "One seat stopped the match, which has no result.", closedObject(
			required("cause", causes, "The cause."), required("seat", seat, "The seat that resigned, timed out or left."),
		)),
		define("EarlyTermination", "The match was shortened and has a regular result. Only President allows this, between rounds.",
			closedObject(required("cause", Const{string(cards.EndedEarly)}, "The cause."))),
		define("CanceledTermination", "The match was called off without a result, and no seat is to blame.",
			closedObject(required("cause", Const{string(cards.Canceled)}, "The cause."))),
	))
}

func version() Field { return required("v", Const{1}, "The format version.") }

const tagsDoc = "The match metadata."

// headerFields returns the leading fields of records and transcripts.
func (s shared) headerFields(tags Field, rules *Definition) []Field {
	return []Field{
		version(),
		required("game", Const{s.game}, "The game."),
		required("revision", s.revision, "The oldest revision of the official rules that can express the options."),
		tags,
		required("rules", rules, "The options of the match."),
	}
}

func (s shared) recordFields(rules, action *Definition, maxActions int) []Field {
	comment := define("Comment", "A note on one action. It may name hidden cards, so transcripts omit it.", closedObject(
		required("action", counter, "The index of the action, from 0."),
		required("text", Text{}, "Any text. An empty comment is ignored."),
	))
	return append(s.headerFields(defaulted("tags", s.tags, struct{}{}, tagsDoc), rules),
		optional("start", Text{}, "The position before the first action, in notation and with the same rules. Omitted for a new match."),
		required("actions", List{Of: action, Max: maxActions}, "All actions, in order."),
		optional("comments", List{Of: comment, Max: -1}, "At most one comment per action."))
}

func (s shared) transcriptFields(rules, nestedObservation, nestedView *Definition) []Field {
	return append(s.headerFields(required("tags", s.tags, tagsDoc), rules),
		optional("start", nestedView, "The seat's view of the record's start position. Omitted for a new match."),
		required("observations", List{Of: nestedObservation, Max: -1}, "All of the seat's observations, in order."),
		required("view", nestedView, "The view after the last observation."))
}

func (s shared) record(t Type) *Definition {
	return define("Record", "The complete history of a match. It includes every hidden card, so do not send it to a player.", t)
}

func (s shared) transcript(t Type) *Definition {
	return define("Transcript", "A match as a seat saw it.", t)
}

// defineEvent defines the observation of one kind of event.
func defineEvent(name string, kind fmt.Stringer, doc string, extra ...Field) *Definition {
	return define(name+"Observation", doc, openObject(append([]Field{
		required("type", Const{kind.String()}, "The event type."),
	}, extra...)...))
}

func (s shared) defineNestedObservation(kinds ...*Definition) *Definition {
	return define("TranscriptObservation", "An event as one seat saw it, within a transcript.",
		oneOf("type", kinds...))
}

func (s shared) observation(nestedObservation *Definition) *Definition {
	return define("Observation", "An event as one seat saw it, with hidden information omitted.",
		Versioned{nestedObservation, s.versions})
}

func (s shared) defineNestedView(phases Type) *Definition {
	return define("TranscriptView", "One seat's view of a match, within a transcript.", phases)
}

func (s shared) view(nestedView *Definition) *Definition {
	return define("View", "One seat's view of a match. It is sufficient to draw the table.", Versioned{nestedView, s.versions})
}

// update describes the message of Host.Update, given the documents that it contains.
func (s shared) update(observation, view *Definition) *Definition {
	return define("Update", "The message that brings one seat's client up to date.", openObject(
		version(),
		required("from", Text{}, "The cursor for which the update was made; empty for a new client. If the client has another "+
			"cursor, it must discard the update and request a new one with its own."),
		required("cursor", Text{}, "The client's cursor after this update. It is opaque."),
		required("made", counter, "The sequence number of the seat's next action."),
		optional("termination", s.termination, "Why the match was stopped, if it was."),
		optional("observations", List{Of: observation, Max: -1}, "The seat's observations since the cursor in from, if the server knows them."),
		optional("view", view, "The seat's whole view. If omitted, the client advances its view by the observations."),
	))
}

// refusal describes the error document for an illegal action.
func (s shared) refusal(action *Definition, pending Field) *Definition {
	return define("Refusal", "The response to an illegal action. The match is unchanged.",
		openObject(
			version(),
			required("type", Const{"refused"}, "Identifies a refusal."),
			optional("action", action, "The submitted action; omitted if it cannot be encoded."),
			required("reason", s.reason, "The stable error code."),
			optional("clause", s.clauses, "The violated clause, if any."),
			required("message", Text{}, "An English message for people. The wording may change, so programs should use reason."),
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
	refusal := openObject(
		version(),
		required("type", Const{"refused"}, "Identifies a refusal."),
		required("reason", reasons, "The stable error code."),
		required("message", Text{}, "An English message for people. The wording may change, so programs should use reason."),
	)
	refusal.Absent = []string{"pending"} // only a Refusal has it
	return define("HostRefusal", "The response to an action for another seat, with the wrong sequence number or after a "+
		"termination. The match is unchanged.", refusal)
}

// parseError describes the error document for unparsable input.
func (s shared) parseError() *Definition {
	return define("Fault", "A parse error. The match is unchanged.",
		openObject(
			version(),
			required("type", Const{"unreadable"}, "Identifies a parse error."),
			required("code", s.parseCode, "The stable error code."),
			required("offset", Integer{0, -1}, "The byte offset of the error in the input."),
			required("message", Text{}, "An English message for people. The wording may change, so programs should use code."),
			optional("member", Text{}, "The path of the offending JSON field, if any, such as rules.rounds or actions[3].seat."),
			optional("line", Integer{1, -1}, "The 1-based line of the error, if known."),
			optional("column", Integer{1, -1}, "The 1-based column of the error in characters, if known."),
		))
}
