package api_test

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/api"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/journal"
)

// faultyLog is a real log that counts calls and can fail appends.
type faultyLog struct {
	*journal.Journal
	failures atomic.Int32 // appends still to fail
	confirms atomic.Int32
}

func (l *faultyLog) Append(ctx context.Context, table string, last uint64, entry []byte) (uint64, error) {
	if l.failures.Add(-1) >= 0 {
		return 0, journal.ErrAway
	}
	return l.Journal.Append(ctx, table, last, entry)
}

func (l *faultyLog) Confirm(ctx context.Context, table string, last uint64) error {
	l.confirms.Add(1)
	return l.Journal.Confirm(ctx, table, last)
}

// open opens a table with Ann on seat 0.
func (s *testServer) open() (table, token string) {
	_, ann := s.call("POST", "/api/tables", "", object{"game": "core7", "level": "random", "name": "Ann"})
	return ann["table"].(string), ann["token"].(string)
}

// listen opens an event stream with the given Last-Event-ID fields.
func (s *testServer) listen(table, token string, cursors ...string) (next func() (id string, l object), stop func()) {
	r, err := http.NewRequest("GET", s.url+"/api/tables/"+table+"/events", nil)
	require.NoError(s, err)
	r.Header = http.Header{"Authorization": {"Bearer " + token}, "Last-Event-Id": cursors}
	response, err := (&http.Client{Timeout: time.Minute}).Do(r)
	require.NoError(s, err)
	return s.events(response.Body), func() { response.Body.Close() }
}

// events returns a function that reads the next event.
func (s *testServer) events(body io.Reader) func() (id string, l object) {
	lines := bufio.NewReader(body)
	return func() (id string, l object) {
		for {
			line, err := lines.ReadString('\n')
			require.NoError(s, err)
			if text, ok := strings.CutPrefix(line, "id: "); ok {
				id = strings.TrimSpace(text)
			}
			if text, ok := strings.CutPrefix(line, "data: "); ok {
				require.NoError(s, json.Unmarshal([]byte(text), &l))
				return id, l
			}
		}
	}
}

// botMatch starts a match and lets bots finish it.
func (s *testServer) botMatch(table, token string) {
	require.NoError(s, s.house.Start(s.Context(), table, token))
	require.NoError(s, s.house.Leave(s.Context(), table, token))
	require.EventuallyWithT(s, func(c *assert.CollectT) {
		l, _, err := s.house.Look(s.Context(), table, house.Place{})
		require.NoError(c, err)
		require.EqualValues(c, "over", l.State)
	}, time.Minute, 5*time.Millisecond)
}

// endings returns the numbers of the matches that a stream ends before it reaches the current one.
func endings(next func() (string, object), current float64) (matches []float64) {
	for _, l := next(); l["match"] != current; _, l = next() {
		if l["state"] == "over" {
			matches = append(matches, l["match"].(float64))
		}
	}
	return matches
}

func annIsPresent(l object) bool { return l["seats"].([]any)[0].(object)["here"].(bool) }

func TestEvents_ResumeAfterRematch(t *testing.T) {
	s := newTestServer(t)
	table, token := s.open()
	for range 10 {
		s.botMatch(table, token)
	}
	_, want := s.call("GET", "/api/tables/"+table+"?from=10.2", token, nil)
	s.call("POST", "/api/tables/"+table+"/matches", token, nil)

	next, stop := s.listen(table, token, "10.2")
	defer stop()
	id, got := next()
	require.Equal(t, fmt.Sprint("10.", want["observed"]), id)
	for _, field := range []string{"state", "seat", "view", "from", "observations", "sentences"} {
		require.Equal(t, want[field], got[field], field)
	}
	_, got = next()
	require.Subset(t, got, object{"match": 11.0, "from": 0.0})

	for cursor, want := range map[string][]float64{
		"9.1": {9, 10}, "0.0": {1, 3, 4, 5, 6, 7, 8, 9, 10}, id: nil, "12.0": nil,
		"": nil, "9": nil, "9.x": nil, "9.-1": nil, "-1.0": nil, "9.1.1": nil, "9.99999999999999999999": nil, "9.1\n10.1": nil,
	} {
		next, stop := s.listen(table, token, strings.Split(cursor, "\n")...)
		require.Equal(t, want, endings(next, 11), cursor)
		stop()
	}
}

