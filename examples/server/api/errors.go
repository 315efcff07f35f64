package api

import (
	"encoding/json"
	"errors"
	"net/http"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/internal/idempotency"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// errorResponse is the body for errors that do not come from the engine.
type errorResponse struct {
	V       int    `json:"v"`
	Type    string `json:"type"`
	Code    string `json:"code"`
	Message string `json:"message"`
}

// errorCodes maps errors to HTTP statuses and codes. The first match applies.
var errorCodes = []struct {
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
	{table.ErrRefused, http.StatusBadRequest, "bad_request"}, // from a game whose errors have no JSON form
	{errRequest, http.StatusBadRequest, "bad_request"},
	{house.ErrLong, http.StatusBadRequest, "bad_request"},
	{idempotency.ErrReused, http.StatusUnprocessableEntity, "key_reused"},
	{errPath, http.StatusNotFound, "no_such_path"},
	{errMethod, http.StatusMethodNotAllowed, "no_such_method"},
	{errOrigin, http.StatusForbidden, "another_site"},
	{errRateLimit, http.StatusTooManyRequests, "too_many"},
	{house.ErrBots, http.StatusTooManyRequests, "too_many"},
	{journal.ErrFull, http.StatusServiceUnavailable, "log_full"}, // such an error also matches ErrAway
	{journal.ErrAway, http.StatusServiceUnavailable, "log_away"},
	{journal.ErrDamaged, http.StatusServiceUnavailable, "log_damaged"},
	{journal.ErrBehind, http.StatusServiceUnavailable, "loading"},
	{house.ErrLoading, http.StatusServiceUnavailable, "loading"},
	{journal.ErrMoved, http.StatusServiceUnavailable, "busy"},
}

// writeError sends an error response and returns its status. Engine errors are sent unchanged, because they mention only
// what the client sent.
func writeError(w http.ResponseWriter, err error) int {
	var parseErr *cards.ParseError
	var illegal interface {
		error
		json.Marshaler
	}
	code := "game"
	defer func() { errorResponses.WithLabelValues(code).Inc() }()
	switch {
	case errors.As(err, &parseErr):
		writeJSON(w, http.StatusBadRequest, parseErr)
		return http.StatusBadRequest
	case errors.As(err, &illegal): // a game's own error, or a game.Refusal
		writeJSON(w, http.StatusConflict, illegal)
		return http.StatusConflict
	}
	status, response := failure(w.Header(), err)
	code = response.Code
	writeJSON(w, status, response)
	return status
}

// failure returns the response for an error of the server, and sets its headers.
func failure(header http.Header, err error) (status int, response errorResponse) {
	for _, f := range errorCodes {
		if errors.Is(err, f.err) {
			message := f.err.Error()
			if f.code == "bad_request" { // include the details
				message = err.Error()
			}
			if f.status == http.StatusTooManyRequests || f.status == http.StatusServiceUnavailable {
				header.Set("Retry-After", "1")
			}
			return f.status, errorResponse{1, "failed", f.code, message}
		}
	}
	return http.StatusInternalServerError, errorResponse{1, "failed", "broken", "internal server error"}
}

var (
	errRequest   = errors.New("invalid request")
	errPath      = errors.New("no such path; see /api/openapi.json")
	errMethod    = errors.New("method not allowed; see the Allow header")
	errOrigin    = errors.New("cross-origin request refused")
	errRateLimit = errors.New("rate limit exceeded; retry later")
)

// jsonErrors replaces the plain-text 404 and 405 responses of mux with JSON, keeping the Allow header.
func jsonErrors(mux *http.ServeMux) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, pattern := mux.Handler(r); pattern != "" {
			mux.ServeHTTP(w, r)
			return
		}
		recorder := statusRecorder{ResponseWriter: w}
		mux.ServeHTTP(&recorder, r)
		if recorder.status == http.StatusMethodNotAllowed {
			writeError(w, errMethod)
			return
		}
		writeError(w, errPath)
	})
}

// statusRecorder passes headers through, records the status and discards the body.
type statusRecorder struct {
	http.ResponseWriter
	status int
}

func (s *statusRecorder) WriteHeader(status int)         { s.status = status }
func (s *statusRecorder) Write(text []byte) (int, error) { return len(text), nil }
