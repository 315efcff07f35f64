// Package redundancy carries the replica counts that a health check finds from the event log to the HTTP layer. Like a
// trace in net/http/httptrace, the report travels in the context, because the interface between them cannot change.
package redundancy

import "context"

// Count compares the up-to-date replicas of a stream with the configured number.
type Count struct {
	Current int `json:"current"` // 0 if the stream has no leader to confirm any
	Wanted  int `json:"wanted"`
}

// Complete reports whether a leader has confirmed every replica.
func (c Count) Complete() bool { return c.Current > 0 && c.Current >= c.Wanted }

// Report contains a Count for each stream.
type Report map[string]Count

type contextKey struct{}

// NewContext returns a context in which a health check fills in the returned report.
func NewContext(ctx context.Context) (context.Context, Report) {
	report := Report{}
	return context.WithValue(ctx, contextKey{}, report), report
}

// FromContext returns the report that ctx carries, or nil.
func FromContext(ctx context.Context) Report {
	report, _ := ctx.Value(contextKey{}).(Report)
	return report
}
