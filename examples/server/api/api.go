// Package api is the server's HTTP layer: JSON requests, Server-Sent Events and rate limits, as specified in
// openapi.json. During a match, a seat receives game data only from the engine's View and Observations for that seat.
//
// Error codes are stable. Message text is for people and may change.
package api

import (
	"context"
	_ "embed"
	"encoding/json"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/table"
)

// Description is the API in the form of OpenAPI.
//
//go:embed openapi.json
var Description []byte

const (
	mostBody  = 16 << 10 // bytes of a request
	mostLimit = 60 * 60  // seconds; a table without any news is forgotten after two hours
	mostPause = 10_000   // milliseconds
)

type api struct {
	house  *house.House
	log    *slog.Logger
	limits *limits
	ended  <-chan struct{}
}

// New returns the handler of the API. Streams end when ctx does.
func New(ctx context.Context, h *house.House, log *slog.Logger) http.Handler {
	a := &api{h, log, newLimits(), ctx.Done()}
	mux := http.NewServeMux()
	for pattern, handle := range map[string]func(*http.Request) (any, error){
		"GET /api/tables":                     a.lobby,
		"POST /api/tables":                    a.open,
		"GET /api/tables/{table}":             a.look,
		"POST /api/tables/{table}/seats":      a.sit,
		"PUT /api/tables/{table}/seats":       a.back,
		"DELETE /api/tables/{table}/seats":    a.leave,
		"POST /api/tables/{table}/matches":    a.start,
		"POST /api/tables/{table}/actions":    a.act,
		"GET /api/tables/{table}/matches/{n}": a.record,
	} {
		mux.Handle(pattern, a.answer(handle))
	}
	mux.HandleFunc("GET /api/tables/{table}/events", a.events)
	mux.HandleFunc("GET /api/openapi.json", func(w http.ResponseWriter, _ *http.Request) { write(w, http.StatusOK, json.RawMessage(Description)) })
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, r *http.Request) {
		if err := h.Healthy(r.Context()); err != nil {
			fail(w, err)
			return
		}
		write(w, http.StatusOK, struct {
			Status string `json:"status"`
			Frozen int    `json:"frozen,omitempty"` // tables
		}{"ok", h.Frozen()})
	})
	mux.Handle("GET /metrics", promhttp.Handler())
	// Other sites can neither read answers nor send anything in the name of a visitor.
	own := http.NewCrossOriginProtection()
	own.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fail(w, errOrigin) }))
	return a.limits.limit(own.Handler(known(mux)))
}

// answer makes a handler of a function that returns what to answer.
func (a *api) answer(handle func(*http.Request) (any, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		begun := time.Now()
		defer func() { took.WithLabelValues(r.Pattern).Observe(time.Since(begun).Seconds()) }()
		r.Body = http.MaxBytesReader(w, r.Body, mostBody)
		answer, err := handle(r)
		if err != nil {
			if status := fail(w, err); status == http.StatusInternalServerError {
				a.log.Warn("request failed", "method", r.Method, "route", r.Pattern, "error", err)
			}
			return
		}
		write(w, http.StatusOK, answer)
	})
}

func write(w http.ResponseWriter, status int, answer any) {
	text, err := json.Marshal(answer)
	if err != nil {
		status, text = http.StatusInternalServerError, []byte(`{"v":1,"type":"failed","code":"broken","message":"internal server error"}`)
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	_, _ = w.Write(append(text, '\n'))
}

// token returns the token of a request. It never stands in an address, which ends up in logs.
func token(r *http.Request) string {
	token, _ := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer") // the blank behind it is lost where there is no token
	return strings.TrimSpace(token)
}

// place reads from where a request looks at a table.
func place(r *http.Request, last string) house.Place {
	p := house.Place{Token: token(r)}
	_ = p.Language.UnmarshalText([]byte(r.URL.Query().Get("language"))) // English without one
	match, from, _ := strings.Cut(last, ".")
	p.Match, _ = strconv.Atoi(match)
	p.From, _ = strconv.Atoi(from)
	return p
}

func (a *api) lobby(*http.Request) (any, error) {
	return map[string]any{"v": 1, "type": "lobby", "tables": a.house.Lobby()}, nil
}

func (a *api) open(r *http.Request) (any, error) {
	b, err := read(r)
	if err != nil {
		return nil, err
	}
	o := table.Options{
		Game: b.text("game"), Rules: b.value("rules"), Level: b.text("level"), Public: b.yes("public"), Publish: b.yes("publish"),
		Limit: b.whole("limit", b.value("limit"), 0, mostLimit), Pause: b.whole("pause", b.value("pause"), 0, mostPause),
	}
	if o.Level == "" {
		o.Level = ai.Normal.String()
	}
	if _, err := ai.ParseLevel(o.Level); err != nil {
		b.fault("level", "expected random, easy, normal, hard or expert")
	}
	name := b.text("name")
	if name != "" {
		name = b.name(name)
	}
	if err := b.end(); err != nil {
		return nil, err
	}
	opened, err := a.house.Open(r.Context(), o, name)
	return opened, named("rules", err)
}

func (a *api) look(r *http.Request) (any, error) {
	l, _, err := a.house.Look(r.Context(), r.PathValue("table"), place(r, r.URL.Query().Get("from")))
	return l, err
}

func (a *api) sit(r *http.Request) (any, error) {
	b, err := read(r)
	if err != nil {
		return nil, err
	}
	name, seat := b.name(b.text("name")), -1
	if value := b.value("seat"); value != nil {
		seat = b.whole("seat", value, -most, most)
	}
	if err := b.end(); err != nil {
		return nil, err
	}
	return a.house.Sit(r.Context(), r.PathValue("table"), name, seat)
}

// done is the answer where there is nothing more to say.
var done = map[string]any{"v": 1, "type": "done"}

func (a *api) leave(r *http.Request) (any, error) {
	return done, a.house.Leave(r.Context(), r.PathValue("table"), token(r))
}

func (a *api) back(r *http.Request) (any, error) {
	return done, a.house.Return(r.Context(), r.PathValue("table"), token(r))
}

func (a *api) start(r *http.Request) (any, error) {
	return done, a.house.Start(r.Context(), r.PathValue("table"), token(r))
}

func (a *api) act(r *http.Request) (any, error) {
	b, err := read(r)
	if err != nil {
		return nil, err
	}
	match, made := b.whole("match", b.needed("match"), -most, most), b.whole("made", b.needed("made"), -most, most)
	action := b.needed("action")
	if err := b.end(); err != nil {
		return nil, err
	}
	acted, err := a.house.Act(r.Context(), r.PathValue("table"), token(r), match, made, action)
	return map[string]any{"v": 1, "type": "acted", "observed": acted.Observed, "repeated": acted.Repeated}, named("action", err)
}

func (a *api) record(r *http.Request) (any, error) {
	n, err := strconv.Atoi(r.PathValue("n"))
	if err != nil {
		return nil, house.ErrNoRecord
	}
	return a.house.Export(r.Context(), r.PathValue("table"), n)
}
