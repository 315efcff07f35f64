package border

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/embed/internal/seed"
	"github.com/cardverse/rules/examples/match"
)

// table is an open match with its seating. Most of its methods are request handlers.
type table struct {
	seed   seed.Key
	levels []ai.Level // by seat, 0 for a person; none in a replay

	mutex sync.Mutex
	match match.Match
	undos []int // for each undo, the number of observations that it kept
}

// person marks a human player in the seats field.
const person = "person"

// seatsTag names the record tag that lists the player of each seat: person or a bot level.
const seatsTag = "Players_Are"

// parseSeating parses the seats and seed fields.
func (b *Border) parseSeating(r *request, m match.Match) (*table, error) {
	if r.Err() != nil {
		return nil, r.Err()
	}
	t := &table{match: m}
	var kinds []string
	for v, kind := range r.Texts("seats") {
		level, err := ai.ParseLevel(kind)
		if err != nil && kind != person {
			r.FailAt(v, cards.CodeUnknown, "expected person, random, easy, normal, hard or expert")
		}
		kinds = append(kinds, kind)
		t.levels = append(t.levels, level)
	}
	if len(kinds) != m.Players() {
		r.Fail("seats", cards.CodeRange, "expected one player per seat")
	}
	seed, err := b.seed(r)
	if parseErr := r.Close(); parseErr != nil {
		return nil, parseErr
	}
	t.seed = seed
	tags := m.Tags()
	tags.Extra = slices.DeleteFunc(tags.Extra, func(tag cards.Tag) bool { return tag.Name == seatsTag })
	tags.Extra = append(tags.Extra, cards.Tag{Name: seatsTag, Value: strings.Join(kinds, " ")})
	if tags.Validate(m.Players()) != nil { // with these tags, writing the record would fail
		r.Fail("record", cards.CodeRange, "the tags leave no room for "+seatsTag+" (limit 1 MiB)")
		return nil, r.Err()
	}
	m.SetTags(tags)
	return t, err
}

// look parses the seat field and returns that seat's current Look.
func (t *table) look(r *request) (match.Look, error) {
	seat := cards.Seat(r.viewpoint(t.match))
	switch {
	case r.Err() != nil:
		return nil, r.Err()
	case int(seat) >= t.match.Players():
		return nil, ErrNoSeat
	case seat >= 0 && len(t.levels) > 0 && t.levels[seat] != 0:
		return nil, ErrHidden
	}
	return t.match.Look(seat), nil
}

// lookAt returns the Look at the point given by the at field, or now if it is omitted.
func (t *table) lookAt(r *request, now match.Look) match.Look {
	if !r.Has("at") {
		return now
	}
	return t.match.At(r.Int("at", 0, now.Acted())).Look(now.View().Seat())
}

func (t *table) view(r *request) ([]byte, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	now, err := t.look(r)
	if err != nil {
		return nil, err
	}
	requested := t.lookAt(r, now)
	return encodeResponse("view", func(w *wire.Writer) {
		write(w.Name("view"), requested.View())
		w.Name("at").Int(requested.Acted())
		w.Name("actions").Int(now.Acted())
		w.Name("observed").Int(requested.Observed())
		w.Name("made").Int(requested.Made())
		if tags := t.match.Tags(); tags.Termination.Cause != "" && requested.Acted() == now.Acted() {
			w.Termination(tags.Termination)
			w.Name("sentence").String(r.lang.Termination(tags.Termination, tags.Players...))
		}
	}), r.Close()
}

func (t *table) observations(r *request) ([]byte, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	now, err := t.look(r)
	if err != nil {
		return nil, err
	}
	from, missedUndos := 0, []int(nil)
	if r.Has("undos") {
		missedUndos = t.undos[r.Int("undos", 0, len(t.undos)):]
	}
	if r.Has("from") && len(missedUndos) > 0 {
		from = min(r.Int("from", 0, 1<<30), slices.Min(missedUndos))
	} else if r.Has("from") {
		from = r.Int("from", 0, now.Observed())
	}
	observations, sentences := now.Observations(from), now.Sentences(from, r.lang, t.match.Tags().Players...)
	return encodeResponse("observations", func(w *wire.Writer) {
		w.Name("from").Int(now.Observed() - len(observations)) // later than requested if the record begins later
		w.Name("observations").List(len(observations), func(i int) { write(w, observations[i]) })
		w.Name("sentences").List(len(sentences), func(i int) { w.String(sentences[i]) })
		w.Name("over").Bool(t.over())
		if len(t.undos) > 0 {
			w.Name("undos").Int(len(t.undos))
		}
	}), r.Close()
}

