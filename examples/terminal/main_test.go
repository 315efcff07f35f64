package main

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
	"unicode"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/words"
	"github.com/cardverse/rules/president"
)

// runMain is the environment variable that makes the test binary act as the program, so that -race covers subprocesses.
const runMain = "CARDVERSE_TEST_MAIN"

func TestMain(m *testing.M) {
	if os.Getenv(runMain) != "" {
		main()
		return
	}
	m.Run()
}

// newCommand returns a command that runs the program without a terminal, with config as its configuration directory.
func newCommand(t *testing.T, config string, args ...string) *exec.Cmd {
	t.Helper()
	path, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.CommandContext(t.Context(), path, args...)
	cmd.Env = append(os.Environ(), "XDG_CONFIG_HOME="+config, "HOME="+config, "AppData="+config,
		"LANG=C", "LC_ALL=", "LC_MESSAGES=", "TERM=xterm-256color", runMain+"=1", "GORACE=halt_on_error=1 atexit_sleep_ms=0")
	return cmd
}

// savePath returns the path of a file in the default save directory of a command from newCommand.
func savePath(config, name string) string {
	if runtime.GOOS == "darwin" {
		config = filepath.Join(config, "Library", "Application Support")
	}
	return filepath.Join(config, "cardverse-rules", name)
}

func skipOnWindows(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("requires Unix signals or a pseudo-terminal")
	}
}

// pipe runs the program with input on its standard input.
func pipe(t *testing.T, config, input string, args ...string) (stdout, stderr string, code int) {
	t.Helper()
	cmd := newCommand(t, config, args...)
	var out, errs bytes.Buffer
	cmd.Stdin = strings.NewReader(input)
	cmd.Stdout = &out
	cmd.Stderr = &errs
	err := cmd.Run()
	var exit *exec.ExitError
	if !errors.As(err, &exit) {
		require.NoError(t, err)
	}
	return out.String(), errs.String(), cmd.ProcessState.ExitCode()
}

// TestUsage checks that an invalid command line produces a one-line error and exit code 2.
func TestUsage(t *testing.T) {
	dir := t.TempDir()
	for line, want := range map[string]string{
		"juggle":                                 `unknown command "juggle"`,
		"play -bots genius":                      `unknown bot "genius"`,
		"play -players 2":                        "3 to 6",
		"watch -players 7":                       "3 to 6",
		"league -bots hard,easy":                 "3 to 6",
		"watch -game core7 -bots easy,easy,easy": "needs 2 bots",
		"play -bots hard,easy -players 6":        "needs 5 bots",
		"play -game chess":                       `unknown game "chess"`,
		"play -game core7 -rounds 3":             "-rounds is a rule of President",
		"play -cycle red-blue-green":             "-cycle is a rule of CORE7",
		"play -rounds 1001":                      "1 to 1000",
		"play -seat 4":                           "seats 0 to 3",
		"play -seat spectator":                   "see watch",
		"play -lang fr":                          "en or th",
		"play -ascii -lang th":                   "Thai needs Unicode",
		"play -save DIR":                         "cannot be written: is a directory",
		"play -save DIR/no/m.txt":                "cannot be written",
		"watch -save DIR/no/m.txt":               "cannot be written",
		"league -plot DIR/no/p.svg":              "cannot be written",
		"league -deals 0":                        "at least one deal",
		"league -csv -json":                      "cannot be combined",
		"watch -speed warp":                      "slow, normal, fast, max",
		"replay":                                 "missing record file name",
		"replay a b":                             `unexpected argument "b"`,
		"replay " + core7Record + " -seat 2":     "seats 0 to 1",
		"analyse -worlds 0 x":                    "-worlds 0",
		"analyse -against random x":              "easy or normal or hard or expert",
		"play -leader first":                     "last or president or seat0",
		"play -name \x1b[31m":                    "all printable",
		"play -name " + strings.Repeat("n", 21):  "up to 20 characters",
	} {
		args := strings.Fields(line)
		args[len(args)-1] = strings.Replace(args[len(args)-1], "DIR", dir, 1)
		out, errs, code := pipe(t, dir, "", args...)
		require.Equal(t, 2, code, line)
		require.Empty(t, out, line)
		require.Equal(t, 1, strings.Count(errs, "\n"), "%s: %s", line, errs)
		require.Contains(t, errs, want, line)
	}
	out, errs, code := pipe(t, dir, "", "help")
	require.Zero(t, code)
	require.Empty(t, errs)
	for _, cmd := range commands() {
		require.Contains(t, out, cmd.about)
		out, errs, code := pipe(t, dir, "", cmd.name, "-help")
		require.Zero(t, code)
		require.Empty(t, errs)
		require.Contains(t, out, "-lang")
	}
	_, errs, code = pipe(t, dir, "")
	require.Equal(t, 2, code)
	require.Contains(t, errs, "missing command")
}

