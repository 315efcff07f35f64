package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/records"
)

// A replay prints the same narration as the recorded run, from text and JSON, in both languages and from each
// viewpoint. The cases include bots and the exchange.
func TestReplayMatchesPlay(t *testing.T) {
	for _, lang := range []string{"en", "th"} {
		for _, seat := range []string{"0", "1", "spectator"} {
			for _, args := range [][]string{
				core7Args, {"-game", "core7", "-seed", "8", "-bots", "hard,easy", "-cycle", "red-blue-green"},
				presidentArgs, {"-game", "president", "-players", "6", "-rounds", "3", "-bots", "hard,easy,normal"},
			} {
				textPath, jsonPath := filepath.Join(t.TempDir(), "r.txt"), filepath.Join(t.TempDir(), "r.json")
				args = append(args, "-lang", lang, "-seat", seat, "-record")
				played := mustRun(t, append(args, textPath)...)
				replayed := mustRun(t, "-replay", textPath, "-lang", lang, "-seat", seat)
				require.Equal(t, narrationBody(t, played), narrationBody(t, replayed))
				require.NotEmpty(t, narrationBody(t, replayed))
				if slices.Contains(args, "-seed") { // without a seed, a second run plays a different match
					mustRun(t, append(args, jsonPath)...)
					require.Equal(t, strings.ReplaceAll(replayed, textPath, jsonPath), mustRun(t, "-replay", jsonPath, "-lang", lang, "-seat", seat))
				}
				if runtime.GOOS != "windows" {
					info, err := os.Stat(textPath)
					require.NoError(t, err)
					require.Equal(t, os.FileMode(0o600), info.Mode().Perm(), "only the owner may read the record")
				}
			}
		}
	}
}

// Every seat receives the tags, and the seed would reveal all hands.
func TestTheSeedIsNotInTheRecord(t *testing.T) {
	for _, game := range []string{"core7", "president"} {
		path := filepath.Join(t.TempDir(), "r.txt")
		mustRun(t, "-game", game, "-seed", "123456789", "-record", path)
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		require.NotContains(t, string(data), "123456789")
	}
}

// An invalid record prints no narration, one line on standard error with the file and position, and exits with code 1.
func TestBadRecords(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join("testdata", name))
		require.NoError(t, err)
		return string(text)
	}
	core7Text, presidentText := read("seed7.record"), read("president52.record")
	record, err := core7.ParseRecord(core7Text)
	require.NoError(t, err)
	asJSON, err := record.MarshalJSON()
	require.NoError(t, err)
	last := strings.Count(core7Text, "\n") + 1
	for _, c := range []struct{ name, text, old, new, want string }{
		{"an empty file", "", "", "", "(empty)"},
		{"no record", "hello\nworld\n", "", "", "line 1, column 1: "},
		{"another game", core7Text, "core7/1", "chess/1", `a record of "chess", but core7 or president is expected`},
		{"a later notation", core7Text, "core7/1", "core7/2", "line 1, column 1: "},
		{"an unknown kind", core7Text, "1:discard=B", "1:dismiss=B", "line 15, column 3: "},
		{"an action after the end", core7Text + "0:lock=G\n", "", "", fmt.Sprintf("line %d, column 1, action 11, 0:lock=G: The match is over. (C10)", last)},
		{"a card that is not held", core7Text, "1:lock=R\n1:discard=B", "1:lock=R\n1:discard=X",
			"line 15, column 1, action 8, 1:discard=X: You have no card of that color. (C4)"},
		{"a pass on a lead", presidentText, "0:play=Vd\n1:pass\n2:pass\n", "0:pass\n1:pass\n2:pass\n", "line 12, column 1, action 4, 0:pass: You cannot pass when you lead. (P7)"},
		{"JSON cut short", string(asJSON[:100]), "", "", "line 1, column 101, tags: "},
		{"JSON on two lines", string(asJSON), `"type":"discard","seat":1,"color":"blue"`, "\n" + `"type":"discard","seat":99,"color":"blue"`,
			"line 2, column 25, actions[7].seat: "},
		{"JSON with an illegal action", string(asJSON), `"type":"discard","seat":1,"color":"blue"`, `"type":"lock","seat":1,"color":"blue"`,
			"action 8, 1:lock=B: The loser of the round must discard one more card first. (C8)"},
	} {
		require.True(t, c.old == "" || strings.Count(c.text, c.old) == 1, c.name)
		path := filepath.Join(t.TempDir(), "bad")
		require.NoError(t, os.WriteFile(path, []byte(strings.Replace(c.text, c.old, c.new, 1)), 0o600))
		code, stdout, stderr := runProgram("-replay", path)
		require.Equal(t, exitFile, code, c.name)
		require.Empty(t, stdout, c.name)
		require.Equal(t, 1, strings.Count(stderr, "\n"), "one line")
		require.True(t, strings.HasPrefix(stderr, "quickstart: "+path+": "), stderr)
		require.Contains(t, stderr, c.want, c.name)
	}
}

