package game

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
)

// Client is one seat's copy of a match on a server. The zero Client has received no updates. To bring it up to date, send
// its Cursor to the server, which calls [Host.Update], and pass the response to [Client.Apply].
//
// Treat the fields as read-only. A client that loses or changes any of them must start again from the zero Client.
type Client[V, O any] struct {
	View        V
	Made        int               // the sequence number of the seat's next action, for [Host.Submit]
	Termination cards.Termination // if not zero, the match has ended, even if View lists legal actions
	Cursor      string            // identifies this state of the client; opaque, short and safe in a URL
}

// Update is the message that brings a [Client] up to date. It contains only what the client's seat may know.
type Update[V, O any] struct {
	From        string            // the cursor for which the update was made
	Cursor      string            // the client's cursor afterward
	Made        int               // as in Client
	Termination cards.Termination // as in Client

	// Observations contains the seat's observations since From. It is empty if the client's view is not in the Host's
	// history: the client is new, an undo removed its position, or the Host was restored from a later snapshot.
	Observations []O
	// View is the seat's whole view. It is nil if the client can compute it from its previous view and Observations.
	View *V
}

// ErrResync is returned by [Client.Apply] for an update that is repeated, late, or follows a lost one.
var ErrResync = errors.New("game: the update does not follow the client's state; request another with the client's Cursor")

// Apply returns the client after an update. An update applies only to the cursor for which it was made, and a
// client's cursor never recurs, so no update is applied twice. Any other update returns c and [ErrResync].
func (c Client[V, O]) Apply(u Update[V, O]) (Client[V, O], error) {
	if u.From != c.Cursor || u.Cursor == "" {
		return c, ErrResync
	}
	next := Client[V, O]{Made: u.Made, Termination: u.Termination, Cursor: u.Cursor}
	if u.View != nil {
		next.View = *u.View
		return next, nil
	}
	var ok bool
	if next.View, ok = advance(c.View, u.Observations); !ok {
		return c, ErrResync
	}
	return next, nil
}

// advance returns the view after some observations. It reports false if V has no Advance method or Advance rejects them.
func advance[V, O any](view V, observations []O) (V, bool) {
	v, ok := any(view).(interface{ Advance(...O) (V, error) })
	if !ok {
		return view, false
	}
	next, err := v.Advance(observations...)
	return next, err == nil
}

// Update returns the update for a seat's [Client] with the given cursor, which is "" for a new client. It accepts any
// string, and the result always applies to the client with that cursor: if the client's view is not part of this Host's
// history, the update contains the whole view. An unknown seat is a spectator.
//
// The Host keeps no state for its clients. A server that pushes updates remembers the Cursor of the last one that it
// sent on each connection, and replaces it with the client's when the client reports [ErrResync].
//
// For a custom game, updates contain observations only if the view has a MarshalJSON method. They omit the view only if
// it also has an Advance method, as in CORE7 and President.
func (h *Host[S, V, A, E, O]) Update(seat cards.Seat, from string) Update[V, O] {
	m, view, client := h.match(), h.View(seat), parseCursor(from)
	current := cursor{client.serial + 1, h.Observed(), hashOf(view)}
	u := Update[V, O]{From: from, Cursor: current.String(), Made: h.Made(seat), Termination: m.termination, View: &view}
	if client.hash == 0 || client.observed < m.prior.Observed || client.observed > current.observed {
		return u
	}
	clientView := view
	if client.observed < current.observed {
		numActions, _ := slices.BinarySearch(m.observedBefore, client.observed-m.prior.Observed)
		clientView = m.stateAfter(numActions).View(seat)
	}
	if hashOf(clientView) != client.hash {
		return u
	}
	if client.observed < current.observed {
		u.Observations = h.Observations(seat, client.observed)
	}
	// A variant can reuse a View whose Advance knows only the base rules, so check the client's computation.
	if next, ok := advance(clientView, u.Observations); ok && hashOf(next) == current.hash {
		u.View = nil
	}
	return u
}

// cursor is the content of Client.Cursor. It derives from the seat's view, the public number of observations and the
// client's previous cursor.
type cursor struct {
	serial   uint64 // the number of updates applied, which keeps a cursor from recurring after an undo
	observed int    // Host.Observed
	hash     uint64 // the hash of the view; 0 for a new client or a view that cannot be marshaled
}

const cursorBase = 36

func (c cursor) String() string {
	return strconv.FormatUint(c.serial, cursorBase) + "." + strconv.FormatInt(int64(c.observed), cursorBase) + "." +
		strconv.FormatUint(c.hash, cursorBase)
}

// parseCursor parses the output of cursor.String. It returns the zero cursor for malformed text.
func parseCursor(text string) cursor {
	parts := strings.SplitN(text, ".", 3)
	if len(parts) != 3 {
		return cursor{}
	}
	serial, serialErr := strconv.ParseUint(parts[0], cursorBase, 64)
	observed, observedErr := strconv.ParseInt(parts[1], cursorBase, 0)
	hash, hashErr := strconv.ParseUint(parts[2], cursorBase, 64)
	if serialErr != nil || observedErr != nil || hashErr != nil {
		return cursor{}
	}
	return cursor{serial, int(observed), hash}
}

// hashOf returns the FNV-1a hash of a view's JSON, or 0 if the view cannot be marshaled. It keeps 41 bits, which fit in
// eight base-36 digits: two views collide once in 2*10^12 comparisons. The hash need not resist forgery, because a
// client that lies about its view misleads only itself.
func hashOf(view any) uint64 {
	data, err := marshalJSON(view)
	if err != nil {
		return 0
	}
	hash := uint64(14695981039346656037)
	for _, b := range data {
		hash = (hash ^ uint64(b)) * 1099511628211
	}
	return hash >> (64 - 41)
}
