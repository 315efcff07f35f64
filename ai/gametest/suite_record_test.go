package gametest_test

import (
	"fmt"
	"iter"
	"log/slog"
	"slices"
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
)

func testRecordBugs(t *testing.T) {
	records := func(h recordHooks) func(gametest.T) { return h.check(1, 2, 2, 3, 3, 4, 4, 1) }
	repeatSteps := func(invalidRules bool, count int) recordHooks {
		return recordHooks{steps: func(r hookedRecord, steps *[]yieldedStep) {
			if r.Rules.invalid == invalidRules {
				*steps = slices.Repeat(*steps, count)
			}
		}}
	}
	validateReturns := func(result error) recordHooks {
		return recordHooks{validate: func(_ hookedRecord, err *error) { *err = result }}
	}
	reuse := reusedBuffer[action]()
	checkVerdicts(t, []verdictCase{
		{"a correct record", "", records(recordHooks{})},
		{"a state that prints quotes and lines", "", records(recordHooks{game: gameHooks{
			viewText: func(_ hookedView, text *string) { *text += "\n\"<a>\"\x1b[0m" },
		}})},
		{"an illegal match", "action 2: goofspiel", new(recordHooks).check(1, 2, 1)},

		{"Validate accepts invalid rules", "want a replay error at index -1, got <nil>", records(validateReturns(nil))},
		{"an error that is not a struct", "want a replay error at index -1, got plain", records(validateReturns(plainError("plain")))},
		{"Validate ignores the Finished tag", "must reject a wrong Finished tag", records(recordHooks{
			validate: func(r hookedRecord, err *error) { _, *err = r.State() },
		})},
		{"Validate accepts an illegal action", "Validate returns <nil>", records(recordHooks{validate: func(r hookedRecord, err *error) {
			if slices.Contains(r.Actions, illegalBid) {
				*err = nil
			}
		}})},
		{"MarshalText fails", "MarshalText returns planted", records(recordHooks{marshalErr: errPlanted})},

		{"no step for invalid rules", "must yield one step, got 0", records(repeatSteps(true, 0))},
		{"two steps for invalid rules", "must yield one step, got 2", records(repeatSteps(true, 2))},
		{"a wrong step for invalid rules", "want an empty step", records(recordHooks{
			steps: func(_ hookedRecord, steps *[]yieldedStep) { *steps = []yieldedStep{{}} },
		})},
		{"missing steps", "by 0 steps", records(repeatSteps(false, 0))},
		{"extra steps", "step 1 of 0 is", records(repeatSteps(false, 2))},
		{"Replay does not stop", "after yield returned false", records(recordHooks{ignoreBreak: true})},
		{"State rejects valid rules", "the match does not start", records(recordHooks{
			state: func(_ hookedRecord, err *error) { *err = &core7.ReplayError{Index: -1, Err: errPlanted} },
		})},
		{"RecordOf loses actions", "the host after 1 actions", records(recordHooks{recordOf: func(r *hookedRecord) { r.Actions = nil }})},

		{"For loses observations", "wrong transcript", records(recordHooks{
			transcript: func(_ hookedRecord, x *hookedTranscript) { x.Observations = nil },
		})},
		{"For shares the players", "result of For(spectator) changes the record", records(recordHooks{
			transcript: func(r hookedRecord, x *hookedTranscript) { x.Tags.Players = r.Tags.Players },
		})},
		{"For shares the custom tags", "result of For(spectator) changes the record", records(recordHooks{
			transcript: func(r hookedRecord, x *hookedTranscript) { x.Tags.Extra = r.Tags.Extra },
		})},
		{"For shares the counters", "result of For(spectator) changes the record", records(recordHooks{
			transcript: func(r hookedRecord, x *hookedTranscript) { x.Tags.Prior = r.Tags.Prior },
		})},
		{"AppendLegal returns a cached list", "returns shared memory", records(recordHooks{game: gameHooks{legal: cacheLegal()}})},
		{"AppendLegal refills a buffer", "returns shared memory", records(recordHooks{game: gameHooks{
			legal: func(_ hookedView, list *[]action) { *list = reuse(*list) },
		}})},

		{"Clone shares the actions", "result of Clone changes the record", records(recordHooks{
			clone: func(r hookedRecord, c *hookedRecord) { c.Actions = r.Actions },
		})},
		{"Clone shares the tags", "result of Clone changes the record", records(recordHooks{
			clone: func(r hookedRecord, c *hookedRecord) { c.Tags = r.Tags },
		})},
		{"Clone loses the players", "Clone returns", records(recordHooks{clone: func(_ hookedRecord, c *hookedRecord) { c.Tags.Players = nil }})},
		{"Replay modifies the record", "the record has changed", records(recordHooks{steps: func(r hookedRecord, _ *[]yieldedStep) {
			if r.Tags.Finished {
				clear(r.Actions)
			}
		}})},

		{"printed actions", "%v prints", records(recordHooks{text: func(r hookedRecord, text *string) { *text = r.Notation() }})},
		{"logged actions", "in logs as", records(recordHooks{logged: func(r hookedRecord, text *string) { *text = r.Notation() }})},
	})
}

