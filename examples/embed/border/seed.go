package border

import (
	"io"

	"github.com/cardverse/rules/examples/embed/internal/seed"
)

// seed reads the seed of a match from a request, or gets a new one.
func (b *Border) seed(r *request) (k seed.Key, err error) {
	if r.Has("seed") {
		return seed.Of(r.String("seed")), nil
	}
	if b.Entropy == nil {
		return k, ErrEntropy
	}
	if _, err := io.ReadFull(b.Entropy, k[:]); err != nil {
		return k, ErrEntropy
	}
	return k, nil
}
