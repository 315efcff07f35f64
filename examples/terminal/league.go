package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"time"

	"github.com/schollz/progressbar/v3"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// leagueOptions holds the flags of the league command.
type leagueOptions struct {
	options
	deals, workers int
	csv, json      bool
	plot           string
}

// defaultBots returns the levels that a league compares without -bots, one for each seat.
func (o *leagueOptions) defaultBots() string {
	switch {
	case o.game == core7Game:
		return "hard,easy"
	case o.rules.Players == 3:
		return "easy,normal,hard"
	case o.rules.Players == 5:
		return "random,easy,normal,hard,hard"
	case o.rules.Players == 6:
		return "random,easy,normal,hard,hard,hard"
	}
	return "random,easy,normal,hard"
}

// runLeague runs the league command.
func runLeague(ctx context.Context, c *console, args []string) error {
	var o leagueOptions
	flags := o.flagSet(c, "league")
	o.matchFlags(flags, "")
	flags.Lookup("bots").Usage = "comma-separated bot `levels` to compare (random, easy, normal, hard, expert), one for each seat, in any order"
	flags.IntVar(&o.deals, "deals", 200, "`number` of deals, each played in every seat rotation")
	flags.IntVar(&o.workers, "workers", 0, "`number` of concurrent matches; 0 means one per CPU")
	flags.BoolVar(&o.csv, "csv", false, "print comma-separated values")
	flags.BoolVar(&o.json, "json", false, "print JSON")
	flags.StringVar(&o.plot, "plot", "", "write an SVG chart of the results to `file`")
	if _, err := o.parse(c, flags, args, 0); err != nil {
		return err
	}
	if o.botNames == "" {
		o.botNames = o.defaultBots()
	}
	if err := o.check(false); err != nil {
		return err
	}
	if err := checkFile(o.plot); err != nil {
		return err
	}
	switch {
	case o.deals < 1:
		return usageErrorf("-deals %d: want at least one deal", o.deals)
	case o.csv && o.json:
		return usageErrorf("-csv and -json cannot be combined")
	case o.workers < 0:
		return usageErrorf("-workers %d: want 0 or more", o.workers)
	}
	bar := o.progress(c)
	m, err := o.start(cards.Nobody)
	if err != nil {
		return err
	}
	league := match.League{
		Levels: o.bots, Deals: o.deals, Seed: o.seed, Workers: o.workers, Progress: func(done int) { _ = bar.Set(done) },
	}
	report, runErr := league.Play(ctx, m)
	_ = bar.Exit()
	if c.errTerminal {
		fmt.Fprintln(c.err)
	}
	if report.Deals > 0 {
		if err := o.show(c, report); err != nil {
			return err
		}
	}
	if runErr != nil && ctx.Err() == nil {
		return runErr
	}
	if runErr != nil {
		return fmt.Errorf(o.words().Partly, report.Deals, o.deals)
	}
	return nil
}

// progress returns a progress bar, which is visible only if standard error is a terminal.
func (o *leagueOptions) progress(c *console) *progressbar.ProgressBar {
	return progressbar.NewOptions(o.deals,
		progressbar.OptionSetWriter(c.err), progressbar.OptionSetVisibility(c.errTerminal),
		progressbar.OptionSetTheme(o.barTheme()), progressbar.OptionSetWidth(30),
		progressbar.OptionShowCount(), progressbar.OptionShowIts(), progressbar.OptionSetItsString("deals"),
		progressbar.OptionSetPredictTime(true), progressbar.OptionThrottle(100*time.Millisecond))
}

// barTheme returns the characters of the progress bar.
func (o *options) barTheme() progressbar.Theme {
	if o.ascii {
		return progressbar.Theme{Saucer: "=", SaucerPadding: " ", BarStart: "[", BarEnd: "]"}
	}
	return progressbar.Theme{Saucer: "█", SaucerPadding: "░", BarStart: " ", BarEnd: " "}
}

// show prints the report in the requested format and writes the chart.
func (o *leagueOptions) show(c *console, r arena.Report) error {
	var err error
	switch {
	case o.csv:
		err = r.WriteCSV(c.out)
	case o.json:
		err = writeReport(c.out, r, o.deals)
	default:
		c.print(o.pen(true), o.table(r)...)
	}
	if err == nil && o.plot != "" {
		if err = plotReport(o.plot, o.game, r); err != nil {
			err = fmt.Errorf("%s: %w", o.plot, withoutPath(err))
		}
	}
	return err
}

// writeReport writes a report as JSON, with the means.
func writeReport(w io.Writer, r arena.Report, requestedDeals int) error {
	type line struct {
		arena.Line
		Mean  float64  `json:"mean"`
		Width *float64 `json:"width"` // half-width of the 95% interval; null for a single deal
	}
	document := struct {
		Deals       int    `json:"deals"`
		Matches     int    `json:"matches"`
		Complete    bool   `json:"complete"`
		BotRevision int    `json:"bot_revision"`
		Shuffled    bool   `json:"shuffled"`
		Lines       []line `json:"lines"`
	}{
		Deals:       r.Deals,
		Matches:     r.Matches,
		Complete:    r.Deals == requestedDeals,
		BotRevision: r.BotRevision,
		Shuffled:    r.Shuffled,
	}
	for i, l := range r.Lines {
		mean, width := r.Mean(i)
		out := line{l, mean, &width}
		if math.IsInf(width, 0) || math.IsNaN(width) {
			out.Width = nil
		}
		document.Lines = append(document.Lines, out)
	}
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	return encoder.Encode(document)
}

// table formats the report as two tables: overall and head-to-head results.
func (o *leagueOptions) table(r arena.Report) []string {
	w, pen := o.words(), o.pen(true)
	const (
		nameWidth     = 9
		meanWidth     = 16
		placeWidth    = 6
		speedWidth    = 14
		opponentWidth = 10
	)
	head := pen.Fit("", nameWidth) + pen.Right(w.Mean, meanWidth)
	for n := range places(r) {
		head += pen.Right(fmt.Sprintf("#%d", n+1), placeWidth)
	}
	lines := []string{fmt.Sprintf(w.Deals, r.Deals, r.Matches)}
	if r.Shuffled {
		lines = append(lines, w.Shuffled)
	}
	lines = append(lines, "", head+pen.Right(w.Speedline, speedWidth))
	for i, l := range r.Lines {
		line := pen.Fit(l.Name, nameWidth) + pen.Right(formatMean(r.Mean(i)), meanWidth)
		for n := range places(r) {
			line += pen.Right(percent(l.Places, n, l.Seats), placeWidth)
		}
		lines = append(lines, line+pen.Right(fmt.Sprintf("%.0f", l.PerSecond()), speedWidth))
	}
	head = pen.Fit("", nameWidth)
	for _, l := range r.Lines {
		head += pen.Right(l.Name, opponentWidth)
	}
	lines = append(lines, "", w.Before, head)
	for _, l := range r.Lines {
		line := pen.Fit(l.Name, nameWidth)
		for other := range r.Lines {
			line += pen.Right(percent(l.Beaten, other, l.Met[other]), opponentWidth)
		}
		lines = append(lines, line)
	}
	return lines
}

// formatMean formats a mean with the half-width of its interval, which is unknown after a single deal.
func formatMean(mean, width float64) string {
	if math.IsInf(width, 1) {
		return fmt.Sprintf("%.3f ±?", mean)
	}
	return fmt.Sprintf("%.3f ±%.3f", mean, width)
}

func percent(list []int, i, total int) string {
	if total == 0 {
		return "-"
	}
	return fmt.Sprintf("%.0f%%", 100*share(list, i, total))
}
