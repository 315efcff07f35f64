package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
)

// newPresidentDemo returns the demo of President under the given rules.
func newPresidentDemo(s *screen, rules president.Rules) demo {
	d := demo{
		game: presidentGame, title: "President", words: &presidentWordsIn[s.lang].words,
		start: func() (match.Match, error) { return match.NewPresident(rules) },
		watch: func(v viewer) watcher { return &presidentWatcher{viewer: v, words: &presidentWordsIn[s.lang]} },
	}
	defaults := president.Default(defaultPlayers)
	if rules.Players != defaults.Players {
		d.ruleFlags = append(d.ruleFlags, "-players", strconv.Itoa(rules.Players))
	}
	if rules.Rounds != defaults.Rounds {
		d.ruleFlags = append(d.ruleFlags, "-rounds", strconv.Itoa(rules.Rounds))
	}
	if !rules.Revolution {
		d.ruleFlags = append(d.ruleFlags, "-revolution=false")
	}
	if rules.Leader != defaults.Leader {
		d.ruleFlags = append(d.ruleFlags, "-leader", rules.Leader.String())
	}
	if rules.Opener != defaults.Opener {
		d.ruleFlags = append(d.ruleFlags, "-opener", rules.Opener.String())
	}
	if rules.Reenter {
		d.ruleFlags = append(d.ruleFlags, "-reenter")
	}
	if rules.Equal != defaults.Equal {
		d.ruleFlags = append(d.ruleFlags, "-equal", rules.Equal.String())
	}
	if rules.Enders != defaults.Enders {
		d.ruleFlags = append(d.ruleFlags, "-enders", rules.Enders.String())
	}
	if rules.Penalty {
		d.ruleFlags = append(d.ruleFlags, "-penalty")
	}
	if rules.Exchange != defaults.Exchange {
		d.ruleFlags = append(d.ruleFlags, "-exchange", rules.Exchange.String())
	}
	return d
}

// presidentWatcher shows a match of President. A match has hundreds of actions, so it narrates one paragraph per trick.
// It shows the board when the seat has a choice or, for a spectator, at the start of a trick.
type presidentWatcher struct {
	viewer
	words    *presidentWords
	view     president.View // the current view
	buffered []phrase       // the buffered paragraph
}

func (w *presidentWatcher) introduce() {
	if w.seat == cards.Spectator {
		w.printLine("%s", w.words.spectator)
	} else {
		w.printLine(w.words.seat, w.name(w.seat), w.seat)
	}
	rules := w.view.Rules()
	w.printLine(w.words.rules, rules.Players, rules.Rounds)
	topics := []string{"goal", "ranks", "follow", "revolution", "out", "points", "exchange", "leader"}
	for _, rule := range w.lang.PresidentRules(rules) {
		isHouseRule := strings.Contains(rule.Clause, "H")
		if isHouseRule || slices.Contains(topics, rule.Topic) {
			w.hangingParagraph("- ", "  ", "", phrase{text: rule.Text})
		}
	}
	if rules.Exchange == president.ExchangeNone { // PresidentRules omits the topic
		w.hangingParagraph("- ", "  ", "", phrase{text: w.lang.HouseRule(rules, president.H6)})
	}
}

func (w *presidentWatcher) update(me match.Look, from int) bool {
	w.view = me.View().(president.View)
	var seen []president.Observation
	for _, o := range me.Observations(from) {
		seen = append(seen, o.(president.Observation))
	}
	sentences := me.Sentences(from, w.lang, w.names...) // unlike a single observation, these can explain a penalty (H5)
	for i, o := range seen {
		switch o.Kind {
		case president.Dealt:
			if o.Seat == 0 && w.view.Round() > 1 { // another round begins
				w.printLine("")
			}
			w.addSentence(sentences[i], "")
		case president.Gave:
			if i == 0 || seen[i-1].Kind != president.Gave { // the exchange begins
				w.flush()
			}
			w.addSentence(sentences[i], "")
		case president.Began:
			w.flush()
			w.addSentence(sentences[i], bold)
			w.flush()
		case president.Passed:
			w.addSentence(sentences[i], dim)
		case president.Revolution, president.WentOut:
			w.addSentence(sentences[i], bold)
		case president.TrickEnded:
			w.addSentence(sentences[i], "")
			w.flush()
		case president.RoundEnded:
			w.flush()
			w.addSentence(sentences[i], bold)
			w.flush()
			if _, over := w.view.Result(); !over {
				w.printLine("")
				w.standings(interimResult(w.view))
			}
		case president.Ended:
			w.printLine("")
			w.paragraph("", "", phrase{fmt.Sprintf(w.words.result, w.lang.PresidentResult(o.Result, w.names...), o.Result.By), bold})
			w.printLine("")
			w.standings(o.Result)
		default:
			w.addSentence(sentences[i], "")
		}
	}
	showBoard := w.boardDue(seen)
	if showBoard {
		w.board()
	}
	return showBoard
}

// addSentence adds a sentence to the paragraph.
func (w *presidentWatcher) addSentence(sentence, style string) {
	w.buffered = append(w.buffered, phrase{sentence, style})
}

// flush prints the paragraph.
func (w *presidentWatcher) flush() {
	w.paragraph("  ", "  ", w.buffered...)
	w.buffered = w.buffered[:0]
}

