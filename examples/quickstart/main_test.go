package main

import (
	"bytes"
	"errors"
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// Fixed seeds give the same records and output on every machine. The President record has two rounds, an exchange, and
// two revolutions in one trick.
func TestGolden(t *testing.T) {
	checkGolden(t, "seed7.record", recordText(t, core7Args...))
	checkGolden(t, "president52.record", recordText(t, presidentArgs...))
	for file, args := range map[string][]string{
		"both7_en.txt":                    {"-seed", "7"},
		"both7_th.txt":                    {"-game", "both", "-seed", "7", "-lang", "th"},
		"series_spectator_en.txt":         {"-game", "core7", "-seed", "-1", "-seat", "spectator", "-matches", "3"},
		"replay_th.txt":                   {"-replay", "testdata/seed7.record", "-lang", "th"},
		"president52_th.txt":              append(presidentArgs, "-lang", "th"),
		"president165_en.txt":             {"-game", "president", "-seed", "165", "-players", "3", "-rounds", "2"},
		"president9_no_revolution_en.txt": {"-game", "president", "-seed", "9", "-players", "5", "-rounds", "2", "-revolution=false", "-leader", "seat0", "-seat", "4"},
		"president_house_en.txt":          append([]string{"-game", "president", "-seed", "8", "-players", "3", "-rounds", "2"}, houseRuleArgs...),
		"president_house_th.txt":          append([]string{"-game", "president", "-seed", "8", "-players", "3", "-rounds", "2", "-lang", "th"}, houseRuleArgs...),
		"president_series_en.txt":         {"-game", "president", "-seed", "-1", "-seat", "spectator", "-matches", "2"},
		"president_replay_en.txt":         {"-replay", "testdata/president52.record", "-seat", "1"},
		"help.txt":                        {"-h"},
	} {
		t.Run(file, func(t *testing.T) { checkGolden(t, file, mustRun(t, args...)) })
	}
}

var houseRuleArgs = []string{"-opener", "3c", "-reenter", "-equal", "skips", "-enders", "8,2", "-penalty", "-exchange", "one"}

// With the same seed, -game both prints the same matches as each game does alone.
func TestGamesAreIndependent(t *testing.T) {
	for _, lang := range []string{"en", "th"} {
		for _, more := range [][]string{nil, {"-matches", "2", "-seat", "1"}} {
			args := append([]string{"-seed", "3", "-lang", lang}, more...)
			alone := mustRun(t, append(args, "-game", "core7")...) + "\n\n" + mustRun(t, append(args, "-game", "president")...)
			require.Equal(t, alone, mustRun(t, args...))
			require.Equal(t, alone, mustRun(t, append(args, "-game", "both")...))
		}
	}
}

// TestFlagsSetRules checks the rules in the record that each set of flags produces.
func TestFlagsSetRules(t *testing.T) {
	for _, c := range []struct {
		args []string
		want president.Rules
	}{
		{nil, president.Default(4)},
		{[]string{"-players", "3"}, president.Default(3)},
		{[]string{"-players", "6", "-rounds", "4", "-leader", "last"}, president.Rules{Players: 6, Rounds: 4, Revolution: true}},
		{[]string{"-revolution=false", "-rounds", "2", "-leader", "president"},
			president.Rules{Players: 4, Rounds: 2, Leader: president.LeaderPresident}},
		{houseRuleArgs, president.Rules{Players: 4, Rounds: 1, Revolution: true, Opener: president.OpenerThree, Reenter: true,
			Equal: president.EqualSkips, Enders: cards.RanksOf(cards.Eight, cards.Two), Penalty: true, Exchange: president.ExchangeOne}},
		{[]string{"-revolution", "-leader", "seat0", "-players", "5"},
			president.Rules{Players: 5, Rounds: 1, Revolution: true, Leader: president.LeaderSeat0}},
	} {
		record, err := president.ParseRecord(recordText(t, append([]string{"-game", "president"}, c.args...)...))
		require.NoError(t, err)
		require.Equal(t, c.want, record.Rules, c.args)
		require.Equal(t, playerNames[:c.want.Players], record.Tags.Players)
	}
}

// A demo's flags reproduce its rules, for every option of both games.
func TestEveryRuleHasAFlag(t *testing.T) {
	for name, rules := range gametest.Options(president.Default(defaultPlayers)) {
		args := newPresidentDemo(&screen{}, rules).ruleFlags
		o, err := parseOptions(args, io.Discard)
		require.NoError(t, err)
		require.Equal(t, rules, o.president, name)
	}
	for name, rules := range gametest.Options(core7.Default()) {
		o, err := parseOptions(newCore7Demo(&screen{}, rules).ruleFlags, io.Discard)
		require.NoError(t, err)
		require.Equal(t, rules, o.core7, name)
	}
}

// Each invalid command line prints one line on standard error and exits with code 2.
func TestUsageErrors(t *testing.T) {
	file := filepath.Join(t.TempDir(), "r.txt")
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"-nonsense"}, "flag provided but not defined: -nonsense"},
		{[]string{"-non\nsense\x1b[2J"}, `flag provided but not defined: -non\nsense\x1b[2J`},
		{[]string{"---\r\n"}, `bad flag syntax: ---\r\n`},
		{[]string{"core7"}, `unexpected argument "core7"`},
		{[]string{"-seed", "7", "more\nlines"}, `unexpected argument "more\nlines"`},
		{[]string{"-game", "CORE7"}, `unknown game "CORE7": want core7, president or both`},
		{[]string{"-game", ""}, `unknown game "": want core7, president or both`},
		{[]string{"-game", "core7", "-players", "4"}, "-players is a rule of President and cannot be used with -game core7"},
		{[]string{"-game", "core7", "-rounds", "2"}, "-rounds is a rule of President and cannot be used with -game core7"},
		{[]string{"-game", "core7", "-revolution=false"}, "-revolution is a rule of President and cannot be used with -game core7"},
		{[]string{"-game", "core7", "-leader", "last"}, "-leader is a rule of President and cannot be used with -game core7"},
		{[]string{"-game", "president", "-cycle", "red-green-blue"}, "-cycle is a rule of CORE7 and cannot be used with -game president"},
		{[]string{"-cycle", "RBG"}, `invalid value "RBG" for flag -cycle: want red-green-blue or red-blue-green`},
		{[]string{"-players", "2"}, "-players 2: want 3 to 6 players"},
		{[]string{"-game", "president", "-players", "7"}, "-players 7: want 3 to 6 players"},
		{[]string{"-players", "many"}, `invalid value "many" for flag -players: parse error`},
		{[]string{"-rounds", "0"}, "-rounds 0: want 1 to 1000 rounds"},
		{[]string{"-rounds", "1001"}, "-rounds 1001: want 1 to 1000 rounds"},
		{[]string{"-enders", "1"}, `invalid value "1" for flag -enders: want comma-separated ranks, such as 8,2`},
		{[]string{"-leader", "ass"}, `invalid value "ass" for flag -leader: want last, president or seat0`},
		{[]string{"-leader", "Last"}, `invalid value "Last" for flag -leader: want last, president or seat0`},
		{[]string{"-revolution", "false"}, `unexpected argument "false": write -revolution=false`},
		{[]string{"-revolution", "no"}, `unexpected argument "no"`},
		{[]string{"-revolution=maybe"}, `invalid boolean value "maybe" for -revolution: parse error`},
		{[]string{"-matches", "0"}, "-matches 0: want at least one match"},
		{[]string{"-matches", "-3"}, "-matches -3: want at least one match"},
		{[]string{"-matches", "two"}, `invalid value "two" for flag -matches: parse error`},
		{[]string{"-seed", ""}, `invalid value "" for flag -seed: want an integer from -2^63 to 2^64-1`},
		{[]string{"-seed", "18446744073709551616"},
			`invalid value "18446744073709551616" for flag -seed: want an integer from -2^63 to 2^64-1`},
		{[]string{"-seed"}, "flag needs an argument: -seed"},
		{[]string{"-lang", "de"}, `invalid value "de" for flag -lang: unknown language "de": en or th is expected`},
		{[]string{"-seat", "6"}, `invalid value "6" for flag -seat: want 0 to 5 or spectator`},
		{[]string{"-seat", "-1"}, `invalid value "-1" for flag -seat: want 0 to 5 or spectator`},
		{[]string{"-seat", "2"}, "-seat 2: CORE7 with 2 players has seats 0 to 1"},
		{[]string{"-game", "core7", "-seat", "5"}, "-seat 5: CORE7 with 2 players has seats 0 to 1"},
		{[]string{"-game", "president", "-seat", "4"}, "-seat 4: President with 4 players has seats 0 to 3"},
		{[]string{"-game", "president", "-players", "3", "-seat", "3"}, "-seat 3: President with 3 players has seats 0 to 2"},
		{[]string{"-replay", "testdata/seed7.record", "-seat", "2"}, "-seat 2: CORE7 with 2 players has seats 0 to 1"},
		{[]string{"-replay", "testdata/president52.record", "-seat", "3"}, "-seat 3: President with 3 players has seats 0 to 2"},
		{[]string{"-bots", "easy,god"}, `invalid value "easy,god" for flag -bots: "god" is not a bot level: want random, easy, normal, hard or expert`},
		{[]string{"-bots", ""}, `invalid value "" for flag -bots: "" is not a bot level: want random, easy, normal, hard or expert`},
		{[]string{"-bots", "easy,"}, `invalid value "easy," for flag -bots: "" is not a bot level: want random, easy, normal, hard or expert`},
		{[]string{"-bots", "Hard"}, `invalid value "Hard" for flag -bots: "Hard" is not a bot level: want random, easy, normal, hard or expert`},
		{[]string{"-bots", "none"}, `invalid value "none" for flag -bots: "none" is not a bot level: want random, easy, normal, hard or expert`},
		{[]string{"-bots", "easy, hard"}, `invalid value "easy, hard" for flag -bots: " hard" is not a bot level: want random, easy, normal, hard or expert`},
		{[]string{"-bots"}, "flag needs an argument: -bots"},
		{[]string{"-bots", "easy,easy,easy,easy,easy"}, "-bots names 5 levels: President with 4 players has 4 seats"},
		{[]string{"-game", "president", "-players", "3", "-bots", "easy,easy,easy,easy"}, "-bots names 4 levels: President with 3 players has 3 seats"},
		{[]string{"-replay", file, "-bots", "easy"}, "-replay and -bots cannot be combined: nobody plays in a replay"},
		{[]string{"-record", file, "-replay", file}, "-record and -replay cannot be combined: a replay records nothing new"},
		{[]string{"-record", ""}, "-record: missing file name"},
		{[]string{"-replay", ""}, "-replay: missing file name"},
		{[]string{"-record", file}, "-record holds one match: add -game core7 or -game president"},
		{[]string{"-record", file, "-game", "both"}, "-record holds one match: add -game core7 or -game president"},
		{[]string{"-record", file, "-matches", "2"}, "-record and -matches cannot be combined: a record holds one match"},
		{[]string{"-replay", file, "-matches", "1"}, "-replay and -matches cannot be combined: a record holds one match"},
		{[]string{"-replay", file, "-seed", "1"}, "-replay and -seed cannot be combined: nothing is random in a replay"},
		{[]string{"-replay", file, "-game", "core7"}, "-replay and -game cannot be combined: the record says which game it is"},
		{[]string{"-replay", file, "-players", "4"}, "-replay and -players cannot be combined: the record holds the rules"},
		{[]string{"-replay", file, "-rounds", "1"}, "-replay and -rounds cannot be combined: the record holds the rules"},
		{[]string{"-replay", file, "-revolution"}, "-replay and -revolution cannot be combined: the record holds the rules"},
		{[]string{"-replay", file, "-leader", "last"}, "-replay and -leader cannot be combined: the record holds the rules"},
		{[]string{"-replay", file, "-cycle", "red-green-blue"}, "-replay and -cycle cannot be combined: the record holds the rules"},
	} {
		t.Run(strings.Join(c.args, " "), func(t *testing.T) {
			code, stdout, stderr := runProgram(c.args...)
			require.Equal(t, exitUsage, code)
			require.Empty(t, stdout)
			require.Equal(t, "quickstart: "+c.want+"\n", stderr)
			require.NoFileExists(t, file)
		})
	}
}

