package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/president"
)

// The results depend on the deals and the seed, but not on the number of workers.
func TestCSV(t *testing.T) {
	rows := func(args ...string) [][]string {
		code, out, progress := runLeague(t, append(args, "-csv", "-levels", "easy,hard,hard")...)
		require.Zero(t, code, progress)
		list, err := csv.NewReader(strings.NewReader(out)).ReadAll()
		require.NoError(t, err)
		require.Len(t, list, 3)
		for _, row := range list {
			row[4] = "" // decisions per second
		}
		return list
	}
	require.Equal(t, rows("-deals", "10", "-workers", "1"), rows("-deals", "10", "-workers", "4"))
	require.NotEqual(t, rows("-deals", "10"), rows("-deals", "10", "-from", "10"))
	require.NotEqual(t, rows("-deals", "10"), rows("-deals", "10", "-seed", "2"))
}

func TestUsageErrors(t *testing.T) {
	for _, args := range [][]string{
		{"-game", "chess"}, {"-game", "core7"}, {"-levels", "easy,hard"}, {"-levels", "easy,hard,god"}, {"-levels", ""},
		{"-levels", "easy,easy,easy,easy,easy,easy,easy"}, {"-deals", "0"}, {"-deals", "many"}, {"-from", "-1"},
		{"-nothing"}, {"more"}, {"-seed", "-1"}, {"-not\nhing"}, {"-game", "a\nb"},
		{"-deals", "2", "-from", "9223372036854775807"}, {"-deals", "9223372036854775807", "-from", "2"}, {"-workers", "-1"},
		{"-rounds", "0"}, {"-rounds", "1001"}, {"-rounds", "-1"},
		{"-game", "core7", "-levels", "easy,hard", "-rounds", "1"}, {"-game", "core7", "-levels", "easy,hard", "-revolution=false"},
		{"-game", "core7", "-levels", "easy,hard", "-revolution"}, {"-sure", "-levels", "easy,easy,easy"},
		{"-merge"}, {"-merge", "-deals", "5", "a.json"}, {"-merge", "-sure", "a.json"},
	} {
		path := filepath.Join(t.TempDir(), "r.json")
		args = append([]string{"-json", path}, args...)
		code, out, stderr := runLeague(t, args...)
		require.Equal(t, 2, code, args)
		require.Empty(t, out)
		require.True(t, strings.HasPrefix(stderr, "league: "), stderr)
		require.Equal(t, 1, strings.Count(stderr, "\n"), stderr)
		require.NoFileExists(t, path)
	}
	code, _, stderr := runLeague(t, "-help")
	require.Zero(t, code)
	require.Contains(t, stderr, "-levels")
}

func TestInterrupt(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var out, stderr bytes.Buffer
	path := filepath.Join(t.TempDir(), "r.json")
	require.NoError(t, os.WriteFile(path, []byte("before"), 0o600))
	require.Equal(t, 1, run(ctx, []string{"-deals", "5", "-json", path}, &out, &stderr))
	require.Contains(t, stderr.String(), "ended after 0 of 5 deals")
	require.Empty(t, out.String())
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, "before", string(content), "a run without results must not overwrite the file")

	path += "n"
	require.Equal(t, 1, run(ctx, []string{"-deals", "5", "-json", path}, &out, &stderr))
	require.NoFileExists(t, path)
}

// interrupter is a standard error that cancels the run when the progress reaches ten deals.
type interrupter struct {
	bytes.Buffer
	cancel func()
}

func (i *interrupter) Write(p []byte) (int, error) {
	if bytes.HasPrefix(p, []byte("10 of ")) {
		i.cancel()
	}
	return i.Buffer.Write(p)
}

// An interrupted run of either game prints and saves the results so far.
func TestInterruptPrintsPartialReport(t *testing.T) {
	for _, levels := range []string{"easy,hard,random", "easy,expert"} {
		game := "president"
		if levels == "easy,expert" {
			game = "core7"
		}
		ctx, cancel := context.WithCancel(t.Context())
		var out bytes.Buffer
		stderr := interrupter{cancel: cancel}
		path := filepath.Join(t.TempDir(), "r.json")
		args := []string{"-game", game, "-levels", levels, "-deals", "100", "-workers", "1", "-json", path}
		require.Equal(t, 1, run(ctx, args, &out, &stderr))
		r := readReport(t, path)
		require.GreaterOrEqual(t, r.Deals, 10)
		require.Less(t, r.Deals, 100)
		require.True(t, strings.HasPrefix(out.String(), fmt.Sprint(r.Deals, " deals, ", r.Matches, " matches of ")), out.String())
		require.Contains(t, stderr.String(), fmt.Sprint("\nleague: ended after ", r.Deals, " of 100 deals: context canceled\n"))
	}
}