// TestPlain_Play saves, resumes, finishes and replays a match without a terminal.
func TestPlain_Play(t *testing.T) {
	config := t.TempDir()
	save := savePath(config, "president.txt")
	out, errs, code := pipe(t, config, "99\nplay=3c\nplay=zz\nh\n?\n1\nq\n", "play", "-seed", "7", "-players", "3")
	require.Zero(t, code, errs)
	require.Contains(t, out, "Your turn. To lead")
	require.Contains(t, out, "Player 0 plays")
	require.Contains(t, out, "Expert's estimate")
	require.Contains(t, out, "Four of a kind")
	require.Contains(t, out, save)
	require.NotContains(t, out, "\x1b")
	text, err := os.ReadFile(save)
	require.NoError(t, err)
	record, err := president.ParseRecord(string(text))
	require.NoError(t, err)
	require.False(t, record.Tags.Finished)
	require.Equal(t, []string{person, "hard", "hard"}, kindsOf(record.Tags, 3))
	saved := record.Actions
	require.Greater(t, len(saved), 3, "the deal and at least one play")

	_, errs, code = pipe(t, config, "", "play")
	require.Equal(t, 2, code, "the resume prompt got no input")
	require.Contains(t, errs, "answer y or n")
	again, err := os.ReadFile(save)
	require.NoError(t, err)
	require.Equal(t, text, again)

	out, errs, code = pipe(t, config, "y\n"+strings.Repeat("1\n", 100), "play", "-bots", "easy", "-reenter", "-speed", "max")
	require.Zero(t, code, errs)
	require.Contains(t, out, "these flags apply only to a new match: -bots, -reenter.\n")
	require.Contains(t, out, "wins the match with 3 points")
	require.Contains(t, out, "total points")
	text, err = os.ReadFile(save)
	require.NoError(t, err)
	record, err = president.ParseRecord(string(text))
	require.NoError(t, err)
	require.True(t, record.Tags.Finished)
	require.Greater(t, len(record.Actions), len(saved))
	require.Equal(t, saved, record.Actions[:len(saved)], "resuming keeps the saved actions")

	out, errs, code = pipe(t, config, "", "replay", save)
	require.Zero(t, code, errs)
	require.Contains(t, out, "P21:")

	// A finished match causes no resume prompt. Earlier matches are kept under numbered names.
	out, _, code = pipe(t, config, "1\n", "play", "-seed", "8")
	require.Zero(t, code)
	require.Contains(t, out, "president-1.txt")
	kept, err := os.ReadFile(savePath(config, "president-1.txt"))
	require.NoError(t, err)
	require.Equal(t, string(text), string(kept))
	out, _, code = pipe(t, config, "n\n", "play", "-seed", "9")
	require.Zero(t, code)
	require.Contains(t, out, "president-2.txt")
	require.FileExists(t, savePath(config, "president-2.txt"))

	// A record that the play command did not write is left unchanged, even if it is finished.
	watched := filepath.Join(config, "watched.txt")
	_, errs, code = pipe(t, config, "", "watch", "-seed", "8", "-speed", "max", "-save", watched)
	require.Zero(t, code, errs)
	before, err := os.ReadFile(watched)
	require.NoError(t, err)
	_, errs, code = pipe(t, config, "1\n", "play", "-save", watched)
	require.Equal(t, 2, code)
	require.Contains(t, errs, "not saved by the play command")
	after, err := os.ReadFile(watched)
	require.NoError(t, err)
	require.Equal(t, before, after)
}

