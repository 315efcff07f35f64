// Package wire encodes and decodes the games' JSON without reflection, which
// keeps binaries small when they call MarshalJSON and UnmarshalJSON directly.
// [Object] decodes and [Writer] encodes. It is for game authors; other programs
// use json.Marshal and json.Unmarshal.
//
// Output is canonical. Input may have fields in any order, 1.0 or 1e0 for 1, null for an omitted field and a leading
// byte order mark. Input that parsers could interpret differently is rejected: missing, duplicate or wrongly
// capitalized fields, unpaired surrogates and trailing data. [Object.Close] also rejects unknown fields. The error is a
// *[cards.ParseError] with the field's path and position.
package wire

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/jsontext"
	"github.com/cardverse/rules/cards/internal/plain"
	"github.com/cardverse/rules/cards/notation"
)

// Object decodes a JSON object. Read its fields by name in any order, then call
// [Object.Close]. Errors are sticky: after the first, reads return zero values
// and Close returns that error. An Object is not safe for concurrent use.
type Object struct {
	raw     []byte // the input
	fields  []field
	buckets [numBuckets]uint8 // for each hash of a name, 1 + the index of its first field, or 0
	start   int               // the offset of its first byte
	end     int               // the offset after its last byte
	err     error
}

type field struct {
	name  []byte // decoded; it may alias the input
	at    int    // the offset of the name
	value Value
	used  bool // read by the caller, so Close accepts it
}

// maxFields limits the fields in one object. No valid document reaches it.
const maxFields = 64

// Document starts decoding data, which must be exactly one JSON object.
func Document(data []byte) *Object {
	o := Value{raw: data}.Object()
	o.Join(trailing(data, o.end))
	return o
}

// parseValue parses a document of any JSON type.
func parseValue(data []byte) (Value, error) {
	s := jsontext.Scanner{Data: data, At: jsontext.BOMLen(data)}
	start, end := s.ScanValue()
	return Value{start, data[start:end]}, cmp.Or(scanError(&s), trailing(data, end))
}

// trailing returns an error if anything but whitespace follows end.
func trailing(data []byte, end int) error {
	s := jsontext.Scanner{Data: data, At: end}
	s.Space()
	if s.At < len(data) {
		return parseError(s.At, cards.CodeTrailing, "data after the end of the document")
	}
	return nil
}

// read parses the fields of the object at the start of v, without decoding their values.
func (o *Object) read(v Value) {
	s := jsontext.Scanner{Data: v.raw, At: jsontext.BOMLen(v.raw)}
	s.Space()
	*o = Object{raw: v.raw, fields: o.fields[:0], start: v.offset + s.At}
	if s.Peek() != '{' {
		s.ScanValue()
		o.Join(scanError(&s))
		o.Join(parseError(o.start, cards.CodeType, "an object is expected"))
		return
	}
	if o.fields == nil {
		o.fields = make([]field, 0, min(1+len(v.raw)/12, 21)) // an estimate that fits the games' documents
	}
	for due := s.Value(); due && !s.Bad; due = s.Next() {
		name, _ := jsontext.Bytes(s.Name())
		m := field{name: name, at: v.offset + s.NameAt}
		bucket := &o.buckets[hash(name)]
		switch {
		case *bucket != 0 && o.find(string(name)) != nil:
			o.Join(parseError(m.at, cards.CodeRepeated, "duplicate field"))
			return
		case len(o.fields) == maxFields:
			o.Join(parseError(m.at, cards.CodeMember, "too many fields in one object (limit 64)"))
			return
		}
		start, end := s.ScanValue()
		m.value = Value{v.offset + start, v.raw[start:end:end]}
		o.fields = append(o.fields, m)
		if *bucket == 0 {
			*bucket = uint8(len(o.fields))
		}
	}
	o.end = v.offset + s.At
	o.Join(scanError(&s))
}

// scanError returns the scanner's error, if any.
func scanError(s *jsontext.Scanner) error {
	if at, code, msg := s.ErrorDetails(); code != "" {
		return parseError(at, cards.Code(code), msg)
	}
	return nil
}

