package wire

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// Tags reads the field tags, an object with the fields that [Writer.Tags] writes, for a match with the given number of
// seats. What is left out is empty, the whole object as well.
func (o *Object) Tags(seats int) cards.Tags {
	if !o.Has("tags") {
		o.misspelled("tags")
		return cards.Tags{}
	}
	v, t := o.Object("tags"), cards.Tags{}
	if v.Has("players") {
		t.Players = v.Strings("players", seats+1)
	}
	if v.Has("date") {
		t.Date = v.String("date")
	}
	if v.Has("event") {
		t.Event = v.String("event")
	}
	if v.Has("finished") {
		t.Finished = v.Bool("finished")
	}
	if v.Has("extra") {
		for pair := range v.Objects("extra") {
			t.Extra = append(t.Extra, cards.Tag{Name: pair.String("name"), Value: pair.String("value")})
		}
	}
	o.Join(v.Close())
	if err := t.Validate(seats); err != nil && o.err == nil {
		o.Join(notation.ShiftOffset(err, o.find("tags").value.offset))
	}
	return settle(o, t, nil)
}
