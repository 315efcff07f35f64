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
	// MaxRequest is the length in bytes of the longest request. The record of any match fits.
	MaxRequest = 1 << 24
	// MaxMatches is the number of matches that can be open at the same time.
	MaxMatches = 1 << 14
	// MaxName is the length in characters of the longest name of a player. Every sentence repeats names.
	MaxName = 100

	version = 1
)

// Border answers requests. New returns one. Any number of goroutines may use it; requests to one match wait for each
// other, but for hints.
type Border struct {
	// Entropy is where matches get 32 random bytes each, usually crypto/rand.Reader. Without it, each needs a seed.
	Entropy io.Reader
	// Pause, if set, is called often while bots think. A host with a single thread can do other things there, such as
	// receive a stop.
	Pause func()

	games []Game

	mutex   sync.Mutex
	last    int // the number of the newest match
	matches map[int]*table
	work    map[any]map[*context.CancelFunc]bool // what runs, by the number of its match and by its task
}

// New returns a Border for some games. Programs that need one game only are smaller with one.
func New(games ...Game) *Border {
	return &Border{games: games, matches: map[int]*table{}, work: map[any]map[*context.CancelFunc]bool{}}
}

// request is a request that is being read.
type request struct {
	*wire.Object
	ctx  context.Context
	lang narrate.Language
}

// kind is what a request of some type does: something with the border, or with the match that it names.
type kind struct {
	name   string
	border func(*Border, *request) ([]byte, error)
	match  func(*table, *request) ([]byte, error)
	long   bool // it can take long
}

var kinds = [...]kind{
	{name: "about", border: (*Border).about},
	{name: "rules", border: (*Border).rules},
	{name: "open", border: (*Border).open},
	{name: "resume", border: (*Border).resume},
	{name: "replay", border: (*Border).replay},
	{name: "check", border: (*Border).check},
	{name: "stop", border: (*Border).stop},
	{name: "close", border: (*Border).close},
	{name: "view", match: (*table).view},
	{name: "observations", match: (*table).observations},
	{name: "act", match: (*table).act},
	{name: "run", match: (*table).run, long: true},
	{name: "hint", match: (*table).hint, long: true},
	{name: "record", match: (*table).record},
}

// members are those that only some requests have. In others, null stands for them.
var members = []string{
	"language", "game", "seats", "rules", "names", "seed", "record", "match", "seat", "at", "from", "made", "action", "most",
	"task", "against", "view",
}

// Call answers a request. Whatever it is given, it returns a document and does not panic. The request is not kept. When
// ctx ends, work on run and hint ends early.
func (b *Border) Call(ctx context.Context, text []byte) (answer []byte) {
	defer func() {
		if recover() != nil { // the value could name cards
			answer = fail(ErrBroken)
		}
	}()
	r := &request{ctx: ctx}
	answer, err := b.answer(r, text)
	if err != nil {
		return b.refusal(wire.Locate(err, text), r.lang)
	}
	return answer
}

func (b *Border) answer(r *request, text []byte) ([]byte, error) {
	if len(text) > MaxRequest {
		return nil, ErrTooLarge
	}
	r.Object = wire.Document(text)
	r.Version(version)
	name := r.String("type")
	i := slices.IndexFunc(kinds[:], func(k kind) bool { return k.name == name })
	if i < 0 {
		r.Fail("type", cards.CodeUnknown, "there is no such request")
	}
	if r.Has("language") {
		r.lang = wire.Name(r.Object, "language", narrate.English, narrate.Thai)
	}
	r.Without(members...)
	if err := r.Err(); err != nil {
		return nil, err
	}
	if kinds[i].border != nil {
		return kinds[i].border(b, r)
	}
	return b.pass(r, kinds[i])
}

