package main

import (
	"bufio"
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// unsetenv removes an environment variable until the test ends.
func unsetenv(t *testing.T, name string) {
	t.Setenv(name, "") // restores the variable at the end
	require.NoError(t, os.Unsetenv(name))
}

func TestColorfulOnlyOnTerminals(t *testing.T) {
	unsetenv(t, "NO_COLOR")
	t.Setenv("TERM", "xterm")

	// The null device is a character device, as a terminal is. Windows also requires a console that interprets escapes.
	supported := runtime.GOOS != "windows"
	device, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	require.NoError(t, err)
	defer device.Close()
	require.Equal(t, supported, colorful(device))

	file, err := os.Create(filepath.Join(t.TempDir(), "out"))
	require.NoError(t, err)
	require.False(t, colorful(file))
	require.NoError(t, file.Close())
	require.False(t, colorful(file), "a closed file is not a terminal")
	require.False(t, colorful(&bytes.Buffer{}))

	t.Setenv("TERM", "dumb")
	require.False(t, colorful(device))
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "")
	require.Equal(t, supported, colorful(device))
	t.Setenv("NO_COLOR", "1")
	require.False(t, colorful(device))
}

func TestNoEscapeSequencesWithoutATerminal(t *testing.T) {
	unsetenv(t, "NO_COLOR")
	t.Setenv("TERM", "xterm")
	for _, lang := range narrate.Languages() {
		require.NotContains(t, mustRun(t, "-game", "core7", "-seed", "7", "-lang", lang.String()), "\x1b")
	}
	out, err := os.Create(filepath.Join(t.TempDir(), "out"))
	require.NoError(t, err)
	defer out.Close()
	require.Equal(t, exitOK, run([]string{"-game", "core7", "-seed", "7"}, out, out))
	text, err := os.ReadFile(out.Name())
	require.NoError(t, err)
	require.Equal(t, mustRun(t, "-game", "core7", "-seed", "7"), string(text))
}

// Without its escape sequences, colored CORE7 output equals the plain output, apart from whitespace.
func TestCore7ColorKeepsText(t *testing.T) {
	var colored bytes.Buffer
	s := &screen{out: bufio.NewWriter(&colored), paint: true}
	require.NoError(t, newCore7Demo(s, core7.Default()).play(s, options{seed: seed{low: 7}, matches: 1}))
	require.Contains(t, colored.String(), "\x1b[1;97;41m R \x1b[0m")
	require.Contains(t, colored.String(), "\n\x1b[2m    ┌ \x1b[0mAnn's view: Ben's hand is hidden\n", "as in President")

	sequence := regexp.MustCompile("\x1b\\[[0-9;]+m")
	bare := sequence.ReplaceAllString(colored.String(), "")
	require.NotContains(t, bare, "\x1b")
	require.Equal(t, strings.Fields(mustRun(t, "-game", "core7", "-seed", "7")), strings.Fields(bare))
	require.Equal(t, strings.Count(colored.String(), "\x1b[")/2, strings.Count(colored.String(), "\x1b[0m"), "every style is reset")
}

// Without its escape sequences, colored President output equals the plain output exactly. Hearts and diamonds are red,
// and nothing else is.
func TestPresidentColorKeepsText(t *testing.T) {
	for _, lang := range narrate.Languages() {
		for _, seat := range []cards.Seat{1, cards.Spectator} {
			var colored bytes.Buffer
			s := &screen{out: bufio.NewWriter(&colored), paint: true, lang: lang}
			rules := president.Rules{Players: 3, Rounds: 2, Revolution: true}
			require.NoError(t, newPresidentDemo(s, rules).play(s, options{seed: seed{low: 52}, seat: seat, matches: 1}))

			sequence := regexp.MustCompile("\x1b\\[[0-9;]+m")
			bare := sequence.ReplaceAllString(colored.String(), "")
			require.NotContains(t, bare, "\x1b")
			require.Equal(t, mustRun(t, append(presidentArgs, "-lang", lang.String(), "-seat", seat.String())...), bare)
			require.Equal(t, strings.Count(colored.String(), "\x1b[")/2, strings.Count(colored.String(), "\x1b[0m"), "every style is reset")

			reds := regexp.MustCompile("\x1b\\[31m(10|[2-9VDRA])[♥♦]\x1b\\[0m")
			require.Greater(t, strings.Count(colored.String(), "♥"), 10)
			require.Equal(t, strings.Count(bare, "♥")+strings.Count(bare, "♦"), len(reds.FindAllString(colored.String(), -1)))
			require.Equal(t, strings.Count(colored.String(), "\x1b[31m"), len(reds.FindAllString(colored.String(), -1)))
		}
	}
}

func TestChipsAreDistinct(t *testing.T) {
	seen := map[chip]bool{hiddenChip: true, spentChip: true, noChip: true}
	for c := core7.Red; c <= core7.Gray; c++ {
		require.False(t, seen[core7Chip(c)], c)
		seen[core7Chip(c)] = true
		require.Equal(t, string(c.Letter()), core7Chip(c).letter)
	}
	require.Equal(t, hiddenChip, core7Chip(0))
	require.Equal(t, hiddenChip, core7Chip(200))
}