func parseError(offset int, code cards.Code, msg string) error {
	return &cards.ParseError{Offset: offset, Code: code, Msg: msg}
}

// Fail records an error at the named field, unless there is one already.
func (o *Object) Fail(name string, code cards.Code, msg string) {
	if m := o.find(name); m != nil {
		o.FailAt(m.value, code, msg)
		return
	}
	o.Join(&cards.ParseError{Offset: o.end, Code: code, Msg: msg, Member: name})
}

// find returns the named field, or nil.
func (o *Object) find(name string) *field {
	for i := int(o.buckets[hash(name)]) - 1; 0 <= i && i < len(o.fields); i++ {
		if m := &o.fields[i]; string(m.name) == name {
			return m
		}
	}
	return nil
}

const numBuckets = 64

// hash returns the bucket of a field name. It is 0 for the empty name.
func hash[T string | []byte](name T) int {
	if len(name) == 0 {
		return 0
	}
	return (int(name[0]) + 3*int(name[len(name)-1]) + 7*len(name)) & (numBuckets - 1)
}

// Has reports whether the field is present and not null. Null counts as absent
// because C#, Java and Kotlin serializers write it for unset fields.
func (o *Object) Has(name string) bool {
	m := o.find(name)
	if m == nil || jsontext.Kind(m.value.raw) != 'n' {
		return m != nil
	}
	m.used = true
	return false
}

// Without declares fields that must be absent or null in this kind of document.
// [Object.Close] rejects any other value.
func (o *Object) Without(names ...string) {
	for _, name := range names {
		o.Has(name) // Close rejects it if present
	}
}

// Value returns the value of a field. A missing field is an error.
func (o *Object) Value(name string) Value {
	m := o.find(name)
	if o.err != nil {
		return Value{}
	}
	if m == nil {
		o.rejectWrongCase(name)
		o.Fail(name, cards.CodeMissing, "the field "+name+" is missing")
		return Value{}
	}
	m.used = true
	return m.value
}

// rejectWrongCase records an error if the object has the field with different capitalization.
func (o *Object) rejectWrongCase(name string) {
	for _, other := range o.fields {
		if have := string(other.name); have != name && strings.EqualFold(have, name) {
			o.Join(parseError(other.at, cards.CodeMember, "the field must be spelled "+name))
		}
	}
}

// Err returns the first error so far.
func (o *Object) Err() error { return o.err }

// Close returns the first error. A field that was never read is an error.
func (o *Object) Close() error {
	for i := range o.fields {
		if m := &o.fields[i]; !m.used {
			o.Join(parseError(m.at, cards.CodeMember, "unexpected field"))
		}
	}
	return o.err
}

// String reads a string.
func (o *Object) String(name string) string {
	text, err := o.Value(name).Text()
	return valueOrZero(o, text, err)
}

// Int reads an integer in [low, high] in any spelling: 1.0 and 1e0 are 1.
func (o *Object) Int(name string, low, high int) int { return o.number(o.Value(name), low, high) }

func (o *Object) number(v Value, low, high int) int {
	if jsontext.Kind(v.raw) != '0' {
		o.FailAt(v, cards.CodeType, "a number is expected")
	}
	if o.err != nil {
		return 0
	}
	n, ok := jsontext.Int(v.raw)
	if !ok || n < low || n > high {
		o.FailAt(v, cards.CodeRange, "a whole number from "+strconv.Itoa(low)+" to "+strconv.Itoa(high)+" is expected")
		return 0
	}
	return n
}

// Ints reads an array of integers in [low, high]; most is its maximum length.
func (o *Object) Ints(name string, most, low, high int) (list []int) {
	for c := o.array(o.Value(name)); o.err == nil && c.next(); {
		n := o.number(c.item, low, high)
		if len(list) == most {
			o.FailAt(c.item, cards.CodeRange, "the list is too long (limit "+strconv.Itoa(most)+")")
		}
		if list == nil {
			list = make([]int, 0, 6) // most lists have one number per seat
		}
		list = append(list, n)
	}
	return valueOrZero(o, list, nil)
}

// Name reads a string that is the exact name of a value from first to last.
func Name[T notation.Named](o *Object, name string, first, last T) T {
	return NameAt(o, o.Value(name), first, last)
}

