// Package storage shows how to keep matches in databases, configuration files and message queues, and tests the data
// types of the engine against common Go encoders. It contains only examples and tests; README.md has the results.
package storage
