package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/table"
	"github.com/cardverse/rules/examples/terminal/words"
	"github.com/cardverse/rules/president"
)

// stage displays a match step by step. Play, watch and replay share it; they differ in the source of the steps and in
// the viewpoints available.
type stage struct {
	ctx          context.Context
	steps        <-chan table.Step // nil for a record
	style        *board.Style
	game         board.Game
	tape         *table.Tape
	viewpoint    int  // index into the tape's viewpoints; with allViewpoints, 0 is the spectator and n+1 is seat n
	showAllHands bool // needs a tape with every viewpoint

	notes    notes
	comments []comment // shown only together with all hands

	explaining    bool // show the rules that explain the step
	width, height int
	help          int // the open help page, from 1; 0 if closed
}

// stepMsg delivers a step, or reports that the table is closed.
type stepMsg struct {
	step table.Step
	ok   bool
}

// awaitStep waits for the next step from the table.
func (s *stage) awaitStep() tea.Msg {
	select {
	case step, ok := <-s.steps:
		return stepMsg{step, ok}
	case <-s.ctx.Done():
		return stepMsg{}
	}
}

func (s *stage) words() *words.Words { return words.In(s.style.Lang) }

// view returns the current view.
func (s *stage) view() match.View { return s.tape.View(s.viewpoint) }

func (s *stage) atEnd() bool { return s.tape.At() == s.tape.End() }

// look returns the views to draw.
func (s *stage) look() board.Look {
	l := board.Look{Eye: s.view()}
	if s.showAllHands {
		for i := 1; i < s.tape.Eyes(); i++ {
			l.Open = append(l.Open, s.tape.View(i))
		}
	}
	return l
}

// observations returns a step's observations. When all hands are shown, each is taken from the seat it concerns.
func (s *stage) observations(step int) []match.Document {
	list := s.tape.Seen(s.viewpoint, step)
	if s.showAllHands {
		for i, o := range list {
			if seat := s.game.Actor(o); seat >= 0 && int(seat)+1 < s.tape.Eyes() {
				list[i] = s.tape.Seen(int(seat)+1, step)[i]
			}
		}
	}
	for i, document := range list {
		if o, ok := document.(president.Observation); ok && o.Kind == president.WentOut {
			list[i] = narrate.MarkPenalty(s.roundBefore(step, i), o)
		}
	}
	return list
}

// roundBefore returns the observations of a round of President that precede observation i of a step.
func (s *stage) roundBefore(step, i int) []president.Observation {
	var list []president.Observation
	first := step
	for first > 0 && !s.tape.Dealing(first-1) {
		first--
	}
	if first == 0 && s.notes.restored {
		list = s.notes.prelude()
	}
	for n := first; n <= step; n++ {
		for k, o := range s.tape.Seen(s.viewpoint, n) {
			if n < step || k < i {
				list = append(list, o.(president.Observation))
			}
		}
	}
	return list
}

// narrateStep returns the sentences that describe a step.
func (s *stage) narrateStep(step int) []string {
	var sentences []string
	if step == 0 && s.notes.restored {
		sentences = append(sentences, s.words().Restored)
	}
	for _, o := range s.observations(step) {
		if sentence := s.game.Say(o); sentence != "" {
			sentences = append(sentences, sentence)
		}
	}
	if i, ok := slices.BinarySearchFunc(s.comments, step, func(c comment, step int) int { return c.Action - step }); ok && s.showAllHands {
		sentences = append(sentences, s.comments[i].sentence(s.words()))
	}
	if step == s.tape.End() && s.terminated() {
		sentences = append(sentences, s.style.Lang.Termination(s.notes.termination, s.style.Names...))
	}
	return sentences
}

func (s *stage) terminated() bool { return s.notes.termination.Cause != "" }

