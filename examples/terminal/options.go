package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/internal/ruleflags"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/records"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/words"
	"github.com/cardverse/rules/president"
)

// The game names, as in records.
const (
	core7Game     = "core7"
	presidentGame = "president"
)

// choiceSeparator joins the valid values of a flag in an error.
const choiceSeparator = " or "

// options holds the flags shared by the subcommands.
type options struct {
	lang  narrate.Language
	ascii bool

	game       string
	bots       []ai.Level
	players    int
	rules      president.Rules
	core7      core7.Rules
	seat       cards.Seat
	seatSet    bool
	name       string
	seed       uint64
	save       string
	pace       time.Duration   // time per step
	worlds     int             // maximum determinizations per decision
	givenFlags map[string]bool // the flags set on the command line
	botNames   string          // the value of -bots
}

// flagSet returns a subcommand's flag set, with the common flags defined.
func (o *options) flagSet(c *console, name string) *flag.FlagSet {
	flags := flag.NewFlagSet(name, flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	o.lang = languageOf(c.env)
	flags.TextVar(&o.lang, "lang", o.lang, "language: `en|th`; follows LC_ALL, LC_MESSAGES or LANG")
	flags.BoolVar(&o.ascii, "ascii", false, "use ASCII characters only (implies English)")
	return flags
}

// languageOf returns the language selected by the environment.
func languageOf(env func(string) string) narrate.Language {
	for _, name := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
		if value := env(name); value != "" {
			if strings.HasPrefix(value, "th") {
				return narrate.Thai
			}
			return narrate.English
		}
	}
	return narrate.English
}

// matchFlags defines the flags that select the game, rules and bots.
func (o *options) matchFlags(flags *flag.FlagSet, bots string) {
	o.rules = president.Default(4)
	flags.StringVar(&o.game, "game", presidentGame, "game to play: `president|core7`")
	flags.StringVar(&o.botNames, "bots", bots, "comma-separated bot `levels` in seat order (random, easy, normal, hard, expert); a single level applies to every bot")
	rules := ruleflags.Set{FlagSet: flags, Separator: choiceSeparator}
	rules.DefinePresident(&o.rules)
	rules.DefineCore7(&o.core7)
	flags.Uint64Var(&o.seed, "seed", 0, "random seed `N` for deals and bots; 0 picks one")
}

// paceFlag defines -speed.
func (o *options) paceFlag(flags *flag.FlagSet, pace time.Duration) {
	o.pace = pace
	flags.Func("speed", "time per step: slow, normal, fast, max, or a `duration` such as 800ms (default: "+pace.String()+")", func(text string) (err error) {
		if o.pace, err = parsePace(text); err != nil {
			return errors.New("want slow, normal, fast, max or a duration up to 1m")
		}
		return nil
	})
}

var paces = map[string]time.Duration{"slow": 2 * time.Second, "normal": time.Second, "fast": 250 * time.Millisecond, "max": 0}

func parsePace(text string) (time.Duration, error) {
	if pace, ok := paces[text]; ok {
		return pace, nil
	}
	pace, err := time.ParseDuration(text)
	if err == nil && (pace < 0 || pace > time.Minute) {
		err = errors.New("out of range")
	}
	return pace, err
}

// viewpointFlag defines -seat, which selects the viewpoint.
func (o *options) viewpointFlag(flags *flag.FlagSet, usage string) {
	o.seat = cards.Spectator
	flags.Func("seat", usage, func(text string) error {
		seat, err := ruleflags.ParseViewer(text)
		if err == nil {
			o.seat, o.seatSet = seat, true
		}
		return err
	})
}

// parse parses a command line that takes the given number of file arguments. Flags may also follow the files.
func (o *options) parse(c *console, flags *flag.FlagSet, args []string, files int) ([]string, error) {
	var rest []string
	for {
		err := flags.Parse(args)
		if errors.Is(err, flag.ErrHelp) {
			flags.SetOutput(c.out)
			flags.Usage()
			return nil, err
		}
		if err != nil {
			return nil, usageErrorf("%s: %w", flags.Name(), err)
		}
		if flags.NArg() == 0 {
			break
		}
		rest, args = append(rest, flags.Arg(0)), flags.Args()[1:]
	}
	o.givenFlags = map[string]bool{}
	flags.Visit(func(f *flag.Flag) { o.givenFlags[f.Name] = true })
	if o.ascii {
		if o.givenFlags["lang"] && o.lang == narrate.Thai {
			return nil, usageErrorf("-ascii and -lang th cannot be combined: Thai needs Unicode")
		}
		o.lang = narrate.English
	}
	switch {
	case len(rest) < files:
		return nil, usageErrorf("%s: missing record file name", flags.Name())
	case len(rest) > files:
		return nil, usageErrorf("%s: unexpected argument %q", flags.Name(), rest[files])
	}
	return rest, nil
}

// check validates the match options, and derives the number of players, every bot's level and the seed. If person is
// set, one seat is left for the player.
func (o *options) check(person bool) error {
	people := 0
	if person {
		people = 1
	}
	if err := o.checkGame(); err != nil {
		return err
	}
	levels, err := parseLevels(o.botNames)
	if err != nil {
		return err
	}
	o.players = o.countPlayers(len(levels), people)
	o.rules.Players = o.players
	if err := o.checkRules(); err != nil {
		return err
	}
	if o.bots, err = o.levelOfEachBot(levels, people); err != nil {
		return err
	}
	if o.seed == 0 {
		o.seed = rand.Uint64()
	}
	return cmp.Or(o.checkSeat(), o.checkName())
}

