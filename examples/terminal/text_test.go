package main

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// countOnScreen counts the occurrences of text on a screen, ignoring spaces and line breaks.
func countOnScreen(screen, text string) int {
	return strings.Count(strings.Join(strings.Fields(screen), ""), strings.Join(strings.Fields(text), ""))
}

// screenAfter returns a seat's 80x24 screen after some actions of President.
func screenAfter(t *testing.T, lang narrate.Language, rules president.Rules, seat cards.Seat, actions []president.Action) (*player, *driver) {
	t.Helper()
	o := parseOptions(t, lang, "-bots", "easy")
	o.rules = rules
	o.players = rules.Players
	o.seat = seat
	var before []match.Action
	for _, a := range actions {
		before = append(before, a)
	}
	p, _ := startPlayer(t, o, before)
	p.betweenRounds = p.roundEnded(p.tape.End())
	return p, drive(t, p, p.style.Pen, 80, 24)
}

func TestPromptsAndHelpFollowRules(t *testing.T) {
	base := president.Default(5)
	base.Rounds = 2
	skips := base
	skips.Equal = president.EqualSkips
	variants := []president.Rules{base, skips}
	for _, rules := range gametest.Options(base) {
		variants = append(variants, rules)
	}
	for _, lang := range narrate.Languages() {
		for _, rules := range variants {
			record := presidenttest.Random(rules, rand.New(rand.NewPCG(1, 2)).IntN)
			text := map[string]string{}
			for _, r := range lang.PresidentRules(rules) {
				text[r.Topic] = r.Text
			}
			n, checked := 0, map[string]bool{}
			for step := range record.Replay() {
				n++
				v, topic := step.State.View(step.State.Turn()), "lead"
				if top, _ := v.Top(); top != 0 {
					topic = "follow"
				} else if n == rules.Players && rules.Opener == president.OpenerThree {
					topic = "opening"
				}
				if v.Phase() != president.Playing || checked[topic] || topic == "follow" && len(v.AppendDistinct(nil)) == 1 {
					continue
				}
				checked[topic] = true
				p, d := screenAfter(t, lang, rules, v.Seat(), record.Actions[:n])
				require.Equal(t, 1, countOnScreen(d.text(), text[topic]), d.text())
				require.Regexp(t, `V = \S+ +D = \S+ +R = \S+`, d.lines[0])
				d.keys("?")
				help := ""
				for range len(p.helpPages()) - 1 {
					d.keys("right")
					help += d.text()
				}
				for _, rule := range text {
					require.Equal(t, 1, countOnScreen(help, rule), "%s\n%s", rule, help)
				}
			}
			require.True(t, checked["lead"] && checked["follow"])
			require.Equal(t, rules.Opener == president.OpenerThree, checked["opening"])
		}
	}
	require.Equal(t, "P22–25 H6", clauseRange("P22 P23 P24 P25 H6"))
}

func TestHelpFollowsCycle(t *testing.T) {
	out, _, _ := pipe(t, t.TempDir(), "?\n", "play", "-game", "core7", "-cycle", "red-blue-green")
	require.Contains(t, out, "Red beats blue")
	require.Contains(t, out, "Final Gray")
}

// TestPenaltyAndResult checks the screen whenever a player goes out (H5), and at the end of the match (P21).
func TestPenaltyAndResult(t *testing.T) {
	rules := president.Rules{Players: 6, Rounds: 6, Penalty: true, Enders: cards.RanksOf(cards.Four, cards.Eight)}
	record := presidenttest.Random(rules, rand.New(rand.NewPCG(3, 4)).IntN)
	for _, lang := range narrate.Languages() {
		n, penalties := 0, 0
		for step := range record.Replay() {
			n++
			for _, e := range step.Events {
				o := e.For(0)
				if o.Kind != president.WentOut {
					continue
				}
				set := record.Actions[n-1].Cards()
				if rank := set.Lowest().Rank(); rank == cards.Two || rules.Enders.Has(rank) {
					o.Cards = set
					penalties++
				}
				p, d := screenAfter(t, lang, rules, 0, record.Actions[:n])
				require.Contains(t, p.narrateStep(n), lang.President(o, p.style.Names...))
				require.Equal(t, o.Cards != 0, strings.Contains(strings.Join(p.explain(), ""), "H5:"))
				if o.Cards != 0 {
					require.Positive(t, countOnScreen(d.text(), lang.President(o, p.style.Names...)), d.text())
				}
			}
		}
		require.Positive(t, penalties)

		p, d := screenAfter(t, lang, rules, 0, record.Actions)
		r, _ := p.view().(president.View).Result()
		require.Equal(t, 1, countOnScreen(d.text(), lang.PresidentResult(r, p.style.Names...)), d.text())
		require.Regexp(t, `place +role +points +total points +standing|อันดับ +ตำแหน่ง +คะแนน +คะแนนรวม +อันดับรวม`, d.text())
		for seat := range cards.Seat(rules.Players) {
			place := r.Places.Of(seat)
			require.Regexp(t, fmt.Sprintf(`%s +\(\S+\) +%d +%s +%d +%d +%d `,
				p.style.Name(seat), place, lang.Role(r.Role(seat)), 7-place, r.Points[seat], r.Standing(seat)), d.text())
		}
	}
}

