package wire_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

// sample is a test document with a field of each type.
type sample struct {
	Number int
	Text   string
	Flag   bool
	Inner  int
	List   []string
	Pairs  []int
	Option string // optional
}

func readSample(o *wire.Object) (sample, error) {
	s := sample{Number: o.Int("number", -100, 100), Text: o.String("text"), Flag: o.Bool("flag")}
	s.Inner = wire.Member(o, "inner", func(o *wire.Object) (int, error) { return o.Int("n", 0, 9), o.Close() })
	s.List = append([]string{}, o.Strings("list", math.MaxInt)...)
	for v := range o.List("pairs") {
		pair := v.Object()
		s.Pairs = append(s.Pairs, pair.Int("k", math.MinInt, math.MaxInt))
		o.Join(pair.Close())
	}
	if o.Has("option") {
		s.Option = o.String("option")
	}
	return s, o.Close()
}

func (s *sample) UnmarshalJSON(data []byte) error { return wire.Unmarshal(s, data, readSample) }

func (s sample) MarshalJSON() ([]byte, error) { return wire.Marshal(s, sample.write), nil }

func (s sample) write(w *wire.Writer) {
	w.Open()
	w.Name("number").Int(s.Number)
	w.Name("text").String(s.Text)
	w.Name("flag").Bool(s.Flag)
	w.Name("inner").Open()
	w.Name("n").Int(s.Inner)
	w.Close()
	w.Name("list").List(len(s.List), func(i int) { w.String(s.List[i]) })
	w.Name("pairs").List(len(s.Pairs), func(i int) {
		w.Open()
		w.Name("k").Int(s.Pairs[i])
		w.Close()
	})
	w.Name("option").String(s.Option)
	w.Close()
}

var readers = gametest.Readers{"json sample": gametest.Document[sample]}

const goodSample = `{"number":7,"text":"t","flag":true,"inner":{"n":1},"list":["u","v"],"pairs":[{"k":2},{"k":-3}]}`

func TestValidDocument(t *testing.T) {
	var s sample
	require.NoError(t, s.UnmarshalJSON([]byte("\r\n\t "+strings.Replace(goodSample, `{`, `{ "option" : "o" ,`, 1)+"\r\n\t ")))
	require.Equal(t, sample{Number: 7, Text: "t", Flag: true, Inner: 1, List: []string{"u", "v"}, Pairs: []int{2, -3}, Option: "o"}, s)
	held := s
	require.Error(t, s.UnmarshalJSON([]byte(strings.Replace(goodSample, `7`, `8`, 1)+"x")))
	require.Equal(t, held, s)
}

