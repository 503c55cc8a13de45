package cluster

import "context"

// pollingContext is a context for long work on the root. No other goroutine runs meanwhile, so Err itself does what cannot wait.
type pollingContext struct {
	context.Context
	poll func()
}

// Err implements context.Context.
func (p pollingContext) Err() error {
	p.poll()
	return p.Context.Err()
}

// pollEvery is how many calls of Err share one check, which takes a system call.
const pollEvery = 16

// newPollingContext returns a context that ends when check fails. That error is the cause of the embedded context.
func newPollingContext(check func() error) pollingContext {
	ctx, cancel := context.WithCancelCause(context.Background())
	calls := 0
	return pollingContext{ctx, func() {
		if calls++; calls%pollEvery == 0 && ctx.Err() == nil {
			if err := check(); err != nil {
				cancel(err)
			}
		}
	}}
}
