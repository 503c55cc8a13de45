package cluster

import "context"

// polling is a context for long work on the root. No other goroutine runs meanwhile, so Err itself does what cannot wait.
type polling struct {
	context.Context
	poll func()
}

// Err implements context.Context.
func (p polling) Err() error {
	p.poll()
	return p.Context.Err()
}

// pollEvery is how many calls of Err share one check, which takes a system call.
const pollEvery = 16

// newPolling returns a context that ends when check fails. That error is the cause of the embedded context.
func newPolling(check func() error) polling {
	ctx, cancel := context.WithCancelCause(context.Background())
	calls := 0
	return polling{ctx, func() {
		if calls++; calls%pollEvery == 0 && ctx.Err() == nil {
			if err := check(); err != nil {
				cancel(err)
			}
		}
	}}
}
