// Package progress lets slow work say how far it is, however deep in the call stack it runs.
//
// The code that waits puts a [Meter] into the context, and reads it whenever it draws. Without a meter, [Show] and [Count] do nothing.
package progress

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// Meter has the stages of some work that are running. The zero value is ready, and any goroutine may use it.
type Meter struct {
	mu     sync.Mutex
	stages []*runningStage // in the order in which they began
}

type runningStage struct {
	doing string
	share func() float64
}

// Reading says how far a stage is.
type Reading struct {
	Doing   string // like "repeating the run"
	Percent int    // from 0 to 99, because the stage is still running
}

type meterKey struct{}

// With returns a context whose work reports to a meter.
func With(ctx context.Context, m *Meter) context.Context {
	return context.WithValue(ctx, meterKey{}, m)
}

// Read returns the newest stage that is running. ok is false if there is none.
func (m *Meter) Read() (r Reading, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.stages) == 0 {
		return Reading{}, false
	}

	s := m.stages[len(m.stages)-1]
	return Reading{Doing: s.doing, Percent: max(0, min(int(100*s.share()), 99))}, true
}

// Show begins a stage, which lasts until end is called. share returns how far it is, from 0 to 1. Other goroutines call it.
func Show(ctx context.Context, doing string, share func() float64) (end func()) {
	m, ok := ctx.Value(meterKey{}).(*Meter)
	if !ok {
		return func() {}
	}

	s := &runningStage{doing, share}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.stages = append(m.stages, s)

	return func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.stages = slices.DeleteFunc(m.stages, func(other *runningStage) bool { return other == s })
	}
}

// Count is Show for a stage that passes a known number of items to take, in batches. Call counted in place of take.
func Count[T any](ctx context.Context, doing string, total int, take func([]T) error) (counted func([]T) error, end func()) {
	var done atomic.Int64
	counted = func(batch []T) error {
		defer done.Add(int64(len(batch)))
		return take(batch)
	}
	return counted, Show(ctx, doing, func() float64 { return float64(done.Load()) / float64(max(1, total)) })
}
