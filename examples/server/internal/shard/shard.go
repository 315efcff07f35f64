// Package shard defines how a table's ID names its shard of the event log.
package shard

// Count is the number of shards, which are numbered from 1. Idempotency keys are mapped to shards, so all versions in a
// cluster must agree on it.
const Count = 3

// Of returns the shard number that precedes the 32 random digits of a table ID, or "" for a v1 ID.
func Of(id string) string { return id[:max(0, len(id)-32)] }