// TestErrors injects one error at a time into a valid document. FuzzObject and scan_test.go cover malformed JSON.
func TestErrors(t *testing.T) {
	readers.Strict(t, "json sample", goodSample)
	readers.Flaws(t, "json sample", goodSample, gametest.Flaws{
		cards.CodeMember: {
			{`"flag":true`, `"flag":true,^"\ud800":1`}, {`"flag":true`, `"flag":true,^"FLAG":true`},
			// Long s and the Kelvin sign fold to s and k for encoding/json.
			{`"flag":true`, `"flag":true,^"li` + "ſ" + `t":[]`}, {`{"k":-3}`, `{^"` + "\u212a" + `":-3}`},
			{goodSample, `{` + strings.Join(fieldNames(maxFields), `:0,`) + `:0,^"more":`},
		},
		cards.CodeRepeated: {
			{`"flag":true`, `"flag":true, ^"fl\u0061g":true`}, {`"flag":true`, `"\u0066lag":true,"text2":{}, ^"text2":{}`},
			{`"flag":true`, `"\ud83c\udca1":1,"flag":true,^"🂡":1`}, {`{"k":-3}`, `{"k":-3, ^"\u006b":-3}`},
			// The first error is reported, whatever follows it.
			{goodSample, `{"a":1,^"a":2`}, {goodSample, `{"a":1,^"a":` + "\xff"}, {goodSample, `{"a":1,^"a":2} x`},
		},
		cards.CodeType: {{goodSample, `^[] x`}, {goodSample, ` ^[]`}, {`:7,"text":"t"`, `:^"7","text":7`}},
		cards.CodeRange: {
			{`:7`, `:^1.5`}, {`:7`, `:^1e-1`}, {`:7`, `:^1e3`}, {`:7`, `:^101`}, {`:7`, `:^-101`}, {`{"n":1}`, `{"n":^10}`}, {`{"n":1}`, `{"n":^-1}`}, {`:-3`, `:^9223372036854775808`},
			{`:-3`, `:^-9223372036854775809`}, {`:-3`, `:^18446744073709551616`}, {`:-3`, `:^1e999999999`}, {`:-3`, `:^1e-999999999`},
			{`:-3`, `:^-1e99999999999999999999999`}, {`:-3`, `:^1.` + strings.Repeat("0", 100000) + "1"},
			{`:-3`, `:^` + strings.Repeat("9", 100000)},
		},
		cards.CodeSyntax: {
			{goodSample, "\ufeff^\ufeff" + goodSample}, {goodSample, `^x`},
			{`"t"`, `"^\uDFFF"`}, {`"t"`, `"ab\\^\udc00"`}, {`"t"`, `"^\ud800\ud800\udc00"`}, {`"t"`, `"^\ud800\u0061"`},
			{`"t"`, `"^\udc00\ud800"`}, {`"t"`, `"^\ud800udc00"`}, {`"t"`, `"^\ud800xudc00"`}, {`"t"`, `"^\ud800\\udc00"`},
			{`"t"`, `"\ud83c\udca1^\ud83c"`}, {`["u","v"]`, `["u","v^\udbff"]`},
		},
		cards.CodeTrailing: {{`}]}`, `}]}^}`}, {`}]}`, "}]}\n^null"}, {`}]}`, `}]}^` + "\xff"}},
		cards.CodeEmpty:    {{goodSample, " \n^"}, {goodSample, "\ufeff^"}},
		cards.CodeUTF8:     {{`"t"`, `"ก^` + "\xe0\xb8" + `"`}, {`"t"`, `"Zo^` + "\xeb" + `"`}},
		cards.CodeUTF16:    {{goodSample, "^\xff\xfe{\x00}\x00"}, {goodSample, "^\x00{\x00}"}},
	})
}

func fieldNames(n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprintf(`"m%d"`, i))
	}
	return names
}

// TestText decodes valid strings, including some that resemble unpaired surrogates.
func TestText(t *testing.T) {
	for raw, text := range map[string]string{
		`""`:                   "",
		`"\\ud800"`:            `\ud800`,
		`"\\d800"`:             `\d800`,
		`"\\\\ud800"`:          `\\ud800`,
		`"\ud83c\udca1"`:       "🂡",
		`"\uD83C\uDCA1\ufffd"`: "🂡\ufffd",
		`"` + "\ufffd" + `"`:   "\ufffd",
		`"\ud7ff\ue000"`:       "\ud7ff\ue000",
		`"ud800\u0000\u0e01"`:  "ud800\x00ก",
		`"\"\\\/\b\f\n\r\t"`:   "\"\\/\b\f\n\r\t",
	} {
		var s sample
		require.NoError(t, s.UnmarshalJSON([]byte(strings.Replace(goodSample, `"t"`, raw, 1))), "%s", raw)
		require.Equal(t, text, s.Text, "%s", raw)
	}
}

// Decoding valid and invalid documents uses memory proportional to their length.
func TestLinear(t *testing.T) {
	edited := func(old, marked string) string { return strings.Replace(goodSample, old, marked, 1) }
	readers.Linear(t, "json sample",
		edited(`"t"`, `"^ก^"`), edited(`"t"`, `"^\u0e01^"`), edited(`"t"`, `"^\ud83c\udca1^"`), edited(`"t"`, `"^\\^"`),
		edited(`"t"`, `"^x^`), edited(`"t"`, "\"^\xff^\""), edited(`7`, `^7^`), edited(`7`, `^ ^7`), edited(`7`, `^[^`),
		edited(`7`, `^{"a":^`), edited(`"flag"`, `"^x^":0,"flag"`), edited(`"flag"`, `^"m#":0,^"flag"`), edited(`"u"`, `^"u",^"u"`), edited(`{"k":2}`, `^{"k":2},^{"k":2}`), goodSample+`^ ^x`)
}

