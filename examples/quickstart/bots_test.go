package main

import (
	"strconv"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// The output lists each seat's bot level in both languages. A short -bots list repeats.
func TestBotLineup(t *testing.T) {
	english := func(levels ...string) string {
		text := ""
		for seat, level := range levels {
			text += "  " + playerNames[seat] + " (seat " + strconv.Itoa(seat) + "): " + level + "\n"
		}
		return text
	}
	const twoBots, moreBots = "Two bots play. Each sees only what its seat may see:\n", "\nBots play. Each sees only what its seat may see:\n"
	for _, c := range []struct {
		args []string
		want []string
	}{
		{[]string{"-game", "core7", "-bots", "hard,random"}, []string{twoBots + english("hard", "random") + "You see"}},
		{[]string{"-game", "core7", "-bots", "expert"}, []string{twoBots + english("expert", "expert") + "You see"}},
		{[]string{"-game", "core7", "-bots", "easy,normal,hard,expert,easy,easy,easy"}, []string{twoBots + english("easy", "normal") + "You see"}},
		{[]string{"-game", "president", "-bots", "hard"}, []string{moreBots + english("hard", "hard", "hard", "hard") + "You see"}},
		{[]string{"-game", "president", "-bots", "easy,normal,hard"}, []string{moreBots + english("easy", "normal", "hard", "easy") + "You see"}},
		{[]string{"-players", "6", "-bots", "easy,random"}, []string{
			twoBots + english("easy", "random"), moreBots + english("easy", "random", "easy", "random", "easy", "random")}},
		{[]string{"-players", "3", "-bots", "normal,easy,hard"}, []string{
			twoBots + english("normal", "easy"), moreBots + english("normal", "easy", "hard")}},
		{[]string{"-lang", "th", "-players", "3", "-bots", "normal,easy,hard"}, []string{
			"ผู้เล่นเป็นบอต 2 ตัว", "ผู้เล่นเป็นบอต แต่ละตัว", "\n  Ann (ที่นั่ง 0): ระดับปกติ (normal)\n  Ben (ที่นั่ง 1): ระดับง่าย (easy)\n  Cid (ที่นั่ง 2): ระดับยาก (hard)\n"}},
	} {
		text := mustRun(t, append(c.args, "-seed", "7")...)
		for _, want := range c.want {
			require.Contains(t, text, want, c.args)
		}
		require.NotContains(t, text, "at random")
		require.NotContains(t, text, core7WordsIn[narrate.Thai].players)
		require.NotContains(t, text, presidentWordsIn[narrate.Thai].players)
	}
	require.NotRegexp(t, `(?i)\bbots?\b`, mustRun(t, "-seed", "7"), "output without -bots must not mention bots")
}

// A seed gives the same deals at all bot levels, and the same first deal without bots.
func TestLevelsDoNotChangeTheDeal(t *testing.T) {
	deals := func(args ...string) (list []president.Action) {
		r, err := president.ParseRecord(recordText(t, append(args, "-game", "president", "-seed", "5", "-rounds", "3")...))
		require.NoError(t, err)
		for _, a := range r.Actions {
			if a.Kind() == president.KindDeal {
				list = append(list, a)
			}
		}
		return list
	}
	easy := deals("-bots", "easy")
	require.Len(t, easy, 12)
	require.Equal(t, easy, deals("-bots", "normal,random"), "deals of all rounds")
	require.Equal(t, easy[:4], deals()[:4], "deals of the first round")
}

// Records are untrusted, so a Bots tag that does not list one valid level per seat is ignored.
func TestInvalidBotsTagIsIgnored(t *testing.T) {
	record, err := core7.ParseRecord(recordText(t, core7Args...))
	require.NoError(t, err)
	require.Empty(t, record.Tags.Extra)
	for _, value := range []string{"", "hard", "hard,easy,easy", "hard,god", "hard, easy", "\x1b[2J"} {
		record.Tags.Extra = []cards.Tag{{Name: "Bots", Value: value}}
		require.Empty(t, taggedBots(record.Tags, core7.NumSeats), "%q", value)
	}
	record.Tags.Extra = []cards.Tag{{Name: "Place", Value: "hard,easy"}}
	require.Empty(t, taggedBots(record.Tags, core7.NumSeats))
	record.Tags.Extra = append(record.Tags.Extra, cards.Tag{Name: "Bots", Value: "hard,easy"})
	require.Equal(t, []ai.Level{ai.Hard, ai.Easy}, taggedBots(record.Tags, core7.NumSeats))
}

// Each level has a distinct name in each language, which includes its name for -bots.
func TestEveryLevelHasAName(t *testing.T) {
	for _, lang := range narrate.Languages() {
		seen := map[string]bool{}
		for _, level := range ai.Levels() {
			s := discardScreen()
			s.lang = lang
			name := s.level(level)
			require.Contains(t, name, level.String())
			translated := strings.TrimSuffix(name, " ("+level.String()+")")
			require.False(t, seen[translated], translated)
			seen[translated] = true
			thai := strings.ContainsFunc(name, func(r rune) bool { return unicode.Is(unicode.Thai, r) })
			require.Equal(t, lang == narrate.Thai, thai, "%v in %v", level, lang)
		}
	}
	s := screen{lang: narrate.Thai}
	require.Equal(t, "none", s.level(0))
	require.Equal(t, "none", s.level(200))
}

// The standings and the summary of a series show each bot's level.
func TestResultsNameTheBots(t *testing.T) {
	text := mustRun(t, "-bots", "hard,random,easy", "-players", "3", "-rounds", "2", "-matches", "2", "-seed", "3")
	rows := 0
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		if len(fields) != 6 || !strings.Contains("1 2 3", fields[0]) {
			continue
		}
		rows++
		require.Equal(t, map[string]string{"Ann": "hard", "Ben": "random", "Cid": "easy"}[fields[2]], fields[5], line)
	}
	require.Equal(t, 2*2*3, rows, "two matches of two rounds, three players")
	require.Contains(t, text, "Ann [hard] won ")
	require.Contains(t, text, "Ben [random] won ")
	require.Contains(t, text, "\n  Cid [easy] ")
}
