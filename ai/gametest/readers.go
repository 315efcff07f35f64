package gametest

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"reflect"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
)

// Readers maps names to a game's parsers. Each function parses its input and
// returns the value re-encoded. A name is the format followed by the type, such
// as "json action" or "text state".
type Readers map[string]func(input string) (written string, err error)

// Text adapts a text parser for [Readers]. It calls write only if parse succeeds.
func Text[X any](parse func(string) (X, error), write func(X) string) func(string) (string, error) {
	return func(text string) (string, error) {
		x, err := parse(text)
		if err != nil {
			return "", checkZeroOnError(err, x)
		}
		return write(x), nil
	}
}

// Document is a reader for [Readers] that calls UnmarshalJSON.
func Document[X any, P interface {
	*X
	json.Unmarshaler
}](text string) (string, error) {
	var x X
	if err := P(&x).UnmarshalJSON([]byte(text)); err != nil {
		return "", checkZeroOnError(err, x)
	}
	return encode(x)
}

// checkZeroOnError wraps err if a parser returned a non-zero value with it.
func checkZeroOnError(err error, x any) error {
	if x != nil && !reflect.ValueOf(x).IsZero() {
		return fmt.Errorf("parser returned non-zero value %v with error %w", x, err)
	}
	return err
}

// Try reports whether the named parser accepts input. It asserts that accepted
// input round-trips, and that rejected input produces a *cards.ParseError with
// a code, a valid offset and a message of at most 150 bytes.
func (r Readers) Try(t T, name, input string) bool {
	t.Helper()
	written, err := r[name](input)
	if err != nil {
		parseErr, ok := err.(*cards.ParseError)
		if !ok || parseErr.Code == "" || parseErr.Msg == "" || len(parseErr.Msg) > 150 || parseErr.Offset < 0 || parseErr.Offset > len(input) {
			t.Fatalf("%s %.300q: got %#v, want a *cards.ParseError with a code, a valid offset and a message of 1 to 150 bytes", name, input, err)
		}
		return false
	}
	if again, err := r[name](written); err != nil || again != written {
		t.Fatalf("%s %.300q is written as %.300q, which does not round-trip: got %.300q, error %v", name, input, written, again, err)
	}
	return true
}

// Same asserts that all inputs parse and have the same canonical encoding.
func (r Readers) Same(t T, name string, inputs ...string) {
	t.Helper()
	want, _ := r[name](inputs[0])
	for _, input := range inputs {
		if written, err := r[name](input); err != nil || written != want {
			t.Fatalf("%s %.300q is written as %.300q, %v, not as %.300q", name, input, written, err, want)
		}
	}
}

// Untidy asserts that good parses to the same value with different line
// endings, different whitespace or a byte order mark.
func (r Readers) Untidy(t T, name, good string) {
	t.Helper()
	trimmed := strings.TrimSpace(good)
	list := []string{good, trimmed, byteOrderMark + good, " \n" + trimmed + " \n\n"}
	for _, end := range []string{"\r\n", "\r", " \n", "\n\n", "\n\t"} {
		list = append(list, strings.ReplaceAll(good, "\n", end))
	}
	for _, space := range []string{"  ", "\t", "\n", "\r\n ", "\u00a0"} {
		if !strings.Contains(good, `"`) { // whitespace inside quotes is significant
			list = append(list, strings.ReplaceAll(good, " ", space))
		}
	}
	r.Same(t, name, list...)
}

// Refused asserts that an input is rejected with code. A ^ marks the expected
// error offset and is removed before parsing.
func (r Readers) Refused(t T, name, marked string, code cards.Code) {
	t.Helper()
	before, after, ok := strings.Cut(marked, "^")
	if !ok {
		t.Fatalf("%s %s must contain a ^ at the offset of the error", name, marked)
		return
	}
	r.refusedBetween(t, name, before, after, code)
}

// refusedBetween asserts that before+after is rejected with code at the start of after. Either part may contain a ^.
func (r Readers) refusedBetween(t T, name, before, after string, code cards.Code) {
	t.Helper()
	var parseErr *cards.ParseError
	if _, err := r[name](before + after); !errors.As(err, &parseErr) || parseErr.Code != code || parseErr.Offset != len(before) {
		t.Fatalf("%s %s^%s: want %s at the mark, got %v", name, before, after, code, err)
	}
	r.Try(t, name, before+after)
}

// mustAccept asserts that good is accepted and passes the checks of [Readers.Try].
func (r Readers) mustAccept(t T, name, good string) {
	t.Helper()
	if !r.Try(t, name, good) {
		t.Fatalf("%s %s is refused", name, good)
	}
}

// Flaws maps error codes to edits that should cause them. Each pair is a
// substring that occurs exactly once in the input, and its replacement, marked
// with ^ as for [Readers.Refused].
type Flaws map[cards.Code][][2]string