// log returns the last rows lines of narration up to the current step.
func (s *stage) log(rows int) []string {
	var lines []string
	for step := s.tape.At(); step >= 0 && len(lines) < rows; step-- {
		var wrapped []string
		for _, sentence := range s.narrateStep(step) {
			wrapped = append(wrapped, s.style.Pen.Wrap(sentence, s.width-2, 3)...)
		}
		for i := range wrapped {
			ink := paint.Quiet
			if step == s.tape.At() {
				ink = paint.Text
			}
			wrapped[i] = " " + s.style.Pen.Ink(ink, wrapped[i])
		}
		lines = append(wrapped, lines...)
	}
	return lines[max(len(lines)-rows, 0):]
}

// explain returns the rules that explain the current step.
func (s *stage) explain() []string {
	var lines []string
	last := ""
	for _, o := range s.observations(s.tape.At()) {
		clause := s.game.Clause(o)
		rule, ok := words.Find(s.game.Rules(s.tape.View(0)), clause)
		if !ok || rule.Text == last {
			continue
		}
		last = rule.Text
		if _, house, ok := strings.Cut(rule.Clauses, " H"); ok && clause[0] != 'H' {
			clause += ", H" + house // the text describes the house rule
		}
		lines = append(lines, s.style.Pen.Wrap(fmt.Sprintf(s.words().Clause, clause, rule.Text), s.width-2, 4)...)
	}
	for i := range lines {
		lines[i] = " " + lines[i]
	}
	return lines
}

// roundEnded reports whether the step is the last of a round, with another to be dealt.
func (s *stage) roundEnded(step int) bool {
	return step > 0 && s.tape.Dealing(step) && !s.tape.Dealing(step-1)
}

// seekKey handles the keys that move through the steps, and reports whether key was one.
func (s *stage) seekKey(key string) bool {
	at := s.tape.At()
	switch key {
	case "left":
		s.tape.Show(at - 1)
	case "right":
		s.tape.Show(at + 1)
	case "pgup":
		s.tape.Show(at - 10)
	case "pgdown":
		s.tape.Show(at + 10)
	case "home":
		s.tape.Show(0)
	case "end":
		s.tape.Show(s.tape.End())
	case "[":
		s.jump(s.tape.Round(max(at-1, 0)))
	case "]":
		s.jump(s.tape.Round(at) + 1)
	default:
		return false
	}
	return true
}

// jump seeks to the first step of a round, or to the end if the match has no such round.
func (s *stage) jump(round int) {
	step := 0
	for step < s.tape.End() && s.tape.Round(step) < round {
		step++
	}
	s.tape.Show(step)
}

// viewpointKey handles the keys that select a viewpoint, and reports whether key was one.
func (s *stage) viewpointKey(key string) bool {
	numViewpoints := s.tape.Eyes()
	switch {
	case key == "tab":
		s.viewpoint, s.showAllHands = (s.viewpoint+1)%numViewpoints, false
	case key == "s":
		s.viewpoint, s.showAllHands = 0, false
	case key == "o":
		s.showAllHands = !s.showAllHands
	case len(key) == 1 && key[0] >= '0' && int(key[0]-'0')+1 < numViewpoints:
		s.viewpoint, s.showAllHands = int(key[0]-'0')+1, false
	default:
		return false
	}
	return true
}

// viewpointLabel describes the current viewpoint.
func (s *stage) viewpointLabel() string {
	w := s.words()
	switch seat := s.view().Seat(); {
	case s.showAllHands:
		return w.Open
	case seat == cards.Spectator:
		return w.Spect
	default:
		return fmt.Sprintf(w.Eyes, s.style.Name(seat))
	}
}

// resize handles messages about the terminal, and reports whether msg was one.
func (s *stage) resize(msg tea.Msg) bool {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		s.width, s.height = msg.Width, msg.Height
	case tea.ModeReportMsg:
		// The renderer enables this mode unless it is unknown or permanently reset, and then measures grapheme clusters.
		if msg.Mode == ansi.ModeUnicodeCore && (msg.Value == ansi.ModeReset || msg.Value.IsSet()) {
			s.style.Pen.Clusters = true
		}
	default:
		return false
	}
	return true
}

// keysLine formats the key bar.
func (s *stage) keysLine(pairs []string) string {
	var line strings.Builder
	for i := 0; i+1 < len(pairs); i += 2 {
		line.WriteString(" " + s.style.Pen.Ink(paint.Keys, pairs[i]) + " " + s.style.Pen.Ink(paint.Quiet, pairs[i+1]) + " ")
	}
	return line.String()
}

