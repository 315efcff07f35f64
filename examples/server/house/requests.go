package house

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/idempotency"
	"github.com/cardverse/rules/examples/server/internal/metrics"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/internal/shard"
	"github.com/cardverse/rules/examples/server/table"
)

// Opened is the response to opening or joining a table.
type Opened struct {
	V     int    `json:"v"`
	Type  string `json:"type"` // "seated"
	Table string `json:"table"`
	Seat  int    `json:"seat"`
	Token string `json:"token"` // the seat's credential; the log stores only its hash
}

// identify derives a request's identity and token from its idempotency key, or from a random one.
func (h *House) identify(ctx context.Context, scope string, arguments ...string) (r command.Request, token string) {
	key := cmp.Or(idempotency.FromContext(ctx), idempotency.Key(h.node.Random("key")))
	r.ID = key.Derive("id", scope)[:command.IDLength]
	r.Fingerprint = key.Derive(append([]string{"fingerprint", scope}, arguments...)...)[:command.IDLength]
	return r, key.Derive("token", scope)
}

// commit runs a command, and also returns the table's sequence afterward.
func (h *House) commit(ctx context.Context, id string, r command.Request, c command.Command) (response command.Response, seq uint64, err error) {
	err = h.node.Use(ctx, id, func(t *node.Table) (err error) {
		r.Command, r.ID = c, cmp.Or(r.ID, h.node.Random(id)[:command.IDLength])
		response, err = t.Commit(ctx, r)
		seq = t.Seq
		return err
	})
	return response, seq, err
}

// Open opens a table. With a name, the caller takes seat 0; without one, bots start to play at once.
func (h *House) Open(ctx context.Context, o table.Options, name string) (*Opened, error) {
	if err := new(table.Table).Add(1, table.Entry{Type: "open", Options: &o}); err != nil { // also canonicalizes the rules
		return nil, fmt.Errorf("%w: %w", table.ErrRefused, err)
	}
	options, _ := json.Marshal(o)
	r, token := h.identify(ctx, "open", string(options), name)
	c, id := command.Open{Options: o, Name: name, Token: token, Denied: h.admit(o, name)}, h.node.Log.NewTable()
	if key := idempotency.FromContext(ctx); key != "" {
		id = key.Table(shard.Of(id) != "")
		// Records outlive their table, and a new table with the same ID would inherit them.
		if record, err := h.node.Log.Kept(ctx, node.RecordName(id, 1)); err != nil {
			return nil, err
		} else if record != nil {
			c.Denied = idempotency.ErrReused
		}
	}
	r.Command = c
	if err := h.node.Open(ctx, id, r); err != nil {
		return nil, err
	}
	if name == "" {
		return &Opened{V: 1, Type: "seated", Table: id, Seat: int(cards.Spectator), Token: ""}, nil
	}
	return &Opened{V: 1, Type: "seated", Table: id, Seat: 0, Token: token}, nil
}

// admit returns the limit that a new table would exceed, or nil.
func (h *House) admit(o table.Options, name string) error {
	var rules struct{ Rounds int }
	_ = json.Unmarshal(o.Rules, &rules) // not every game has rounds
	switch {
	case h.node.Len() >= maxTables:
		return ErrFull
	case name == "" && rules.Rounds > maxBotRounds:
		return ErrLong
	case name == "" && len(slices.DeleteFunc(h.node.Tables(), func(t *node.Table) bool { return !t.BotsOnly.Load() })) >= maxBotTables:
		return ErrBots
	}
	return nil
}

// Sit joins a table, on the first free seat if seat is negative.
func (h *House) Sit(ctx context.Context, id, name string, seat int) (*Opened, error) {
	r, token := h.identify(ctx, "join "+id, name, strconv.Itoa(seat))
	response, _, err := h.commit(ctx, id, r, command.Join{Name: name, Token: token, Seat: seat})
	return &Opened{V: 1, Type: "seated", Table: id, Seat: response.Seat, Token: token}, err
}

// Leave hands a seat to a bot until its player returns.
func (h *House) Leave(ctx context.Context, id, token string) error {
	_, _, err := h.commit(ctx, id, command.Request{}, command.Leave{Token: token})
	return err
}

// Return gives a seat back to its player. A decision that has timed out stays with the bot.
func (h *House) Return(ctx context.Context, id, token string) error {
	_, _, err := h.commit(ctx, id, command.Request{}, command.Return{Token: token})
	return err
}

// Arrive registers a player's event stream until leave is called, which is required even after an error. It also
// reclaims the seat, unless watch is set and a match has started. A player whose last stream closes leaves the table.
func (h *House) Arrive(ctx context.Context, id, token string, watch bool) (leave func(), err error) {
	return h.node.Connect(ctx, id, command.Return{Token: token, Stream: true, Watch: watch})
}

// Start reclaims the caller's seat, then starts the next match with bots on the empty seats.
func (h *House) Start(ctx context.Context, id, token string) error {
	r, _ := h.identify(ctx, "start "+id+token)
	_, _, err := h.commit(ctx, id, r, command.Start{Token: token})
	return err
}

// Acted is the response to an action.
type Acted struct {
	game.Receipt
	Observed int // the number of observations in the action's match, directly after the action
}

// Act reclaims the caller's seat, then applies an action unless the log records that the turn timed out. The match number
// and the per-seat sequence number made make it idempotent for as long as the table exists.
func (h *House) Act(ctx context.Context, id, token string, number, made int, action json.RawMessage) (acted Acted, err error) {
	start, c := time.Now(), command.Act{Token: token, Match: number, Made: made, Action: action}
	response, seq, err := h.commit(ctx, id, command.Request{}, c)
	if err == command.ErrHistory {
		past, err := h.node.Replay(ctx, id, seq, number)
		if err != nil {
			return acted, err
		}
		response = c.Check(past).Response
		if !response.Repeated {
			return acted, game.ErrStale
		}
	} else if err != nil {
		return acted, err
	}
	if !response.Repeated {
		metrics.ActSeconds.Observe(time.Since(start).Seconds())
	}
	return Acted{response.Receipt, response.Observed}, nil
}