// NameAt is like [Name] for a value within the object.
func NameAt[T notation.Named](o *Object, v Value, first, last T) T {
	text, err := v.bytes()
	if err != nil {
		return valueOrZero(o, T(0), err)
	}
	named, err := notation.ParseName(string(text), first, last)
	return valueOrZero(o, named, notation.ShiftOffset(err, v.offset))
}

// Bool reads true or false.
func (o *Object) Bool(name string) bool {
	v := o.Value(name)
	switch string(v.raw) {
	case "true":
		return true
	case "false":
		return false
	}
	o.FailAt(v, cards.CodeType, "true or false is expected")
	return false
}

// Object returns a nested object, which tracks its errors separately: call its
// Close method and pass the result to [Object.Join].
func (o *Object) Object(name string) *Object {
	v := o.Value(name)
	if o.err != nil {
		return &Object{err: o.err}
	}
	return v.Object()
}

// Member decodes a nested object with read and records any error in o.
func Member[T any](o *Object, name string, read func(*Object) (T, error)) T {
	value, err := read(o.Object(name))
	o.Join(err)
	return value
}

// Join records err, unless it is nil or there is an error already.
func (o *Object) Join(err error) {
	if o.err == nil {
		o.err = err
	}
}

// List yields the elements of an array, stopping at the object's first error.
func (o *Object) List(name string) iter.Seq[Value] {
	v := o.Value(name)
	return func(yield func(Value) bool) {
		for c := o.array(v); o.err == nil && c.next() && yield(c.item); {
		}
	}
}

// array returns a cursor for v and records an error if v is not an array. Check o.err before each step.
func (o *Object) array(v Value) cursor {
	if o.err == nil && jsontext.Kind(v.raw) != '[' {
		o.FailAt(v, cards.CodeType, "an array is expected")
	}
	return v.elements()
}

// Objects is like List for an array of objects, and calls Close on each. Each object is valid only until the next
// iteration.
func (o *Object) Objects(name string) iter.Seq[*Object] {
	return func(yield func(*Object) bool) {
		var item Object
		for c := o.array(o.Value(name)); o.err == nil && c.next(); {
			item.read(c.item)
			if !yield(&item) {
				return
			}
			o.Join(item.Close())
		}
	}
}

// Actions reads a record's "actions" field; most is its maximum length.
func Actions[A any](o *Object, most int, read func(*Object) (A, error)) (list []A) {
	for item := range o.Objects("actions") {
		if len(list) == most {
			o.Join(notation.TooMany(item.start, most))
			return nil
		}
		a, err := read(item)
		o.Join(err)
		list = append(list, a)
	}
	return list
}

// Texts reads an array of strings, as List does.
func (o *Object) Texts(name string) iter.Seq2[Value, string] {
	v := o.Value(name)
	return func(yield func(Value, string) bool) {
		for c := o.array(v); o.err == nil && c.next(); {
			text, err := c.item.Text()
			if err != nil {
				o.Join(err)
				return
			}
			if !yield(c.item, text) {
				return
			}
		}
	}
}

// Strings reads an array of strings, stopping without error when the count
// reaches most. It returns nil for an empty array.
func (o *Object) Strings(name string, most int) (list []string) {
	for _, text := range o.Texts(name) {
		list = append(list, text)
		if len(list) == most {
			break
		}
	}
	return valueOrZero(o, list, nil)
}

// FailAt records an error at a value, unless there is one already.
func (o *Object) FailAt(v Value, code cards.Code, msg string) {
	o.Join(parseError(v.offset, code, msg))
}

// valueOrZero records err. It returns result if o has no error, and otherwise the zero value.
func valueOrZero[T any](o *Object, result T, err error) T {
	o.Join(err)
	if o.err != nil {
		var zero T
		return zero
	}
	return result
}

// Version checks the format version in the field "v".
func (o *Object) Version(v int) {
	if o.Int("v", 0, 1<<30) != v {
		o.Fail("v", cards.CodeVersion, "unsupported format version: expected "+strconv.Itoa(v))
	}
}

