package journal

import (
	"crypto/rand"
	"encoding/hex"
	mrand "math/rand/v2"
	"regexp"
	"strconv"
)

// This file says in which stream a table lies. That follows from its ID alone, so all servers agree, and nobody has to ask.
//
// The first release has all tables in the stream TABLES, under IDs of 32 digits. Newer tables spread over several streams: their
// IDs begin with the number of the stream. A server of the first release takes no such ID for a table, so it never writes there.

// spread is over how many streams new tables spread.
const shards = 3

// place is where a table lies.
type location struct {
	stream  string
	subject string // of its entries
	confirm string // of what [Journal.Confirm] appends
}

const (
	legacyStream   = "TABLES" // the stream of the first release
	documentStream = "KEPT"   // snapshot.ID, the newest, and record.ID.N of each match
)

// placeOf returns the place of a table.
func locate(table string) location {
	if len(table) != 33 {
		return location{legacyStream, "table." + table, "confirm"}
	}
	return locateIn(table[:1], table)
}

// placeIn returns the place of a table in the stream with a number.
func locateIn(n, table string) location {
	return location{legacyStream + "-" + n, "table." + n + "." + table, "confirm." + n}
}

// places returns the places that a table can have, whatever its ID; with *, those of all tables.
func locations(table string) []location {
	all := []location{{legacyStream, "table." + table, "confirm"}}
	for n := range shards {
		all = append(all, locateIn(strconv.Itoa(n+1), table))
	}
	return all
}

var tableID = regexp.MustCompile("^[1-9]?[0-9a-f]{32}$")

// IsTable reports whether a text can be the ID of a table. The log would read others as patterns.
func IsTable(id string) bool { return tableID.MatchString(id) }

// NewTable returns an ID for a new table, in a stream that takes entries.
func (j *Journal) NewTable() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // which never fails
	id := hex.EncodeToString(b[:])
	if !j.sharded.Load() {
		return id
	}
	first := mrand.IntN(shards)
	for i := range shards {
		if n := strconv.Itoa((first+i)%shards + 1); !j.stands(locateIn(n, id).stream) {
			return n + id
		}
	}
	return strconv.Itoa(first+1) + id
}