// TestOutput_BrokenPipe checks that a write error fails the command, and that play still saves the match.
func TestOutput_BrokenPipe(t *testing.T) {
	config := t.TempDir()
	for _, args := range [][]string{
		{"league", "-deals", "2", "-bots", "easy,easy,easy,normal"}, {"play", "-seed", "3"}, {"watch", "-speed", "max"},
		{"replay", core7Record},
	} {
		reader, writer, err := os.Pipe()
		require.NoError(t, err)
		require.NoError(t, reader.Close())
		_, broken := writer.WriteString("x")
		require.Error(t, broken)
		cmd := newCommand(t, config, args...)
		var errs bytes.Buffer
		cmd.Stdin = strings.NewReader("1\n1\n")
		cmd.Stdout = writer
		cmd.Stderr = &errs
		require.Error(t, cmd.Run(), args)
		require.NoError(t, writer.Close())
		require.Equal(t, 1, cmd.ProcessState.ExitCode(), args)
		require.Contains(t, errs.String(), errors.Unwrap(broken).Error(), args)
	}
	require.FileExists(t, savePath(config, "president.txt"))
}

// TestPlain_Core7 plays CORE7 in Thai with moves typed in notation, and saves it as JSON.
func TestPlain_Core7(t *testing.T) {
	config := t.TempDir()
	save := filepath.Join(config, "match.json")
	out, errs, code := pipe(t, config, "choose=RRR\nchoose=RRGBXXX\nlock=X\nlock=Q\nlock=R\n", "play", "-game", "core7", "-lang", "th", "-save", save, "-seed", "3")
	require.Zero(t, code, errs)
	require.Contains(t, out, "ต้องเลือกการ์ดให้ได้ 7 ใบพอดี (C3)")
	require.Contains(t, out, `"Q" is not a color: write red, green, blue or gray`)
	require.Contains(t, out, "รอบที่ 1:")
	data, err := os.ReadFile(save)
	require.NoError(t, err)
	var record core7.Record
	require.NoError(t, json.Unmarshal(data, &record))
	require.Greater(t, len(record.Actions), 4)

	// A file that play cannot resume is never overwritten.
	m, err := load(core7Record, narrate.English)
	require.NoError(t, err)
	m.SetTags(cards.Tags{Players: []string{"Ann", "Ben"}, Extra: []cards.Tag{{Name: kindsTag, Value: "person person"}}})
	for _, text := range []string{m.Record().Notation(), "letter to my aunt", "[Game \"president/1\"]\n", `{"game":"core7"}`} {
		require.NoError(t, os.WriteFile(save, []byte(text), 0o600))
		_, errs, code := pipe(t, config, "", "play", "-game", "core7", "-save", save)
		require.Equal(t, 2, code, errs)
		data, err := os.ReadFile(save)
		require.NoError(t, err)
		require.Equal(t, text, string(data))
	}
}

// TestPlain_Interrupt checks that SIGINT at the prompt saves the match.
func TestPlain_Interrupt(t *testing.T) {
	skipOnWindows(t)
	save := filepath.Join(t.TempDir(), "match.txt")
	cmd := newCommand(t, t.TempDir(), "play", "-save", save)
	in, err := cmd.StdinPipe()
	require.NoError(t, err)
	defer in.Close()
	out := &syncBuffer{}
	cmd.Stdout = out
	require.NoError(t, cmd.Start())
	require.Eventually(t, func() bool { return strings.Contains(out.String(), "Your choice:") }, 20*time.Second, 20*time.Millisecond)
	require.NoError(t, cmd.Process.Signal(syscall.SIGINT))
	require.NoError(t, cmd.Wait())
	m, err := load(save, narrate.English)
	require.NoError(t, err)
	require.Len(t, m.Actions(), 4, "the hands are dealt")
}

