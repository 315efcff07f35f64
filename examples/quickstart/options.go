package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/internal/ruleflags"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// The values of -game. The first two are also the game names in records.
const (
	core7Game     = "core7"
	presidentGame = "president"
	bothGames     = "both"
)

// defaultPlayers is the default number of President players.
const defaultPlayers = 4

// options is the command line.
type options struct {
	game      string
	seed      seed
	matches   int
	lang      narrate.Language
	seat      cards.Seat      // viewpoint
	comments  bool            // show the comments of a replayed record
	core7     core7.Rules     // the rules for CORE7
	president president.Rules // the rules for President
	bots      []ai.Level      // by seat, repeated as needed; empty for random players
	record    string          // a file to write, or ""
	replay    string          // a file to read, or ""
}

// plays reports whether the options select a game.
func (o options) plays(game string) bool { return o.game == game || o.game == bothGames }

// levels returns each seat's bot level, or nil without bots. A list shorter than the number of seats repeats.
func (o options) levels(seats int) []ai.Level {
	if len(o.bots) == 0 {
		return nil
	}
	levels := make([]ai.Level, seats)
	for seat := range levels {
		levels[seat] = o.bots[seat%len(o.bots)]
	}
	return levels
}

// usageError reports an invalid command line.
type usageError struct{ error }

func usagef(format string, values ...any) error { return &usageError{fmt.Errorf(format, values...)} }

// parseOptions parses the command line. If help is requested, it writes the text to help and returns flag.ErrHelp. Any
// other error is a *usageError.
func parseOptions(args []string, help io.Writer) (options, error) {
	o := options{seed: randomSeed(), core7: core7.Default(), president: president.Default(defaultPlayers)}
	flags := flag.NewFlagSet("quickstart", flag.ContinueOnError)
	flags.SetOutput(io.Discard) // run prints errors, on one line
	flags.Usage = func() {}
	flags.StringVar(&o.game, "game", bothGames, "game to play: `core7|president|both`")
	flags.Func("seed", "random seed `N` for deals and bots, -2^63 to 2^64-1 (default: a random one)", func(text string) (err error) {
		o.seed, err = parseSeed(text)
		return err
	})
	flags.IntVar(&o.matches, "matches", 1, "play `N` matches of each game")
	flags.TextVar(&o.lang, "lang", narrate.English, "language: `en|th`")
	flags.Func("seat", "the `seat` to watch from: 0 to 5, or spectator (default 0)", func(text string) (err error) {
		o.seat, err = ruleflags.ParseViewer(text)
		return err
	})
	flags.Func("bots", "comma-separated bot `levels` in seat order (random, easy, normal, hard, expert); a short list repeats, and CORE7 uses the first two (default: no bots, all choices are random)", func(text string) (err error) {
		o.bots, err = parseLevels(text)
		return err
	})
	flags.StringVar(&o.record, "record", "", "write the record of the match to `file`, as JSON if its name ends in .json; it holds every hidden card (needs -game core7 or -game president)")
	flags.StringVar(&o.replay, "replay", "", "validate and narrate the record in `file` (text, JSON or binary) instead of playing")
	flags.BoolVar(&o.comments, "comments", false, "with -replay: show the record's comments, which may name hidden cards")
	rules := ruleflags.Set{FlagSet: flags, Separator: ", "}
	rules.DefinePresident(&o.president)
	rules.DefineCore7(&o.core7)

	if err := flags.Parse(args); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			fmt.Fprintln(help, "Quickstart plays matches, with random choices or with bots, and narrates them from one seat's viewpoint.")
			flags.SetOutput(help)
			flags.PrintDefaults()
			return o, err
		}
		return o, &usageError{err}
	}
	given := map[string]bool{}
	flags.Visit(func(f *flag.Flag) { given[f.Name] = true })
	return o, o.check(flags.Args(), given)
}

