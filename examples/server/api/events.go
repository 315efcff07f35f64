package api

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/internal/replica"
)

const (
	heartbeat         = ": still here\n\n"
	heartbeatInterval = 15 * time.Second

	minBackoff = 250 * time.Millisecond
	maxBackoff = 4 * time.Second

	// maxEndings limits the endings that are sent for matches a client missed entirely, since each replays the log.
	maxEndings = 8
)

// A stream sends one table to one client as Server-Sent Events. Each event contains the table and the observations
// since the previous event. Its ID is the cursor from which a later stream can resume.
type stream struct {
	*api
	w          http.ResponseWriter
	table      string
	place      house.Place
	nextEnding int       // the first match whose ending the client may lack
	opened     time.Time // when the request arrived
}

func (a *api) events(w http.ResponseWriter, r *http.Request) {
	release, ok := a.limits.acquireStream(address(r))
	if !ok {
		writeError(w, errRateLimit)
		return
	}
	defer release()
	opened := time.Now()
	p, resumed := readCursor(r, combinedHeader(r, "Last-Event-ID"))
	first, _, err := a.house.Look(r.Context(), r.PathValue("table"), p)
	if err != nil {
		writeError(w, err)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Accel-Buffering", "no")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	if r.Method == http.MethodHead {
		return
	}
	_ = http.NewResponseController(w).SetReadDeadline(time.Time{}) // the server's read timeout would end the stream
	s := &stream{api: a, w: w, table: first.Table, place: p, nextEnding: first.Match, opened: opened}
	if resumed {
		s.nextEnding = min(p.Match, first.Match)
	}
	s.dropUnseatedToken(first)
	watch, _ := strconv.ParseBool(r.URL.Query().Get("watch"))
	if s.write(heartbeat) == nil {
		s.run(r.Context(), watch)
	}
}

// arriveTimeout bounds how long all streams of a table together hold up its readers while the log does not respond.
const arriveTimeout = 3 * time.Second

// run registers the player's presence and sends events until the client disconnects, an error occurs or the server stops.
func (s *stream) run(ctx context.Context, watch bool) {
	var retry <-chan time.Time
	leave, backoff := func() {}, minBackoff
	defer func() { leave() }()
	arrive := func() {
		if s.place.Token == "" {
			return
		}
		ctx, cancel := context.WithTimeout(ctx, arriveTimeout)
		defer cancel()
		next, err := s.house.Arrive(ctx, s.table, s.place.Token, watch)
		leave() // end the previous registration after the new one has begun, so that the player stays connected
		leave = next
		if replica.Unknown(err) {
			retry, backoff = time.After(backoff), min(2*backoff, maxBackoff)
		}
	}
	arrive()
	ticker := time.NewTicker(heartbeatInterval)
	defer ticker.Stop()
	changed, err := s.update(ctx)
	for err == nil {
		select {
		case <-changed:
			changed, err = s.update(ctx)
		case <-retry:
			arrive()
		case <-ticker.C:
			if err = s.write(heartbeat); err == nil {
				_ = s.house.Refresh(ctx, s.table) // closes changed if a notification was lost
			}
		case <-ctx.Done():
			return
		case <-s.shutdown:
			return
		}
	}
}

// update sends the current table, preceded by any endings that the client has missed.
func (s *stream) update(ctx context.Context) (changed <-chan struct{}, err error) {
	l, changed, err := s.house.Look(ctx, s.table, s.place)
	if err != nil {
		return nil, err
	}
	// Send the first missed ending, then skip ahead to the last maxEndings matches before the current one.
	for match := max(s.nextEnding, 1); match < l.Match; match = max(match+1, l.Match-maxEndings) {
		if err := s.sendEnding(ctx, match); err != nil {
			return nil, err
		}
	}
	s.place.Match = l.Match
	s.place.From = l.Observed
	s.nextEnding = l.Match
	if l.State == "over" {
		s.nextEnding++
	}
	s.dropUnseatedToken(l)
	return changed, s.send(l)
}

// sendEnding sends the final state of an earlier match, unless the cursor covers it.
func (s *stream) sendEnding(ctx context.Context, match int) error {
	p := s.place
	if p.Match != match {
		p.Match, p.From = match, 0
	}
	switch l, err := s.house.Ending(ctx, s.table, p); {
	case err == nil && l.Observed > p.From:
		return s.send(l)
	case replica.Unknown(err) || ctx.Err() != nil:
		return err // the client reconnects with the same cursor
	case err != nil: // reconnecting would not help, and would keep the client from the current match
		s.log.Warn("cannot replay the ending of a match", "table", s.table, "match", match, "error", err)
	}
	return nil
}

// dropUnseatedToken forgets a token that matches no seat, because each read with it costs a round trip to the log.
func (s *stream) dropUnseatedToken(l *house.Look) {
	if l.Seat < 0 {
		s.place.Token = ""
	}
}

// send writes an event. Its timers are relative, so it includes its own time for clients that read it late.
func (s *stream) send(l *house.Look) error {
	data, err := json.Marshal(struct {
		*house.Look
		Elapsed int64 `json:"elapsed"`
	}{l, time.Since(s.opened).Milliseconds()})
	if err != nil {
		return err
	}
	return s.write(fmt.Sprintf("id: %d.%d\ndata: %s\n\n", l.Match, l.Observed, data))
}

func (s *stream) write(text string) error {
	control := http.NewResponseController(s.w)
	_ = control.SetWriteDeadline(time.Now().Add(heartbeatInterval))
	if _, err := io.WriteString(s.w, text); err != nil {
		return err
	}
	return control.Flush()
}