// Head checks the fields "v", "game" and "revision" against the format version,
// the game's name and the supported rules revisions.
func (o *Object) Head(v int, game string, revisions []string) {
	o.Version(v)
	if o.String("game") != game {
		o.Fail("game", cards.CodeVersion, "wrong game: expected "+game)
	}
	if revision := o.String("revision"); !slices.Contains(revisions, revision) {
		o.Fail("revision", cards.CodeVersion, "unsupported revision "+plain.Quote(revision)+
			" of the rules: a newer version of this program is needed")
	}
}

// Revision checks that the field "revision" is want, the revision of the document's rules. Call it after [Object.Head],
// which reports a revision that is not supported at all.
func (o *Object) Revision(want string) {
	if have := o.String("revision"); have != want {
		o.Fail("revision", cards.CodeVersion, plain.RevisionMismatch(have, want))
	}
}

// Head checks the fields "v", "game" and "revision" for a game with a single revision.
//
// Deprecated: use [Object.Head], which reads documents of older revisions as well.
func Head(o *Object, v int, game, revision string) { o.Head(v, game, []string{revision}) }

// Cards reads an array of cards, in any order, without duplicates.
func (o *Object) Cards(name string) cards.Set { return o.CardsAt(o.Value(name)) }

// CardsAt is like [Object.Cards] for a value within the object.
func (o *Object) CardsAt(v Value) cards.Set {
	c := o.array(v)
	if o.err != nil {
		return 0
	}
	// The fast path reads the cards that are in canonical form, and the cursor resumes after them.
	set, end := compactCards(v.raw)
	c.scanner.At = end
	for c.next() {
		text, err := c.item.bytes()
		if err != nil {
			o.Join(err)
			break
		}
		card := cardOf(text)
		switch {
		case card == 0:
			o.FailAt(c.item, cards.CodeUnknown, "not a card")
			return 0
		case set&card != 0:
			o.FailAt(c.item, cards.CodeTwice, "duplicate card")
			return 0
		}
		set |= card
	}
	return set
}

// compactCards decodes the leading elements of an array that are distinct cards as [Writer.Cards] writes them, without
// whitespace or escapes. It returns the offset after the last of them, or 0.
func compactCards(array []byte) (set cards.Set, at int) {
	for at+len(`,"3c"]`) <= len(array) && array[at] > ' ' && array[at+1] == '"' {
		end := at + len(`,"3c`)
		if array[at+2] == '1' && array[at+3] == '0' {
			end++
		} else if array[at+2] == '1' {
			break
		}
		card := cardsByByte.first[array[at+2]] & cardsByByte.last[array[end-1]]
		if card&^set == 0 || array[end] != '"' {
			break
		}
		set, at = set|card, end+1
	}
	return set, at
}

// cardOf returns the set of the one card whose canonical spelling is text, or the empty set.
func cardOf(text []byte) cards.Set {
	isTen := len(text) == 3 && text[0] == '1' && text[1] == '0'
	isOther := len(text) == 2 && text[0] != '1'
	if !isTen && !isOther {
		return 0
	}
	return cardsByByte.first[text[0]] & cardsByByte.last[text[len(text)-1]]
}

// cardsByByte maps a byte to the cards whose canonical spelling starts or ends with it.
var cardsByByte = indexSpellings()

func indexSpellings() (index struct{ first, last [256]cards.Set }) {
	for c := range cards.Deck.All() {
		text := c.String()
		index.first[text[0]] |= cards.SetOf(c)
		index.last[text[len(text)-1]] |= cards.SetOf(c)
	}
	return index
}

// Seats reads an array of distinct seats in any order. They must be a subset of
// among.
func (o *Object) Seats(name string, among cards.Seats) (seats cards.Seats) {
	v := o.Value(name)
	if o.err != nil {
		return 0
	}
	if string(v.raw) == "[]" {
		return 0
	}
	o.Join(notation.ShiftOffset(seats.UnmarshalJSON(v.raw), v.offset))
	if seats&^among != 0 {
		o.FailAt(v, cards.CodeRange, "the list contains a seat that is not allowed here")
	}
	return seats & among
}