// The -json reports of the parts of a run merge into the report of the whole run, and -json does not suppress the
// normal output.
func TestJSON(t *testing.T) {
	report := func(args ...string) arena.Report {
		path := filepath.Join(t.TempDir(), "r.json")
		code, out, stderr := runLeague(t, append(args, "-levels", "easy,hard,hard", "-json", path)...)
		require.Zero(t, code, stderr)
		require.Contains(t, out, "hard")
		r := readReport(t, path)
		for i := range r.Lines {
			r.Lines[i].Took = 0
		}
		return r
	}
	whole := report("-deals", "10", "-csv")
	require.Equal(t, 10, whole.Deals)
	require.Equal(t, 30, whole.Matches)
	require.Equal(t, []string{"easy", "hard"}, []string{whole.Lines[0].Name, whole.Lines[1].Name})
	require.Equal(t, 30*(3+2+1), whole.Lines[0].Points+whole.Lines[1].Points)
	parts, err := arena.Merge(report("-deals", "4"), report("-from", "4", "-deals", "6"))
	require.NoError(t, err)
	require.Equal(t, whole, parts)
}

// Merging the parts of a run, one of them interrupted, prints the same report as the whole run. Overlapping,
// incompatible or invalid files are rejected.
func TestMerge(t *testing.T) {
	dir := t.TempDir()
	file := func(name string) string { return filepath.Join(dir, name) }
	args := func(more ...string) []string { return append([]string{"-levels", "easy,normal,hard"}, more...) }
	ctx, cancel := context.WithCancel(t.Context())
	stderr := interrupter{cancel: cancel}
	require.Equal(t, 1, run(ctx, args("-deals", "100", "-json", file("a")), new(bytes.Buffer), &stderr))
	done := readReport(t, file("a")).Deals
	code, _, text := runLeague(t, args("-from", fmt.Sprint(done), "-deals", "50", "-json", file("b"))...)
	require.Zero(t, code, text)
	code, whole, text := runLeague(t, args("-deals", fmt.Sprint(done+50))...)
	require.Zero(t, code, text)
	code, merged, text := runLeague(t, "-merge", "-json", file("all"), file("b"), file("a"))
	require.Zero(t, code, text)
	require.Empty(t, text)
	withoutTimings := func(text string) string { return regexp.MustCompile(` +\d+\n`).ReplaceAllString(text, "\n") }
	require.Equal(t, withoutTimings(whole), withoutTimings(merged))
	code, again, _ := runLeague(t, "-merge", file("all"))
	require.Zero(t, code)
	require.Equal(t, merged, again)
	code, out, _ := runLeague(t, "-merge", "-csv", file("all"))
	require.Zero(t, code)
	require.Contains(t, out, "\neasy,")

	write := func(name, text string) { require.NoError(t, os.WriteFile(file(name), []byte(text), 0o600)) }
	all, err := os.ReadFile(file("all"))
	require.NoError(t, err)
	write("text", "hello")
	write("empty", "{}")
	write("no-products", strings.Replace(string(all), `"products":[`, `"renamed":[`, 1))
	write("wrong-count", strings.Replace(string(all), `"deals":50`, `"deals":51`, 1))
	for name, more := range map[string][]string{
		"seed": {"-seed", "2"}, "rounds": {"-rounds", "2"}, "order": {"-levels", "hard,normal,easy"},
		"core7": {"-game", "core7", "-levels", "easy,hard"},
	} {
		code, _, text := runLeague(t, args(append(more, "-deals", "2", "-json", file(name))...)...)
		require.Zero(t, code, text)
	}
	for name, want := range map[string]string{
		"a": "deal 0 of seed 1 is in", "b": fmt.Sprintf("deal %d of seed 1 is in", done), "all": "of seed 1 is in",
		"rounds": "levels differ", "order": "levels differ", "core7": "levels differ",
		"text": "invalid character", "empty": "unknown game", "no-products": "lines[0].products is missing", "wrong-count": "incomplete or inconsistent",
		"missing": syscall.ENOENT.Error(),
	} {
		code, out, text := runLeague(t, "-merge", "-json", file("bad"), file("all"), file(name))
		require.Equal(t, 1, code, name)
		require.Empty(t, out)
		require.True(t, strings.HasPrefix(text, "league: "+file(name)+": "), text)
		require.Contains(t, text, want)
		require.Equal(t, 1, strings.Count(text, "\n"), text)
		require.NoFileExists(t, file("bad"))
	}
	code, out, text = runLeague(t, "-merge", file("all"), file("seed"))
	require.Zero(t, code, text)
	require.Contains(t, out, fmt.Sprint(done+52, " deals, "))
}

