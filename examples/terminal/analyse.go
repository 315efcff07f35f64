package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/schollz/progressbar/v3"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/internal/ruleflags"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/paint"
)

// analyseOptions holds the flags of the analyse command.
type analyseOptions struct {
	options
	json    bool
	against ai.Level
}

// runAnalyse runs the analyse command.
func runAnalyse(ctx context.Context, c *console, args []string) error {
	o := analyseOptions{against: ai.Easy}
	flags := o.flagSet(c, "analyse")
	flags.IntVar(&o.worlds, "worlds", 200, "President: maximum `number` of determinizations (samples of the hidden cards) per decision, 1 to 1000000")
	flags.Func("against", "CORE7: assumed opponent: `easy|normal|hard|expert`; easy plays any legal card (default easy)", func(text string) (err error) {
		o.against, err = ruleflags.ParseChoice(text, choiceSeparator, ai.Easy, ai.Normal, ai.Hard, ai.Expert)
		return err
	})
	flags.Uint64Var(&o.seed, "seed", 1, "random seed `N` for Expert's search")
	flags.BoolVar(&o.json, "json", false, "print JSON")
	files, err := o.parse(c, flags, args, 1)
	if err != nil {
		return err
	}
	if o.worlds < 1 || o.worlds > presidentbot.MaxWorlds {
		return usageErrorf("-worlds %d: want 1 to %d", o.worlds, presidentbot.MaxWorlds)
	}
	m, loadErr := o.load(c, files[0])
	if loadErr != nil && !errors.Is(loadErr, match.ErrCut) {
		return loadErr
	}
	return cmp.Or(o.analyse(ctx, c, m), loadErr)
}

// decision is the analysis of one action.
type decision struct {
	Action int        `json:"action"` // its number in the record, from 1
	Round  int        `json:"round"`
	Seat   cards.Seat `json:"seat"`
	Played string     `json:"played"` // in notation
	Expert string     `json:"expert"` // Expert's most likely choice
	Worth  *float64   `json:"worth"`  // expected value of Played; null if unknown
	Best   *float64   `json:"best"`   // expected value of the best choice
	Cost   *float64   `json:"cost"`   // Best minus Worth
	Same   bool       `json:"same"`   // Expert would have played the same

	played, expert string // Played and Expert in words
}

// seatSummary is the analysis of one seat.
type seatSummary struct {
	Seat      cards.Seat `json:"seat"`
	Name      string     `json:"name"`
	Decisions int        `json:"decisions"`
	Same      int        `json:"same"`    // decisions that match Expert's
	Judged    int        `json:"judged"`  // decisions with a known cost
	Cost      float64    `json:"cost"`    // their total cost
	Costliest int        `json:"dearest"` // the number of the costliest action; 0 if none had a cost
}

// analysis is the output of analyse -json.
type analysis struct {
	Game      string        `json:"game"`
	Legend    string        `json:"means"` // explains the numbers
	Against   string        `json:"against,omitempty"`
	Worlds    int           `json:"worlds,omitempty"`
	Complete  bool          `json:"complete"` // false after an interrupt
	Decisions []decision    `json:"decisions"`
	Seats     []seatSummary `json:"seats"`

	Start       string    `json:"start,omitempty"`       // the start position in notation, unless it is a new match
	Termination string    `json:"termination,omitempty"` // as in "resigned 1"
	Comments    []comment `json:"comments,omitempty"`

	termination string // Termination in words
}

