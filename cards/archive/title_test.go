package archive_test

import (
	"math/rand/v2"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards/archive"
	"github.com/cardverse/rules/cards/internal/split"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// titleLines contain no action and no well-formed tag, alone or joined by spaces or line breaks.
var titleLines = []string{
	"2. Second match", "2", "1)", "2026-10-05", "5/10/2026 12:30", "12:30:45pm", "2026-10-05T12:30:00Z", "3:1", "2: Ann vs Bo", "2:Ann",
	"[Match 2]", "[2]", "[[wiki]]", "[Final](https://example.com/a?b=c)", "[ ] to do", "[x]", `[Match "two" of three]`, "[Match", "]", "[{x}",
	"{Match 2}", "{", "}", "{{title}}", "(rematch)", "<h2>Final</h2>", `"Final"`, `"`, "“Final”", "'", "> quoted", "| a | b |",
	"https://example.com:8080/m?id=2", "mailto:ann@example.com", "Re:match", "Game 2: rematch", "Round 1: score=5", `C:\games`, "Game over",
	"🏆", ":trophy:", "นัดที่ 2", "-----", "```", "# Next", "// next", "; next", "% next", "+1", "@ann", "$5", "...", "!", "\\",
	"2: Final\n========", "3: Bo == Cem ==",
	strings.Repeat("A long report. ", 200),
}

// After an empty line, text without an action or a well-formed tag is one entry and costs no record.
func TestTitleCostsNoRecord(t *testing.T) {
	seen := map[string]bool{}
	rapid.Check(rapidtest.Checks(t, 1000), func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		oneOf := func(list ...string) string { return list[pick(len(list))] }
		record := presidenttest.Random(president.Default(3), pick)
		record.Tags.Finished, record.Tags.Event = false, "Cup"
		actions := record.Actions
		var want, got []string
		text := ""
		for i := range 4 {
			if i > 0 || pick(2) == 0 {
				title := ""
				for range 1 + pick(3) {
					line := oneOf(titleLines...)
					title, seen[line] = title+line+oneOf(" ", "\n", "\n\n"), true
				}
				title = strings.TrimSpace(title)
				want, text = append(want, title), text+title+oneOf("\n", "\n\n")
			}
			if i < 3 {
				record.Actions = actions[:pick(3)*6]
				f := forms(record)
				eventFirst := "[Event \"Cup\"]\n" + strings.Replace(f[0], "[Event \"Cup\"]\n", "", 1)
				form := oneOf(f[0], f[0], eventFirst, f[1], f[2], "[\n"+f[2]+"\n]")
				want, text = append(want, record.Notation()), text+strings.TrimSpace(form)+oneOf("\n\n", "\n \n", "\n\n\n")
			}
		}
		newline := oneOf("\n", "\r\n", "\r")
		seen[newline] = true
		for entry, err := range archive.Split(iotest.HalfReader(strings.NewReader(strings.ReplaceAll(text, "\n", newline)))) {
			require.NoError(t, err)
			if r, err := archive.Decode[president.Record](entry); err == nil {
				got = append(got, r.Notation())
			} else {
				got = append(got, strings.TrimSpace(strings.ReplaceAll(string(entry.Data), newline, "\n")))
			}
		}
		require.Equal(t, want, got)
	})
	if !testing.Short() {
		require.Len(t, seen, len(titleLines)+3)
	}
}

// A record is not cut short at an empty line that an action follows, however the action is written.
func TestActionIsNoTitle(t *testing.T) {
	for _, body := range []string{
		"1:pass", "1: PASS", "1:\npass", "0: LOCK = r", "0:draw 1:draw", "0:DRAW", "１:pass", "1:lo", "l:lock=R", "1. 0:lock=R", "oops\n\n1:pass",
		"oops\n[Status \"resigned 1\"]\n", strings.Repeat("oops ", 1000) + "1:pass",
	} {
		for entry := range archive.Split(strings.NewReader(head + move + "\n" + body + "\n" + head)) {
			require.Contains(t, string(entry.Data), body)
			break
		}
	}
}

func TestFinalCtrlZ(t *testing.T) {
	object := `{"v":1,"game":"core7","revision":"1.0.0","rules":{"cycle":"RGB"},"actions":[]}`
	for _, text := range []string{head, head + move, head + strings.TrimSpace(move), head + move + "\n", object, "[" + object + "]\n"} {
		for _, end := range []string{"\x1a", "\x1a\r\n", "\x1a\x1a\x1a"} {
			require.Equal(t, summary(strings.NewReader(text)), summary(strings.NewReader(text+end)), "%q", text+end)
		}
	}
	require.Equal(t, "1/0/0 0/0/0", summary(strings.NewReader(head+move+"\x1a"+head)), "concatenated files")
}

// Each of these would take minutes if every line started a new search for the next header.
func TestTitle_LinearTime(t *testing.T) {
	for _, line := range []string{"\n2\n", "\n[x\n", "\n{x}\n", "-\n", ":", "\nx\n[A \"b\"]\n"} {
		for _, limit := range []int{1 << 18, archive.MaxRecordBytes} {
			last := ""
			for entry := range split.Entries(strings.NewReader(head+move+strings.Repeat(line, 100_000)+"\n"+move+head), limit) {
				last = string(entry.Data)
			}
			require.Equal(t, head, last)
		}
	}
}

func TestTitle_Oversized(t *testing.T) {
	var got []string
	for entry := range split.Entries(strings.NewReader(head+move+"\n"+strings.Repeat("2 ", 10_000)+"\n"+head), 200) {
		got = append(got, string(entry.Data))
	}
	require.Equal(t, []string{head + move + "\n", "", head}, got)
}
