package wire

import (
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/jsontext"
)

// Writer builds a JSON document in call order, inserting commas as needed. The
// zero value is ready to use. A Writer is not safe for concurrent use.
//
//	w.Open()
//	w.Name("game").String("core7")
//	w.Name("wins").List(2, func(seat int) { w.Int(wins[seat]) })
//	w.Close()
type Writer struct{ data []byte }

// Marshal encodes x by calling write with a new [Writer].
func Marshal[T any](x T, write func(T, *Writer)) []byte {
	var w Writer
	write(x, &w)
	return w.data
}

// Grow reserves n more bytes, up to 64 MB, so that a long document needs one allocation.
func (w *Writer) Grow(n int) {
	n = min(n, 64<<20)
	if cap(w.data)-len(w.data) < n {
		w.data = append(make([]byte, 0, len(w.data)+n), w.data...)
	}
}

// next begins a value or a name.
func (w *Writer) next() {
	if len(w.data) == 0 {
		w.Grow(64)
		return
	}
	switch w.data[len(w.data)-1] {
	case '{', '[', ':':
	default:
		w.data = append(w.data, ',')
	}
}

// Name writes a field name, which must not need escaping. Write its value next.
func (w *Writer) Name(name string) *Writer {
	w.next()
	w.data = append(w.data, '"')
	w.data = append(w.data, name...)
	w.data = append(w.data, '"', ':')
	return w
}

// Open begins an object.
func (w *Writer) Open() {
	w.next()
	w.data = append(w.data, '{')
}

// Close ends an object.
func (w *Writer) Close() { w.data = append(w.data, '}') }

// List writes an array. It calls item for each i from 0 to n-1; each call may write any number of values.
func (w *Writer) List(n int, item func(i int)) {
	w.next()
	w.data = append(w.data, '[')
	for i := range n {
		item(i)
	}
	w.data = append(w.data, ']')
}

// String writes a string as encoding/json does.
func (w *Writer) String(text string) {
	w.next()
	w.data = jsontext.AppendText(w.data, text)
}

// Int writes a number.
func (w *Writer) Int(n int) {
	w.next()
	if uint(n) < 10 {
		w.data = append(w.data, '0'+byte(n))
		return
	}
	w.data = strconv.AppendInt(w.data, int64(n), 10)
}

// Bool writes true or false.
func (w *Writer) Bool(b bool) {
	w.next()
	w.data = strconv.AppendBool(w.data, b)
}

// Raw writes an encoded JSON value, such as the result of a MarshalJSON method.
func (w *Writer) Raw(value []byte) {
	w.next()
	w.data = append(w.data, value...)
}

// Cards writes an array of cards in ascending order.
func (w *Writer) Cards(set cards.Set) {
	w.next()
	if set.Len() == 0 {
		w.data = append(w.data, '[', ']')
		return
	}
	w.data = set.Append(append(w.data, '[', '"'), `","`)
	w.data = append(w.data, '"', ']')
}

// Seats writes an array of seats in ascending order, Chance last.
func (w *Writer) Seats(seats cards.Seats) {
	w.next()
	w.data = append(w.data, '[')
	for ; seats != 0; seats &= seats - 1 {
		w.Int(int(seats.First()))
	}
	w.data = append(w.data, ']')
}

// Somebody writes a seat field, omitting it if seat is [cards.Nobody].
func (w *Writer) Somebody(name string, seat cards.Seat) {
	if seat != cards.Nobody {
		w.Name(name).Int(int(seat))
	}
}

// Version writes the field "v" at the start of the top-level object. In a
// nested object it does nothing.
func (w *Writer) Version(v int) {
	if len(w.data) == 1 {
		w.Name("v").Int(v)
	}
}

// Head writes the fields that start a record or transcript: v, game, revision and tags.
func (w *Writer) Head(v int, game, revision string, t cards.Tags) {
	w.Version(v)
	w.Name("game").String(game)
	w.Name("revision").String(revision)
	w.Tags(t)
}

// Tags writes the "tags" field.
func (w *Writer) Tags(t cards.Tags) {
	w.Name("tags").Open()
	w.Name("players").List(len(t.Players), func(seat int) { w.String(t.Players[seat]) })
	w.Name("date").String(t.Date)
	w.Name("event").String(t.Event)
	w.Name("finished").Bool(t.Finished)
	w.Name("extra").List(len(t.Extra), func(i int) {
		w.Open()
		w.Name("name").String(t.Extra[i].Name)
		w.Name("value").String(t.Extra[i].Value)
		w.Close()
	})
	w.Termination(t.Termination)
	if made := t.Prior.Made; len(made) > 0 {
		w.Name("prior").Open()
		w.Name("observed").Int(t.Prior.Observed)
		w.Name("made").List(len(made), func(seat int) { w.Int(made[seat]) })
		w.Close()
	}
	w.Close()
}

// Termination writes the "termination" field, unless t is zero.
func (w *Writer) Termination(t cards.Termination) {
	if t.Cause == "" {
		return
	}
	w.Name("termination").Open()
	w.Name("cause").String(string(t.Cause))
	if t.Cause.HasSeat() {
		w.Name("seat").Int(int(t.Seat))
	}
	w.Close()
}

// Comments writes a record's "comments" field, unless there are none.
func (w *Writer) Comments(list cards.Comments) {
	if len(list) == 0 {
		return
	}
	w.Name("comments").List(len(list), func(i int) {
		w.Open()
		w.Name("action").Int(list[i].Action)
		w.Name("text").String(list[i].Text)
		w.Close()
	})
}