// TestResume_SeededDeals checks that a seeded match that is resumed every few moves repeats no hand, and is reproducible.
func TestResume_SeededDeals(t *testing.T) {
	const moves = "1\n1\n1\n1\nq\n"
	play := func() string {
		dir := t.TempDir()
		save := filepath.Join(dir, "match.txt")
		for input, actions := moves, 0; ; input = "y\n" + moves {
			_, errs, code := pipe(t, dir, input, "play", "-rounds", "4", "-seed", "8", "-save", save)
			require.Zero(t, code, errs)
			m, err := load(save, narrate.English)
			require.NoError(t, err)
			if m.Pending() == 0 {
				return m.Record().Notation()
			}
			require.Greater(t, len(m.Actions()), actions)
			actions = len(m.Actions())
		}
	}
	record := play()
	hands := regexp.MustCompile(`deal=\w+`).FindAllString(record, -1)
	slices.Sort(hands)
	require.Len(t, slices.Compact(hands), 4*4)
	require.Equal(t, record, play())
}

// TestPlay_Killed checks that a match survives SIGKILL, and that other processes do not write to a save file in use.
func TestPlay_Killed(t *testing.T) {
	dir := resolveSymlinks(t.TempDir()) // on macOS, the temporary directory's path contains a symbolic link
	save, fallback := filepath.Join(dir, "match.txt"), filepath.Join(dir, "match-1.txt")
	cmd := newCommand(t, dir, "play", "-game", "core7", "-seed", "3", "-save", save)
	in, err := cmd.StdinPipe()
	require.NoError(t, err)
	defer in.Close()
	out := &syncBuffer{}
	cmd.Stdout = out
	require.NoError(t, cmd.Start())
	_, err = io.WriteString(in, "choose=RRGGBBX\n1\n")
	require.NoError(t, err)
	require.Eventually(t, func() bool { return strings.Contains(out.String(), "Round 1:") }, 20*time.Second, 20*time.Millisecond)
	second, errs, code := pipe(t, dir, "choose=RRRRRRR\nq\n", "play", "-game", "core7", "-seed", "3", "-save", save)
	require.Zero(t, code, errs)
	require.Contains(t, second, "Another program is using "+save+". This match is kept in "+fallback)
	require.Contains(t, second, "The match is saved in "+fallback)
	watched, errs, code := pipe(t, dir, "", "watch", "-game", "core7", "-save", save)
	require.Zero(t, code, errs)
	require.Contains(t, watched, "This match is kept in "+filepath.Join(dir, "match-2.txt"))
	require.NoError(t, cmd.Process.Kill())
	require.Error(t, cmd.Wait())

	for path, hand := range map[string]string{save: "0:choose=RRGGBBX", fallback: "0:choose=RRRRRRR"} {
		m, err := load(path, narrate.English)
		require.NoError(t, err)
		require.Contains(t, m.Record().Notation(), hand)
	}
	again, errs, code := pipe(t, dir, "y\nq\n", "play", "-game", "core7", "-save", save)
	require.Zero(t, code, errs)
	require.Contains(t, again, "An unfinished match is saved ("+save+", round ")
	files, err := filepath.Glob(filepath.Join(dir, ".*"))
	require.NoError(t, err)
	require.Empty(t, files, "resuming must remove the killed process's hidden files")
}

// TestPlain_Hand checks that unlisted hands cannot be selected by number, and that a hand can be typed as displayed.
func TestPlain_Hand(t *testing.T) {
	for typed, want := range map[string]string{"RRGGBBX": "RRGGBBX", "xbgrbgr": "RRGGBBX", "choose=RRRRRRR": "RRRRRRR", "4 red, 3 grey": "RRRRXXX"} {
		save := filepath.Join(t.TempDir(), "m.txt")
		out, errs, code := pipe(t, t.TempDir(), "7\n0\n"+typed+"\nq\n", "play", "-game", "core7", "-seed", "1", "-save", save)
		require.Zero(t, code, errs)
		require.Equal(t, 3, strings.Count(out, "Type seven letters (R red, G green, B blue, X gray), such as RGGGGBX"), "the prompt must be repeated")
		m, err := load(save, narrate.English)
		require.NoError(t, err)
		require.Contains(t, m.Record().Notation(), "\n0:choose="+want+"\n")
	}
}