// analyse evaluates every decision of a match that was not forced.
func (o *analyseOptions) analyse(ctx context.Context, c *console, m match.Match) error {
	actions, style := m.Actions(), o.style(m, true)
	game, replayed := board.New(m.Game(), style), m.At(0)
	question := match.Question{Against: o.against, Worlds: o.worlds, Pick: rand.New(rand.NewPCG(o.seed, 0)).IntN}
	bar := progressbar.NewOptions(len(actions),
		progressbar.OptionSetWriter(c.err), progressbar.OptionSetVisibility(c.errTerminal),
		progressbar.OptionSetTheme(o.barTheme()), progressbar.OptionSetWidth(30), progressbar.OptionShowCount(),
		progressbar.OptionSetPredictTime(true), progressbar.OptionThrottle(100*time.Millisecond), progressbar.OptionClearOnFinish())
	a := analysis{Game: m.Game().Name(), Legend: o.words().MeansP, Worlds: o.worlds, Decisions: []decision{}}
	if a.Game == core7Game {
		a.Legend = fmt.Sprintf(o.words().MeansC, o.words().Kinds[o.against.String()])
		a.Against = o.against.String()
		a.Worlds = 0
	}
	end := m.Tags().Termination
	a.Termination, a.termination = end.String(), o.lang.Termination(end, style.Names...)
	a.Start, a.Comments = startOf(m), commentsOf(m)
	for i, action := range actions {
		if me := replayed.Look(action.By()); action.By() >= 0 && len(me.Choices()) > 1 {
			hint, err := me.Hint(ctx, question)
			if err != nil || ctx.Err() != nil {
				break
			}
			if hint.Against != 0 && hint.Against != o.against { // the opponent's play contradicts the assumed level
				hint.Choices = nil
			}
			d := judge(action, hint.Choices)
			d.Action = i + 1
			d.Round = max(game.Round(me.View()), 1)
			d.Seat = action.By()
			d.played = fitLabel(style.Pen, game.Label(action), d.Played)
			if best := expertChoice(hint.Choices); best != nil {
				d.expert = fitLabel(style.Pen, game.Label(best), d.Expert)
			}
			a.Decisions = append(a.Decisions, d)
		}
		if err := replayed.Apply(action); err != nil {
			return err
		}
		_ = bar.Set(i + 1)
	}
	_ = bar.Exit()
	a.Complete = ctx.Err() == nil
	a.summarizeSeats(m.Players(), style.Name)
	if err := a.show(c, o, style.Name); err != nil {
		return err
	}
	return ctx.Err()
}

// expertChoice returns Expert's most likely choice, or the best one if there are no probabilities. It returns nil if
// choices is empty.
func expertChoice(choices []match.Choice) match.Action {
	if len(choices) == 0 {
		return nil
	}
	best := choices[0]
	for _, c := range choices {
		if c.Chance > best.Chance {
			best = c
		}
	}
	return best.Action
}

// suitRemover removes the suit letters from notation. CORE7's colors use other letters, so they are kept.
var suitRemover = strings.NewReplacer("c", "", "d", "", "h", "", "s", "")

// equalIgnoringSuits reports whether two actions are equal apart from suits, which never affect play (P2).
func equalIgnoringSuits(a, b match.Action) bool {
	return suitRemover.Replace(a.String()) == suitRemover.Replace(b.String())
}

// judge compares an action with the available choices.
func judge(action match.Action, choices []match.Choice) decision {
	d := decision{Played: action.String()}
	expert := expertChoice(choices)
	if expert == nil {
		return d
	}
	d.Expert, d.Same = expert.String(), equalIgnoringSuits(expert, action)
	for _, c := range choices {
		if equalIgnoringSuits(c.Action, action) && c.Known {
			cost := max(choices[0].Worth-c.Worth, 0)
			d.Worth = &c.Worth
			d.Best = &choices[0].Worth
			d.Cost = &cost
		}
		// Any action in Expert's mixed strategy counts as agreement.
		d.Same = d.Same || equalIgnoringSuits(c.Action, action) && c.Chance > 0
	}
	return d
}

// summarizeSeats adds up the decisions of each seat.
func (a *analysis) summarizeSeats(players int, name func(cards.Seat) string) {
	a.Seats = make([]seatSummary, players)
	highestCost := make([]float64, players)
	for seat := range a.Seats {
		a.Seats[seat].Seat, a.Seats[seat].Name = cards.Seat(seat), name(cards.Seat(seat))
	}
	for _, d := range a.Decisions {
		s := &a.Seats[d.Seat]
		s.Decisions++
		if d.Same {
			s.Same++
		}
		if d.Cost == nil {
			continue
		}
		s.Judged++
		s.Cost += *d.Cost
		if *d.Cost > highestCost[d.Seat] {
			highestCost[d.Seat], s.Costliest = *d.Cost, d.Action
		}
	}
}