// middle fills the space below the table, between horizontal rules if they fit.
func (s *stage) middle(room int, fill func(rows int) []string) []string {
	if room < 6 {
		return fill(max(room, 0))
	}
	lines := append([]string{s.rule()}, fill(room-2)...)
	for len(lines) < room-1 {
		lines = append(lines, "")
	}
	return append(lines, s.rule())
}

// rule returns a horizontal rule.
func (s *stage) rule() string {
	return s.style.Pen.Ink(paint.Quiet, strings.Repeat("─", s.width))
}

// tooSmall reports whether the terminal is too small or its size is still unknown. In both cases only the quit keys work.
func (s *stage) tooSmall() bool { return s.width < paint.MinWidth || s.height < paint.MinHeight }

// render draws the page, the help if it is open, or a notice if the terminal is too small.
func (s *stage) render(page func() paint.Page) tea.View {
	pen := s.style.Pen
	var text string
	switch {
	case s.width == 0: // the size is not known yet
	case s.tooSmall():
		lines := pen.Wrap(fmt.Sprintf(s.words().Sizes, paint.MinWidth, paint.MinHeight, s.width, s.height), s.width, 0)
		text = pen.Render(paint.Page{Top: lines}, s.width, s.height)
	case s.help > 0:
		pages := s.helpPages()
		s.help = min(s.help, len(pages)) // a larger terminal has fewer pages
		text = pen.Render(pages[s.help-1], s.width, s.height)
	default:
		text = pen.Render(page(), s.width, s.height)
	}
	view := tea.NewView(text)
	view.AltScreen = true
	return view
}

// helpKey handles the keys that open and navigate the help, and reports whether key was one.
func (s *stage) helpKey(key string) bool {
	switch {
	case key == "?" && s.help == 0:
		s.help = 1
	case s.help == 0:
		return false
	case key == "left":
		s.help = max(s.help-1, 1)
	case key == "right" || key == "space":
		s.help = min(s.help+1, len(s.helpPages()))
	case key == "esc" || key == "?" || key == "q" || key == "enter":
		s.help = 0
	}
	return true
}

// clauseRange abbreviates a long run of consecutive clauses: "P22 P23 P24 P25 H6" becomes "P22–25 H6".
func clauseRange(clauses string) string {
	official, _, _ := strings.Cut(clauses, " H")
	list := strings.Fields(official)
	if len(list) < 3 {
		return clauses
	}
	return list[0] + "–" + list[len(list)-1][1:] + clauses[len(official):]
}

// helpPages returns the key bindings and the rules, paginated for the terminal.
func (s *stage) helpPages() []paint.Page {
	w, pen := s.words(), s.style.Pen
	var keys []string
	for _, k := range w.HelpKeys {
		keys = append(keys, "  "+pen.Ink(paint.Keys, pen.Fit(k[0], 20))+k[1])
	}
	titles, pages := []string{w.HelpTitle, w.RulesTitle}, [][]string{keys, nil}
	for _, r := range s.game.Rules(s.tape.View(0)) {
		name := clauseRange(r.Clauses)
		lines := pen.Wrap(r.Text, s.width-13, 0)
		if last := len(pages) - 1; len(pages[last])+len(lines) > s.height-3 { // two lines above, one below
			titles, pages = append(titles, w.RulesTitle), append(pages, nil)
		}
		for _, text := range lines {
			last := len(pages) - 1
			pages[last] = append(pages[last], "  "+pen.Ink(paint.Quiet, pen.Fit(name, 10))+text)
			name = ""
		}
	}
	list := make([]paint.Page, len(pages))
	for i, lines := range pages {
		title := " " + pen.Ink(paint.Strong, titles[i]) + pen.Ink(paint.Quiet, fmt.Sprintf("  %d / %d", i+1, len(pages)))
		list[i] = paint.Page{Top: append([]string{title, s.rule()}, lines...), Bottom: []string{s.keysLine(w.KeysHelp)}}
	}
	return list
}