// A record that is marked finished but stops early is narrated to its last action, with a warning.
func TestTruncatedRecord(t *testing.T) {
	for _, name := range []string{"seed7.record", "president52.record"} {
		text, err := os.ReadFile(filepath.Join("testdata", name))
		require.NoError(t, err)
		path := filepath.Join(t.TempDir(), "cut")
		require.NoError(t, os.WriteFile(path, text[:bytes.LastIndexByte(text[:len(text)-1], '\n')+1], 0o600))
		code, stdout, stderr := runProgram("-replay", path)
		require.Equal(t, exitOK, code)
		require.Contains(t, stdout, "The record stops here; the match is not over.\n")
		require.Equal(t, "quickstart: "+path+": the record is truncated: it is marked finished, but the match is not over\n", stderr)
	}
}

func TestFileErrors(t *testing.T) {
	dir := t.TempDir()
	long := filepath.Join(dir, "long")
	require.NoError(t, os.WriteFile(long, []byte(strings.Repeat("\n", 1<<25+1)), 0o600))
	_, _, stderr := runProgram("-replay", long)
	require.Equal(t, "quickstart: "+long+": file too large for a match record (limit 33554432 bytes)\n", stderr)
	for _, args := range [][]string{
		{"-replay", filepath.Join(dir, "missing")},
		{"-replay", dir},
		{"-replay", long},
		{"-replay", filepath.Join(dir, "missing\n\x1b[2J")},
		{"-record", dir, "-game", "core7"},
		{"-record", dir, "-game", "president"},
		{"-record", filepath.Join(dir, "missing", "r.txt"), "-game", "core7"},
		{"-record", filepath.Join(dir, "missing", "r.json"), "-game", "president"},
	} {
		code, stdout, stderr := runProgram(args...)
		require.Equal(t, exitFile, code, args)
		require.Empty(t, stdout, "the error comes before any output: %s", args)
		require.Equal(t, 1, strings.Count(stderr, "\n"), stderr)
		require.True(t, strings.HasPrefix(stderr, "quickstart: "), stderr)
		require.Contains(t, stderr, oneLine(args[1]))
		require.NotContains(t, stderr, "\x1b")
		require.NotContains(t, stderr, ".record-", "the error must not name the temporary file")
	}
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, entries, 1, "only the oversized file remains")
}

// symlink creates a symbolic link and returns its name. On Windows that needs a privilege, without which it skips the test.
func symlink(t *testing.T, target, name string) string {
	t.Helper()
	err := os.Symlink(target, name)
	if err != nil && runtime.GOOS == "windows" {
		t.Skip(err)
	}
	require.NoError(t, err)
	return name
}

// -record refuses a device, a directory, and the file behind standard output under any name. The device is checked only
// with records.Writable, because a faulty program run as root would replace it.
func TestRecordsReplaceRegularFilesOnly(t *testing.T) {
	out, err := os.Create(filepath.Join(t.TempDir(), "out"))
	require.NoError(t, err)
	defer out.Close()
	link := symlink(t, out.Name(), filepath.Join(t.TempDir(), "stdout"))
	stdout := os.Stdout
	os.Stdout = out
	defer func() { os.Stdout = stdout }()
	require.EqualError(t, records.Writable(os.DevNull), "write "+os.DevNull+": not a regular file")
	const isStream = "is this program's standard input, output or error"
	for path, reason := range map[string]string{t.TempDir(): "is a directory", out.Name(): isStream, link: isStream} {
		code, output, stderr := runProgram("-game", "core7", "-record", path)
		require.Equal(t, exitFile, code)
		require.Empty(t, output)
		require.Equal(t, "quickstart: write "+path+": "+reason+"\n", stderr)
	}
}

