package main

import (
	"fmt"
	"io"
	"math"

	"github.com/cardverse/rules/ai/arena"
)

// printReport prints a readable report: each level's strength, a legend for the columns, and head-to-head results.
func printReport(w io.Writer, c settings, r arena.Report) {
	deals := fmt.Sprint(r.Deals, " deals")
	if r.Deals == 1 {
		deals = "1 deal"
	}
	fmt.Fprintf(w, "%s, %d matches of %s\nbot revision %d", deals, r.Matches, c, r.BotRevision)
	if r.Shuffled {
		fmt.Fprint(w, "; seats shuffled for each deal")
	}
	fmt.Fprint(w, "\n\n")
	var places, points, seats int
	for _, l := range r.Lines {
		places = max(places, len(l.Places))
		points += l.Points
		seats += l.Seats
	}
	fmt.Fprintf(w, "%-7s %16s", "", "points per match")
	for place := range places {
		fmt.Fprintf(w, "  %4s", ordinal[place])
	}
	fmt.Fprintf(w, "  %12s\n", "decisions/s")
	for i, l := range r.Lines {
		mean, width := r.Mean(i)
		fmt.Fprintf(w, "%-8s %7.3f ±%6s", l.Name, mean, formatInterval(width))
		for place := range places {
			fmt.Fprintf(w, "  %4s", percent(countAt(l.Places, place), l.Seats))
		}
		fmt.Fprintf(w, "  %12.0f\n", l.PerSecond())
	}
	fmt.Fprintf(w, "\npoints per match: the average; %s.\n", c.points())
	fmt.Fprintf(w, "  A fair share is %g: the average if all levels were equally strong.\n", float64(points)/float64(seats))
	fmt.Fprintln(w, "±: 95% confidence interval; it contains the true mean in about 19 of 20 runs.")
	switch {
	case r.Deals == 1:
		fmt.Fprintln(w, "  An interval needs at least two deals.")
	case hasConstantPoints(r):
		fmt.Fprintln(w, "  A width of 0 means only that all deals gave the same points; play more.")
	}
	fmt.Fprintf(w, "1st to %s: how often that level took the place; tied players share a place.\n", ordinal[places-1])
	fmt.Fprintln(w, "decisions/s: decisions per second of that level's own thinking time.")

	fmt.Fprint(w, "\nHow often the row's level finished ahead of the column's:\n\n")
	fmt.Fprintf(w, "%-8s", "")
	for _, l := range r.Lines {
		fmt.Fprintf(w, " %7s", l.Name)
	}
	fmt.Fprintln(w)
	for _, l := range r.Lines {
		fmt.Fprintf(w, "%-8s", l.Name)
		for other := range r.Lines {
			fmt.Fprintf(w, " %7s", percent(l.Beaten[other], l.Met[other]))
		}
		fmt.Fprintln(w)
	}
	if len(r.Lines) > 1 {
		printRanking(w, r)
	}
}

// hasConstantPoints reports whether one of several levels scored the same in every deal. Its interval then has no width,
// although a rarer outcome may not have occurred yet.
func hasConstantPoints(r arena.Report) bool {
	for i := range r.Lines {
		if _, width := r.Mean(i); width == 0 && len(r.Lines) > 1 {
			return true
		}
	}
	return false
}

// printRanking prints the confidence in the ranking.
func printRanking(w io.Writer, r arena.Report) {
	fmt.Fprint(w, "\nConfidence in the ranking:\n\n")
	lines := ranking(r)
	for i, a := range lines[:len(lines)-1] {
		b := lines[i+1]
		mean, width := r.Difference(a, b)
		likelihood := "?"
		if r.Deals >= firstBatch {
			likelihood = formatConfidence(confidence(standardErrors(mean, width, r.Deals), r.Deals))
		}
		fmt.Fprintf(w, "%-6s over %-6s  %6.3f", r.Lines[a].Name, r.Lines[b].Name, mean)
		fmt.Fprintf(w, " ±%6s  %6s\n", formatInterval(width), likelihood)
	}
	fmt.Fprintln(w, "\nThe numbers are the difference in points per match, paired by deal, and how")
	fmt.Fprintf(w, "likely the order is right (50%%: no evidence; ?: fewer than %d deals).\n", firstBatch)
}

func formatConfidence(p float64) string {
	if p > 0.999 {
		return ">99.9%"
	}
	return fmt.Sprintf("%.1f%%", 100*p)
}

// ordinal names the places.
var ordinal = [...]string{"1st", "2nd", "3rd", "4th", "5th", "6th"}

// String describes the game and its rules.
func (c settings) String() string {
	if c.Game == "core7" {
		return "CORE7"
	}
	text := fmt.Sprintf("President, %d players, ", len(c.Levels))
	if c.Rules.Rounds == 1 {
		text += "1 round"
	} else {
		text += fmt.Sprintf("%d rounds", c.Rules.Rounds)
	}
	if !c.Rules.Revolution {
		text += ", no revolution"
	}
	return text
}

// points describes how points are scored.
func (c settings) points() string {
	if c.Game == "core7" {
		return "2 for a win, 1 for a draw"
	}
	return fmt.Sprintf("a round gives %d for 1st down to 1 for last", len(c.Levels))
}

func formatInterval(width float64) string {
	if math.IsInf(width, 1) {
		return "?"
	}
	return fmt.Sprintf("%.3f", width)
}

func countAt(list []int, i int) int {
	if i >= len(list) {
		return 0
	}
	return list[i]
}

func percent(n, total int) string {
	if total == 0 {
		return "-"
	}
	return fmt.Sprintf("%.0f%%", 100*float64(n)/float64(total))
}