// cacheLegal returns a hook that returns the same slice for equal views.
func cacheLegal() func(hookedView, *[]action) {
	cache := map[view][]action{}
	return func(v hookedView, list *[]action) {
		if cache[v.view] == nil {
			cache[v.view] = *list
		}
		*list = cache[v.view]
	}
}

type plainError string

func (e plainError) Error() string { return string(e) }

// recordHooks plants bugs in a record type, as gameHooks does in a game.
type recordHooks struct {
	game        gameHooks
	steps       func(hookedRecord, *[]yieldedStep)
	state       func(hookedRecord, *error)
	validate    func(hookedRecord, *error)
	transcript  func(hookedRecord, *hookedTranscript)
	clone       func(hookedRecord, *hookedRecord)
	text        func(hookedRecord, *string)
	logged      func(hookedRecord, *string)
	recordOf    func(*hookedRecord)
	marshalErr  error
	ignoreBreak bool
}

// check returns a call of Records for a match with the given bids.
func (h *recordHooks) check(bids ...int) func(gametest.T) {
	rules := hookedRules{hooks: h}
	tags := cards.Tags{Finished: true, Prior: cards.Counters{Made: []int{1, 2}}}
	whole := hookedRecord{tags, rules, h.game.match(bids...).Actions}
	recordOf := func(host *hookedHost) hookedRecord {
		r := hookedRecord{host.Tags(), rules, slices.Clone(host.Actions())}
		r.Tags.Finished = host.Pending() == 0
		runHook(h.recordOf, &r)
		return r
	}
	return func(t gametest.T) {
		gametest.Records(t, whole, illegalBid, hookedRules{hooks: h, invalid: true}, recordOf)
	}
}

type (
	hookedHost = game.Host[hookedState, hookedView, action, hookedEvent, observation]

	// hookedRules carries the hooks, because Records allows no other field in a record.
	hookedRules struct {
		hooks   *recordHooks
		invalid bool
	}
	hookedRecord struct {
		Tags    cards.Tags
		Rules   hookedRules
		Actions []action
	}
	hookedTranscript struct {
		Tags         cards.Tags
		Rules        hookedRules
		Observations []observation
		View         hookedView
	}
	hookedStep struct {
		Index  int
		State  hookedState
		Action action
		Events []hookedEvent
	}
	yieldedStep struct {
		step hookedStep
		err  error
	}
)

func (r hookedRecord) Host() (*hookedHost, error) {
	if r.Rules.invalid {
		return nil, &core7.ReplayError{Index: -1, Err: errPlanted}
	}
	host, err := game.Load(r.Rules.hooks.game.match().Start, 2, r.Actions, r.Tags, nil)
	if err != nil {
		return host, &core7.ReplayError{Index: len(host.Actions()), Err: err}
	}
	return host, nil
}

// steps returns the values that a correct Replay yields.
func (r hookedRecord) steps() (list []yieldedStep) {
	host, replayErr := r.Host()
	if host == nil {
		return []yieldedStep{{hookedStep{Index: -1}, replayErr}}
	}
	s := host.Start()
	for i, a := range r.Actions {
		next, events, err := s.Apply(a)
		if err != nil {
			return append(list, yieldedStep{hookedStep{i, s, a, nil}, replayErr})
		}
		list = append(list, yieldedStep{hookedStep{i, next, a, events}, nil})
		s = next
	}
	return list
}

func (r hookedRecord) Replay() iter.Seq2[hookedStep, error] {
	return func(yield func(hookedStep, error) bool) {
		for _, y := range edited(r.Rules.hooks.steps, r, r.steps()) {
			if !yield(y.step, y.err) && !r.Rules.hooks.ignoreBreak {
				return
			}
		}
	}
}

func (r hookedRecord) State() (hookedState, error) {
	host, err := r.Host()
	return host.State(), edited(r.Rules.hooks.state, r, err)
}

func (r hookedRecord) For(seat cards.Seat) (hookedTranscript, error) {
	host, err := r.Host()
	if host == nil {
		return hookedTranscript{}, err
	}
	x := hookedTranscript{r.Tags.Clone(), r.Rules, host.Observations(seat, 0), host.View(seat)}
	return edited(r.Rules.hooks.transcript, r, x), err
}

func (r hookedRecord) Validate() error {
	host, err := r.Host()
	if err == nil && r.Tags.Finished != (host.Pending() == 0) {
		err = &core7.ReplayError{Index: len(r.Actions), Err: plainError("wrong Finished tag")}
	}
	return edited(r.Rules.hooks.validate, r, err)
}

func (r hookedRecord) Clone() hookedRecord {
	return edited(r.Rules.hooks.clone, r, hookedRecord{r.Tags.Clone(), r.Rules, slices.Clone(r.Actions)})
}

func (r hookedRecord) Notation() string { return fmt.Sprint(r.Tags, r.Actions) }

func (r hookedRecord) MarshalText() ([]byte, error) {
	return []byte(r.Notation()), r.Rules.hooks.marshalErr
}

func (r hookedRecord) Format(f fmt.State, _ rune) {
	s, _ := r.State()
	fmt.Fprint(f, edited(r.Rules.hooks.text, r, fmt.Sprint(len(r.Actions), s)))
}

func (r hookedRecord) LogValue() slog.Value {
	return slog.StringValue(edited(r.Rules.hooks.logged, r, fmt.Sprint(r)))
}
