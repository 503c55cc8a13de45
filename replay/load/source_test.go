package load_test

import (
	"context"
	"errors"
	"testing"

	"raftscope/replay/frames"
	"raftscope/replay/load"
	"raftscope/sm"
)

// pausing is a source with ten events at one instant. After five, it waits, and calls a function.
type pausing func()

func (waiting pausing) Read(_ context.Context, to load.Sink) error {
	for seq := range uint64(10) {
		if seq == 5 {
			to.Reached(50, 100)
			to.Waits("n2's file")
			waiting()
		}
		if err := to.Take([]sm.Event{{Seq: seq + 1, Type: sm.Note, Text: "note"}}); err != nil {
			return err
		}
	}
	return nil
}

// While a source waits, all its events are visible. If Run is stopped there, it continues without repeating one.
func TestSourceWaitsAndContinues(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	var l *load.Loader
	l = load.From(pausing(func() {
		if p := l.Progress(); !p.Following || p.Awaited != "n2's file" || p.Complete || p.Read != 50 || l.Timeline().Events() != 5 {
			t.Errorf("while it waits: %d events, %+v", l.Timeline().Events(), p)
		}
		cancel()
	}))
	if err := l.Run(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled: %v", err)
	}
	err := l.Run(t.Context())
	if p := l.Progress(); err != nil || p.Following || p.Awaited != "" || !p.Complete || p.Read != 100 || p.Damage.String() != "" || l.Timeline().Events() != 10 {
		t.Errorf("continued: %v, %d events, %+v", err, l.Timeline().Events(), p)
	}
}

func TestSourceTooLarge(t *testing.T) {
	l := load.From(pausing(func() {}))
	l.SetMemory(300)
	if err := l.Run(t.Context()); !errors.Is(err, frames.ErrTooLarge) || l.Timeline().Events() != 4 {
		t.Errorf("%v after %d events", err, l.Timeline().Events())
	}
}
