package main

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// A cards.Set can neither repeat a card nor have an order. Bits that are not cards mark the sets to send that way.
const (
	firstTwice cards.Set = 0b011
	lastSecond cards.Set = 0b111
)

// describeMarks rewrites a report, which takes the bits of a mark for invalid cards (P2).
var describeMarks = strings.NewReplacer(
	"plus 3 invalid cards) = true, want false (P2)", "with its last card second) = true, want false ("+president.ErrMixed.Clause().String()+")",
	"plus 3 invalid cards", "with its last card second",
	"plus 2 invalid cards", "with its first card twice",
)

// parseMarked parses an action as a report names it, which may have a mark or an invalid card.
func parseMarked(name string) (president.Action, error) {
	text, invalid, _ := strings.Cut(name, " plus ")
	a, err := president.ParseAction(text)
	if invalid == "" {
		return a, err
	}
	if mark := map[string]cards.Set{"2 invalid cards": firstTwice, "3 invalid cards": lastSecond}[invalid]; mark != 0 {
		return president.Play(a.Seat(), a.Cards()|mark), err
	}
	return president.ParseAction(name)
}

// presidentCode returns the error code of an illegal action.
func presidentCode(s president.State, a president.Action) string {
	switch a.Cards() &^ cards.Deck {
	case firstTwice:
		return string(cards.CodeTwice)
	case lastSecond:
		a = president.Play(a.Seat(), a.Cards()&cards.Deck)
	}
	reason, _ := s.Check(a).(president.Reason)
	return reason.Code()
}

func presidentSuite(e *engine, o options) (suite, error) {
	rules, rulesErr := restriction(e.about.Rules, president.Default(4))
	ignore, ignoreErr := ignored[president.Reason](o.ignore, string(cards.CodeTwice))
	c := presidenttest.Comparison{
		Thorough: true, Timeout: o.timeout, FromBeginning: !e.about.Positions, Rules: rules, Probes: malformedSets,
		Found:  func(diff *gametest.Difference) bool { return e.found(diff) },
		Ignore: func(s president.State, a president.Action) bool { return ignore[presidentCode(s, a)] },
		Start: func(s president.State) presidenttest.Engine {
			position := ""
			if s.Round() > 0 {
				position = s.Notation()
			}
			return presidentEngine(e.start(s.Rules(), position), s)
		},
	}
	run := func(cases int, pick func(int) int) error {
		c := c
		c.Timeout = e.callTimeout()
		return c.Run(cases, pick)
	}
	return newSuite(run, c.Check, president.ParseRecord, parseMarked, presidentCode), cmp.Or(rulesErr, ignoreErr, e.checkReports(
		"turn", "hands", "legal", "distinct", "reversed", "places", "roles", "points", "over", "standings", "position", "sees", "events"))
}

func presidentEngine(m *match, start president.State) presidenttest.Engine {
	var events []president.Event
	e := presidenttest.Engine{
		Strict:   m.about.Strict,
		Apply:    applier(m, start, presidentAction, &events),
		Turn:     converted(whole[int8](m, "turn"), func(seat int8) cards.Seat { return cards.Seat(seat) }),
		Hand:     perSeat[cards.Set](m, "hands"),
		Legal:    perSeat[[]president.Action](m, "legal"),
		Distinct: perSeat[[]president.Action](m, "distinct"),
		Reversed: whole[bool](m, "reversed"),
		Place:    perSeat[int](m, "places"),
		Role:     perSeat[president.Role](m, "roles"),
		Points:   perSeat[int](m, "points"),
		Over:     whole[bool](m, "over"),
		Standing: perSeat[int](m, "standings"),
		Notation: whole[string](m, "position"),
		Events:   converted(whole[[]json.RawMessage](m, "events"), observations(&events, presidentObservation)),
	}
	if sees := perSeat[seenCards](m, "sees"); sees != nil {
		e.Sees = func(seat cards.Seat) cards.Set { return cards.Set(sees(seat)) }
	}
	return e
}

