package archive_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/archive"
	"github.com/cardverse/rules/cards/internal/split"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

const (
	head = "[Game \"core7/1\"]\n[Revision \"1.0.0\"]\n[Rules \"RGB\"]\n"
	move = "0:choose=RRRGGBX\n"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// forms returns a record as text, JSON, and indented JSON with sorted fields.
func forms(r interface{ Notation() string }) []string {
	data := must(json.Marshal(r))
	var fields any
	must(0, json.Unmarshal(data, &fields))
	return []string{r.Notation(), string(data), string(must(json.MarshalIndent(fields, "", "  ")))}
}

// summary lists each record as its numbers of actions, comments and custom tags, and each error as its line.
func summary(r io.Reader) string {
	var list []string
	for record, err := range core7.ReadRecords(r) {
		if p, ok := errors.AsType[*cards.ParseError](err); ok {
			list = append(list, fmt.Sprint("line", p.Line))
		} else if err != nil {
			list = append(list, err.Error())
		} else {
			list = append(list, fmt.Sprintf("%d/%d/%d", len(record.Actions), len(record.Comments), len(record.Tags.Extra)))
		}
	}
	return strings.Join(list, " ")
}

func TestBoundaries(t *testing.T) {
	const note, comment = "[Note \"x\"]\n", "[Comment \"x\"]\n"
	object := forms(core7.Record{})[1]
	for _, c := range [][2]string{
		{" \n[]", ""},
		{head + head, "0/0/0 0/0/0"},
		{note + head + note + head, "0/0/1 0/0/1"},
		{head + "\n" + note + head, "0/0/0 0/0/1"},
		{head + "\n" + strings.ToLower(head), "0/0/0 0/0/0"},
		{head + "\n" + note + move + "\n" + note + head, "1/0/1 0/0/1"},
		{note + head + move + note + head, "1/0/1 0/0/1"},
		{head + move + `[Status "resigned 1"]` + "\n\n" + head, "line5 0/0/0"},
		{head + move + note + head, "line5 0/0/0"},
		{head + move + note + move + head, "line5 0/0/0"},
		{head + move + "\n" + head[1:] + move + head, "1/0/0 line6 line9 0/0/0"},
		{head + move + comment + head, "1/1/0 0/0/0"},
		{head + move + "\n" + comment + "\n" + head, "1/1/0 0/0/0"},
		{head + move + "\n" + comment + head, "1/0/0 0/0/1"},
		{head + "[Note “a\nb”]\n" + note[:5] + "2 \"\"]" + head, "0/0/2 0/0/0"},
		{head + "[A \"a\"b\"]\n" + note + move + head, "line4 0/0/0"},
		{head + note + note + move + head, "line5 0/0/0"},
		{head + "\n[Ga\n" + head, "0/0/0 line5 0/0/0"},
		{"My matches\n" + head, "line1 0/0/0"},
		{head + move + "-----\n" + head + move + "\nMatch 2: Ann, 12:30\n\n" + object, "1/0/0 line5 1/0/0 line11 0/0/0"},
		{"```\n" + head + move + "```\n\n# Next\n```text\n" + head + "```", "line1 1/0/0 line6 0/0/0 line13"},
		{head + move + "-----\n" + move + head, "line5 0/0/0"},
		{head + move + "-----\n" + comment + head, "line5 0/0/0"},
		{head + "\nO:choose=RRRGGBX\n" + head, "line5 0/0/0"},
		{head + move + "oops\n" + head, "line5 0/0/0"},
		{object + "\nnull\n{}\n" + object, "0/0/0 line2 line3 0/0/0"},
		{"[" + object + ",\nnull]", "0/0/0 line2"},
		{"[" + object + ",\n", "0/0/0 line2"},
		{"[" + object + "\n[" + object + "]", "0/0/0 line2 0/0/0"},
		{`{"v":1,"actions":[` + "\n" + object, "line1 0/0/0"},
	} {
		for _, newline := range []string{"\n", "\r\n", "\r"} {
			text := "\ufeff" + strings.ReplaceAll(c[0], "\n", newline)
			if got := summary(iotest.OneByteReader(strings.NewReader(text))); got != c[1] {
				t.Errorf("%q: got %s, want %s", text, got, c[1])
			}
		}
	}
}

func TestRoundTrip(t *testing.T) {
	tricky := rapid.SampledFrom([]string{head, `{"v":1}`, `\`, "{", "}", "[Game ", "[Game “x”]", `"]`})
	rapid.Check(t, func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		var want, got []president.Record
		text := ""
		for range 4 {
			r := presidenttest.Random(optiontest.Draw(presidenttest.Rules(pick), pick), pick)
			r.Actions, r.Comments = r.Actions[:9], cards.Comments{{Action: 7 + pick(2), Text: tricky.Draw(t, "comment")}}
			if pick(3) == 0 {
				r.Actions, r.Comments = nil, nil
			}
			r.Tags.Extra = []cards.Tag{{Name: []string{"game", "v", "Comment"}[pick(3)], Value: tricky.Draw(t, "tag")}}
			f := forms(r)
			form := append(f, "["+f[2]+"]")[pick(4)]
			want, text = append(want, r), text+form+[]string{"", "\n", "\r\n\ufeff"}[pick(3)]
		}
		for entry, err := range archive.Split(iotest.DataErrReader(strings.NewReader(text))) {
			require.NoError(t, err)
			require.Equal(t, "president", entry.Game())
			got = append(got, must(archive.Decode[president.Record](entry)))
		}
		require.Len(t, got, len(want))
		for i := range want {
			require.Equal(t, want[i].Notation(), got[i].Notation())
		}
	})
}

func TestTruncationSparesOtherRecords(t *testing.T) {
	r := core7test.Random(core7.Default(), rand.New(rand.NewPCG(1, 2)).IntN)
	r.Actions, r.Comments, r.Tags.Extra = r.Actions[:3], cards.Comments{{Action: 1, Text: `"`}}, []cards.Tag{{Name: "A", Value: "b"}}
	for _, form := range forms(r) {
		for n := 1; n < len(form); n++ {
			for _, gap := range []string{"", "\n"} {
				require.Regexp(t, `^3/1/1 \S+ 3/1/1$`, summary(strings.NewReader(form+"\n"+form[:n]+gap+form)), "%q", form[:n]+gap)
			}
		}
	}
}

func TestErrorPosition(t *testing.T) {
	object := forms(core7.Record{Tags: cards.Tags{Event: "é"}})[1]
	text := "\ufeff[" + object + "," + strings.Replace(object, "1.0.0", "9", 1) + "]\r\n" + head + " 0:lock=Q"
	found := ""
	for _, err := range core7.ReadRecords(strings.NewReader(text)) {
		if p, ok := errors.AsType[*cards.ParseError](err); ok {
			require.Equal(t, p.In(text), p)
			found += text[p.Offset : p.Offset+1]
		}
	}
	require.Equal(t, `"Q`, found)
}

type stuckReader struct{}

func (stuckReader) Read([]byte) (int, error) { return 0, nil }

func TestReaderErrors(t *testing.T) {
	failing := iotest.ErrReader(errors.New("disk"))
	require.Equal(t, "1/0/0 disk", summary(io.MultiReader(strings.NewReader(head+move+head+move), failing)))
	require.Equal(t, "0/0/0 disk", summary(io.MultiReader(strings.NewReader(forms(core7.Record{})[1]), failing)))
	require.Equal(t, io.ErrNoProgress.Error(), summary(stuckReader{}))
	require.Equal(t, "archive: nil reader", summary(nil))
}

func TestOversizedRecordIsSkipped(t *testing.T) {
	large := core7.Record{Tags: cards.Tags{Event: strings.Repeat("x", 2000)}}
	for _, form := range append(forms(large), head+strings.Repeat(move, 100)) {
		var entries []split.Entry
		for entry, err := range split.Entries(strings.NewReader(form+"\n"+head), 200) {
			if entries = append(entries, entry); len(entries) == 1 {
				require.ErrorContains(t, err, "line 1, column 1: the record is too large")
			}
		}
		require.Len(t, entries, 2)
		require.Equal(t, head, string(entries[1].Data))
		require.Equal(t, strings.Count(form, "\n")+2, entries[1].Line)
	}
}

// The memory used to skip an oversized record depends on the limit, not on the length of its lines.
func TestOversizedRecord_Memory(t *testing.T) {
	const limit = 1 << 20
	for _, start := range []string{head, `{"v":"`} {
		input := strings.NewReader(start + strings.Repeat("x", 32*limit) + "\n" + head)
		largest := 0
		reader := readerFunc(func(p []byte) (int, error) {
			if input.Len() < 28*limit {
				largest = max(largest, len(p))
			}
			return input.Read(p)
		})
		var errs []bool
		for _, err := range split.Entries(reader, limit) {
			errs = append(errs, err != nil)
		}
		require.Equal(t, []bool{true, false}, errs)
		require.Less(t, largest, limit/4)
	}
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

func TestErrorNamesTheCause(t *testing.T) {
	var zipped bytes.Buffer
	zip := gzip.NewWriter(&zipped)
	must(io.WriteString(zip, head+move))
	require.NoError(t, zip.Close())
	for text, want := range map[string]string{zipped.String(): "gzip", "Final\n" + head: "title", "```\n" + head + "```": "fence"} {
		require.ErrorContains(t, new(core7.Record).UnmarshalText([]byte(text)), want)
	}
	require.ErrorContains(t, new(core7.Record).UnmarshalJSON(zipped.Bytes()), "gzip")
	for _, err := range core7.ReadRecords(&zipped) {
		require.ErrorContains(t, err, "gzip")
		break
	}
}

// FuzzSplit checks that only separators are dropped and that splitting makes progress.
func FuzzSplit(f *testing.F) {
	for _, form := range forms(must(core7.ParseRecord(head + move + `[Comment "“x”"]`))) {
		f.Add(form + "[" + form + "]")
	}
	content := func(text string) string {
		return strings.Map(func(r rune) rune {
			if r <= ' ' || r > '~' || strings.ContainsRune("[],", r) {
				return -1
			}
			return r
		}, text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var kept []byte
		for entry, err := range archive.Split(strings.NewReader(text)) {
			require.Equal(t, err == nil, len(entry.Data) > 0)
			kept = append(kept, entry.Data...)
		}
		require.Equal(t, content(text), content(string(kept)))
		require.Equal(t, summary(strings.NewReader(text)), summary(iotest.OneByteReader(strings.NewReader(text))))
		for entry := range split.Entries(strings.NewReader(text), 16) {
			require.LessOrEqual(t, len(entry.Data), 16)
		}
	})
}

// repeater repeats a text forever.
type repeater struct {
	text string
	at   int
}

func (r *repeater) Read(p []byte) (int, error) {
	n := copy(p, r.text[r.at:])
	r.at = (r.at + n) % len(r.text)
	return n, nil
}

func BenchmarkReadRecords(b *testing.B) {
	texts := forms(presidenttest.Random(president.Default(4), rand.New(rand.NewPCG(1, 2)).IntN))
	for i, name := range []string{"text", "json"} {
		for _, n := range []int{10_000, 100_000} {
			b.Run(fmt.Sprint(name, "/", n), func(b *testing.B) {
				text := texts[i] + "\n"
				var stats runtime.MemStats
				var peak uint64
				for b.Loop() {
					count := 0
					for _, err := range president.ReadRecords(io.LimitReader(&repeater{text: text}, int64(n*len(text)))) {
						require.NoError(b, err)
						if count++; count%100 == 0 {
							runtime.ReadMemStats(&stats)
							peak = max(peak, stats.HeapAlloc)
						}
					}
					require.Equal(b, n, count)
				}
				b.ReportMetric(float64(peak)/1e6, "peak-heap-MB")
			})
		}
	}
}