// check rejects positional arguments and flags that conflict with each other or with the game.
func (o options) check(rest []string, given map[string]bool) error {
	if err := cmp.Or(checkNoArguments(rest, given), o.checkMatches(), o.checkFileNames(given)); err != nil {
		return err
	}
	if given["replay"] {
		return o.checkReplay(given)
	}
	return cmp.Or(o.checkPlay(given), o.checkRules(given), o.checkSeats())
}

// checkNoArguments rejects positional arguments, with advice for the common mistake "-revolution false".
func checkNoArguments(rest []string, given map[string]bool) error {
	switch {
	case len(rest) == 0:
		return nil
	case given["revolution"] && isBool(rest[0]):
		return usagef("unexpected argument %q: write -revolution=%s", rest[0], rest[0])
	}
	return usagef("unexpected argument %q", rest[0])
}

// checkMatches checks that -game and -matches select at least one match.
func (o options) checkMatches() error {
	switch {
	case !o.plays(core7Game) && !o.plays(presidentGame):
		return usagef("unknown game %q: want core7, president or both", o.game)
	case o.matches < 1:
		return usagef("-matches %d: want at least one match", o.matches)
	}
	return nil
}

// checkFileNames checks that at most one of -record and -replay is given, with a file name.
func (o options) checkFileNames(given map[string]bool) error {
	switch {
	case given["record"] && given["replay"]:
		return usagef("-record and -replay cannot be combined: a replay records nothing new")
	case given["record"] && o.record == "":
		return usagef("-record: missing file name")
	case given["replay"] && o.replay == "":
		return usagef("-replay: missing file name")
	}
	return nil
}

// checkPlay rejects flags that conflict with playing or recording new matches.
func (o options) checkPlay(given map[string]bool) error {
	switch {
	case given["comments"]:
		return usagef("-comments needs -replay: only a record has comments")
	case given["record"] && o.matches > 1:
		return usagef("-record and -matches cannot be combined: a record holds one match")
	case given["record"] && o.game == bothGames:
		return usagef("-record holds one match: add -game core7 or -game president")
	}
	return nil
}

// checkRules checks that the rule flags are valid and belong to a selected game.
func (o options) checkRules(given map[string]bool) error {
	if err := cmp.Or(ruleflags.CheckGame(o.game, given), ruleflags.CheckPresident(o.president)); err != nil {
		return &usageError{err}
	}
	return nil
}

// checkSeats checks that each selected game has the seats that -seat and -bots need.
func (o options) checkSeats() error {
	if o.plays(core7Game) {
		if err := o.checkSeat("CORE7", core7.NumSeats); err != nil {
			return err
		}
	}
	if !o.plays(presidentGame) {
		return nil
	}
	if len(o.bots) > o.president.Players {
		return usagef("-bots names %d levels: President with %d players has %[2]d seats", len(o.bots), o.president.Players)
	}
	return o.checkSeat("President", o.president.Players)
}

// checkReplay rejects flags that conflict with -replay.
func (o options) checkReplay(given map[string]bool) error {
	switch {
	case given["seed"]:
		return usagef("-replay and -seed cannot be combined: nothing is random in a replay")
	case given["matches"]:
		return usagef("-replay and -matches cannot be combined: a record holds one match")
	case given["bots"]:
		return usagef("-replay and -bots cannot be combined: nobody plays in a replay")
	case given["game"]:
		return usagef("-replay and -game cannot be combined: the record says which game it is")
	}
	for _, name := range slices.Concat(ruleflags.Core7Names, ruleflags.PresidentNames) {
		if given[name] {
			return usagef("-replay and -%s cannot be combined: the record holds the rules", name)
		}
	}
	return nil
}

// checkSeat checks that the -seat viewpoint exists in the match.
func (o options) checkSeat(game string, players int) error {
	if int(o.seat) < players {
		return nil
	}
	return usagef("-seat %s: %s with %d players has seats 0 to %d", o.seat, game, players, players-1)
}

func isBool(text string) bool {
	_, err := strconv.ParseBool(text)
	return err == nil
}