func presidentObservation(kind president.EventKind, seat cards.Seat) president.Observation {
	return president.Observation{Kind: kind, Seat: seat, To: cards.Nobody}
}

// presidentAction writes an action in JSON. Unlike MarshalJSON, it accepts seats and cards that do not exist.
func presidentAction(a president.Action) string {
	head := `{"type":"` + a.Kind().String() + `","seat":` + strconv.Itoa(int(a.Seat()))
	if a.Kind() == president.KindPass {
		return head + "}"
	}
	list := make([]string, 0, a.Cards().Len()+1)
	for card := range (a.Cards() & cards.Deck).All() {
		list = append(list, `"`+card.String()+`"`)
	}
	switch last := len(list) - 1; a.Cards() &^ cards.Deck {
	case 0:
	case firstTwice:
		list = slices.Insert(list, 0, list[0])
	case lastSecond:
		list = slices.Concat(list[:1], list[last:], list[1:last])
	default:
		list = append(list, `"1x"`)
	}
	return head + `,"cards":[` + strings.Join(list, ",") + "]}"
}

// malformedSets lists actions that would be legal if a repeated card counted as two or as one, or if only the first and
// last cards of a set needed the same rank.
func malformedSets(s president.State) (list []president.Action) {
	if top, _ := s.Top(); s.Phase() == president.Playing && (top == 0 || top.Len() > 2) {
		hand, size := s.Hand(s.Turn()), max(top.Len(), 3)
		for card := range (hand & s.Beats()).All() {
			if same := hand.OfRank(card.Rank()); same.Len() == size-1 && hand.Highest() > same.Highest() {
				list = []president.Action{president.Play(s.Turn(), same.With(hand.Highest())|lastSecond)}
				break
			}
		}
	}
	for seat := range s.Pending().Without(cards.Chance).All() {
		act := president.Play
		if s.Phase() == president.Returning {
			act = president.Return
		}
		legal := s.AppendDistinct(nil, seat)
		if i := slices.IndexFunc(legal, func(a president.Action) bool { return a.Cards() != 0 }); i >= 0 {
			set := legal[i].Cards()
			if list = append(list, act(seat, set|firstTwice)); set.Len() > 1 {
				list = append(list, act(seat, set.Without(set.Highest())|firstTwice))
			}
		}
	}
	return list
}

// seenCards contains the cards that a JSON value names.
type seenCards cards.Set

// UnmarshalJSON accepts any value.
func (s *seenCards) UnmarshalJSON(text []byte) error {
	var value any
	err := json.Unmarshal(text, &value)
	*s = seenCards(cardsIn(value))
	return err
}

// A card within a longer string must be a word in the usual case. Hyphens join words, as in an ID. A single spade does not
// count, because "6s" and "As" are English words too.
var (
	separators = regexp.MustCompile(`opener=3c|[\s.,:;=!?'"()\[\]/>]`)
	cardsWord  = regexp.MustCompile(`^((10|[2-9VDRAJQK])[cdhs♣♦♥♠]\x{fe0f}?)+$`)
)

// cardsIn returns the cards within a JSON value, apart from those of its rules.
func cardsIn(value any) (set cards.Set) {
	switch value := value.(type) {
	case string:
		if len(value) > len("10c") && strings.Trim(value, "abcdefghijklmnopqrstuvwxyz_") == "" { // a name, as most are
			return 0
		}
		if card, err := cards.ParseCard(value); err == nil {
			return set.With(card)
		}
		for _, word := range separators.Split(value, -1) {
			if named, _ := cards.ParseSet(word, ""); cardsWord.MatchString(word) && (named.Len() > 1 || !strings.HasSuffix(word, "s")) {
				set |= named
			}
		}
	case []any:
		for _, item := range value {
			set |= cardsIn(item)
		}
	case map[string]any:
		for name, item := range value {
			if name != "rules" && name != "opener" {
				set |= cardsIn(item)
			}
		}
	}
	return set
}
