// Package table runs a match in its own goroutine and keeps the [match.Match], with its hidden cards, away from the
// UI. A screen reads a [Tape], which exposes only selected seats' views, and sends actions back over a channel.
package table