// Decoding does not depend on the order of fields, on whitespace, or on which characters are escaped.
func TestAnyOrderAnySpace(t *testing.T) { rapid.Check(t, checkAnyOrderAnySpace) }

func FuzzAnyOrderAnySpace(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(checkAnyOrderAnySpace)) }

func checkAnyOrderAnySpace(t *rapid.T) {
	text := rapid.String()
	want := sample{
		Number: rapid.IntRange(-100, 100).Draw(t, "number"),
		Text:   text.Draw(t, "text"),
		Flag:   rapid.Bool().Draw(t, "flag"),
		Inner:  rapid.IntRange(0, 9).Draw(t, "inner"),
		List:   rapid.SliceOfN(text, 0, 4).Draw(t, "list"),
		Pairs:  rapid.SliceOfN(rapid.Int(), 1, 4).Draw(t, "pairs"),
		Option: text.Draw(t, "option"),
	}
	w := looseWriter{t}
	words, pairs := []string{}, []string{}
	for _, s := range want.List {
		words = append(words, w.text(s))
	}
	for _, n := range want.Pairs {
		pairs = append(pairs, w.object(map[string]string{"k": strconv.Itoa(n)}))
	}
	fields := map[string]string{
		"number": strconv.Itoa(want.Number), "text": w.text(want.Text), "flag": strconv.FormatBool(want.Flag),
		"inner": w.object(map[string]string{"n": strconv.Itoa(want.Inner)}), "list": w.list(words), "pairs": w.list(pairs),
	}
	if want.Option != "" || rapid.Bool().Draw(t, "with option") {
		fields["option"] = w.text(want.Option)
	}
	document := w.object(fields)
	var got sample
	require.NoError(t, got.UnmarshalJSON([]byte(document)), "%s", document)
	require.Equal(t, want, got, "%s", document)
}

// looseWriter writes JSON with random whitespace, field order and escapes.
type looseWriter struct{ t *rapid.T }

func (w looseWriter) space() string {
	return rapid.SampledFrom([]string{"", "", "", " ", "\n", "\t", "\r\n", "  "}).Draw(w.t, "space")
}

func (w looseWriter) text(s string) string {
	out := `"`
	for _, r := range s {
		short, named := map[rune]string{
			'"': `\"`, '\\': `\\`, '/': `\/`, '\b': `\b`, '\f': `\f`, '\n': `\n`, '\r': `\r`, '\t': `\t`,
		}[r]
		switch form := rapid.IntRange(0, 3).Draw(w.t, "form"); {
		case named && form == 0:
			out += short
		case form > 1 && r >= ' ' && r != '"' && r != '\\':
			out += string(r)
		case r > 0xffff:
			high, low := utf16.EncodeRune(r)
			out += fmt.Sprintf(`\u%04x\u%04X`, high, low)
		default:
			out += fmt.Sprintf(`\u%04x`, r)
		}
	}
	return out + `"`
}

func (w looseWriter) list(items []string) string { return w.between("[", items, "]") }

func (w looseWriter) object(fields map[string]string) string {
	items := []string{}
	for _, name := range rapid.Permutation(slices.Sorted(maps.Keys(fields))).Draw(w.t, "order") {
		items = append(items, w.text(name)+w.space()+":"+w.space()+fields[name])
	}
	return w.between("{", items, "}")
}

func (w looseWriter) between(open string, items []string, close string) string {
	out := w.space() + open + w.space()
	for i, item := range items {
		if i > 0 {
			out += w.space() + "," + w.space()
		}
		out += item
	}
	return out + w.space() + close + w.space()
}