// maxRun is the maximum number of actions per run. No match is that long.
const maxRun = 1 << 20

func (t *table) run(r *request) ([]byte, error) {
	limit := maxRun
	if r.Has("most") {
		limit = r.Int("most", 1, maxRun)
	}
	actions, err := 0, r.Close()
	bots := match.Bots{Levels: t.levels, Pick: t.pick, Watch: func(cards.Seat) { actions++ }}
	for acted := true; acted && err == nil && actions < limit; {
		acted, err = t.step(r.ctx, bots)
	}
	if errors.Is(err, r.ctx.Err()) { // keep the actions applied before cancellation
		err = nil
	}
	waits := t.waitingFor()
	return encodeResponse("ran", func(w *wire.Writer) {
		w.Name("actions").Int(actions)
		w.Name("waits").String(waits)
	}), err
}

// step lets chance or a bot act.
func (t *table) step(ctx context.Context, bots match.Bots) (acted bool, err error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.over() {
		return false, nil
	}
	return t.match.Step(ctx, bots)
}

// pick returns the random source for the next deal or bot action.
func (t *table) pick(by cards.Seat) func(n int) int {
	return t.seed.Pick(by, t.match.Look(cards.Spectator).Observed())
}

// waitingFor returns who must act next: "person", "bots" or "nobody".
func (t *table) waitingFor() string {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.over() {
		return "nobody"
	}
	for seat := range t.match.Pending().All() {
		if seat == cards.Chance || t.levels[seat] != 0 {
			return "bots"
		}
	}
	return person
}

// over reports whether the match is finished, terminated or a replay.
func (t *table) over() bool { return t.match.Pending() == 0 || t.levels == nil }

func (t *table) hint(r *request) ([]byte, error) {
	look, question, err := t.parseHintRequest(r)
	if err != nil {
		return nil, err
	}
	h, err := look.Hint(r.ctx, question)
	if r.ctx.Err() != nil {
		err = ErrStopped
	}
	return encodeResponse("hint", func(w *wire.Writer) {
		w.Name("choices").List(len(h.Choices), func(i int) {
			c := h.Choices[i]
			w.Open()
			write(w.Name("action"), c.Action)
			writeNumber(w, "worth", c.Worth, c.Known)
			writeNumber(w, "low", c.Low, c.Known && !c.Exact)
			writeNumber(w, "high", c.High, c.Known && !c.Exact)
			writeNumber(w, "chance", c.Chance, h.Against != 0)
			w.Close()
		})
		if h.Against != 0 {
			w.Name("against").String(h.Against.String())
		}
	}), err
}

// writeNumber writes a numeric field if known is true.
func writeNumber(w *wire.Writer, name string, x float64, known bool) {
	if known {
		w.Name(name).Raw(strconv.AppendFloat(nil, x, 'g', -1, 64))
	}
}

// parseHintRequest parses a hint request. It returns a snapshot, so the hint can be computed without the lock.
func (t *table) parseHintRequest(r *request) (look match.Look, q match.Question, err error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if look, err = t.look(r); err != nil {
		return nil, q, err
	}
	look = t.lookAt(r, look)
	seat := look.View().Seat()
	for other, level := range t.levels {
		if cards.Seat(other) != seat && level != 0 {
			q.Against = level
		}
	}
	if r.Has("against") {
		q.Against = wire.Name(r.Object, "against", ai.Random, ai.Expert)
	}
	if len(look.Choices()) == 0 {
		err = ErrIdle
	}
	q.Pick = t.seed.Pick(seat, -1-look.Observed()) // a negative count keeps hints apart from the random sources of deals and bots
	return look, q, cmp.Or(r.Close(), err)
}

func (t *table) record(r *request) ([]byte, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	binary := r.Has("binary") && r.Bool("binary")
	if err := r.Close(); err != nil {
		return nil, err
	}
	record := t.match.Record()
	if record == nil {
		return nil, missingCapabilityError("Definition.Write")
	}
	document, err := record.MarshalJSON()
	if err != nil {
		return nil, err
	}
	var encoded string
	if binary {
		encoded, err = encodeBinary(record)
	}
	return encodeResponse("record", func(w *wire.Writer) {
		w.Name("record").Raw(document)
		w.Name("text").String(record.Notation())
		if binary {
			w.Name("binary").String(encoded)
		}
	}), err
}
