package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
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
	game     string
	seed     seed
	matches  int
	lang     narrate.Language
	seat     cards.Seat      // viewpoint
	comments bool            // show the comments of a replayed record
	core7    core7.Rules     // the rules for CORE7
	rules    president.Rules // the rules for President
	bots     []ai.Level      // by seat, repeated as needed; empty for random players
	record   string          // a file to write, or ""
	replay   string          // a file to read, or ""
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

// presidentFlags are the flags that apply only to President.
var presidentFlags = []string{
	"players", "rounds", "revolution", "leader", "opener", "reenter", "equal", "enders", "penalty", "exchange",
}

// parseOptions parses the command line. If help is requested, it writes the text to help and returns flag.ErrHelp. Any
// other error is a *usageError.
func parseOptions(args []string, help io.Writer) (options, error) {
	o := options{seed: randomSeed(), core7: core7.Default(), rules: president.Default(defaultPlayers)}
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
		o.seat, err = parseViewer(text)
		return err
	})
	flags.Func("bots", "comma-separated bot `levels` in seat order (random, easy, normal, hard, expert); a short list repeats, and CORE7 uses the first two (default: no bots, all choices are random)", func(text string) (err error) {
		o.bots, err = parseLevels(text)
		return err
	})
	flags.StringVar(&o.record, "record", "", "write the record of the match to `file`, as JSON if its name ends in .json; it holds every hidden card (needs -game core7 or -game president)")
	flags.StringVar(&o.replay, "replay", "", "validate and narrate the record in `file` (text, JSON or binary) instead of playing")
	flags.BoolVar(&o.comments, "comments", false, "with -replay: show the record's comments, which may name hidden cards")
	flags.IntVar(&o.rules.Players, "players", o.rules.Players, "President: play with `N` players, 3 to 6")
	flags.IntVar(&o.rules.Rounds, "rounds", o.rules.Rounds, "President: play `N` rounds, 1 to 1000")
	flags.BoolVar(&o.rules.Revolution, "revolution", o.rules.Revolution, "President: four of a kind reverses the order; -revolution=false turns it off")
	flags.Func("leader", "President: who leads from the second round on: `last|president|seat0` (default last)", func(text string) (err error) {
		o.rules.Leader, err = parseNamed(text, president.LeaderLast, president.LeaderPresident, president.LeaderSeat0)
		return err
	})
	flags.Func("opener", "President: who opens the match: `seat0|3c`; 3c is the holder of the 3 of clubs (default seat0)", func(text string) (err error) {
		o.rules.Opener, err = parseNamed(text, president.OpenerSeat0, president.OpenerThree)
		return err
	})
	flags.BoolVar(&o.rules.Reenter, "reenter", false, "President: a player who passed may play again after the next set")
	flags.Func("equal", "President: following with an equal rank: `never|answers|skips`; answers allows it, skips also skips the next player (default never)", func(text string) (err error) {
		o.rules.Equal, err = parseNamed(text, president.EqualNever, president.EqualAnswers, president.EqualSkips)
		return err
	})
	flags.Func("enders", "President: comma-separated `ranks` that end the trick at once, such as 8,2; V, D, R are jack, queen, king (default: none)", func(text string) (err error) {
		if o.rules.Enders, err = cards.ParseRanks(text); err != nil {
			return errors.New("want comma-separated ranks, such as 8,2")
		}
		return nil
	})
	flags.BoolVar(&o.rules.Penalty, "penalty", false, "President: going out on the highest rank, or on one of -enders, takes the worst free place")
	flags.Func("exchange", "President: cards exchanged between first and last place: `two|one|none` (default two)", func(text string) (err error) {
		o.rules.Exchange, err = parseNamed(text, president.ExchangeTwo, president.ExchangeOne, president.ExchangeNone)
		return err
	})
	flags.Func("cycle", "CORE7: the color cycle, in which each color beats the next: `red-green-blue|red-blue-green` (default red-green-blue)", func(text string) (err error) {
		o.core7.Cycle, err = parseNamed(text, core7.RedGreenBlue, core7.RedBlueGreen)
		return err
	})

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
	switch {
	case len(rest) > 0 && given["revolution"] && isBool(rest[0]):
		return usagef("unexpected argument %q: write -revolution=%s", rest[0], rest[0])
	case len(rest) > 0:
		return usagef("unexpected argument %q", rest[0])
	case !o.plays(core7Game) && !o.plays(presidentGame):
		return usagef("unknown game %q: want core7, president or both", o.game)
	case o.matches < 1:
		return usagef("-matches %d: want at least one match", o.matches)
	case given["record"] && given["replay"]:
		return usagef("-record and -replay cannot be combined: a replay records nothing new")
	case given["record"] && o.record == "":
		return usagef("-record: missing file name")
	case given["replay"] && o.replay == "":
		return usagef("-replay: missing file name")
	case given["replay"]:
		return o.checkReplay(given)
	case given["comments"]:
		return usagef("-comments needs -replay: only a record has comments")
	case given["record"] && o.matches > 1:
		return usagef("-record and -matches cannot be combined: a record holds one match")
	case given["record"] && o.game == bothGames:
		return usagef("-record holds one match: add -game core7 or -game president")
	}
	if given["cycle"] && !o.plays(core7Game) {
		return usagef("-cycle is a rule of CORE7 and cannot be used with -game %s", o.game)
	}
	if !o.plays(presidentGame) {
		for _, name := range presidentFlags {
			if given[name] {
				return usagef("-%s is a rule of President and cannot be used with -game %s", name, o.game)
			}
		}
	}
	switch err := o.rules.Validate(); {
	case errors.Is(err, president.ErrPlayers):
		return usagef("-players %d: want 3 to 6 players", o.rules.Players)
	case errors.Is(err, president.ErrRounds):
		return usagef("-rounds %d: want 1 to 1000 rounds", o.rules.Rounds)
	case err != nil:
		return &usageError{err}
	}
	if o.plays(core7Game) {
		if err := o.checkSeat("CORE7", core7.NumSeats); err != nil {
			return err
		}
	}
	if o.plays(presidentGame) {
		if len(o.bots) > o.rules.Players {
			return usagef("-bots names %d levels: President with %d players has %[2]d seats", len(o.bots), o.rules.Players)
		}
		return o.checkSeat("President", o.rules.Players)
	}
	return nil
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
	for _, name := range append([]string{"cycle"}, presidentFlags...) {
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

// parseViewer parses the value of -seat.
func parseViewer(text string) (cards.Seat, error) {
	for seat := cards.Spectator; seat < president.MaxPlayers; seat++ {
		if text == seat.String() {
			return seat, nil
		}
	}
	return 0, errors.New("want 0 to 5 or spectator")
}

// parseNamed returns the value whose name is text.
func parseNamed[T fmt.Stringer](text string, values ...T) (none T, err error) {
	var names []string
	for _, v := range values {
		if text == v.String() {
			return v, nil
		}
		names = append(names, v.String())
	}
	last := len(names) - 1
	return none, fmt.Errorf("want %s or %s", strings.Join(names[:last], ", "), names[last])
}