// Flaws asserts that good is accepted, and that each flaw causes it to be rejected.
func (r Readers) Flaws(t T, name, good string, flaws Flaws) {
	t.Helper()
	r.mustAccept(t, name, good)
	for code, list := range flaws {
		for _, change := range list {
			if strings.Count(good, change[0]) != 1 {
				t.Fatalf("%s must occur exactly once in %s", change[0], good)
			}
			r.Refused(t, name, strings.Replace(good, change[0], change[1], 1), code)
		}
	}
}

// BadTexts asserts that every input in file is rejected. Each line contains a
// text parser's name, an error code and a Go-quoted input marked as for
// [Readers.Refused]. The words replacer is applied to the input first.
func (r Readers) BadTexts(t T, file string, words *strings.Replacer) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%v", err)
	}
	for line := range strings.Lines(string(data)) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		kind, rest, _ := strings.Cut(line, " ")
		code, quoted, _ := strings.Cut(rest, " ")
		marked, err := strconv.Unquote(quoted)
		switch name := "text " + kind; {
		case err != nil:
			t.Fatalf("%s: want a parser's name, a code and a quoted input: %v", line, err)
		case r[name] == nil:
			t.Fatalf("%s: no parser is named %q", line, name)
		default:
			r.Refused(t, name, words.Replace(marked), cards.Code(code))
		}
	}
}

// Stored asserts that every document in file parses. Each line contains a JSON
// parser's name and a document of any JSON type. Lines with unknown names are
// skipped.
func (r Readers) Stored(t T, file string) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%v", err)
	}
	for line := range strings.Lines(strings.TrimPrefix(string(data), byteOrderMark)) {
		name, document := r.cutStoredLine(line)
		if r["json "+name] != nil {
			r.mustAccept(t, "json "+name, document)
		}
	}
}

// cutStoredLine splits a line into a name, which may have several words, and a document, which may be malformed. The
// document starts at the first bracket or quote. If there is none, it is the last word.
func (r Readers) cutStoredLine(line string) (name, document string) {
	line = strings.TrimSpace(line)
	if name, rest, ok := strings.Cut(line, " {"); ok && r["json "+name] != nil { // a known name may contain brackets
		return name, "{" + rest
	}
	at := strings.IndexAny(line, `{["`)
	if at < 0 {
		at = strings.LastIndexAny(line, jsonSpace)
	}
	if at < 0 {
		return line, ""
	}
	return strings.TrimSpace(line[:at]), strings.TrimSpace(line[at:])
}

// NearMisses calls [Readers.Try] on every truncation of each valid input, and
// on single-byte insertions, replacements, deletions and transpositions. For
// JSON parsers it also calls [Readers.Strict].
func (r Readers) NearMisses(t T, name string, inputs ...string) {
	t.Helper()
	for _, good := range inputs {
		r.mustAccept(t, name, good)
		if strings.HasPrefix(name, "json ") {
			r.Strict(t, name, good)
		}
		bytes := " \t\n\r\x00\xff?*+-,:0129"
		for _, b := range []byte(good) {
			if strings.IndexByte(bytes, b) < 0 {
				bytes += string([]byte{b})
			}
		}
		for i := range len(good) + 1 {
			before, after := good[:i], good[i:]
			r.Try(t, name, before)
			for k := range len(bytes) {
				r.Try(t, name, before+bytes[k:k+1]+after)
				r.Try(t, name, before+bytes[k:k+1]+after[min(1, len(after)):])
			}
			if len(after) > 1 {
				r.Try(t, name, before+after[1:])
				r.Try(t, name, before+after[1:2]+after[:1]+after[2:])
			}
		}
	}
}

// Linear asserts that the parser's allocations grow linearly with input size.
// The part of each input between two ^ marks is repeated, with # replaced by a
// counter.
func (r Readers) Linear(t T, name string, inputs ...string) {
	t.Helper()
	for _, marked := range inputs {
		part := strings.Split(marked, "^")
		if len(part) < 3 || part[1] == "" {
			t.Fatalf("%s %s must contain text to repeat between two ^ marks", name, marked)
			return
		}
		allocated := func(n int) uint64 {
			var input strings.Builder
			input.WriteString(part[0])
			for i := 0; input.Len() < n; i++ {
				input.WriteString(strings.ReplaceAll(part[1], "#", strconv.Itoa(i)))
			}
			text := input.String() + part[2]
			runtime.GC() // the first takes buffers out of the pools of fmt and encoding/json, the second frees them
			runtime.GC()
			defer debug.SetGCPercent(debug.SetGCPercent(-1))
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			r.Try(t, name, text)
			runtime.ReadMemStats(&after)
			return after.TotalAlloc - before.TotalAlloc
		}
		const (
			n          = 1 << 18
			maxGrowth  = 3        // the factor by which doubling the input may increase the allocation
			slack      = 64 << 10 // bytes allowed beyond that
			maxPerByte = 1000     // bytes allocated for each byte of input
		)
		if once, twice := allocated(n), allocated(2*n); twice > maxGrowth*once+slack || once > maxPerByte*n {
			t.Fatalf("%s %s takes %d bytes of memory for %d, and %d for twice as many", name, marked, once, n, twice)
		}
	}
}
