// Package shard defines how a table's ID names its shard of the event log.
package shard

import (
	"fmt"
	"slices"
)

// Count is the number of shards, which are numbered from 1. Idempotency keys are mapped to shards, so all versions in a
// cluster must agree on it.
const Count = 3

// Of returns the shard number that precedes the 32 random digits of a table ID, or "" for a v1 ID.
func Of(id string) string { return id[:max(0, len(id)-32)] }

// MissingStreams returns the streams that a whole log has and that are not among names. A log of v1 has no shards, so
// they are expected only if sharded is set or one of them is present.
func MissingStreams(names []string, sharded bool) []string {
	present := func(name string) bool { return slices.Contains(names, name) }
	want := []string{"KEPT", "TABLES"}
	var shards []string
	for n := range Count {
		shards = append(shards, fmt.Sprint("TABLES-", n+1))
	}
	if sharded || slices.ContainsFunc(shards, present) {
		want = append(want, shards...)
	}
	return slices.DeleteFunc(want, present)
}