// After an error, every read returns a zero value and Close returns the first error.
func TestErrorsAreSticky(t *testing.T) {
	o := wire.Document([]byte(strings.Replace(goodSample, `:7`, `:"7"`, 1)))
	require.Equal(t, 0, o.Int("number", 0, 9))
	require.Empty(t, o.String("text"))
	require.False(t, o.Bool("flag"))
	require.Equal(t, wire.Value{}, o.Value("text"))
	require.Nil(t, slices.Collect(o.List("list")))
	require.Nil(t, o.Strings("list", math.MaxInt))
	require.Equal(t, 0, o.Object("inner").Int("n", 0, 9))
	require.Equal(t, cards.Tags{}, o.Tags(2))
	o.Fail("text", cards.CodeTwice, "a later error")
	o.Join(asParseError(t, wire.Document(nil).Close()))
	first := asParseError(t, o.Close())
	require.Equal(t, cards.CodeType, first.Code)
	require.Equal(t, len(`{"number":`), first.Offset)
	require.Equal(t, first, asParseError(t, o.Object("inner").Close()), "a nested object inherits the error")
}

func TestStrings_StopsAtLimit(t *testing.T) {
	require.Equal(t, []string{"a", "b"}, wire.Document([]byte(`{"list":["a","b","c","d"]}`)).Strings("list", 2))
}

// Fail reports an error at the field's value, or at the end of the object if the field is absent.
func TestFail(t *testing.T) {
	for name, offset := range map[string]int{"a": 6, "b": 14, "c": 18} {
		o := wire.Document([]byte(` {"a":1, "b": [2]}  `))
		o.Fail(name, cards.CodeState, "the caller knows more")
		p := asParseError(t, o.Close())
		require.Equal(t, offset, p.Offset)
		require.Equal(t, cards.CodeState, p.Code)
	}
	o := wire.Document([]byte(`{"outer": {"a":1}}`))
	inner := o.Object("outer")
	inner.Fail("none", cards.CodeState, "nothing there")
	o.Join(nil)
	require.NoError(t, o.Close())
	o.Join(inner.Close())
	require.Equal(t, len(`{"outer": {"a":1}`), asParseError(t, o.Close()).Offset)
}

// A Value has the right offset and bytes, even when it is nested.
func TestValue(t *testing.T) {
	data := []byte("\n{ \"a\" : [ 1, \"x\" ,{\"b\": -2.50e1 } ] }")
	o := wire.Document(data)
	require.True(t, o.Has("a"))
	require.False(t, o.Has("A"))
	require.False(t, o.Has("b"))
	list := slices.Collect(o.List("a"))
	require.Len(t, list, 3)
	for i, raw := range []string{`1`, `"x"`, `{"b": -2.50e1 }`} {
		require.Equal(t, raw, string(list[i].Raw()))
		require.Equal(t, strings.Index(string(data), raw), list[i].Offset())
	}
	text, err := list[1].Text()
	require.NoError(t, err)
	require.Equal(t, "x", text)
	_, err = list[0].Text()
	require.Equal(t, list[0].Offset(), asParseError(t, err).Offset)
	inner := list[2].Object().Value("b")
	require.Equal(t, `-2.50e1`, string(inner.Raw()))
	require.Equal(t, strings.Index(string(data), "-2.50e1"), inner.Offset())
	require.NoError(t, o.Close(), "Close does not check nested objects")

	_, err = wire.Value{}.Text()
	require.Equal(t, cards.CodeType, asParseError(t, err).Code)
	require.Equal(t, cards.CodeEmpty, asParseError(t, wire.Value{}.Object().Close()).Code)
}

