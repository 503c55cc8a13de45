package cluster

import "context"

// polling is a context for long work on the root. No other goroutine runs meanwhile, so Err itself looks for an interrupt.
type polling struct {
	context.Context
	cancel context.CancelCauseFunc
	check  func() error
	calls  int
}

// pollEvery is how many calls of Err share one check, which takes a system call.
const pollEvery = 16

func newPolling(check func() error) *polling {
	ctx, cancel := context.WithCancelCause(context.Background())
	return &polling{Context: ctx, cancel: cancel, check: check}
}

// Err implements context.Context. The cause is the error of check.
func (p *polling) Err() error {
	if p.calls++; p.calls%pollEvery == 0 && p.Context.Err() == nil {
		if err := p.check(); err != nil {
			p.cancel(err)
		}
	}
	return p.Context.Err()
}

// cause returns the error of check, or nil.
func (p *polling) cause() error { return context.Cause(p.Context) }