// A hand-edited tag that has no effect is reported by every command that loads a file.
func TestMisspelledTagWarning(t *testing.T) {
	save := filepath.Join(t.TempDir(), "m.txt")
	_, errs, code := pipe(t, t.TempDir(), "RRGGBBX\nq\n", "play", "-game", "core7", "-seed", "1", "-save", save)
	require.Zero(t, code, errs)
	text, err := os.ReadFile(save)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(save, bytes.Replace(text, []byte("]\n\n"), []byte("]\n[status \"resigned 1\"]\n\n"), 1), 0o600))
	for _, args := range [][]string{{"replay", save}, {"analyse", save}, {"play", "-game", "core7", "-save", save}} {
		_, errs, code := pipe(t, t.TempDir(), "y\nq\n", args...)
		require.Zero(t, code, errs)
		require.Contains(t, errs, "the tag status is a custom tag and has no effect; the standard tag is spelled Status", args)
	}
}

// TestPlain_Watch checks that watch narrates a match and writes its record.
func TestPlain_Watch(t *testing.T) {
	for _, game := range []string{core7Game, presidentGame} {
		save := filepath.Join(t.TempDir(), "match.txt")
		args := []string{"watch", "-game", game, "-seed", "5", "-speed", "max", "-save", save}
		out, errs, code := pipe(t, t.TempDir(), "", args...)
		require.Zero(t, code, errs)
		require.NotContains(t, out, "\x1b")
		m, err := load(save, narrate.English)
		require.NoError(t, err)
		require.Zero(t, m.Pending())
		require.NoFileExists(t, save+"~")
		again, _, _ := pipe(t, t.TempDir(), "", args...)
		require.Equal(t, out, again, "the same seed must give the same output")
		require.FileExists(t, save+"~", "the old file is kept")
		plain, _, _ := pipe(t, t.TempDir(), "", append(args, "-ascii")...)
		for _, r := range plain {
			require.Less(t, r, rune(0x80))
		}
	}
}

// TestReplay_Corrupt checks the position and reason reported for parse errors and illegal actions, in text and JSON.
func TestReplay_Corrupt(t *testing.T) {
	m, err := load(presidentRecord, narrate.English)
	require.NoError(t, err)
	text := m.Record().Notation()
	data, err := m.Record().MarshalJSON()
	require.NoError(t, err)
	dir := t.TempDir()
	for name, c := range map[string]struct{ content, want string }{
		"bad-suit":        {strings.Replace(text, "0:deal=", "0:deal=3q", 1), ": line 6, column 9: not a suit"},
		"illegal":         {strings.Replace(text, "\n1:pass\n", "\n1:play=2c\n", 1), ", 1:play=2c: "},
		"truncated":       {text[:200], ", 3:deal="},
		"not-a-record":    {"hello\n", "line 1"},
		"empty":           {"", "line 1, column 1: "},
		"json-bad-action": {strings.Replace(string(data), `"pass"`, `"pas"`, 1), "(unknown_value)"},
		"json-truncated":  {string(data[:len(data)-2]), "(unexpected_end)"},
		"json-bad-rules":  {strings.Replace(string(data), `"players":4`, `"players":9`, 1), "(out_of_range)"},
	} {
		path := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(path, []byte(c.content), 0o600))
		for _, cmd := range []string{"replay", "analyse"} {
			_, errs, code := pipe(t, dir, "", cmd, path)
			require.Equal(t, 1, code, name)
			require.Equal(t, 1, strings.Count(errs, "\n"), errs)
			require.Contains(t, errs, path)
			require.Contains(t, errs, c.want, name)
			require.NotContains(t, errs, "goroutine")
		}
	}
	line := 1 + strings.Count(strings.Split(text, "\n1:pass\n")[0]+"\n", "\n")
	_, errs, _ := pipe(t, dir, "", "replay", filepath.Join(dir, "illegal"))
	const headerLines = 5 // each later line holds one action
	require.Contains(t, errs, ": line "+itoa(line)+", column 1, action "+itoa(line-headerLines)+", 1:play=2c: Play the same number of cards as the last set. (P8)")
}