// A field missing from a report is an error that names the field, not a zero. Control characters in the file name are
// not printed.
func TestMerge_Missing(t *testing.T) {
	path := filepath.Join(t.TempDir(), "\x1b[2J\u009b.json")
	if runtime.GOOS == "windows" { // forbids ASCII control characters in names
		path = strings.ReplaceAll(path, "\x1b", "")
	}
	code, _, text := runLeague(t, "-levels", "easy,hard,hard", "-deals", "2", "-json", path)
	require.Zero(t, code, text)
	whole, err := os.ReadFile(path)
	require.NoError(t, err)
	for from, names := range map[string]string{
		`"parts":[`: "parts[0] seed from deals", `{"name":"hard"`: "lines[1] name seats points places beaten met decisions took products",
	} {
		at, fields := bytes.Index(whole, []byte(from)), strings.Fields(names)
		for _, name := range fields[1:] {
			incomplete := string(whole[:at]) + strings.Replace(string(whole[at:]), `"`+name+`":`, `"renamed":`, 1)
			require.NoError(t, os.WriteFile(path, []byte(incomplete), 0o600))
			code, out, text := runLeague(t, "-merge", path)
			require.Equal(t, 1, code)
			require.Empty(t, out)
			require.True(t, strings.HasSuffix(text, `[2J.json: `+fields[0]+"."+name+" is missing\n"), "%q", text)
		}
	}
	for _, name := range []string{"rules", "parts", "matches", "lines"} {
		require.NoError(t, os.WriteFile(path, bytes.Replace(whole, []byte(`"`+name+`":`), []byte(`"renamed":`), 1), 0o600))
		_, _, text := runLeague(t, "-merge", path)
		require.Contains(t, text, ".json: "+name+" is missing\n")
	}
}

// With -sure, the run stops once the ranking is significant, after the same number of deals for any number of workers.
func TestSure(t *testing.T) {
	path := filepath.Join(t.TempDir(), "r.json")
	played := func(args ...string) int {
		code, out, stderr := runLeague(t, append(args, "-sure", "-json", path)...)
		require.Zero(t, code, stderr)
		r := readReport(t, path)
		require.Equal(t, r.Deals < 3000, strings.Contains(stderr, fmt.Sprintf("significant after %d of 3000 deals", r.Deals)), stderr)
		require.Equal(t, r.Deals < 3000, significant(r))
		require.Contains(t, out, "%\n\nThe numbers are the difference")
		return r.Deals
	}
	deals := played("-deals", "3000", "-levels", "random,easy,hard", "-workers", "1")
	require.Less(t, deals, 3000)
	require.Equal(t, deals, played("-deals", "3000", "-levels", "random,easy,hard", "-workers", "3"))
}

func TestUnwritableJSONFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "no", "r.json")
	code, out, stderr := runLeague(t, "-deals", "3", "-json", path)
	require.Equal(t, 1, code)
	require.Empty(t, out)
	require.True(t, strings.HasPrefix(stderr, "league: open "), stderr)
	require.Equal(t, 1, strings.Count(stderr, "\n"), "the error comes before any progress: %s", stderr)
}

// brokenWriter fails like a full disk.
type brokenWriter struct{}

func (brokenWriter) Write([]byte) (int, error) { return 0, errors.New("disk full") }

func TestOutputWriteError(t *testing.T) {
	for _, form := range []string{"-csv", "-csv=false"} {
		path := filepath.Join(t.TempDir(), "r.json")
		var stderr bytes.Buffer
		require.Equal(t, 1, run(t.Context(), []string{"-deals", "3", form, "-json", path}, brokenWriter{}, &stderr))
		require.Contains(t, stderr.String(), "\nleague: disk full\n")
		require.Equal(t, 3, readReport(t, path).Deals, "the -json file is still written")
	}
}