func TestPrintedSeedReproducesRun(t *testing.T) {
	first := mustRun(t)
	_, rest, ok := strings.Cut(first, "-seed ")
	require.True(t, ok)
	text, _, ok := strings.Cut(rest, "\n")
	require.True(t, ok)
	require.Equal(t, first, mustRun(t, "-seed", text))
	require.NotEqual(t, first, mustRun(t), "runs without -seed must differ")
}

// Running with the flags from each "Play it again" line reproduces the output.
func TestPrintedFlagsReproduceRun(t *testing.T) {
	for _, args := range [][]string{
		nil,
		{"-game", "core7", "-matches", "3", "-seed", "5"},
		{"-game", "core7", "-cycle", "red-blue-green", "-seed", "18446744073709551615"},
		{"-game", "core7", "-bots", "normal,random"},
		{"-game", "president"},
		{"-game", "president", "-players", "6", "-rounds", "2", "-revolution=false", "-leader", "president", "-matches", "2"},
		{"-game", "president", "-seed", "-5", "-players", "3", "-leader", "seat0"},
		{"-game", "president", "-bots", "hard,random,normal", "-players", "5"},
		{"-cycle", "red-blue-green", "-rounds", "2", "-matches", "2", "-bots", "hard,random,normal"},
	} {
		text := mustRun(t, args...)
		var again []string
		for _, hint := range regexp.MustCompile("(?m)^Play it again with (.*)$").FindAllStringSubmatch(text, -1) {
			again = append(again, mustRun(t, strings.Fields(hint[1])...))
		}
		require.NotEmpty(t, again)
		require.Equal(t, text, strings.Join(again, "\n\n"), args)
	}
}

// brokenWriter fails like a full disk.
type brokenWriter struct{}

func (brokenWriter) Write([]byte) (int, error) { return 0, errors.New("disk full") }

func TestOutputWriteError(t *testing.T) {
	for _, args := range [][]string{
		{"-matches", "1000000000"}, {"-game", "president", "-matches", "1000000000"},
		{"-replay", "testdata/seed7.record"}, {"-replay", "testdata/president52.record"},
	} {
		var stderr bytes.Buffer
		require.Equal(t, exitFile, run(args, brokenWriter{}, &stderr))
		require.Equal(t, "quickstart: disk full\n", stderr.String())
	}
}
