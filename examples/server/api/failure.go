package api

import (
	"encoding/json"
	"errors"
	"net/http"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// failure is the answer to what cannot be done, unless the engine has one.
type failure struct {
	V       int    `json:"v"`
	Type    string `json:"type"`
	Code    string `json:"code"`
	Message string `json:"message"`
}

// failures has the code and the status of each error.
var failures = []struct {
	err    error
	status int
	code   string
}{
	{house.ErrNoTable, http.StatusNotFound, "no_such_table"},
	{house.ErrNoRecord, http.StatusNotFound, "no_such_record"},
	{house.ErrToken, http.StatusForbidden, "no_seat"},
	{house.ErrFrozen, http.StatusConflict, "frozen"},
	{house.ErrFull, http.StatusServiceUnavailable, "full"},
	{table.ErrNoSeat, http.StatusNotFound, "no_such_seat"},
	{table.ErrTaken, http.StatusConflict, "taken"},
	{table.ErrStarted, http.StatusConflict, "started"},
	{table.ErrWaiting, http.StatusConflict, "waiting"},
	{table.ErrGame, http.StatusBadRequest, "no_such_game"},
	{table.ErrRefused, http.StatusBadRequest, "bad_request"}, // by a game whose reasons are no documents
	{errRequest, http.StatusBadRequest, "bad_request"},
	{house.ErrLong, http.StatusBadRequest, "bad_request"},
	{errPath, http.StatusNotFound, "no_such_path"},
	{errMethod, http.StatusMethodNotAllowed, "no_such_method"},
	{errOrigin, http.StatusForbidden, "another_site"},
	{errBusy, http.StatusTooManyRequests, "too_many"},
	{house.ErrBots, http.StatusTooManyRequests, "too_many"},
	{journal.ErrFull, http.StatusServiceUnavailable, "log_full"}, // before ErrAway, which comes with it
	{journal.ErrAway, http.StatusServiceUnavailable, "log_away"},
	{journal.ErrBehind, http.StatusServiceUnavailable, "loading"},
	{house.ErrLoading, http.StatusServiceUnavailable, "loading"},
	{journal.ErrMoved, http.StatusServiceUnavailable, "busy"},
}

// fail answers an error. That of the engine goes out as it is: it names only what the sender sent.
func fail(w http.ResponseWriter, err error) int {
	var fault *cards.ParseError
	var refusal game.Refusal
	var illegal interface {
		error
		json.Marshaler
	}
	code := "game"
	defer func() { refusals.WithLabelValues(code).Inc() }()
	switch {
	case errors.As(err, &fault):
		write(w, http.StatusBadRequest, fault)
		return http.StatusBadRequest
	case errors.As(err, &refusal):
		write(w, http.StatusConflict, refusal)
		return http.StatusConflict
	case errors.As(err, &illegal):
		write(w, http.StatusConflict, illegal)
		return http.StatusConflict
	}
	for _, f := range failures {
		if errors.Is(err, f.err) {
			message := f.err.Error()
			if f.code == "bad_request" { // what is wrong with it
				message = err.Error()
			}
			code = f.code
			write(w, f.status, failure{1, "failed", code, message})
			return f.status
		}
	}
	code = "broken"
	write(w, http.StatusInternalServerError, failure{1, "failed", code, "internal server error"})
	return http.StatusInternalServerError
}

var (
	errRequest = errors.New("invalid request")
	errPath    = errors.New("no such path; see /api/openapi.json")
	errMethod  = errors.New("method not allowed; see the Allow header")
	errOrigin  = errors.New("cross-origin request refused")
	errBusy    = errors.New("rate limit exceeded; retry later")
)

// known answers requests that a mux knows, and fails all others as everything here fails.
func known(mux *http.ServeMux) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, pattern := mux.Handler(r); pattern != "" {
			mux.ServeHTTP(w, r)
			return
		}
		said := silent{ResponseWriter: w}
		if mux.ServeHTTP(&said, r); said.status == http.StatusMethodNotAllowed {
			fail(w, errMethod)
			return
		}
		fail(w, errPath)
	})
}

// silent lets a handler set the header, and nothing else.
type silent struct {
	http.ResponseWriter
	status int
}

func (s *silent) WriteHeader(status int)         { s.status = status }
func (s *silent) Write(text []byte) (int, error) { return len(text), nil }
