package command

import (
	"fmt"
	"slices"

	"github.com/cardverse/rules/examples/server/table"
)

// Open opens a table, with a player on seat 0 if Name is set. A table without a player starts at once.
type Open struct {
	Options     table.Options
	Name, Token string
	Denied      error // if set, why the node admits no new table; this does not affect a retry
}

func (c Open) decide(t *table.Table) Decision {
	switch {
	case t.Seats == nil && c.Denied != nil:
		return Decision{Err: c.Denied}
	case t.Seats == nil && c.Name == "":
		return Decision{Entry: &table.Entry{Type: "open", Options: &c.Options}, More: true}
	case t.Seats == nil:
		return Decision{Entry: &table.Entry{Type: "open", Options: &c.Options, Name: c.Name, Key: table.Key(c.Token)}}
	case t.Number == 0 && c.Name == "":
		return Decision{Entry: &table.Entry{Type: "start"}}
	}
	return Decision{}
}

// Join seats a player, on the first free seat if Seat is negative.
type Join struct {
	Name, Token string
	Seat        int
}

func (c Join) decide(t *table.Table) Decision {
	seat := c.Seat
	if seat < 0 { // prefer a seat to which nobody can return
		seat = slices.IndexFunc(t.Seats, func(s table.Seat) bool { return s.Key == "" })
	}
	if seat < 0 {
		seat = slices.IndexFunc(t.Seats, func(s table.Seat) bool { return s.Free })
	}
	switch {
	case seat >= len(t.Seats):
		return Decision{Err: table.ErrNoSeat}
	case seat < 0 || t.Seats[seat].Person():
		return Decision{Err: table.ErrTaken}
	}
	e := &table.Entry{Type: "sit", Seat: seat, Name: uniqueName(c.Name, t, seat), Key: table.Key(c.Token)}
	if t.Seats[seat].Key != "" { // v1 rejects "sit" on a seat that was ever taken
		e.Type = "back"
	}
	return Decision{Entry: e, Response: Response{Seat: seat}}
}

// uniqueName appends a number to name if it looks like the name of another seat.
func uniqueName(name string, t *table.Table, seat int) string {
	taken := map[string]bool{}
	for i, shown := range t.Names() {
		if i != seat && t.Seats[i].Key != "" { // includes a player who left and may return
			taken[table.Alike(t.Seats[i].Name)] = true
		}
		if i != seat && t.Match != nil { // a bot keeps its name once it plays
			taken[table.Alike(shown)] = true
		}
	}
	unique, runes := name, []rune(name)
	for n := 2; taken[table.Alike(unique)]; n++ {
		suffix := fmt.Sprint(" ", n)
		unique = string(runes[:min(len(runes), table.LongestName-len(suffix))]) + suffix
	}
	return unique
}

// Leave hands a player's seat to a bot.
type Leave struct{ Token string }

func (c Leave) decide(t *table.Table) Decision {
	seat := t.Person(c.Token)
	switch {
	case seat < 0:
		return Decision{Err: ErrToken}
	case t.Seats[seat].Away:
		return Decision{}
	}
	return Decision{Entry: &table.Entry{Type: "away", Seat: int(seat)}}
}

// Return gives a seat back to its player.
type Return struct {
	Token  string
	Stream bool // the player has opened an event stream
	Watch  bool // once a match has started, leave the seat to the bot
}

func (c Return) decide(t *table.Table) Decision {
	seat := t.Person(c.Token)
	if seat < 0 {
		return Decision{Err: ErrToken}
	}
	s := t.Seats[seat]
	staysAway := s.Away && c.Watch && t.Match != nil
	firstStream := c.Stream && !s.Stream
	alreadyPresent := !s.Away && !firstStream
	if staysAway || alreadyPresent {
		return Decision{}
	}
	return Decision{Entry: &table.Entry{Type: "back", Seat: int(seat), Stream: s.Stream || c.Stream}}
}
