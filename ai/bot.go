package ai

import "context"

// Bot chooses actions for a seat.
//
// Choose receives the seat's view and all its observations in this match,
// oldest first. It returns a legal action, or an error if there is none. It may
// retain past but must not modify it. When ctx is canceled it must return
// promptly, with either a legal action or ctx.Err().
type Bot[V, O, A any] interface {
	Choose(ctx context.Context, view V, past []O) (A, error)
}

// Func adapts a function to the [Bot] interface. A nil Func returns [ErrSeats].
type Func[V, O, A any] func(ctx context.Context, view V, past []O) (A, error)

// Choose calls the function.
func (f Func[V, O, A]) Choose(ctx context.Context, view V, past []O) (A, error) {
	if f == nil {
		var none A
		return none, ErrSeats
	}
	return f(ctx, view, past)
}
