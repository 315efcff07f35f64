// Package api is the server's HTTP layer: JSON requests, Server-Sent Events and rate limits, as specified in
// openapi.json. During a match, a seat receives game data only from the engine's View and Observations for that seat.
package api

import (
	"context"
	_ "embed"
	"encoding/json"
	"log/slog"
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/table"
)

// Description is the OpenAPI specification of the API.
//
//go:embed openapi.json
var Description []byte

const (
	maxBodyBytes   = 16 << 10
	maxTurnSeconds = 60 * 60 // must be shorter than the two hours after which an idle table expires
	maxPauseMillis = 10_000
)

// An endpoint returns the value to send as the JSON response.
type endpoint func(*http.Request) (any, error)

type api struct {
	house    *house.House
	log      *slog.Logger
	limits   *limits
	shutdown <-chan struct{}
}

// New returns the handler of the API. Streams end when ctx does.
func New(ctx context.Context, h *house.House, log *slog.Logger) http.Handler {
	a := &api{h, log, newLimits(), ctx.Done()}
	mux := http.NewServeMux()
	for pattern, handle := range map[string]endpoint{
		"GET /api/tables":                     a.lobby,
		"POST /api/tables":                    idempotent(a.open),
		"GET /api/tables/{table}":             a.get,
		"POST /api/tables/{table}/seats":      idempotent(a.join),
		"PUT /api/tables/{table}/seats":       a.reclaim,
		"DELETE /api/tables/{table}/seats":    a.leave,
		"POST /api/tables/{table}/matches":    idempotent(a.start),
		"POST /api/tables/{table}/actions":    a.act,
		"GET /api/tables/{table}/matches/{n}": a.record,
	} {
		mux.Handle(pattern, a.serveJSON(handle))
	}
	mux.HandleFunc("GET /api/tables/{table}/events", a.events)
	mux.HandleFunc("GET /api/openapi.json", func(w http.ResponseWriter, _ *http.Request) {
		writeJSON(w, http.StatusOK, json.RawMessage(Description))
	})
	mux.HandleFunc("GET /healthz", a.health)
	mux.Handle("GET /metrics", promhttp.Handler())
	// Other origins can neither read responses nor send requests on behalf of a visitor.
	sameOrigin := http.NewCrossOriginProtection()
	sameOrigin.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { writeError(w, errOrigin) }))
	return a.limits.limit(sameOrigin.Handler(singleToken(jsonErrors(mux))))
}

// serveJSON adapts an endpoint to an HTTP handler.
func (a *api) serveJSON(handle endpoint) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := time.Now()
		defer func() { requestSeconds.WithLabelValues(r.Pattern).Observe(time.Since(start).Seconds()) }()
		r.Body = http.MaxBytesReader(w, r.Body, maxBodyBytes)
		response, err := handle(r)
		if err != nil {
			if status := writeError(w, err); status == http.StatusInternalServerError {
				a.log.Warn("request failed", "method", r.Method, "route", r.Pattern, "error", err)
			}
			return
		}
		writeJSON(w, http.StatusOK, response)
	})
}

func writeJSON(w http.ResponseWriter, status int, response any) {
	text, err := json.Marshal(response)
	if err != nil {
		status, text = http.StatusInternalServerError, []byte(`{"v":1,"type":"failed","code":"broken","message":"internal server error"}`)
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	_, _ = w.Write(append(text, '\n'))
}

func (a *api) lobby(*http.Request) (any, error) {
	return map[string]any{"v": 1, "type": "lobby", "tables": a.house.Lobby()}, nil
}

func (a *api) open(r *http.Request) (any, error) {
	b, err := readBody(r)
	if err != nil {
		return nil, err
	}
	o := table.Options{
		Game: b.string("game"), Rules: b.value("rules"), Level: b.string("level"), Public: b.bool("public"), Publish: b.bool("publish"),
		Limit: b.integer("limit", b.value("limit"), 0, maxTurnSeconds), Pause: b.integer("pause", b.value("pause"), 0, maxPauseMillis),
	}
	if o.Level == "" {
		o.Level = ai.Normal.String()
	}
	if _, err := ai.ParseLevel(o.Level); err != nil {
		b.reject("level", "expected random, easy, normal, hard or expert")
	}
	name := b.string("name")
	if name != "" {
		name = b.name(name)
	}
	if err := b.err(); err != nil {
		return nil, err
	}
	opened, err := a.house.Open(r.Context(), o, name)
	return opened, inField("rules", err)
}

func (a *api) get(r *http.Request) (any, error) {
	p, _ := readCursor(r, r.URL.Query().Get("from"))
	l, _, err := a.house.Look(r.Context(), r.PathValue("table"), p)
	return l, err
}

func (a *api) join(r *http.Request) (any, error) {
	b, err := readBody(r)
	if err != nil {
		return nil, err
	}
	name, seat := b.name(b.string("name")), -1
	if value := b.value("seat"); value != nil {
		seat = b.integer("seat", value, -maxInteger, maxInteger)
	}
	if err := b.err(); err != nil {
		return nil, err
	}
	return a.house.Sit(r.Context(), r.PathValue("table"), name, seat)
}

// done is the response to a successful request that returns no data.
var done = map[string]any{"v": 1, "type": "done"}

func (a *api) leave(r *http.Request) (any, error) {
	return done, a.house.Leave(r.Context(), r.PathValue("table"), token(r))
}

func (a *api) reclaim(r *http.Request) (any, error) {
	return done, a.house.Return(r.Context(), r.PathValue("table"), token(r))
}

func (a *api) start(r *http.Request) (any, error) {
	return done, a.house.Start(r.Context(), r.PathValue("table"), token(r))
}

func (a *api) act(r *http.Request) (any, error) {
	b, err := readBody(r)
	if err != nil {
		return nil, err
	}
	match, made := b.integer("match", b.required("match"), -maxInteger, maxInteger), b.integer("made", b.required("made"), -maxInteger, maxInteger)
	action := b.required("action")
	if err := b.err(); err != nil {
		return nil, err
	}
	acted, err := a.house.Act(r.Context(), r.PathValue("table"), token(r), match, made, action)
	return map[string]any{"v": 1, "type": "acted", "observed": acted.Observed, "repeated": acted.Repeated}, inField("action", err)
}

func (a *api) record(r *http.Request) (any, error) {
	n, err := strconv.Atoi(r.PathValue("n"))
	if err != nil {
		return nil, house.ErrNoRecord
	}
	return a.house.Export(r.Context(), r.PathValue("table"), n)
}
