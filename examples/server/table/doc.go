// Package table computes the state of a table by applying its event log entries in order. It uses no I/O, clock or
// randomness, so all servers that have read the same entries hold the same state.
package table