// boardDue reports whether to show the board: when the seat can do more than pass or has just been asked to return
// cards, and for a spectator at the start of a trick.
func (w *presidentWatcher) boardDue(seen []president.Observation) bool {
	saw := func(k president.EventKind) bool {
		return slices.ContainsFunc(seen, func(o president.Observation) bool { return o.Kind == k })
	}
	switch w.view.Phase() {
	case president.Returning:
		return w.view.Pending().Has(w.seat) && saw(president.Gave)
	case president.Playing:
		return len(w.view.AppendDistinct(nil)) > 1 || w.seat == cards.Spectator && (saw(president.Began) || saw(president.TrickEnded))
	}
	return false
}

func (w *presidentWatcher) board() {
	w.flush()
	w.printLine("")
	if result, over := w.view.Result(); over { // a record may start at the end
		w.standings(result)
		return
	}
	w.header(w.title()...)
	if w.seat != cards.Spectator {
		w.paragraph("    │ ", "", phrase{text: w.lang.PresidentCards(w.view.Hand())})
	}
	if partner := w.view.Partner(); w.view.Known(partner) != 0 {
		known := fmt.Sprintf(w.words.known, w.name(partner), w.lang.PresidentCards(w.view.Known(partner)))
		w.paragraph("    │ ", "", phrase{text: known})
	}
	w.paragraph("    │ ", "   ", w.counts()...)
	w.printLine("")
}

// title describes the viewpoint, the pending action and the rank order.
func (w *presidentWatcher) title() []phrase {
	view := fmt.Sprintf(w.words.spectatorView, w.view.Round())
	if w.seat != cards.Spectator {
		view = fmt.Sprintf(w.words.view, w.name(w.seat), w.view.Round())
	}
	status := ""
	switch top, owner := w.view.Top(); {
	case w.view.Phase() == president.Dealing:
		status = w.words.dealing
	case w.view.Phase() == president.Returning && w.view.Pending().Has(w.seat):
		owes := w.view.AppendDistinct(nil)[0].Cards().Len()
		status = fmt.Sprintf(w.words.owes, w.name(w.seat), owes, w.name(w.view.Partner()))
	case w.view.Phase() == president.Returning:
		status = w.words.exchange
	case top != 0:
		status = fmt.Sprintf(w.words.beat, w.lang.PresidentCards(top), w.name(owner))
	default:
		status = fmt.Sprintf(w.words.leads, w.name(w.view.Turn()))
	}
	order := phrase{text: fmt.Sprintf(w.words.order, cards.Three, cards.Two)}
	if w.view.Reversed() {
		order = phrase{fmt.Sprintf(w.words.reversed, cards.Two, cards.Three), bold}
	}
	return []phrase{{text: view}, {text: status}, order}
}

// counts describes each seat: its hand size, and whether it has passed or is out.
func (w *presidentWatcher) counts() []phrase {
	var list []phrase
	for seat := range cards.Seat(w.view.Rules().Players) {
		text := fmt.Sprintf(w.words.cards, w.name(seat), w.view.Count(seat))
		switch place := w.view.Places().Of(seat); {
		case place != 0:
			text = fmt.Sprintf(w.words.out, w.name(seat), place)
		case w.view.Passed().Has(seat):
			text = fmt.Sprintf(w.words.passed, w.name(seat), w.view.Count(seat))
		}
		list = append(list, phrase{text: text})
	}
	return list
}

func (w *presidentWatcher) series(matches int, firstPlaces []int) {
	w.paragraph("", "", phrase{text: fmt.Sprintf(w.words.series, matches)})
	for seat, name := range w.contestants() {
		w.printLine(w.words.first, name, firstPlaces[seat])
	}
}

// interimResult returns the result as if the match ended now: the last round's places and the cumulative points.
func interimResult(v president.View) president.Result {
	r := president.Result{Players: v.Rules().Players, Places: v.Places()}
	for seat := range r.Players {
		r.Points[seat] = v.Points(cards.Seat(seat))
	}
	return r
}

// standings prints the cumulative points beside the last round's places and roles (P21), and any bot levels.
func (w *presidentWatcher) standings(r president.Result) {
	head := []string{w.words.standing, w.words.points, w.words.player, w.words.place, w.words.role}
	if len(w.levels) > 0 {
		head = append(head, w.words.level)
	}
	rows := [][]string{head}
	for standing := 1; standing <= r.Players; standing++ {
		for seat := range cards.Seat(r.Players) {
			if r.Standing(seat) == standing {
				row := []string{strconv.Itoa(standing), strconv.Itoa(r.Points[seat]), w.name(seat),
					strconv.Itoa(r.Places.Of(seat)), w.lang.Role(r.Role(seat))}
				if len(w.levels) > 0 {
					row = append(row, w.level(w.levels[seat]))
				}
				rows = append(rows, row)
			}
		}
	}
	widths := make([]int, len(head))
	for _, row := range rows {
		for i, text := range row {
			widths[i] = max(widths[i], width(text))
		}
	}
	for i, row := range rows {
		line := "   "
		for k, text := range row {
			line += " " + padded(text, widths[k]+1)
		}
		style := ""
		if i == 0 {
			style = dim
		}
		w.printLine("%s", w.paint.style(style, strings.TrimRight(line, " ")))
	}
}
