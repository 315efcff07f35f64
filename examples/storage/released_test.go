package storage_test

import (
	"database/sql"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/cards/sqljson"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

var samples = flag.String("samples", "", "write the values that round-trip to this new `file`")

// equal compares all fields. Like most formats, it does not distinguish nil from empty slices.
func equal(a, b any) bool {
	return cmp.Equal(a, b, cmpopts.EquateEmpty(), cmp.Exporter(func(reflect.Type) bool { return true }))
}

// sampleMatches names the match in each game's testdata that a release's samples come from.
var sampleMatches = map[string]string{"v1.3": "canceled", "v1.4": "undone", "v1.6": "fewergrays"}

// hasPresidentSample reports whether a release has samples of President too. Only CORE7's data changed in v1.6.
func hasPresidentSample(release string) bool { return release != "v1.6" }

// sampleRecord returns the text of the match that a release's samples of a game come from.
func sampleRecord(release, name string) string {
	return string(must(os.ReadFile("../../" + name + "/testdata/released/" + release + "/" + sampleMatches[release] + ".txt")))
}

// sampleValues returns the values that a release stored, by name.
func sampleValues(release string) map[string]any {
	c7 := must(core7.ParseRecord(sampleRecord(release, "core7")))
	stored := []any{c7, must(c7.For(1))}
	if hasPresidentSample(release) {
		pres := must(president.ParseRecord(sampleRecord(release, "president")))
		stored = append(stored, pres, must(pres.For(1)))
	} else { // the other values that contain CORE7's options
		stored = append(stored, c7.Rules, must(c7.State()).View(1))
	}
	all := map[string]any{}
	for name, v := range byType(stored...) {
		all[name+"/"+sampleMatches[release]] = v
	}
	return all
}

// TestReleasedData loads everything that round-tripped in releases v1.1 (dcb2cb0) and v1.2, and the sample matches of
// later releases. Each release wrote its samples with writeSamples. Never rewrite them.
func TestReleasedData(t *testing.T) {
	values := values()
	if *samples != "" {
		writeSamples(t, values)
	}
	t.Run("v1.1", func(t *testing.T) { loadSamples(t, "testdata/dcb2cb0.txt", values) })
	t.Run("v1.2", func(t *testing.T) { loadSamples(t, "testdata/released/v1.2/values.txt", values) })
	for release := range sampleMatches {
		t.Run(release, func(t *testing.T) {
			loadSamples(t, "testdata/released/"+release+"/values.txt", sampleValues(release))
		})
	}
}

func loadSamples(t *testing.T, file string, values map[string]any) {
	text := string(must(os.ReadFile(file)))
	require.NotEmpty(t, text)
	for line := range strings.Lines(text) {
		words := strings.SplitN(strings.TrimSpace(line), " ", 3)
		valueName, codecName := words[0], words[1]
		t.Run(valueName+"/"+codecName, func(t *testing.T) {
			c := codecs[slices.IndexFunc(codecs, func(c codec) bool { return c.name == codecName })]
			want := field(values[valueName], "")
			got := reflect.New(reflect.TypeOf(want))
			require.NoError(t, c.unmarshal([]byte(must(strconv.Unquote(words[2]))), got.Interface()))
			require.True(t, equal(want, got.Elem().Interface()), "got %v, want %v", got, want)
		})
	}
}

// TestReleasedClients checks that a Client stored by a release applies both its stored Update and the one that the current
// Host makes for its cursor. Cursors are opaque, so it does not compare them with current ones.
func TestReleasedClients(t *testing.T) {
	for release := range sampleMatches {
		for _, c := range codecs {
			if slices.Contains([]string{"pelletier", "burntsushi", "xml"}, c.name) { // these cannot read a Client
				continue
			}
			c7 := must(core7.ParseRecord(sampleRecord(release, "core7")))
			t.Run(release+"/core7/"+c.name, func(t *testing.T) { resumeClient(t, c, release, "core7", must(c7.Host())) })
			if hasPresidentSample(release) {
				pres := must(president.ParseRecord(sampleRecord(release, "president")))
				t.Run(release+"/president/"+c.name, func(t *testing.T) { resumeClient(t, c, release, "president", must(pres.Host())) })
			}
		}
	}
}

// updater is the part of a Host that serves clients.
type updater[V, O any] interface {
	Update(seat cards.Seat, from string) game.Update[V, O]
	UpToDate(seat cards.Seat, from string) bool
}

func resumeClient[V, O any](t *testing.T, c codec, release, name string, host updater[V, O]) {
	text := string(must(os.ReadFile("testdata/released/" + release + "/clients.txt")))
	var client struct{ V game.Client[V, O] }
	var first, next struct{ V game.Update[V, O] }
	for suffix, v := range map[string]any{".Client": &client, ".Update/first": &first, ".Update/next": &next} {
		_, rest, _ := strings.Cut(text, name+suffix+" "+c.name+" ")
		require.NoError(t, c.unmarshal([]byte(must(strconv.Unquote(must(strconv.QuotedPrefix(rest))))), v), suffix)
	}
	require.Equal(t, client.V, must(game.Client[V, O]{}.Apply(first.V)))

	want := must(game.Client[V, O]{}.Apply(host.Update(1, "")))
	for _, u := range []game.Update[V, O]{next.V, host.Update(1, client.V.Cursor)} {
		want.Cursor = u.Cursor
		require.Equal(t, want, must(client.V.Apply(u)))
		require.Nil(t, u.View, "the Host sends a whole view only if it does not recognize the cursor")
	}
	require.False(t, host.UpToDate(1, client.V.Cursor))
	if release != "v1.3" { // its cursors lack the sequence number
		require.True(t, host.UpToDate(1, next.V.Cursor))
	}
}

// TestReleasedSQLite reads every row of the databases that the releases wrote.
func TestReleasedSQLite(t *testing.T) {
	t.Run("v1.2", func(t *testing.T) { loadDatabase(t, "testdata/released/v1.2", values(), 14) })
	for release := range sampleMatches {
		t.Run(release, func(t *testing.T) { loadDatabase(t, "testdata/released/"+release, sampleValues(release), 4) })
	}
}

func loadDatabase(t *testing.T, releaseDir string, values map[string]any, wantRows int) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(releaseDir)))
	db := must(sql.Open("sqlite", filepath.Join(dir, "matches.db")))
	defer db.Close()
	scanners := map[string]func(*sql.Rows) (any, error){
		"core7.Record": scanColumn[core7.Record], "president.Record": scanColumn[president.Record],
		"core7.Rules": scanColumn[core7.Rules], "president.Rules": scanColumn[president.Rules],
		"core7.Action": scanColumn[core7.Action], "president.Action": scanColumn[president.Action],
		"core7.View": scanColumn[core7.View], "president.View": scanColumn[president.View],
		"core7.Transcript": scanColumn[core7.Transcript], "president.Transcript": scanColumn[president.Transcript],
	}
	count := 0
	rows := must(db.Query(`SELECT name, value FROM data`))
	defer rows.Close()
	for ; rows.Next(); count++ {
		var name string
		require.NoError(t, rows.Scan(&name, new(any)))
		typeName, _, _ := strings.Cut(name, "/")
		got, err := scanners[typeName](rows)
		require.NoError(t, err, name)
		require.True(t, equal(values[name], got), "%s: got %v, want %v", name, got, values[name])
	}
	require.NoError(t, rows.Err())
	require.Equal(t, wantRows, count)
}

// scanColumn returns the second column of the current row as a T.
func scanColumn[T any](rows *sql.Rows) (any, error) {
	var column sqljson.Column[T]
	err := rows.Scan(new(any), &column)
	return column.V, err
}

func writeSamples(t *testing.T, values map[string]any) {
	require.NoFileExists(t, *samples, "released samples must not be overwritten")
	var lines []string
	for name, v := range values {
		for _, c := range codecs {
			if data, outcome := c.roundTrip(field(v, ""), equal); outcome == same {
				lines = append(lines, fmt.Sprintf("%s %s %+q\n", name, c.name, data))
			}
		}
	}
	slices.Sort(lines)
	require.NoError(t, os.WriteFile(*samples, []byte(strings.Join(lines, "")), 0o666))
}