// TestReplay_Truncated checks that a truncated record marked as finished is shown up to its last action, with a warning.
func TestReplay_Truncated(t *testing.T) {
	for _, file := range []string{core7Record, presidentRecord} {
		m, err := load(file, narrate.English)
		require.NoError(t, err)
		text := strings.TrimSuffix(m.Record().Notation(), "\n")
		path := filepath.Join(t.TempDir(), "cut")
		require.NoError(t, os.WriteFile(path, []byte(text[:strings.LastIndexByte(text, '\n')+1]), 0o600))
		for _, args := range [][]string{{"replay", path}, {"analyse", "-worlds", "1", path}, {"analyse", "-worlds", "1", "-json", path}} {
			out, errs, code := pipe(t, t.TempDir(), "", args...)
			require.Zero(t, code)
			require.Contains(t, out, "Player 1")
			require.Equal(t, "terminal: "+path+": the record is truncated: it is marked finished, but the match is not over\n", errs)
		}
	}
}

// TestControlCharactersAreNotPrinted covers player names, tags and file names.
func TestControlCharactersAreNotPrinted(t *testing.T) {
	for _, file := range []string{core7Record, presidentRecord} {
		m, err := load(file, narrate.English)
		require.NoError(t, err)
		m.SetTags(cards.Tags{
			Players: []string{"A\x1b[31m\nnn", "\a\u202eก้อง", "", ""}[:m.Players()], Date: "\x1b[2J", Event: "\x1b[2J",
			Extra: []cards.Tag{{Name: kindsTag, Value: "\x1b[2J" + strings.Repeat(" hard", m.Players()-1)}},
		})
		dir := t.TempDir()
		path := filepath.Join(dir, "a\x1b[2Jb\n")
		if runtime.GOOS == "windows" { // Windows forbids ASCII control characters in file names
			path = filepath.Join(dir, "a\u009b2Jb")
		}
		require.NoError(t, os.WriteFile(path, []byte(m.Record().Notation()), 0o600))
		for _, args := range [][]string{{"replay", path}, {"analyse", "-worlds", "1", path}, {"play", "-save", path}} {
			out, errs, _ := pipe(t, dir, "", args...)
			for _, r := range strings.ReplaceAll(out+errs, "\n", "") {
				require.True(t, unicode.IsPrint(r), "%q", out+errs)
			}
			if args[0] != "play" {
				require.Empty(t, errs)
				require.Contains(t, out, "A[31m nn")
				require.Contains(t, out, "ก้อง")
			}
		}
	}
}

// TestAnalyse_Width checks that the tables fit the smallest terminal and that spaces separate their column headings.
func TestAnalyse_Width(t *testing.T) {
	for _, lang := range narrate.Languages() {
		w := words.In(lang)
		for _, file := range []string{core7Record, presidentRecord} {
			out, _, _ := pipe(t, t.TempDir(), "", "analyse", "-lang", lang.String(), "-worlds", "1", file)
			for line := range strings.Lines(out) {
				require.LessOrEqual(t, paint.Pen{}.Width(strings.TrimSuffix(line, "\n")), paint.MinWidth, line)
			}
			require.Regexp(t, strings.Join([]string{w.Decisions, w.Agreed, w.Cost, w.PerMove, w.Worst}, "  +"), out)
			require.Regexp(t, strings.Join([]string{" #", w.RoundShort, w.Played, w.Best, w.Cost}, " +"), out)
		}
	}
}