// unbuffered is a ResponseWriter that blocks until the client reads.
type unbuffered struct {
	*httptest.ResponseRecorder
	pipe io.Writer
}

func (u unbuffered) Write(data []byte) (int, error)       { return u.pipe.Write(data) }
func (u unbuffered) WriteString(text string) (int, error) { return u.Write([]byte(text)) }

// A client that is too slow to see matches end still gets each ending once.
func TestEvents_SlowReader(t *testing.T) {
	s := newTestServer(t)
	table, token := s.open()
	body, pipe := io.Pipe()
	defer body.Close()
	go func() {
		defer pipe.Close()
		r := httptest.NewRequestWithContext(t.Context(), "GET", "/api/tables/"+table+"/events", nil)
		api.New(t.Context(), s.house, slog.New(slog.DiscardHandler)).ServeHTTP(unbuffered{httptest.NewRecorder(), pipe}, r)
	}()
	next := s.events(body)
	next()
	s.botMatch(table, token)
	s.botMatch(table, token)
	s.call("POST", "/api/tables/"+table+"/matches", token, nil)
	require.Equal(t, []float64{1, 2}, endings(next, 3))
}

// A stream checks an unknown token against the log once, not for every event.
func TestEvents_UnknownToken(t *testing.T) {
	s := newTestServer(t)
	table, _ := s.open()
	before := s.log.confirms.Load()
	next, stop := s.listen(table, house.NewToken())
	defer stop()
	next()
	s.call("POST", "/api/tables/"+table+"/seats", "", object{"name": "Ben"})
	next()
	require.Equal(t, before+1, s.log.confirms.Load())
}

// HEAD leaves the seat alone. GET reclaims it, even if the log is unavailable at first.
func TestEvents_ReclaimSeat(t *testing.T) {
	s := newTestServer(t)
	table, token := s.open()
	s.botMatch(table, token)

	w := s.serve("HEAD", "/api/tables/"+table+"/events", "Bearer "+token)
	require.Equal(t, 200, w.Code)
	require.Equal(t, "text/event-stream", w.Header().Get("Content-Type"))
	require.Empty(t, w.Body.String())
	_, l := s.call("GET", "/api/tables/"+table, token, nil)
	require.False(t, annIsPresent(l))

	s.log.failures.Store(2)
	next, stop := s.listen(table, token)
	defer stop()
	for !annIsPresent(l) {
		_, l = next()
	}
	require.Negative(t, s.log.failures.Load())
}

// A stream that was open when its player freed the seat shows no cards, even once the table is frozen.
func TestEvents_FreeSeat(t *testing.T) {
	s := newTestServer(t)
	table, ann := s.open()
	path := "/api/tables/" + table
	_, seated := s.call("POST", path+"/seats", "", object{"name": "Eve"})
	eve := seated["token"].(string)
	next, stop := s.listen(table, eve)
	defer stop()
	_, l := next()
	requireHidden := func() {
		_, public := s.call("GET", path, "", nil)
		require.Subset(t, l, object{"seat": 1.0, "made": -1.0, "view": public["view"]})
	}
	s.call("DELETE", path+"/seats", eve, nil)
	s.call("POST", path+"/matches", ann, nil)
	for l["observed"] == 0.0 { // until the bot has chosen its hand
		_, l = next()
	}
	requireHidden()

	newest, err := s.log.Newest(t.Context(), table)
	require.NoError(t, err)
	_, err = s.log.Append(t.Context(), table, newest.Seq, []byte(`{"type":"unknown"}`))
	require.NoError(t, err)
	for l["frozen"] == nil {
		_, l = next()
	}
	requireHidden()
}
