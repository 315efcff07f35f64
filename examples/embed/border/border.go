package border

import (
	"context"
	"io"
	"slices"
	"sync"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

const (
	// MaxRequest is the maximum size of a request in bytes. The record of any match fits.
	MaxRequest = 1 << 24
	// MaxMatches is the number of matches that can be open at the same time.
	MaxMatches = 1 << 14
	// MaxName is the maximum length of a player name in characters. It bounds the size of the narration.
	MaxName = 100

	version = 1
)

// Border serves the JSON API. Create one with [New]. It is safe for concurrent use. Access to each match is
// serialized, but computing a hint does not block the match.
type Border struct {
	// Entropy supplies 32 random bytes per match, usually from crypto/rand.Reader. If nil, open and resume need a seed.
	Entropy io.Reader
	// Pause, if set, is called frequently while bots search. A single-threaded host can yield in it, for example to
	// receive a stop request.
	Pause func()

	games []Game

	mutex   sync.Mutex
	lastID  int // the number of the newest match
	matches map[int]*table
	running map[any]map[*context.CancelFunc]bool // running requests, by match ID and by task
}

// New returns a Border that serves the given games. Omitting a game makes the program smaller.
func New(games ...Game) *Border {
	return &Border{games: slices.Clone(games), matches: map[int]*table{}, running: map[any]map[*context.CancelFunc]bool{}}
}

// request contains the parser and the context of one call.
type request struct {
	*wire.Object
	text   []byte // the whole request
	border *Border
	ctx    context.Context
	lang   narrate.Language
}

// requestType is a request type with its handler, which operates on either the Border or one match.
type requestType struct {
	name   string
	border func(*Border, *request) ([]byte, error)
	match  func(*table, *request) ([]byte, error)
	slow   bool // the request can take long, so it is cancelable
}

var requestTypes = [...]requestType{
	{name: "about", border: (*Border).about},
	{name: "rules", border: (*Border).rules},
	{name: "open", border: (*Border).open},
	{name: "resume", border: (*Border).resume},
	{name: "replay", border: (*Border).replay},
	{name: "check", border: (*Border).check},
	{name: "stop", border: (*Border).stop},
	{name: "close", border: (*Border).close},
	{name: "create", border: (*Border).create},
	{name: "load", border: (*Border).load},
	{name: "save", border: (*Border).save},
	{name: "deal", border: (*Border).deal},
	{name: "apply", border: (*Border).apply},
	{name: "status", border: (*Border).status},
	{name: "actions", border: (*Border).actions},
	{name: "look", border: (*Border).look},
	{name: "advance", border: (*Border).advance},
	{name: "sample", border: (*Border).sample},
	{name: "choose", border: (*Border).choose},
	{name: "view", match: (*table).view},
	{name: "observations", match: (*table).observations},
	{name: "act", match: (*table).act},
	{name: "terminate", match: (*table).terminate},
	{name: "undo", match: (*table).undo},
	{name: "update", match: (*table).update},
	{name: "run", match: (*table).run, slow: true},
	{name: "hint", match: (*table).hint, slow: true},
	{name: "record", match: (*table).record},
}

// optionalFields lists the fields that only some request types have. The other types accept them if they are null.
var optionalFields = []string{
	"language", "game", "seats", "rules", "names", "seed", "record", "match", "seat", "at", "from", "made", "action", "most",
	"task", "against", "view", "binary", "state", "distinct", "observations", "level", "terminated", "actions", "tags",
	textField, "termination", "cursor", "undos", "to",
}

// Call handles one request. It returns a JSON response for any input, never panics, and does not retain text.
// Canceling ctx ends a run or hint early.
func (b *Border) Call(ctx context.Context, text []byte) (response []byte) {
	defer func() {
		if recover() != nil { // the panic value is not reported, because it could name hidden cards
			response = failedResponse(ErrBroken, ErrBroken)
		}
	}()
	r := &request{text: text, border: b, ctx: ctx}
	response, err := b.dispatch(r)
	if err != nil {
		response = b.errorResponse(wire.Locate(err, text), r.lang)
	}
	if response == nil { // an unknown error's message is not reported, because it could name hidden cards
		return failedResponse(ErrBroken, ErrBroken)
	}
	return response
}

func (b *Border) dispatch(r *request) ([]byte, error) {
	if len(r.text) > MaxRequest {
		return nil, ErrTooLarge
	}
	r.Object = wire.Document(r.text)
	r.Version(version)
	name := r.String("type")
	i := slices.IndexFunc(requestTypes[:], func(k requestType) bool { return k.name == name })
	if i < 0 {
		r.Fail("type", cards.CodeUnknown, "unknown request type "+quote(name))
	}
	if r.Has("language") {
		r.lang = wire.Name(r.Object, "language", narrate.English, narrate.Thai)
	}
	r.Without(optionalFields...)
	if err := r.Err(); err != nil {
		return nil, err
	}
	if requestTypes[i].border != nil {
		return requestTypes[i].border(b, r)
	}
	return b.dispatchToMatch(r, requestTypes[i])
}

// register registers a request for cancellation under key. Call unregister when the request is done.
func (b *Border) register(r *request, key any) (unregister func()) {
	ctx, cancel := context.WithCancel(r.ctx)
	r.ctx = ctx
	b.mutex.Lock()
	defer b.mutex.Unlock()
	if b.running[key] == nil {
		b.running[key] = map[*context.CancelFunc]bool{}
	}
	b.running[key][&cancel] = true
	return func() {
		cancel()
		b.mutex.Lock()
		defer b.mutex.Unlock()
		delete(b.running[key], &cancel)
		if len(b.running[key]) == 0 {
			delete(b.running, key)
		}
	}
}

// cancelRequests cancels the requests registered under key and returns their number.
func (b *Border) cancelRequests(key any) int {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	for cancel := range b.running[key] {
		(*cancel)()
	}
	return len(b.running[key])
}

// dispatchToMatch dispatches a request to its match. Closing the match or stopping the task cancels a slow request.
func (b *Border) dispatchToMatch(r *request, k requestType) ([]byte, error) {
	if k.slow {
		defer b.register(r, r.Int("match", 0, 1<<30))() // register before looking up the match, so that a concurrent close is not missed
		if r.Has("task") {
			defer b.register(r, r.String("task"))()
		}
	}
	_, t, err := b.match(r)
	if err != nil {
		return nil, err
	}
	if k.slow && b.Pause != nil {
		r.ctx = pausingContext{r.ctx, b.Pause}
	}
	return k.match(t, r)
}

// match finds the match that a request names.
func (b *Border) match(r *request) (int, *table, error) {
	id := r.Int("match", 0, 1<<30)
	if err := r.Err(); err != nil {
		return 0, nil, err
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	m := b.matches[id]
	if m == nil {
		return 0, nil, ErrNoMatch
	}
	return id, m, nil
}

// pausingContext is a context that calls pause on every call of Err.
type pausingContext struct {
	context.Context
	pause func()
}

func (p pausingContext) Err() error {
	p.pause()
	return p.Context.Err()
}

// encodeResponse encodes a response of the given type.
//
//go:noinline
func encodeResponse(kind string, writeFields func(w *wire.Writer)) []byte {
	return wire.Marshal(kind, func(kind string, w *wire.Writer) {
		w.Open()
		w.Version(version)
		w.Name("type").String(kind)
		if writeFields != nil {
			writeFields(w)
		}
		w.Close()
	})
}

// write embeds a document in a response.
func write(w *wire.Writer, d match.Document) {
	text, err := d.MarshalJSON()
	if err != nil {
		panic(err) // documents of a match always encode
	}
	w.Raw(text)
}

func (b *Border) about(r *request) ([]byte, error) {
	return encodeResponse("about", func(w *wire.Writer) {
		w.Name("games").List(len(b.games), func(i int) {
			w.Open()
			w.Name("name").String(b.games[i].Name())
			w.Name("revision").String(b.games[i].Revision())
			w.Close()
		})
		w.Name("levels").List(len(ai.Levels()), func(i int) { w.String(ai.Levels()[i].String()) })
		w.Name("languages").List(len(narrate.Languages()), func(i int) { w.String(narrate.Languages()[i].String()) })
		w.Name("max_request").Int(MaxRequest)
		w.Name("max_matches").Int(MaxMatches)
	}), r.Close()
}

// add opens a match.
func (b *Border) add(t *table, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	if len(b.matches) == MaxMatches {
		return nil, ErrTooMany
	}
	b.lastID++
	b.matches[b.lastID] = t
	return encodeResponse("opened", func(w *wire.Writer) { w.Name("match").Int(b.lastID) }), nil
}

func (b *Border) open(r *request) ([]byte, error) { return b.add(b.parseSeating(r, b.startMatch(r))) }

func (b *Border) resume(r *request) ([]byte, error) {
	return b.add(b.parseSeating(r, b.resumeRecord(r)))
}

func (b *Border) replay(r *request) ([]byte, error) {
	t := &table{match: b.resumeRecord(r)}
	return b.add(t, r.Close())
}

func (b *Border) check(r *request) ([]byte, error) {
	v := r.Value("view")
	name := match.NameOf(v.Raw())
	if name == "" && len(b.games) > 0 { // any game can report the parse error
		name = b.games[0].Name()
	}
	g := b.game(r, v, name)
	if err := r.Err(); err != nil {
		return nil, err
	}
	look, action := parseField(r, "view", g.Look), parseField(r, "action", g.Action)
	if err := r.Close(); err != nil {
		return nil, err
	}
	return encodeResponse("legal", nil), asIllegal(look.Check(action))
}

func (b *Border) stop(r *request) ([]byte, error) {
	task := r.String("task")
	if err := r.Close(); err != nil {
		return nil, err
	}
	requests := b.cancelRequests(task)
	return encodeResponse("stopped", func(w *wire.Writer) { w.Name("requests").Int(requests) }), nil
}

func (b *Border) close(r *request) ([]byte, error) {
	id, _, err := b.match(r)
	if err == nil {
		err = r.Close()
	}
	if err != nil {
		return nil, err
	}
	b.mutex.Lock()
	delete(b.matches, id)
	b.mutex.Unlock()
	b.cancelRequests(id)
	return encodeResponse("closed", nil), nil
}
