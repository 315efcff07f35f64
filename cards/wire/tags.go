package wire

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// Tags reads the "tags" field, as written by [Writer.Tags], for a match with the given number of seats. The field and
// each of its own fields may be omitted, and default to empty.
func (o *Object) Tags(seats int) cards.Tags {
	if !o.Has("tags") {
		o.rejectWrongCase("tags")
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
		size := 0
		for pair := range v.Objects("extra") {
			tag := cards.Tag{Name: pair.String("name"), Value: pair.String("value")}
			t.Extra = append(t.Extra, tag)
			size += max(len(tag.Name), 1) + len(tag.Value)
			if size > cards.MaxTextBytes {
				break // Validate reports it
			}
		}
	}
	t.Termination = v.Termination()
	if v.Has("prior") {
		prior := v.Object("prior")
		t.Prior = cards.Counters{Observed: prior.Int("observed", 0, maxCount), Made: prior.Ints("made", seats, 0, maxCount)}
		v.Join(prior.Close())
	}
	o.Join(v.Close())
	if err := t.Validate(seats); err != nil && o.err == nil {
		o.Join(notation.ShiftOffset(err, o.find("tags").value.offset))
	}
	return valueOrZero(o, t, nil)
}

// maxCount bounds counters and indexes, so that they fit a 32-bit int.
const maxCount = 1 << 30

// Termination reads the optional "termination" field. [cards.Tags.Validate] checks its cause and seat.
func (o *Object) Termination() cards.Termination {
	if !o.Has("termination") {
		return cards.Termination{}
	}
	return Member(o, "termination", readTermination)
}

func readTermination(o *Object) (cards.Termination, error) {
	t := cards.Termination{Cause: cards.Cause(o.String("cause"))}
	switch {
	case t.Cause == "":
		o.Fail("cause", cards.CodeUnknown, "a termination needs a cause")
	case !o.Has("seat") && isUnknownCause(t.Cause): // validation reports the cause, rather than a missing seat
	case t.Cause.HasSeat():
		t.Seat = cards.Seat(o.Int("seat", 0, int(cards.MaxSeat)))
	default:
		o.Without("seat")
	}
	return t, o.Close()
}

// isUnknownCause reports whether validation rejects a cause. Seat 0 of a one-seat match is valid with every known one.
func isUnknownCause(cause cards.Cause) bool {
	return cards.Tags{Termination: cards.Termination{Cause: cause}}.Validate(1) != nil
}

// Comments reads the optional "comments" field of a record with the given number of actions. It accepts the comments in
// any order and drops empty ones.
func (o *Object) Comments(actions int) (list cards.Comments) {
	if !o.Has("comments") {
		return nil
	}
	size := 0
	for item := range o.Objects("comments") {
		c := cards.Comment{Action: item.Int("action", 0, maxCount), Text: item.String("text")}
		if c.Text != "" {
			list = append(list, c)
		}
		size += len(c.Text)
		if size > cards.MaxTextBytes || len(list) > actions {
			break // Validate reports it
		}
	}
	// SortFunc would add kilobytes to WebAssembly builds.
	slices.SortStableFunc(list, func(a, b cards.Comment) int { return a.Action - b.Action })
	if err := list.Validate(actions); err != nil && o.err == nil {
		o.Join(notation.ShiftOffset(err, o.find("comments").value.offset))
	}
	return valueOrZero(o, list, nil)
}
