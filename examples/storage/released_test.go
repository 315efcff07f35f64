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

	"github.com/cardverse/rules/cards/sqljson"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

var samples = flag.String("samples", "", "write the values that round-trip to this new `file`")

// equal compares all fields. Like most formats, it does not distinguish nil from empty slices.
func equal(a, b any) bool {
	return cmp.Equal(a, b, cmpopts.EquateEmpty(), cmp.Exporter(func(reflect.Type) bool { return true }))
}

// TestReleasedData loads everything that round-tripped in releases v1.1 (dcb2cb0) and v1.2. Each release wrote its
// samples with writeSamples. Never rewrite them.
func TestReleasedData(t *testing.T) {
	values := values()
	if *samples != "" {
		writeSamples(t, values)
	}
	t.Run("v1.1", func(t *testing.T) { loadSamples(t, "testdata/dcb2cb0.txt", values) })
	t.Run("v1.2", func(t *testing.T) { loadSamples(t, "testdata/released/v1.2/values.txt", values) })
}

func loadSamples(t *testing.T, file string, values map[string]any) {
	text := string(must(os.ReadFile(file)))
	require.NotEmpty(t, text)
	for line := range strings.Lines(text) {
		words := strings.SplitN(strings.TrimSpace(line), " ", 3)
		t.Run(words[0]+"/"+words[1], func(t *testing.T) {
			c := codecs[slices.IndexFunc(codecs, func(c codec) bool { return c.name == words[1] })]
			want := field(values[words[0]], "")
			got := reflect.New(reflect.TypeOf(want))
			require.NoError(t, c.unmarshal([]byte(must(strconv.Unquote(words[2]))), got.Interface()))
			require.True(t, equal(want, got.Elem().Interface()), "got %v, want %v", got, want)
		})
	}
}

// TestReleasedSQLite reads every row of a database that release v1.2 wrote.
func TestReleasedSQLite(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/released/v1.2")))
	db := must(sql.Open("sqlite", filepath.Join(dir, "matches.db")))
	defer db.Close()
	scanners := map[string]func(*sql.Rows) (any, error){
		"core7.Record": scanColumn[core7.Record], "president.Record": scanColumn[president.Record],
		"core7.Rules": scanColumn[core7.Rules], "president.Rules": scanColumn[president.Rules],
		"core7.Action": scanColumn[core7.Action], "president.Action": scanColumn[president.Action],
		"core7.View": scanColumn[core7.View], "president.View": scanColumn[president.View],
		"core7.Transcript": scanColumn[core7.Transcript], "president.Transcript": scanColumn[president.Transcript],
	}
	values, count := values(), 0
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
	require.Equal(t, 14, count)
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