// The report explains its columns and fits in 80 columns.
func TestReportLegend(t *testing.T) {
	for _, c := range []struct {
		args []string
		want []string
	}{
		{[]string{"-deals", "20"}, []string{
			"20 deals, 80 matches of President, 4 players, 1 round\n", "a round gives 4 for 1st down to 1 for last.", "A fair share is 2.5:",
			"95% confidence interval", "  1st   2nd   3rd   4th ", "1st to 4th: ", " random    easy  normal    hard\n"}},
		{[]string{"-deals", "2", "-levels", "hard,hard,easy,random,random,normal", "-rounds", "10", "-revolution=false"}, []string{
			"2 deals, 12 matches of President, 6 players, 10 rounds, no revolution\n", "a round gives 6 for 1st", "A fair share is 35:", "1st to 6th: "}},
		{[]string{"-deals", "20", "-game", "core7", "-levels", "hard,easy"}, []string{
			"20 deals, 40 matches of CORE7\n", "2 for a win, 1 for a draw", "A fair share is 1:", "1st to 2nd: "}},
		{[]string{"-deals", "8", "-seed", "2", "-levels", "hard,random,random"}, []string{"3.000 ± 0.000", "A width of 0 means only"}},
		{[]string{"-deals", "1", "-levels", "easy,easy,hard"}, []string{
			"1 deal, 3 matches of ", " ±     ?", "An interval needs at least two deals."}},
	} {
		code, out, stderr := runLeague(t, c.args...)
		require.Zero(t, code, stderr)
		for _, want := range c.want {
			require.Contains(t, out, want)
		}
		for line := range strings.Lines(out) {
			require.LessOrEqual(t, utf8.RuneCountInString(strings.TrimSuffix(line, "\n")), 80, line)
		}
	}
}

// TestReportNumbers checks the figures printed for a fixed arena.Report.
func TestReportNumbers(t *testing.T) {
	r := arena.Report{Deals: 4, Matches: 12, Lines: []arena.Line{
		{Name: "easy", Seats: 24, Points: 36, Places: []int{6, 6, 12}, Beaten: []int{12, 3}, Met: []int{24, 24}, Decisions: 100,
			Took: time.Second / 2, Products: []int{4 * 81, 4 * 81}},
		{Name: "hard", Seats: 12, Points: 36, Places: []int{12}, Beaten: []int{18, 0}, Met: []int{24, 0}, Products: []int{4 * 81, 4*81 + 12}},
	}}
	var out bytes.Buffer
	printReport(&out, settings{"president", []ai.Level{ai.Easy, ai.Easy, ai.Hard}, president.Default(3)}, r)
	require.Contains(t, out.String(), "A fair share is 2:")
	_, width := r.Mean(1)
	rows := map[string]bool{}
	for line := range strings.Lines(out.String()) {
		rows[strings.Join(strings.Fields(line), " ")] = true
	}
	require.Contains(t, rows, "easy 1.500 ± 0.000 25% 25% 50% 200")
	require.Contains(t, rows, fmt.Sprintf("hard 3.000 ± %.3f 100%% 0%% 0%% 0", width))
	require.Positive(t, width)
	require.Contains(t, rows, "easy 50% 12%")
	require.Contains(t, rows, "hard 75% -")
	difference, width := r.Difference(1, 0)
	require.InDelta(t, 1.5, difference, 1e-12)
	require.Contains(t, rows, fmt.Sprintf("hard over easy 1.500 ± %.3f ?", width))
}

// The expected values are those of a table of Student's t.
func TestConfidence(t *testing.T) {
	for _, c := range []struct {
		lead  float64
		deals int
		want  string
	}{
		{0, 24, "50.0%"}, {1.319, 24, "90.0%"}, {2.5, 24, "99.0%"}, {1.711, 25, "95.0%"}, {3.2, 24, "99.8%"}, {math.Inf(1), 24, ">99.9%"},
		{1, 1e6, "84.1%"}, {1.96, 1e6, "97.5%"}, {3.2, 1e6, ">99.9%"},
	} {
		require.Equal(t, c.want, formatConfidence(confidence(c.lead, c.deals)), "%+v", c)
	}
}

// standardErrors recovers the standard error from the arena's confidence interval, for any number of deals.
func TestStandardErrors(t *testing.T) {
	for deals := 2; deals < 1e6; deals += 1 + deals/10 {
		// One line scores 1 in the first deal, and nothing else: the mean and its standard error are both 1/deals.
		r := arena.Report{Deals: deals, Lines: []arena.Line{{Seats: deals, Points: 1, Products: []int{1, 0}}, {Seats: deals}}}
		mean, width := r.Difference(0, 1)
		require.InDelta(t, 1, standardErrors(mean, width, deals), 2e-5, "%d deals", deals)
	}
}

// The same levels in another order play the same matches.
func TestOrderOfLevels(t *testing.T) {
	rankingOf := func(levels string) string {
		code, out, stderr := runLeague(t, "-deals", "30", "-levels", levels)
		require.Zero(t, code, stderr)
		require.Contains(t, out, "; seats shuffled for each deal\n")
		_, ranking, found := strings.Cut(out, "Confidence in the ranking")
		require.True(t, found, out)
		return ranking
	}
	require.Equal(t, rankingOf("random,easy,normal,hard"), rankingOf("random,normal,easy,hard"))
}
