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
	v, ok := any(view).(Advancer[V, O])
	if !ok {
		return view, false
	}
	next, err := v.Advance(observations...)
	return next, err == nil
}

// Update returns the update for a seat's [Client] with the given cursor, which is "" for a new client. It accepts any
// string, and the result always applies to the client with that cursor: if the client's view is not part of this Host's
// history, the update contains the whole view. An unknown seat is a spectator. The caller may modify the update.
//
// Save the match before sending updates, or a crash can take back moves and deals that players have already seen.
//
// The Host keeps no state for its clients. A server that pushes updates remembers the Cursor of the last one that it
// sent on each connection, and replaces it with the client's when the client reports [ErrResync].
//
// For a custom game, updates contain observations only if the view has a MarshalJSON method. They omit the view only if
// it is also an [Advancer], as in CORE7 and President.
func (h *Host[S, V, A, E, O]) Update(seat cards.Seat, from string) Update[V, O] {
	view, client := h.View(seat), parseCursor(from)
	current := h.cursor(seat, view, client.serial+1)
	u := Update[V, O]{From: from, Cursor: current.String(), Made: h.Made(seat), Termination: h.match().termination}
	clientView, known := view, client.hash != 0 && client.hash == current.hash
	if client.observed != current.observed {
		clientView, known = h.match().earlierView(seat, client)
		if known {
			u.Observations = slices.Clone(h.Observations(seat, client.observed))
		}
	}
	if !known || !advancesTo(clientView, u.Observations, view, current.hash) {
		u.View = new(view)
	}
	return u
}

// earlierView returns the view of a client that is behind, and reports whether that view is in the history.
func (m *match[S, V, A, E, O]) earlierView(seat cards.Seat, client cursor) (view V, known bool) {
	if client.hash == 0 || client.observed < m.prior.Observed || client.observed > m.prior.Observed+m.observed() {
		return view, false
	}
	numActions, _ := slices.BinarySearch(m.observedBefore, client.observed-m.prior.Observed)
	view = m.stateAfter(numActions).View(seat)
	return view, hashOf(view) == client.hash
}

// advancesTo reports whether a client can compute the view want, whose hash is given, from its own view and the
// observations. That can fail in a variant that reuses a View whose Advance knows only the base rules.
func advancesTo[V, O any](view V, observations []O, want V, wantHash uint64) bool {
	next, ok := advance(view, observations)
	return ok && (identical(next, want) || hashOf(next) == wantHash)
}

// identical reports whether a == b, which is much cheaper than hashing. It reports false if their type is not comparable.
// Calling an Equal method instead would link much of package reflect into WebAssembly builds.
func identical(a, b any) (same bool) {
	defer func() { _ = recover() }()
	return a == b
}

// UpToDate reports whether a seat's [Client] with the given cursor has the current view, sequence number and termination,
// and the current number of observations; it does not compare their content. A long-polling server holds a request until
// this is false, and then responds with [Host.Update].
//
// It reports false for a view without a MarshalJSON method.
func (h *Host[S, V, A, E, O]) UpToDate(seat cards.Seat, from string) bool {
	client := parseCursor(from)
	return client.hash != 0 && client == h.cursor(seat, h.View(seat), client.serial)
}

// cursor is the content of Client.Cursor. It derives from what the seat may know and from the client's previous cursor.
type cursor struct {
	serial   uint64 // the number of updates applied, which keeps a cursor from recurring after an undo
	observed int    // Host.Observed
	hash     uint64 // the hash of the view; 0 for a new client or a view that cannot be marshaled
	status   string // the sequence number and any termination; empty in a cursor of v1.3
}

// Every update contains two cursors, so they are short: serial~observed.HASHstatus. In v1.3 they were serial.observed.hash,
// all in base 36.
const (
	cursorBase   = 36
	hashAlphabet = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_"
	hashDigits   = 7
)

// cursor returns the cursor of a client that is up to date with a seat's view.
func (h *Host[S, V, A, E, O]) cursor(seat cards.Seat, view V, serial uint64) cursor {
	status := strconv.FormatInt(int64(h.Made(seat)), cursorBase)
	if end := h.match().termination; end.Cause != "" {
		status += "." + string(end.Cause) + end.Seat.String()
	}
	return cursor{serial, h.Observed(), hashOf(view), status}
}

func (c cursor) String() string {
	var hash [hashDigits]byte
	for i := range hash {
		hash[i] = hashAlphabet[(c.hash>>(6*i))&63]
	}
	return strconv.FormatUint(c.serial, cursorBase) + "~" + strconv.FormatInt(int64(c.observed), cursorBase) + "." + string(hash[:]) + c.status
}

// parseCursor parses a cursor of any release. It returns the zero cursor for malformed text.
func parseCursor(text string) (c cursor) {
	serialText, rest, current := strings.Cut(text, "~")
	if !current {
		serialText, rest, _ = strings.Cut(text, ".")
	}
	observedText, rest, _ := strings.Cut(rest, ".")
	serial, serialErr := strconv.ParseUint(serialText, cursorBase, 64)
	observed, observedErr := strconv.ParseInt(observedText, cursorBase, 0)
	if serialErr != nil || observedErr != nil || current && len(rest) < hashDigits {
		return cursor{}
	}
	c.serial, c.observed = serial, int(observed)
	// A malformed hash matches no view.
	if !current {
		c.hash, _ = strconv.ParseUint(rest, cursorBase, 64)
		return c
	}
	for i := range hashDigits {
		c.hash |= uint64(strings.IndexByte(hashAlphabet, rest[i])) << (6 * i)
	}
	c.status = rest[hashDigits:]
	return c
}

// hashOf returns the FNV-1a hash of a view's JSON, or 0 if the view cannot be marshaled. It keeps 41 bits, which fit in
// hashDigits: two views collide once in 2*10^12 comparisons. The hash need not resist forgery, because a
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
