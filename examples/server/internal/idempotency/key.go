// Package idempotency carries a request's Idempotency-Key and derives identifiers from it.
package idempotency

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash/crc32"

	"github.com/cardverse/rules/examples/server/internal/shard"
)

// Key is a secret that is the same for all retries of a request. Every node derives the same table ID, token and
// request ID from it, so neither the key nor the token has to be stored.
type Key string

// ErrReused is returned for a key that belongs to a different request or to an expired table.
var ErrReused = errors.New("this Idempotency-Key was already used for another request; generate a new key")

type contextKey struct{}

// NewContext returns a context that carries key.
func NewContext(ctx context.Context, key Key) context.Context {
	return context.WithValue(ctx, contextKey{}, key)
}

// FromContext returns the key that ctx carries, or "".
func FromContext(ctx context.Context) Key {
	key, _ := ctx.Value(contextKey{}).(Key)
	return key
}

// Derive returns 32 hexadecimal digits that reveal neither the key nor what other labels derive from it.
// Nodes of different versions must agree on the result.
func (k Key) Derive(labels ...string) string {
	mac := hmac.New(sha256.New, []byte(k))
	for _, label := range labels {
		fmt.Fprintf(mac, "%d:%s", len(label), label)
	}
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// Table returns the ID of the table that the key opens. In a sharded log, an ID starts with its shard.
func (k Key) Table(sharded bool) string {
	id := k.Derive("table")
	if sharded {
		return fmt.Sprint(1+crc32.ChecksumIEEE([]byte(id))%shard.Count) + id
	}
	return id
}
