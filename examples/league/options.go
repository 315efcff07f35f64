package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/president"
)

// options holds the command-line flags.
type options struct {
	settings
	part
	sure    bool // stop once the ranking is significant
	workers int
	csv     bool
	json    string   // a file to write, or ""
	merge   []string // files to merge instead of playing
}

// parse parses the command line. It writes only help text to stderr.
func parse(args []string, stderr io.Writer) (options, error) {
	o := options{}
	flags := flag.NewFlagSet("league", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	names := flags.String("levels", "random,easy,normal,hard", "comma-separated bot `levels`, one per seat: random, easy, normal, hard, expert")
	flags.StringVar(&o.Game, "game", "president", "game to play: `president|core7`; President needs 3 to 6 levels, CORE7 needs 2")
	flags.IntVar(&o.Deals, "deals", 200, "`number` of deals, each played in every seat rotation")
	flags.IntVar(&o.From, "from", 0, "`index` of the first deal, to split a long run")
	flags.Uint64Var(&o.Seed, "seed", 1, "random seed `N` for deals and bots")
	flags.BoolVar(&o.sure, "sure", false, "stop early once the ranking is significant (three standard errors)")
	flags.IntVar(&o.workers, "workers", 0, "maximum `number` of concurrent deals; 0 means one per CPU")
	flags.IntVar(&o.Rules.Rounds, "rounds", 1, "President: `number` of rounds per match, 1 to 1000")
	flags.BoolVar(&o.Rules.Revolution, "revolution", true, "President: four of a kind reverses the order")
	flags.BoolVar(&o.csv, "csv", false, "print comma-separated values instead of tables")
	flags.StringVar(&o.json, "json", "", "also write the report to `file` as JSON (nothing is written if no deal was finished)")
	merging := flags.Bool("merge", false, "merge the -json reports given as arguments instead of playing")
	err := flags.Parse(args)
	if err != nil {
		if errors.Is(err, flag.ErrHelp) {
			flags.SetOutput(stderr)
			flags.Usage()
		}
		return o, err
	}
	flags.Visit(func(f *flag.Flag) {
		switch {
		case *merging && f.Name != "merge" && f.Name != "csv" && f.Name != "json":
			err = fmt.Errorf("-%s cannot be used with -merge: the reports contain the settings", f.Name)
		case o.Game == "core7" && (f.Name == "rounds" || f.Name == "revolution"):
			err = fmt.Errorf("-%s is a rule of President and cannot be used with -game core7", f.Name)
		}
	})
	switch {
	case err != nil:
		return o, err
	case *merging && flags.NArg() == 0:
		return o, errors.New("-merge: missing report file names")
	case *merging:
		o.merge = flags.Args()
		return o, nil
	case flags.NArg() > 0:
		return o, fmt.Errorf("unexpected argument %q", flags.Arg(0))
	}
	for name := range strings.SplitSeq(*names, ",") {
		level, err := ai.ParseLevel(name)
		if err != nil {
			return o, fmt.Errorf("%q: %w", name, err)
		}
		o.Levels = append(o.Levels, level)
	}
	o.Rules.Players = len(o.Levels)
	if o.Game == "core7" {
		o.Rules = president.Rules{}
	}
	switch err := o.settings.check(); {
	case err != nil:
		return o, err
	case o.Deals < 1 || o.From < 0:
		return o, fmt.Errorf("-deals %d -from %d: want at least one deal and a non-negative index", o.Deals, o.From)
	case o.From > math.MaxInt-(o.Deals-1):
		return o, fmt.Errorf("-from %d: the index overflows within %d deals", o.From, o.Deals)
	case o.sure && len(slices.Compact(slices.Clone(o.Levels))) == 1:
		return o, errors.New("-sure: a ranking needs at least two different levels")
	case o.workers < 0:
		return o, fmt.Errorf("-workers %d: want 0 or more", o.workers)
	}
	return o, nil
}
