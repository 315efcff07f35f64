// Package uptime records when each shard of the log accepted writes, so that turn timers can stand still during an
// outage. Records merge by union, so nodes share them through one stored document, which also outlives a restart.
package uptime

import (
	"encoding/json"
	"slices"
	"sync"
	"time"
)

const (
	// Document is the name of the stored record. The log accepts only the prefixes "snapshot." and "record.".
	Document = "snapshot.uptime"
	maxGap   = 2500 * time.Millisecond // a longer gap between writes is an outage
	maxSpans = 64
)

type span struct{ From, To time.Time }

// Record is the uptime known to one node. The zero value is ready to use, also concurrently.
type Record struct {
	mutex  sync.Mutex
	shards map[string][]span // sorted and disjoint, on the monotonic clock
}

// Mark records that a shard accepted a write at some time.
func (r *Record) Mark(shard string, at time.Time) { r.add(shard, span{at, at}) }

func (r *Record) add(shard string, added span) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.shards == nil {
		r.shards = map[string][]span{}
	}
	all := append(r.shards[shard], added)
	slices.SortFunc(all, func(a, b span) int { return a.From.Compare(b.From) })
	merged := all[:1]
	for _, s := range all[1:] {
		if last := &merged[len(merged)-1]; s.From.Sub(last.To) > maxGap {
			merged = append(merged, s)
		} else if s.To.After(last.To) {
			last.To = s.To
		}
	}
	r.shards[shard] = merged[max(0, len(merged)-maxSpans):]
}

// Since returns how much of the time since start a shard was up.
func (r *Record) Since(shard string, start time.Time) (up time.Duration) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	for _, s := range r.shards[shard] {
		if time.Since(s.To) <= maxGap {
			s.To = time.Now()
		}
		up += max(0, min(s.To.Sub(s.From), s.To.Sub(start)))
	}
	return up
}

// Resumed returns when a shard's latest outage ended, the current time if it has not, or the zero time if there was none.
func (r *Record) Resumed(shard string) time.Time {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	switch spans := r.shards[shard]; {
	case len(spans) > 0 && time.Since(spans[len(spans)-1].To) > maxGap:
		return time.Now()
	case len(spans) > 1:
		return spans[len(spans)-1].From
	}
	return time.Time{}
}

// Encode returns the record as a document.
func (r *Record) Encode() []byte {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	text, _ := json.Marshal(r.shards)
	return text
}

// Merge adds the uptime in a document from [Record.Encode]. It ignores an empty or damaged document: unrecorded time
// counts as an outage, which only gives players more time for their turns.
func (r *Record) Merge(text []byte) {
	var shards map[string][]span
	if json.Unmarshal(text, &shards) != nil {
		return
	}
	now := time.Now()
	for shard, spans := range shards {
		for _, s := range spans {
			if s.From.Before(now) { // the writer's clock may be ahead
				if s.To.After(now) {
					s.To = now
				}
				r.add(shard, span{withMonotonic(s.From, now), withMonotonic(s.To, now)})
			}
		}
	}
}

// withMonotonic returns t with a monotonic clock reading, which a decoded time lacks. It derives the reading from now.
func withMonotonic(t, now time.Time) time.Time { return now.Add(t.Sub(now)) }