// checkGame checks that the game exists, and that no rule of the other game is given.
func (o *options) checkGame() error {
	if o.game != core7Game && o.game != presidentGame {
		return usageErrorf("unknown game %q: want core7 or president", o.game)
	}
	if err := ruleflags.CheckGame(o.game, o.givenFlags); err != nil {
		return &usageError{err}
	}
	return nil
}

// parseLevels parses the value of -bots.
func parseLevels(text string) (levels []ai.Level, err error) {
	for name := range strings.SplitSeq(text, ",") {
		level, err := ai.ParseLevel(name)
		if err != nil {
			return nil, usageErrorf("unknown bot %q: want random, easy, normal, hard or expert", name)
		}
		levels = append(levels, level)
	}
	return levels, nil
}

// countPlayers returns the number of players. Without -players, a list of several bot levels determines it.
func (o *options) countPlayers(levels, people int) int {
	switch {
	case o.game == core7Game:
		return core7.NumSeats
	case levels > 1 && !o.givenFlags["players"]:
		return levels + people
	}
	return o.rules.Players
}

// checkRules validates President's rules. CORE7's flags cannot select invalid ones.
func (o *options) checkRules() error {
	if o.game != presidentGame {
		return nil
	}
	if errors.Is(o.rules.Validate(), president.ErrPlayers) { // the cause may be -bots rather than -players
		return usageErrorf("%d players: President is for 3 to 6", o.players)
	}
	if err := ruleflags.CheckPresident(o.rules); err != nil {
		return &usageError{err}
	}
	return nil
}

// levelOfEachBot returns a level for each seat without a person. A single level applies to all.
func (o *options) levelOfEachBot(levels []ai.Level, people int) ([]ai.Level, error) {
	bots := o.players - people
	switch len(levels) {
	case 1:
		return slices.Repeat(levels, bots), nil
	case bots:
		return levels, nil
	}
	return nil, usageErrorf("-bots names %d levels: a match of %d players needs %d bots", len(levels), o.players, bots)
}

func (o *options) checkSeat() error {
	if int(o.seat) >= o.players {
		return usageErrorf("-seat %v: a match of %d players has seats 0 to %d", o.seat, o.players, o.players-1)
	}
	return nil
}

func (o *options) checkName() error {
	unprintable := strings.ContainsFunc(o.name, func(r rune) bool { return !unicode.IsPrint(r) })
	if unprintable || utf8.RuneCountInString(o.name) > maxName {
		return usageErrorf("-name %q: want up to %d characters, all printable", o.name, maxName)
	}
	return nil
}

// maxName is the maximum length of a player's name, in characters.
const maxName = 20

// checkFile returns a usage error if a non-empty path is not writable.
func checkFile(path string) error {
	if path == "" {
		return nil
	}
	if err := records.Writable(path); err != nil {
		return usageErrorf("%s cannot be written: %w", path, withoutPath(err))
	}
	return nil
}

// withoutPath strips the path from an error, because it may name a temporary file.
func withoutPath(err error) error {
	var path *os.PathError
	if errors.As(err, &path) {
		return path.Err
	}
	return err
}

// source returns the random generator for the rest of m. It depends on the match's progress, because a resumed match
// would otherwise repeat its first deal.
func (o *options) source(m match.Match) *rand.Rand {
	progress := uint64(m.Look(cards.Spectator).Observed())
	return rand.New(rand.NewPCG(o.seed, 0x7e41+progress)) // the constant is arbitrary, but seeded matches depend on it
}

// pen returns a Pen for the terminal's capabilities.
func (o *options) pen(plain bool) paint.Pen { return paint.Pen{ASCII: o.ascii, Plain: plain} }

func (o *options) words() *words.Words { return words.In(o.lang) }

// printMessage prints a message that contains file names.
func (o *options) printMessage(c *console, format string, files ...string) {
	var names []any
	for _, file := range files {
		names = append(names, narrate.Printable(file))
	}
	fmt.Fprintf(c.out, o.pen(true).Finish(format)+"\n", names...)
}

// botNames are the names of the bots, by seat.
var botNames = []string{"Ann", "Ben", "Cleo", "Dan", "Eve", "Finn"}

// start creates the match, with the player on playerSeat (or cards.Nobody) and bots on the other seats. Every player
// receives the tags, so they must not contain the seed, which reveals all hands.
func (o *options) start(playerSeat cards.Seat) (m match.Match, err error) {
	if o.game == core7Game {
		m, err = match.NewCore7(o.core7)
	} else {
		m, err = match.NewPresident(o.rules)
	}
	if err != nil {
		return nil, err
	}
	names, kinds := slices.Clone(botNames[:o.players]), []string{}
	for _, level := range o.bots {
		kinds = append(kinds, level.String())
	}
	if playerSeat >= 0 {
		isPlayersName := func(name string) bool { return strings.EqualFold(name, strings.TrimSpace(o.name)) }
		if namesake := slices.IndexFunc(names, isPlayersName); namesake >= 0 {
			names[namesake] = botNames[playerSeat] // this name is free, because the player has its seat
		}
		names[playerSeat] = o.name // if empty, narrate uses "Player 0" in the reader's language
		kinds = slices.Insert(kinds, int(playerSeat), person)
	}
	m.SetTags(cards.Tags{Players: names, Extra: []cards.Tag{{Name: kindsTag, Value: strings.Join(kinds, " ")}}})
	return m, nil
}

// style returns the display settings for a match.
func (o *options) style(m match.Match, plain bool) *board.Style {
	tags := m.Tags()
	return &board.Style{Pen: o.pen(plain), Lang: o.lang, Names: tags.Players, Kinds: kindsOf(tags, m.Players())}
}
