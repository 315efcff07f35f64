package main

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

var update = flag.Bool("update", false, "regenerate the screens in the README")

// TestReadme_Screens reproduces the screens shown in the README.
func TestReadme_Screens(t *testing.T) {
	p, _ := presidentPlayer(t, parseOptions(t, narrate.English, "-bots", "easy", "-seed", "12"))
	d := drive(t, p, p.style.Pen, 80, 24)
	d.until("a turn", p.toAct)
	d.keys("enter")
	d.until("the next turn", func() bool { return p.toAct() && p.tape.End() > 5 })
	d.keys("up", "right", "up")
	compareScreen(t, "president", d)

	q, _ := core7Player(t, parseOptions(t, narrate.English, "-bots", "easy"))
	d = drive(t, q, q.style.Pen, 80, 24)
	d.keys("up", "right", "up", "up", "right", "up", "up", "right", "up", "up", "enter")
	for _, keys := range [][]string{{"enter"}, {"enter"}, {"right", "right", "enter"}, {"left", "left", "enter"}, {"enter"}} {
		d.until("a turn", q.toAct)
		d.keys(keys...)
		require.True(t, q.actionSent)
	}
	d.until("a turn", func() bool { return q.toAct() && q.me.View().(core7.View).Locked(0) })
	compareScreen(t, "core7", d)
}

// compareScreen compares the screen with the named block of the README, or rewrites the block if -update is set.
func compareScreen(t *testing.T, name string, d *driver) {
	t.Helper()
	var lines []string
	for _, line := range d.lines {
		lines = append(lines, strings.TrimRight(line, " "))
	}
	screen := strings.Join(lines, "\n") + "\n"
	readme, err := os.ReadFile("README.md")
	require.NoError(t, err)
	before, rest, ok := strings.Cut(string(readme), "<!-- screen "+name+" -->\n```text\n")
	require.True(t, ok, "README.md has no screen of %s", name)
	block, after, ok := strings.Cut(rest, "```\n")
	require.True(t, ok)
	if *update {
		text := before + "<!-- screen " + name + " -->\n```text\n" + screen + "```\n" + after
		require.NoError(t, os.WriteFile("README.md", []byte(text), 0o644))
		return
	}
	require.Equal(t, screen, block)
}

// TestReadme_Commands checks that every President option has a flag, and that the README documents every command and flag.
func TestReadme_Commands(t *testing.T) {
	readme, err := os.ReadFile("README.md")
	require.NoError(t, err)
	play, _, _ := pipe(t, t.TempDir(), "", "play", "-help")
	for name := range gametest.Options(president.Default(4)) {
		require.Contains(t, play, "  -"+strings.ToLower(name), "a rule without a flag")
	}
	for _, cmd := range commands() {
		require.Contains(t, string(readme), "`"+cmd.name)
		help, _, code := pipe(t, t.TempDir(), "", cmd.name, "-help")
		require.Zero(t, code)
		_, section, ok := strings.Cut(string(readme), "### `"+cmd.name)
		require.True(t, ok, cmd.name)
		section, _, _ = strings.Cut(section, "\n### ")
		for line := range strings.SplitSeq(help, "\n") {
			if name, ok := strings.CutPrefix(line, "  -"); ok {
				name = strings.Fields(name)[0]
				if name != "lang" && name != "ascii" {
					require.Contains(t, section, "`-"+name, "the README section of %s omits the flag -%s", cmd.name, name)
				}
			}
		}
	}
}
