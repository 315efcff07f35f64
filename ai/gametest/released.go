package gametest

import (
	"encoding"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Released asserts that matches stored by earlier releases still load and replay to the same result.
//
// The glob pattern selects snapshots such as testdata/released/v1/draw.told. A snapshot has one line each for the
// position in text notation and, as JSON, seat 0's transcript, the spectator's view and every seat's view. Files with
// the same name and another extension are records of that match, in text, JSON or the binary form. Each record must
// reproduce the snapshot, and an unfinished match must be resumable. No flag regenerates these files.
func Released[R interface {
	Host() (*game.Host[S, V, A, E, O], error)
	For(cards.Seat) (X, error)
}, X any, S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any](
	t T, pattern string, parseState func(string) (S, error), parseRecord func(string) (R, error),
) {
	t.Helper()
	files, _ := filepath.Glob(pattern)
	files = slices.DeleteFunc(files, isDotFile)
	for _, snapshot := range files {
		data, err := os.ReadFile(snapshot)
		records, _ := filepath.Glob(strings.TrimSuffix(snapshot, filepath.Ext(snapshot)) + ".*")
		if err != nil || len(records) < 2 {
			t.Fatalf("%s is unreadable or has no matching record: %v", snapshot, err)
			return
		}
		text := strings.ReplaceAll(string(data), "\r\n", "\n") // Git may convert line endings on Windows
		position, documents, _ := strings.Cut(strings.TrimSuffix(text, "\n"), "\n")
		state, err := parseState(position)
		if err != nil {
			t.Fatalf("%s: cannot parse the position: %v", snapshot, err)
			return
		}
		for _, file := range records {
			if filepath.Base(file) == filepath.Base(snapshot) { // Glob may spell the directory with other separators
				continue
			}
			record, err := loadRecord(file, parseRecord)
			if err != nil {
				t.Fatalf("cannot load %s: %v", file, err)
				return
			}
			host, err := record.Host()
			if err != nil || !reflect.DeepEqual(host.State(), state) {
				t.Fatalf("%s does not replay to %s, %v", file, position, err)
				return
			}
			transcript, err := record.For(0)
			if err != nil {
				t.Fatalf("%s has no transcript for seat 0: %v", file, err)
				return
			}
			now := []any{transcript}
			for seat := cards.Spectator; int(seat) < host.Players(); seat++ {
				now = append(now, host.View(seat))
			}
			checkDocuments(t, file, strings.Split(documents, "\n"), now)
			checkResumable(t, file, host)
		}
	}
	if len(files) == 0 {
		t.Fatalf("no files match %s", pattern)
	}
}

// isDotFile reports whether the name of a file starts with a dot, like those that file managers and editors leave behind.
func isDotFile(path string) bool { return strings.HasPrefix(filepath.Base(path), ".") }

// loadRecord loads a record from a text, JSON or binary file.
func loadRecord[R any](file string, parse func(string) (R, error)) (record R, err error) {
	data, err := os.ReadFile(file)
	binary, hasBinary := any(&record).(encoding.BinaryUnmarshaler)
	switch {
	case err != nil:
	case hasBinary && strings.HasPrefix(string(data), "\xf8"): // the marker of package compact
		err = binary.UnmarshalBinary(data)
	case strings.HasPrefix(strings.TrimLeft(string(data), jsonSpace), "{"):
		err = json.Unmarshal(data, &record)
	default:
		record, err = parse(string(data))
	}
	return record, err
}

// checkDocuments asserts that each JSON document decodes to the corresponding value.
func checkDocuments(t T, file string, documents []string, values []any) {
	t.Helper()
	if len(documents) != len(values) {
		t.Fatalf("the snapshot of %s has %d documents, want %d", file, len(documents), len(values))
		return
	}
	for i, document := range documents {
		read := reflect.New(reflect.TypeOf(values[i]))
		err := json.Unmarshal([]byte(document), read.Interface())
		if err != nil || !reflect.DeepEqual(read.Elem().Interface(), values[i]) {
			now, _ := json.Marshal(values[i])
			t.Fatalf("%s, document %d, %v: %s", file, i+1, err, difference(document, string(now)))
		}
	}
}

// checkResumable asserts that each pending seat can submit its first legal action. The chance seat lists none and is
// skipped.
func checkResumable[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any](
	t T, file string, host *game.Host[S, V, A, E, O],
) {
	t.Helper()
	for seat := range host.Pending().All() {
		if seat == cards.Chance || !host.Pending().Has(seat) { // an earlier seat's action may have ended this seat's turn
			continue
		}
		legal := host.View(seat).AppendLegal(nil)
		if len(legal) == 0 {
			t.Fatalf("cannot resume %s: seat %v is pending but has no legal action", file, seat)
			return
		}
		if _, err := host.Submit(seat, host.Made(seat), legal[0]); err != nil {
			t.Fatalf("cannot resume %s: %v", file, err)
		}
	}
}