// begin makes the work on a request end when a key is stopped. The caller calls end when it is done.
func (b *Border) begin(r *request, key any) (end func()) {
	ctx, cancel := context.WithCancel(r.ctx)
	r.ctx = ctx
	b.mutex.Lock()
	defer b.mutex.Unlock()
	if b.work[key] == nil {
		b.work[key] = map[*context.CancelFunc]bool{}
	}
	b.work[key][&cancel] = true
	return func() {
		cancel()
		b.mutex.Lock()
		defer b.mutex.Unlock()
		if delete(b.work[key], &cancel); len(b.work[key]) == 0 {
			delete(b.work, key)
		}
	}
}

// end stops the work on a key, and returns on how many requests.
func (b *Border) end(key any) int {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	for cancel := range b.work[key] {
		(*cancel)()
	}
	return len(b.work[key])
}

// pass passes a request to the match that it names. What takes long ends early when the match is closed or its task is stopped.
func (b *Border) pass(r *request, k kind) ([]byte, error) {
	if k.long {
		defer b.begin(r, r.Int("match", 0, 1<<30))() // before it is looked for, so that a close ends it or comes first
		if r.Has("task") {
			defer b.begin(r, r.String("task"))()
		}
	}
	_, t, err := b.match(r)
	if err != nil {
		return nil, err
	}
	if k.long && b.Pause != nil {
		r.ctx = patient{r.ctx, b.Pause}
	}
	return k.match(t, r)
}

// match finds the match that a request names.
func (b *Border) match(r *request) (int, *table, error) {
	number := r.Int("match", 0, 1<<30)
	if err := r.Err(); err != nil {
		return 0, nil, err
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	m := b.matches[number]
	if m == nil {
		return 0, nil, ErrNoMatch
	}
	return number, m, nil
}

// patient is a context that pauses whenever it is asked whether it has ended.
type patient struct {
	context.Context
	pause func()
}

func (p patient) Err() error {
	p.pause()
	return p.Context.Err()
}

// answer writes an answer. Those of the engine are written by the engine.
//
//go:noinline
func answer(kind string, members func(w *wire.Writer)) []byte {
	return wire.Marshal(kind, func(kind string, w *wire.Writer) {
		w.Open()
		w.Version(version)
		w.Name("type").String(kind)
		if members != nil {
			members(w)
		}
		w.Close()
	})
}

// write writes a document within an answer.
func write(w *wire.Writer, d match.Document) {
	text, err := d.MarshalJSON()
	if err != nil {
		panic(err) // which no document of a match is
	}
	w.Raw(text)
}

func (b *Border) about(r *request) ([]byte, error) {
	return answer("about", func(w *wire.Writer) {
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
	b.last++
	b.matches[b.last] = t
	return answer("opened", func(w *wire.Writer) { w.Name("match").Int(b.last) }), nil
}

func (b *Border) open(r *request) ([]byte, error) { return b.add(b.sit(r, b.start(r))) }

func (b *Border) resume(r *request) ([]byte, error) { return b.add(b.sit(r, b.recorded(r))) }

func (b *Border) replay(r *request) ([]byte, error) {
	t := &table{match: b.recorded(r)}
	return b.add(t, r.Close())
}

func (b *Border) check(r *request) ([]byte, error) {
	v := r.Value("view")
	name := match.NameOf(v.Raw())
	if name == "" && len(b.games) > 0 { // any game can say what that is
		name = b.games[0].Name()
	}
	g := b.game(r, v, name)
	if err := r.Err(); err != nil {
		return nil, err
	}
	look, action := read(r, "view", g.Look), read(r, "action", g.Action)
	if err := r.Close(); err != nil {
		return nil, err
	}
	return answer("legal", nil), look.Check(action)
}

func (b *Border) stop(r *request) ([]byte, error) {
	requests := b.end(r.String("task"))
	return answer("stopped", func(w *wire.Writer) { w.Name("requests").Int(requests) }), r.Close()
}

func (b *Border) close(r *request) ([]byte, error) {
	number, _, err := b.match(r)
	if err == nil {
		err = r.Close()
	}
	if err != nil {
		return nil, err
	}
	b.mutex.Lock()
	delete(b.matches, number)
	b.mutex.Unlock()
	b.end(number)
	return answer("closed", nil), nil
}
