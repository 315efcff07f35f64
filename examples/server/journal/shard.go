package journal

import (
	"crypto/rand"
	"encoding/hex"
	mrand "math/rand/v2"
	"regexp"
	"strconv"
	"strings"

	"github.com/cardverse/rules/examples/server/internal/shard"
)

// A table's stream follows from its ID alone. v1 stores all tables in TABLES, under IDs of 32 digits. A sharded ID starts
// with the shard's number; v1 rejects such an ID, so it never writes there.

const shards = shard.Count

// location is where a table is stored.
type location struct {
	stream  string
	subject string // the subject of the table's entries
	confirm string // the subject for confirmations and probes
}

const (
	legacyStream   = "TABLES" // the only stream of entries in v1
	documentStream = "KEPT"   // each table's newest snapshot (snapshot.ID) and each match's record (record.ID.N)

	snapshotSubjects = "snapshot.*"
	recordSubjects   = "record.*.*"
)

func locate(table string) location {
	if n := shard.Of(table); len(n) == 1 {
		return locateIn(n, table)
	}
	return location{legacyStream, "table." + table, "confirm"}
}

func locateIn(n, table string) location {
	return location{legacyStream + "-" + n, "table." + n + "." + table, "confirm." + n}
}

// tableOf returns the table ID in the subject of an entry or a notification.
func tableOf(subject string) string { return subject[strings.LastIndexByte(subject, '.')+1:] }

// locations returns the location of an ID, or of the wildcard "*", in every stream.
func locations(table string) []location {
	all := []location{{legacyStream, "table." + table, "confirm"}}
	for n := range shards {
		all = append(all, locateIn(strconv.Itoa(n+1), table))
	}
	return all
}

// streams returns the names of all streams of the log.
func streams() (names []string) {
	for _, at := range locations("*") {
		names = append(names, at.stream)
	}
	return append(names, documentStream)
}

var tableID = regexp.MustCompile("^[1-9]?[0-9a-f]{32}$")

// IsTable reports whether id is a valid table ID. NATS could interpret other strings as wildcards.
func IsTable(id string) bool { return tableID.MatchString(id) }

// NewTable returns a random table ID, preferably in a shard that accepts writes.
func (j *Journal) NewTable() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails
	id := hex.EncodeToString(b[:])
	if !j.sharded.Load() {
		return id
	}
	first := mrand.IntN(shards)
	for i := range shards {
		if n := strconv.Itoa((first+i)%shards + 1); !j.unavailable(locateIn(n, id).stream) {
			return n + id
		}
	}
	return strconv.Itoa(first+1) + id
}