func TestPlayerName(t *testing.T) {
	for want, args := range map[string][]string{
		`Player 1 +\(you\)`: {"-seat", "1"}, `ผู้เล่น 0 +\(คุณ\)`: {"-lang", "th"}, `Kim +\(you\)`: {"-name", "Kim"},
	} {
		out, _, _ := pipe(t, t.TempDir(), "", append([]string{"play", "-seed", "1"}, args...)...)
		require.Regexp(t, want, out)
	}
}

func TestBotGivesUpPlayersName(t *testing.T) {
	for name, want := range map[string][]string{
		"Dan":  {"Dan", "Ben", "Cleo", "Ann"},
		"ben ": {"ben ", "Ann", "Cleo", "Dan"},
		"Ann":  {"Ann", "Ben", "Cleo", "Dan"},
	} {
		o := parseOptions(t, narrate.English)
		o.name = name
		require.NoError(t, o.check(true))
		m, err := o.start(0)
		require.NoError(t, err)
		require.Equal(t, want, m.Tags().Players)
	}
}

// Screens must measure text as Bubble Tea's renderer does.
func TestWidthFollowsModeReport(t *testing.T) {
	for value, want := range map[ansi.ModeSetting]bool{
		ansi.ModeSet: true, ansi.ModeReset: true, ansi.ModePermanentlySet: true,
		ansi.ModeNotRecognized: false, ansi.ModePermanentlyReset: false,
	} {
		s := stage{style: &board.Style{}}
		s.resize(tea.ModeReportMsg{Mode: ansi.ModeUnicodeCore, Value: value})
		require.Equal(t, want, s.style.Pen.Clusters, "value %d", value)
		s.resize(tea.ModeReportMsg{Mode: ansi.ModeSynchronizedOutput, Value: ansi.ModeReset})
		require.Equal(t, want, s.style.Pen.Clusters, "value %d, after the report of another mode", value)
	}
}

func TestResume_EnterMeansYes(t *testing.T) {
	q := &question{}
	d := drive(t, q, q.pen, 80, 24)
	d.keys("enter")
	d.until("an answer", func() bool { return d.quit })
	require.Equal(t, "y", q.answer)

	for _, name := range []string{"m.txt", "m.json"} {
		dir := t.TempDir()
		save := filepath.Join(dir, name)
		pipe(t, dir, "", "play", "-rounds", "3", "-save", save)
		for _, answer := range []string{"\n", "Y\n", "ั\n"} { // the last is the y key on a Thai layout
			out, errs, code := pipe(t, dir, answer, "play", "-save", save)
			require.Zero(t, code, errs)
			require.Contains(t, out, "round 1 of 3")
		}
	}
}

func TestKedmanee(t *testing.T) {
	v := openReplay(t, presidentRecord, narrate.English)
	d := drive(t, v, v.style.Pen, 80, 24)
	for seat, key := range []string{"จ", "ๅ", "/", "๓"} { // 0 to 3
		d.keys(key)
		require.Equal(t, cards.Seat(seat), v.view().Seat())
	}
	for typed, want := range map[string]string{"ๅ/-ภ": "1234", "ถุึค": "5678", "ตจ๙": "909"} {
		d.keys(strings.Split("เ"+typed, "")...) // the g key, then the digits
		require.Equal(t, want, v.jumpTo)
		d.keys("esc")
	}
	v.pace = time.Second
	d.keys("ข", "ข", "๙") // slower, slower, faster
	require.Equal(t, 2*time.Second, v.pace)

	dir := t.TempDir()
	transcript := func(input string) string {
		out, errs, code := pipe(t, dir, input, "play", "-game", "core7", "-lang", "th", "-seed", "1")
		require.Zero(t, code, errs)
		return out
	}
	want := transcript("rrggbbx\n?\nh\n3\n2\nq\n")
	// The same keys on a Thai layout, after an n that declines to resume the first match.
	require.Contains(t, transcript("ื\nพพเเิิป\nฦ\n้\n-\n/\nๆ\n"), want)
	require.Equal(t, "-", latin("-", narrate.English), "a typo must not play choice 3")
}

func TestPlain_ThaiMoves(t *testing.T) {
	for _, lang := range []string{"en", "th"} {
		transcript := func(game, input string) string {
			dir := t.TempDir()
			out, errs, code := pipe(t, dir, input+"\n", "play", "-game", game, "-lang", lang, "-seed", "1")
			require.Zero(t, code, errs)
			return strings.ReplaceAll(out, dir, "")
		}
		for _, moves := range []struct{ game, english, thai string }{
			{core7Game, "rrggbbx\nred\ngreen\nblue", "2 แดง 2 เขียว 2 น้ำเงิน 1 เงิน\nแดง\nสีเขียว\nฟ้าครับ"},
			{core7Game, "rrrrxxx\nred", "๔ แดง และ ๓ เทา\nพ"},
			{presidentGame, "pass\nreturn 3\nplay 5\npass", "ผ่าน\nคืน 3\nลง ๕\nผ่านค่ะ"},
			{presidentGame, "2 2", "๒ /"},
		} {
			require.Equal(t, transcript(moves.game, moves.english), transcript(moves.game, moves.thai))
		}
		require.Contains(t, transcript(core7Game, "เหลือง"), `"เหลือง"`, "an error quotes the word as typed")
	}
}