// Head checks the version, game and revision fields.
func TestHead(t *testing.T) {
	read := func(document string) error {
		o := wire.Document([]byte(document))
		o.Head(1, "core7", []string{"0.9", "1.0"})
		return o.Close()
	}
	require.NoError(t, read(`{"revision":"1.0","game":"core7","v":1.0}`))
	require.NoError(t, read(`{"revision":"0.9","game":"core7","v":1}`))
	require.ErrorContains(t, read(`{"revision":"1.1","game":"core7","v":1}`), `"1.1"`)
	for marked, code := range map[string]cards.Code{
		`{"v":@2,"game":"core7","revision":"1.0"}`:           cards.CodeVersion,
		`{"v":@0,"game":"core7","revision":"1.0","more":[]}`: cards.CodeVersion,
		`{"v":1,"game":@"president","revision":"1.0"}`:       cards.CodeVersion,
		`{"v":1,"game":@"Core7","revision":"1.0"}`:           cards.CodeVersion,
		`{"v":1,"game":@"","revision":"1.0"}`:                cards.CodeVersion,
		`{"v":1,"game":"core7","revision":@"1.1"}`:           cards.CodeVersion,
		`{"v":@2,"game":"president","revision":"1.1"}`:       cards.CodeVersion,
		`{"v":@"1","game":"core7","revision":"1.0"}`:         cards.CodeType,
		`{"v":@null,"game":"core7","revision":"1.0"}`:        cards.CodeType,
		`{"v":@1.5,"game":"core7","revision":"1.0"}`:         cards.CodeRange,
		`{"v":@-1,"game":"core7","revision":"1.0"}`:          cards.CodeRange,
		`{"v":1,"game":@7,"revision":"1.0"}`:                 cards.CodeType,
		`{"v":1,"game":"core7","revision":@1.0}`:             cards.CodeType,
		`{"game":"core7","revision":"1.0"}@`:                 cards.CodeMissing,
		`{"v":1,"revision":"1.0"}@`:                          cards.CodeMissing,
		`{"v":1,"game":"core7"}@`:                            cards.CodeMissing,
		`{"v":1,"game":"core7","revision":"1.0",@"v":1}`:     cards.CodeRepeated,
		`{"v":1,"game":"core7","revision":"1.0", @"V":1}`:    cards.CodeMember,
	} {
		before, after, _ := strings.Cut(marked, "@")
		p := asParseError(t, read(before+after))
		require.Equal(t, code, p.Code, "%s", marked)
		require.Equal(t, len(before), p.Offset, "%s", marked)
	}
}

// FuzzObject compares Object with encoding/json, and with independent definitions of the extra input that it rejects.
func FuzzObject(f *testing.F) {
	for _, document := range []string{
		goodSample, ``, `{`, `{}`, `{}{}`, `null`, `[]`, `{"a":1,"a":2}`, `{"a":1,"\u0061":2}`, `{"a":01}`,
		`{"a":"\ud800"}`,
		`{"a":"\ud83c\udca1\\ud800"}`, `{"a":"\\\ud800"}`, `{"a":[1,{"b":[-0,1e5]}]}`, "{\"a\":\"\xff\"}", "{\"a\":\"\x80\"}", "\ufeff{}",
		`{"a":1,}`,
		` { "a" : { "b" : [ ] , "b" : 0 } } `, `{"a":1]`, `{"a" 1}`, `{"a":1 "b":2}`, `{,}`, `{"a":tru`,
		`{"":"","A":true,"a":null}`,
		`{"a":1.0,"b":-0,"c":10e-1,"d":1.50E+1,"e":0e9999,"f":1e9999,"g":0.10e1,"h":null}`, "\ufeff{\"a\":1}", `{"a":`, "{\x00",
		`{"a":"\uD83C\u0041"}`, `{"a":9223372036854775808,"b":-9223372036854775808}`, `{"\ud800":1,"\ufffd":2}`,
		`{"a":` + strings.Repeat("[", 20), `{"a":{"a":{"a":{"a":1}}}} x`, `{"a":null,"a":1}`,
		`{` + strings.Join(fieldNames(maxFields), `:0,`) + `:0}`, `{` + strings.Join(fieldNames(maxFields+1), `:0,`) + `:0}`,
	} {
		f.Add([]byte(document))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		original := bytes.Clone(data)
		o := wire.Document(data)
		fields, valid := referenceFields(data)
		if !valid {
			checkErrorOffset(t, data, asParseError(t, o.Close()))
			return
		}
		if len(fields) > 0 {
			require.Equal(t, cards.CodeMember, asParseError(t, o.Close()).Code, "unread fields must be rejected")
		}
		checkFields(t, wire.Document(data), data, fields)
		require.Equal(t, original, data, "the input must not be modified")
	})
}

// maxFields is the limit on the fields of one object.
const maxFields = 64

