package border

// This file handles the requests that change or follow a match on behalf of a player, like the methods of game.Host.

import (
	"errors"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// textField is the field of an act request that contains a typed move.
const textField = "text"

// fullMatch is implemented by the Matches of package match.
type fullMatch interface {
	UpdateWithView(seat cards.Seat, cursor string) (update match.Document, upToDate bool)
	Advice(*cards.ParseError, narrate.Language) string
}

func (t *table) act(r *request) ([]byte, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	seat, made := cards.Seat(r.Int("seat", 0, int(cards.MaxSeat))), r.Int("made", 0, 1<<30)
	var action match.Action
	var text string
	if r.Has("action") || !r.Has(textField) {
		action = parseField(r, "action", t.match.Game().Action)
		if r.Has(textField) {
			r.Fail(textField, cards.CodeMember, "send either action or text, not both")
		}
	} else {
		text = r.String(textField)
	}
	if err := r.Close(); err != nil {
		return nil, err
	}
	if int(seat) >= len(t.levels) || t.levels[seat] != 0 {
		return nil, game.ErrSeat
	}
	var receipt game.Receipt
	var err error
	if action != nil {
		receipt, err = t.match.Submit(seat, made, action)
	} else {
		receipt, err = t.match.SubmitText(seat, made, text)
	}
	if cause, unreadable := errors.AsType[*cards.ParseError](err); unreadable {
		return t.unreadableMove(r, cause), nil
	}
	return encodeResponse("acted", func(w *wire.Writer) {
		w.Name("at").Int(receipt.Action)
		w.Name("observed").Int(receipt.Seen)
		w.Name("repeated").Bool(receipt.Repeated)
	}), asIllegal(err)
}

// unreadableMove returns the response to a text that is not a move: the parse error, with a sentence for the player.
func (t *table) unreadableMove(r *request, cause *cards.ParseError) []byte {
	sentence := cause.Msg
	if m, ok := t.match.(fullMatch); ok {
		sentence = m.Advice(cause, r.lang)
	}
	located := wire.Locate(r.failWith(textField, cause), r.text)
	return withSentence(r.border.errorResponse(located, r.lang), sentence)
}

// closeWritable finishes reading a request that changes the match, which a replay does not allow.
func (t *table) closeWritable(r *request) error {
	if t.levels == nil {
		r.Fail("match", cards.CodeState, "a replay is read-only; resume its record instead")
	}
	return r.Close()
}

// failWith records an error of the match as a parse error at the field that caused it.
func (r *request) failWith(field string, err error) error {
	if invalid, ok := errors.AsType[*cards.ParseError](err); ok {
		r.Fail(field, invalid.Code, invalid.Msg)
	} else if err != nil {
		r.Fail(field, cards.CodeState, strings.TrimPrefix(err.Error(), "game: "))
	}
	return r.Err()
}

func (t *table) terminate(r *request) ([]byte, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	r.Value("termination") // records a parse error if the field is missing
	end := r.Termination()
	if err := t.closeWritable(r); err != nil {
		return nil, err
	}
	err := t.match.Terminate(end)
	if err != game.ErrEnded {
		err = r.failWith("termination", err)
	}
	return encodeResponse("terminated", func(w *wire.Writer) {
		w.Name("sentence").String(r.lang.Termination(end, t.match.Tags().Players...))
	}), err
}

// undoCount returns the number of actions that an undo request takes back from a total, and the field that gives it.
func (r *request) undoCount(total int) (n int, field string) {
	if !r.Has("to") {
		return r.Int("actions", 0, total), "actions"
	}
	if r.Has("actions") {
		r.Fail("to", cards.CodeMember, "send either actions or to, not both")
	}
	return total - r.Int("to", 0, total), "to"
}

// undo counts the actions and takes them back under one lock, so that no bot can act in between.
func (t *table) undo(r *request) ([]byte, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	n, field := r.undoCount(t.match.Look(cards.Spectator).Acted())
	if err := t.closeWritable(r); err != nil {
		return nil, err
	}
	if err := t.match.Undo(n); err != nil {
		return nil, r.failWith(field, err)
	}
	now := t.match.Look(cards.Spectator)
	t.undos = append(t.undos, now.Observed())
	return encodeResponse("undone", func(w *wire.Writer) {
		w.Name("actions").Int(now.Acted())
		w.Name("observed").Int(now.Observed())
	}), nil
}

func (t *table) update(r *request) ([]byte, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	now, err := t.look(r)
	if err != nil {
		return nil, err
	}
	cursor := ""
	if r.Has("cursor") {
		cursor = r.String("cursor")
	}
	makeUpdate := t.match.Update
	if r.Has("view") && r.Bool("view") {
		m, ok := t.match.(fullMatch)
		if !ok {
			return nil, missingCapabilityError("updates with the whole view")
		}
		makeUpdate = m.UpdateWithView
	}
	update, upToDate := makeUpdate(now.View().Seat(), cursor)
	return encodeResponse("update", func(w *wire.Writer) {
		write(w.Name("update"), update)
		w.Name("up_to_date").Bool(upToDate)
	}), r.Close()
}