// The summary reports a blunder as the worst mistake, but never a hinted move, even one with a nonzero cost.
func TestAnalyse_WorstMistake(t *testing.T) {
	summaries := func(m match.Match) (rows [][]string) {
		path := filepath.Join(t.TempDir(), "match.txt")
		require.NoError(t, os.WriteFile(path, []byte(m.Record().Notation()), 0o600))
		out, _, _ := pipe(t, t.TempDir(), "", "analyse", path)
		rows = regexp.MustCompile(`(?m)^\S.* \d+ +\d+ +(\d\.\d+) +\S+ +(\S+)$`).FindAllStringSubmatch(out, -1)
		require.Len(t, rows, m.Players(), out)
		return rows
	}
	const cost, worst = 1, 2 // submatches

	core7Match, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	presidentMatch, err := match.NewPresident(president.Default(3))
	require.NoError(t, err)
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	bots := match.Bots{Levels: []ai.Level{ai.Normal, ai.Normal, ai.Normal}, Pick: func(cards.Seat) func(int) int { return pick }}
	for range 10 { // skip the first decisions, which take longest to analyze
		_, err := presidentMatch.Step(t.Context(), bots)
		require.NoError(t, err)
	}
	presidentMatch, err = presidentMatch.Game().Restore(presidentMatch.Position(), 0)
	require.NoError(t, err)
	for _, m := range []match.Match{core7Match, presidentMatch} {
		for m.Pending() != 0 {
			hint, err := m.Look(m.Pending().First()).Hint(t.Context(), match.Question{Pick: pick, Worlds: 200})
			require.NoError(t, err)
			require.NoError(t, m.Apply(expertChoice(hint.Choices)))
		}
		hadCost := false
		for _, row := range summaries(m) {
			hadCost = hadCost || row[cost] != "0.000"
			require.Equal(t, "-", row[worst], row[0])
		}
		require.True(t, hadCost, m.Game().Name())
	}

	blunder, err := match.Read([]byte(`[Game "core7/1"] [Revision "1.0.0"] [Rules "RGB"] 0:choose=XXXXXXX 1:choose=RGBXXXX`), match.Core7())
	require.NoError(t, err)
	require.Equal(t, "#1", summaries(blunder)[0][worst])
}

func itoa(n int) string { data, _ := json.Marshal(n); return string(data) }

func TestLeague(t *testing.T) {
	dir := t.TempDir()
	svg := filepath.Join(dir, "l.svg")
	out, errs, code := pipe(t, dir, "", "league", "-deals", "5", "-seed", "1", "-plot", svg)
	require.Zero(t, code)
	require.Empty(t, errs, "no progress bar without a terminal")
	for _, name := range []string{"random", "easy", "normal", "hard", "5 deals, 20 matches", "shuffled for each deal"} {
		require.Contains(t, out, name)
	}
	picture, err := os.ReadFile(svg)
	require.NoError(t, err)
	var root struct{ XMLName xml.Name }
	require.NoError(t, xml.Unmarshal(picture, &root))
	require.Equal(t, "svg", root.XMLName.Local)
	for _, text := range []string{"place 4", "points per match, with 95% intervals", ">hard<"} {
		require.Contains(t, string(picture), text)
	}

	out, _, code = pipe(t, dir, "", "league", "-deals", "5", "-seed", "1", "-csv")
	require.Zero(t, code)
	rows, err := csv.NewReader(strings.NewReader(out)).ReadAll()
	require.NoError(t, err)
	require.Len(t, rows, 5)

	for _, players := range []string{"3", "4", "5", "6"} { // the default levels fill any table
		out, errs, code = pipe(t, dir, "", "league", "-players", players, "-deals", "1", "-json")
		require.Zero(t, code, errs)
		require.Contains(t, out, `"matches": `+players+",")
		require.Contains(t, out, `"shuffled": true,`)
	}

	out, _, code = pipe(t, dir, "", "league", "-deals", "1", "-bots", "easy,easy,easy,easy")
	require.Zero(t, code)
	require.Contains(t, out, " 2.500 ±? ")

	out, _, code = pipe(t, dir, "", "league", "-game", "core7", "-deals", "3", "-json", "-bots", "expert,easy")
	require.Zero(t, code)
	var report struct {
		Deals, Matches int
		Complete       bool
		Lines          []struct {
			Name string
			Mean float64
		}
	}
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	require.Equal(t, 6, report.Matches)
	require.True(t, report.Complete)
	require.InDelta(t, 2, report.Lines[0].Mean+report.Lines[1].Mean, 1e-9)
	out, _, code = pipe(t, dir, "", "league", "-game", "core7", "-deals", "1", "-json")
	require.Zero(t, code)
	require.Contains(t, out, `"width": null`)
}