// mistakeCost is the cost above which a move counts as a mistake. In President, a hint and an analysis
// sample different deals, so even a hinted move can have a small cost.
const mistakeCost = 0.3

// worstMistake returns the action number of a seat's costliest mistake, or 0 if it made none. Expert's own choice is never
// a mistake, even if another move gains more from the assumed opponent.
func (a *analysis) worstMistake(seat cards.Seat) (action int) {
	highest := mistakeCost
	for _, d := range a.Decisions {
		if d.Seat == seat && !d.Same && d.Cost != nil && *d.Cost > highest {
			highest, action = *d.Cost, d.Action
		}
	}
	return action
}

// show prints an analysis as JSON or as two tables.
func (a *analysis) show(c *console, o *analyseOptions, name func(cards.Seat) string) error {
	if o.json {
		encoder := json.NewEncoder(c.out)
		encoder.SetIndent("", "  ")
		return encoder.Encode(a)
	}
	w, pen := o.words(), o.pen(true)
	c.print(pen, pen.Wrap(a.Legend, paint.MinWidth, 2)...)
	if a.Start != "" {
		c.print(pen, "", w.Restored)
	}
	comments := a.Comments
	commentsBefore := func(action int) { // deals and forced moves have no row, but may have a comment
		for ; len(comments) > 0 && comments[0].Action < action; comments = comments[1:] {
			c.print(pen, pen.Wrap(comments[0].sentence(w), paint.MinWidth, 2)...)
		}
	}
	c.print(pen, "", decisionRow(pen, "#", w.RoundShort, "", w.Played, w.Best, w.Cost))
	for _, d := range a.Decisions {
		commentsBefore(d.Action)
		expert, cost := d.expert, "-"
		if d.Same {
			expert = "="
		}
		if d.Cost != nil {
			cost = fmt.Sprintf("%.3f", *d.Cost)
		}
		c.print(pen, decisionRow(pen, fmt.Sprint(d.Action), fmt.Sprint(d.Round), name(d.Seat), d.played, expert, cost))
	}
	commentsBefore(math.MaxInt)
	if a.termination != "" {
		c.print(pen, a.termination)
	}
	c.print(pen, "", summaryRow(pen, "", w.Decisions, w.Agreed, w.Cost, w.PerMove, w.Worst))
	for _, s := range a.Seats {
		perMove, worst := "-", "-"
		if s.Judged > 0 {
			perMove = fmt.Sprintf("%.3f", s.Cost/float64(s.Judged))
		}
		if action := a.worstMistake(s.Seat); action > 0 {
			worst = fmt.Sprintf("#%d", action)
		}
		c.print(pen, summaryRow(pen, s.Name, fmt.Sprint(s.Decisions), fmt.Sprint(s.Same), fmt.Sprintf("%.3f", s.Cost), perMove, worst))
	}
	return nil
}

// fitLabel returns an action in words, or in notation without the seat if the words are too long for the table.
func fitLabel(pen paint.Pen, label, notation string) string {
	if pen.Width(label) > 22 { // decisionRow's column width, less a gap of two
		_, label, _ = strings.Cut(notation, ":")
	}
	return label
}

func decisionRow(pen paint.Pen, number, round, name, played, expert, cost string) string {
	return pen.Right(number, 4) + " " + pen.Right(round, 5) + "  " + pen.Fit(name, 12) +
		pen.Fit(played, 24) + pen.Fit(expert, 24) + pen.Right(cost, 7)
}

func summaryRow(pen paint.Pen, name string, numbers ...string) string {
	line := pen.Fit(name, 14)
	for i, width := range []int{12, 14, 10, 13, 15} {
		line += pen.Right(numbers[i], width)
	}
	return line
}