// referenceFields decodes the fields of a document with encoding/json. It reports whether the document is one
// well-formed object in valid UTF-8, without duplicate names and with at most maxFields fields.
func referenceFields(data []byte) (fields map[string]json.RawMessage, ok bool) {
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if !utf8.Valid(data) || json.Unmarshal(data, &fields) != nil || fields == nil || len(fields) > maxFields {
		return nil, false
	}
	dec, names, depth := json.NewDecoder(bytes.NewReader(data)), 0, 0
	dec.UseNumber() // accept numbers of any size
	for {
		token, err := dec.Token()
		if err != nil {
			break
		}
		switch token {
		case json.Delim('{'), json.Delim('['):
			if depth == 1 {
				names++
			}
			depth++
		case json.Delim('}'), json.Delim(']'):
			depth--
		default:
			if depth == 1 {
				names++
			}
		}
	}
	return fields, names == 2*len(fields) // each field is two tokens, a name and a value
}

// fieldsBefore returns the fields of an object that is truncated before a field name.
func fieldsBefore(start []byte) map[string]json.RawMessage {
	fields, _ := referenceFields(slices.Concat(bytes.TrimRight(start, ", \t\r\n"), []byte("}")))
	return fields
}

// checkErrorOffset asserts that the offset of p is consistent with its code.
func checkErrorOffset(t *testing.T, data []byte, p *cards.ParseError) {
	require.GreaterOrEqual(t, p.Offset, 0)
	require.LessOrEqual(t, p.Offset, len(data))
	before, rest := bytes.TrimPrefix(data[:p.Offset], []byte("\ufeff")), data[p.Offset:]
	switch r, size := utf8.DecodeRune(rest); p.Code {
	case cards.CodeEmpty:
		require.Empty(t, rest)
		require.Empty(t, bytes.TrimLeft(before, " \t\r\n"))
	case cards.CodeUTF16:
		require.False(t, json.Valid(data))
	case cards.CodeUTF8:
		require.True(t, utf8.Valid(before) && r == utf8.RuneError && size == 1)
	case cards.CodeEnd:
		require.Equal(t, len(data), p.Offset)
		require.False(t, json.Valid(data))
	case cards.CodeTrailing:
		require.True(t, json.Valid(before))
		require.NotContains(t, " \t\r\n", string(rest[:1]))
	case cards.CodeType:
		require.Empty(t, bytes.TrimLeft(before, " \t\r\n"))
		require.NotEqual(t, "{", string(rest[:1]))
	case cards.CodeRepeated:
		var name string
		require.NoError(t, json.NewDecoder(bytes.NewReader(rest)).Decode(&name))
		require.Contains(t, fieldsBefore(before), name)
	case cards.CodeMember: // only for the first field over the limit
		require.Len(t, fieldsBefore(before), maxFields)
	case cards.CodeSyntax:
		require.True(t, utf8.Valid(before))
		// The input before the offset is a prefix of a valid document. With one more byte it is not.
		early := asParseError(t, wire.Document(before).Close()).Code
		require.True(t, early == cards.CodeEnd || early == cards.CodeEmpty)
		if wider := data[:p.Offset+1]; utf8.Valid(wider) {
			require.Equal(t, p, asParseError(t, wire.Document(wider).Close()))
		}
	default:
		require.Fail(t, "unexpected code", "%v", p)
	}
}

var (
	hugeExponent   = regexp.MustCompile(`[eE][+-]?0*[1-9][0-9]{3}`) // four digits or more: too costly for math/big
	backslashes    = regexp.MustCompile(`\\[^u]`)
	surrogatePairs = regexp.MustCompile(`(?i)\\ud[89ab][0-9a-f]{2}\\ud[c-f][0-9a-f]{2}`)
	surrogates     = regexp.MustCompile(`(?i)\\ud[89a-f][0-9a-f]{2}`)
)