// TestLeague_Interrupt checks that an interrupted league prints its partial results.
func TestLeague_Interrupt(t *testing.T) {
	skipOnWindows(t)
	cmd := newCommand(t, t.TempDir(), "league", "-deals", "1000000")
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	require.NoError(t, cmd.Start())
	time.Sleep(time.Second)
	require.NoError(t, cmd.Process.Signal(syscall.SIGINT))
	require.Error(t, cmd.Wait())
	require.Equal(t, 1, cmd.ProcessState.ExitCode())
	require.Contains(t, out.String(), "points per match")
	require.Regexp(t, `interrupted: \d+ of 1000000 deals`, errs.String())
}

func TestAnalyse(t *testing.T) {
	out, errs, code := pipe(t, t.TempDir(), "", "analyse", presidentRecord, "-worlds", "10", "-json")
	require.Zero(t, code, errs)
	var a analysis
	require.NoError(t, json.Unmarshal([]byte(out), &a))
	require.True(t, a.Complete)
	require.Len(t, a.Seats, 4)
	sums, counts := make([]float64, 4), make([]int, 4)
	for _, d := range a.Decisions {
		counts[d.Seat]++
		if d.Cost != nil {
			require.InDelta(t, *d.Best-*d.Worth, *d.Cost, 1e-9)
			require.GreaterOrEqual(t, *d.Cost, 0.0)
			sums[d.Seat] += *d.Cost
		}
		require.NotEmpty(t, d.Expert)
	}
	for i, s := range a.Seats {
		require.Equal(t, counts[i], s.Decisions)
		require.InDelta(t, sums[i], s.Cost, 1e-9)
	}
	again, _, _ := pipe(t, t.TempDir(), "", "analyse", presidentRecord, "-worlds", "10", "-json")
	require.Equal(t, out, again)

	out, errs, code = pipe(t, t.TempDir(), "", "analyse", core7Record, "-against", "normal", "-lang", "th")
	require.Zero(t, code, errs)
	require.Contains(t, out, "ผู้เล่น 1")
	require.Contains(t, out, "ระดับ ปกติ")
}

// TestPTY runs the program on a pseudo-terminal. It must draw the screen and handle keys, and on Ctrl-C restore the
// terminal and save the match.
func TestPTY(t *testing.T) {
	skipOnWindows(t)
	for _, game := range []string{presidentGame, core7Game} {
		config := t.TempDir()
		cmd := newCommand(t, config, "play", "-game", game, "-speed", "max")
		file, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: 24, Cols: 80})
		require.NoError(t, err)
		screen := &syncBuffer{}
		done := make(chan struct{})
		go func() {
			defer close(done)
			_, _ = io.Copy(screen, file)
		}()
		require.Eventually(t, func() bool { return strings.Contains(screen.String(), "Your turn") }, 20*time.Second, 20*time.Millisecond, screen)
		require.Contains(t, screen.String(), "\x1b[?1049h", "the alternate screen")
		_, err = file.WriteString("\x1b[A\x1b[C?") // up, right, help
		require.NoError(t, err)
		// Wait for the number of the first help page.
		require.Eventually(t, func() bool { return strings.Contains(screen.String(), "  1 / ") }, 20*time.Second, 20*time.Millisecond, screen)
		_, err = file.WriteString("\x03") // Ctrl-C
		require.NoError(t, err)
		require.NoError(t, cmd.Wait())
		<-done
		text := screen.String()
		last := strings.LastIndex(text, "\x1b[?1049l") // leaves the alternate screen
		require.Greater(t, last, 0, "the terminal is restored")
		require.Contains(t, text[last:], "The match is saved in")
		require.FileExists(t, savePath(config, game+".txt"))
	}
}

// syncBuffer is an output buffer that is safe for concurrent use.
type syncBuffer struct {
	mutex sync.Mutex
	text  bytes.Buffer
}

func (b *syncBuffer) Write(p []byte) (int, error) {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	return b.text.Write(p)
}

func (b *syncBuffer) String() string {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	return b.text.String()
}
