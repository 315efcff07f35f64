package main

import (
	"bufio"
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// paragraphText returns the output of screen.paragraph.
func paragraphText(paint palette, prefix, gap string, texts ...string) string {
	var out bytes.Buffer
	s := &screen{out: bufio.NewWriter(&out), paint: paint}
	var list []phrase
	for _, text := range texts {
		list = append(list, phrase{text: text})
	}
	s.paragraph(prefix, gap, list...)
	s.out.Flush()
	return out.String()
}

func TestParagraph(t *testing.T) {
	ten := strings.Repeat("x", 9) + "."
	thai := strings.Repeat("ที่", 10) // ten columns, thirty runes
	for _, c := range []struct {
		name        string
		prefix, gap string
		texts       []string
		want        string
	}{
		{"nothing", "  ", "  ", nil, ""},
		{"one", "  ", "  ", []string{"Ann passes."}, "  Ann passes.\n"},
		{"two", "  ", " · ", []string{"Ann passes.", "Ben passes."}, "  Ann passes. · Ben passes.\n"},
		{"a full line", "", " ", []string{ten, ten, ten, ten, ten, ten, strings.Repeat("y", 14)},
			strings.Repeat(ten+" ", 6) + strings.Repeat("y", 14) + "\n"},
		{"one column too many", "", " ", []string{ten, ten, ten, ten, ten, ten, strings.Repeat("y", 15)},
			strings.TrimSpace(strings.Repeat(ten+" ", 6)) + "\n" + strings.Repeat("y", 15) + "\n"},
		{"one column too many by the prefix", "│", " ", []string{ten, ten, ten, ten, ten, ten, strings.Repeat("y", 14)},
			"│" + strings.TrimSpace(strings.Repeat(ten+" ", 6)) + "\n│" + strings.Repeat("y", 14) + "\n"},
		{"a phrase is kept on one line", "", " ", []string{strings.Repeat("x", 70), "Ann gives Ben one card."},
			strings.Repeat("x", 70) + "\nAnn gives Ben one card.\n"},
		{"a phrase longer than a line", "", " ", []string{"a", strings.TrimSpace(strings.Repeat(ten+" ", 8)), "b"},
			"a\n" + strings.TrimSpace(strings.Repeat(ten+" ", 7)) + "\n" + ten + " b\n"},
		{"a word longer than a line", "", " ", []string{strings.Repeat("x", 100)}, strings.Repeat("x", 100) + "\n"},
		{"marks take no column", "", "", []string{thai, thai, thai, thai, thai, thai, thai, thai}, strings.Repeat(thai, 8) + "\n"},
	} {
		t.Run(c.name, func(t *testing.T) { require.Equal(t, c.want, paragraphText(false, c.prefix, c.gap, c.texts...)) })
	}
	require.Equal(t, "\x1b[2m│ \x1b[0m3♣ \x1b[31m10♥\x1b[0m\n", paragraphText(true, "│ ", "", "3♣ 10♥"))
	require.Equal(t, "  Ann\n", paragraphText(true, "  ", "", "Ann"), "a blank prefix is not styled")
}

func TestWidth(t *testing.T) {
	for text, want := range map[string]int{
		"": 0, "Ann": 3, "3♣ 10♥": 6, "┌ ·": 3, "ที่": 1, "น้ำ": 2, "ประธาน": 6, "รองตูด": 5, "ผู้เล่น": 4, "e\u0301": 1,
		"\x1b[1;97;41m R \x1b[0m\x1b[2m·\x1b[0m": 4, "a\u200db": 2,
	} {
		require.Equal(t, want, width(text), "%q", text)
	}
	require.Equal(t, "ตูด  |", padded("ตูด", 4)+"|")
	require.Equal(t, "ประธาน|", padded("ประธาน", 2)+"|")
}

// The first line has its own prefix, and escape sequences have no width.
func TestHangingParagraph(t *testing.T) {
	var out bytes.Buffer
	s := &screen{out: bufio.NewWriter(&out)}
	words := strings.TrimSpace(strings.Repeat("x23456789 ", 9))
	s.hangingParagraph("\x1b[2ma\x1b[0m  ", "   ", "", phrase{text: words})
	s.hangingParagraph("a  ", "   ", "  ", phrase{text: "b"}, phrase{text: "c"})
	s.out.Flush()
	require.Equal(t, "\x1b[2ma\x1b[0m  "+words[:69]+"\n   "+words[70:]+"\na  b  c\n", out.String())
}

// A header that wraps has a corner on its first line only.
func TestHeaderWraps(t *testing.T) {
	var out bytes.Buffer
	s := &screen{out: bufio.NewWriter(&out), paint: true}
	s.header(phrase{text: strings.Repeat("x", 70)}, phrase{text: "2♥ leads"})
	s.out.Flush()
	require.Equal(t, "\x1b[2m    ┌ \x1b[0m"+strings.Repeat("x", 70)+"\n\x1b[2m    │ \x1b[0m\x1b[31m2♥\x1b[0m leads\n", out.String())
}

// No line is wider than 80 columns, except the flags to copy. The test covers all player counts, seats and languages,
// bots, color (which makes cards wider) and the longest names that a replay shows.
func TestEverythingFitsOnATerminal(t *testing.T) {
	fits := func(play func(s *screen) error, lang narrate.Language) {
		for _, paint := range []palette{false, true} {
			var out bytes.Buffer
			s := &screen{out: bufio.NewWriter(&out), paint: paint, lang: lang}
			require.NoError(t, play(s))
			require.NoError(t, s.out.Flush())
			for line := range strings.Lines(out.String()) {
				line = strings.TrimSuffix(line, "\n")
				require.True(t, width(line) <= columns || strings.Contains(line, "-bots"), line)
				require.Equal(t, strings.TrimRight(line, " "), line, "no spaces at the end of a line")
			}
		}
	}
	longest := slices.Repeat([]string{strings.Repeat("A", maxNameLength)}, core7.NumSeats)
	for _, lang := range narrate.Languages() {
		for n := range uint64(30) {
			o := options{seed: seed{low: n}, seat: cards.Seat(n%3) - 1, matches: 1 + int(n%2), replay: "r.txt"}
			fits(func(s *screen) error { return newCore7Demo(s, core7.Default()).play(s, o) }, lang)
			r := core7test.Match(core7.Default(), rand.New(rand.NewPCG(n, 0)).IntN)
			r.Tags.Players = longest
			fits(func(s *screen) error { return show(s, o, matchOf(t, r)) }, lang)
		}
		for players := president.MinPlayers; players <= president.MaxPlayers; players++ {
			rules := president.Default(players)
			rules.Rounds = 3
			for seat := cards.Spectator; int(seat) < players; seat++ {
				o := options{seed: seed{low: uint64(seat + 5)}, seat: seat, matches: 1 + players%2}
				if seat == 1 {
					o.bots = []ai.Level{ai.Random, ai.Easy, ai.Normal}
				}
				fits(func(s *screen) error { return newPresidentDemo(s, rules).play(s, o) }, lang)
			}
		}
	}
}