// checkFields reads each field as each type of value, and compares the results with encoding/json.
func checkFields(t *testing.T, o *wire.Object, data []byte, fields map[string]json.RawMessage) {
	for name, raw := range fields {
		require.Equal(t, string(raw) != "null", o.Has(name))
		v := o.Value(name)
		require.Equal(t, string(raw), string(v.Raw()))
		require.Equal(t, string(raw), string(data[v.Offset():v.Offset()+len(raw)]))
		checkNumber(t, name, raw)
		checkText(t, v)

		single := wire.Document([]byte(`{"x":` + string(raw) + `}`))
		require.Equal(t, string(raw) == "true", single.Bool("x"))
		require.Equal(t, string(raw) == "true" || string(raw) == "false", single.Close() == nil)

		single = wire.Document([]byte(`{"x":` + string(raw) + `}`))
		var items []json.RawMessage
		isList := json.Unmarshal(raw, &items) == nil && items != nil
		list := slices.Collect(single.List("x"))
		require.Equal(t, isList, single.Close() == nil)
		require.Len(t, list, len(items))
		for i, item := range items {
			require.Equal(t, string(item), string(list[i].Raw()))
		}

		if inner, ok := referenceFields(raw); ok {
			checkFields(t, v.Object(), data, inner)
		} else {
			require.Error(t, v.Object().Close())
		}
	}
	require.NoError(t, o.Close())
}

func checkNumber(t *testing.T, name string, raw []byte) {
	single := wire.Document([]byte(`{"x":` + string(raw) + `}`))
	got := single.Int("x", -1000, math.MaxInt)
	want, isNumber := new(big.Rat), strings.ContainsAny(string(raw[:1]), "-0123456789")
	if isNumber && hugeExponent.Match(raw) {
		if strings.ContainsAny(string(raw[:bytes.IndexAny(raw, "eE")]), "123456789") {
			want.SetFrac64(1, 2)
		}
	} else if isNumber {
		_, isNumber = want.SetString(string(raw))
		require.True(t, isNumber)
	}
	if !isNumber || !want.IsInt() || !want.Num().IsInt64() || want.Num().Int64() < -1000 {
		p := asParseError(t, single.Close())
		require.Zero(t, got)
		require.Equal(t, isNumber, p.Code == cards.CodeRange, "%s: %v", name, p)
		return
	}
	require.NoError(t, single.Close())
	require.EqualValues(t, want.Num().Int64(), got)
}

func checkText(t *testing.T, v wire.Value) {
	var want string
	text, err := v.Text()
	switch {
	case v.Raw()[0] != '"':
		require.Equal(t, cards.CodeType, asParseError(t, err).Code)
	case surrogates.Match(surrogatePairs.ReplaceAll(backslashes.ReplaceAll(v.Raw(), []byte("--")), []byte("--"))):
		p := asParseError(t, err)
		require.Equal(t, cards.CodeSyntax, p.Code)
		require.Regexp(t, `(?i)\A\\ud[89a-f]`, string(v.Raw()[p.Offset-v.Offset():]))
	default:
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(v.Raw(), &want))
		require.Equal(t, want, text)
	}
}

// Actions stops at the first action over the limit, without decoding it.
func TestActions(t *testing.T) {
	read := func(document string) (seats []int, err error) {
		err = wire.Unmarshal(&seats, []byte(document), func(o *wire.Object) ([]int, error) {
			return wire.Actions(o, 2, func(a *wire.Object) (int, error) { return a.Int("seat", 0, 9), a.Close() }), o.Close()
		})
		return seats, err
	}
	for document, want := range map[string][]int{
		`{"actions":[]}`: nil, `{"actions":[{"seat":7}]}`: {7}, `{"actions":[ {"seat":7} , {"seat":0} ]}`: {7, 0},
	} {
		seats, err := read(document)
		require.NoError(t, err)
		require.Equal(t, want, seats)
	}
	for marked, code := range map[string]cards.Code{
		`{"actions":[{"seat":1},{"seat":2}, @{"seat":3}]}`: cards.CodeRange,
		`{"actions":[{"seat":1},{"seat":2},@{"?":0}]}`:     cards.CodeRange,
		`{"actions":[{"seat":1},{"seat":@10},{}]}`:         cards.CodeRange,
		`{"actions":[{"seat":1},{@"more":1,"seat":1}]}`:    cards.CodeMember,
		`{"actions":[{"seat":1},@7]}`:                      cards.CodeType,
	} {
		before, after, _ := strings.Cut(marked, "@")
		seats, err := read(before + after)
		p := asParseError(t, err)
		require.Equal(t, code, p.Code, marked)
		require.Equal(t, len(before), p.Offset, marked)
		require.Nil(t, seats)
	}
}