// -record always creates a new file that only its owner can read. Links to the old file still see its content.
func TestARecordIsANewFile(t *testing.T) {
	dir := t.TempDir()
	old, alias := filepath.Join(dir, "r.txt"), filepath.Join(dir, "alias")
	require.NoError(t, os.WriteFile(old, []byte("before"), 0o644))
	require.NoError(t, os.Link(old, alias))
	link, dangling := symlink(t, alias, filepath.Join(dir, "link")), symlink(t, "nothing", filepath.Join(dir, "lost"))
	for _, path := range []string{old, link, dangling} {
		mustRun(t, "-game", "core7", "-seed", "7", "-record", path)
		info, err := os.Lstat(path)
		require.NoError(t, err)
		require.True(t, info.Mode().IsRegular(), info.Mode())
		if runtime.GOOS != "windows" {
			require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
		}
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		checkGolden(t, "seed7.record", string(data))
	}
	data, err := os.ReadFile(alias)
	require.NoError(t, err)
	require.Equal(t, "before", string(data))
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, entries, 4+3, "no temporary file remains, and each replaced file has a backup")
	data, err = os.ReadFile(old + "~")
	require.NoError(t, err)
	require.Equal(t, "before", string(data))
	target, err := os.Readlink(dangling + "~")
	require.NoError(t, err)
	require.Equal(t, "nothing", target)
}

// Every prefix of a record is narrated and reported as unfinished.
func TestUnfinishedRecords(t *testing.T) {
	path := filepath.Join(t.TempDir(), "r.txt")
	for _, args := range [][]string{core7Args, presidentArgs} {
		head, actions, ok := strings.Cut(recordText(t, args...), "\n\n")
		require.True(t, ok)
		head = strings.Replace(head, "\n[Status \"finished\"]", "", 1)
		lines := slices.Collect(strings.Lines(actions))
		for n := range lines {
			require.NoError(t, os.WriteFile(path, []byte(head+"\n\n"+strings.Join(lines[:n], "")), 0o600))
			text := mustRun(t, "-replay", path, "-seat", cards.Seat(n%3-1).String())
			require.Contains(t, text, "\n\nThe record stops here; the match is not over.\n")
			require.NotContains(t, text, "Result:")
			require.Contains(t, text, fmt.Sprintf("all %d actions are legal", n))
		}
	}
}

// Records are untrusted, so control characters are removed from player names.
func TestRecordNamesAreSanitized(t *testing.T) {
	require.Equal(t, []string{"[2JEve", strings.Repeat("ก", maxNameLength), "", ""},
		shownNames([]string{"\x1b[2J\u202eEve\r\n\t", strings.Repeat("ก", 1000), " ", "\x00"}))
	path := filepath.Join(t.TempDir(), "r.json")
	for _, args := range [][]string{core7Args, presidentArgs} {
		mustRun(t, append(args, "-record", path)...)
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(path, bytes.Replace(data, []byte(`"Ben"`), []byte(`"\u001b[2JBen"`), 1), 0o600))
		text := mustRun(t, "-replay", path)
		require.NotContains(t, text, "\x1b")
		require.Contains(t, text, "[2JBen")
	}
}

// The reversed color cycle is explained, played, recorded and replayed.
func TestReversedCycle(t *testing.T) {
	path := filepath.Join(t.TempDir(), "r.txt")
	const cycle = "Red beats blue, blue beats green, and green beats red."
	standard := mustRun(t, "-game", "core7", "-seed", "7", "-cycle", "red-green-blue")
	require.Equal(t, standard, mustRun(t, "-game", "core7", "-seed", "7"))
	played := mustRun(t, "-game", "core7", "-seed", "7", "-cycle", "red-blue-green", "-record", path)
	require.Contains(t, played, cycle)
	require.Contains(t, played, "red beats blue")
	replayed := mustRun(t, "-replay", path)
	require.Contains(t, replayed, cycle)
	require.Equal(t, narrationBody(t, played), narrationBody(t, replayed))
	require.Contains(t, mustRun(t, "-seed", "7", "-cycle", "red-blue-green"), cycle, "with President, too")
}

// Under FewerGrays, the rule is explained, and so is each result of seven ties.
func TestFewerGrays(t *testing.T) {
	for seed, result := range map[string]string{
		"12":  "chose fewer grays. (C15)",
		"135": "(C16) Both players chose the same number of grays.",
	} {
		out := strings.Join(strings.Fields(mustRun(t, "-game", "core7", "-seed", seed, "-fewergrays")), " ")
		require.Contains(t, out, "the player who chose fewer grays wins")
		require.Contains(t, out, result)
	}
}
