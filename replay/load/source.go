package load

import (
	"context"
	"time"

	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// Source works out the events of a run from something that is no recording: a trace of dqlite, or the recordings of real servers.
type Source interface {
	// Read gives the whole run to a sink, and stops at the sink's first error. Each call gives the same events.
	Read(ctx context.Context, to Sink) error
}

// Sink gets a run from a Source. The source calls one method at a time.
type Sink interface {
	// AddKinds comes before the events that need the kinds.
	AddKinds([]sm.KindSpec) error
	sm.Sink
	// Reached says how much of the work is done, in bytes.
	Reached(done, total int64)
	// Waits says that the sink has all events so far. The source now waits for its files to grow. If something holds it up for
	// longer than usual, awaited names that: "n2's file".
	Waits(awaited string)
}

// From returns a loader that reads from a source. Its header is empty. Unlike those of a file, the errors of a source say what
// they are about, so Run adds nothing to them.
func From(src Source) *Loader {
	l := newLoader(Options{})
	l.source = src
	l.show()
	return l
}

func newLoader(opt Options) *Loader {
	l := &Loader{opt: opt, next: 1, progress: Progress{grew: time.Now()},
		limits: loadLimits{memory: MemoryMax, poll: 50 * time.Millisecond, staleAfter: 3 * time.Second}}
	l.Target = wholeTarget{replay.NewTimeline()}
	return l
}

// readSource reads the source from its beginning, and skips the events that the timeline already has.
func (l *Loader) readSource(ctx context.Context) error {
	err := l.source.Read(ctx, timelineSink{ctx, l})
	if err == nil || ctx.Err() == nil { // else Run may continue in the middle of an instant
		l.Target.EndInstant()
	}
	p := &l.progress
	p.Following, p.Awaited = false, ""
	if err == nil {
		p.Read = p.Size
	}
	return err
}

// timelineSink is the Sink that fills the timeline of a loader.
type timelineSink struct {
	ctx context.Context
	*Loader
}

// AddKinds implements Sink.
func (f timelineSink) AddKinds(kinds []sm.KindSpec) error { return f.Target.AddKinds(kinds) }

// Take implements Sink.
func (f timelineSink) Take(events []sm.Event) error {
	for len(events) > 0 && events[0].Seq < f.next {
		events = events[1:]
	}
	if len(events) == 0 {
		return f.ctx.Err()
	}
	// A few bytes of a server's recording can rightly stand for many events. So only the limit counts here.
	if err := f.room.Take(&frames.Frame{Kind: wire.FrameEvents, Events: events}, f.memoryMax(), f.memoryMax()); err != nil {
		return err
	}
	if !f.progress.Following {
		f.progress.Awaited = ""
	}
	return f.add(f.ctx, events)
}

// Reached implements Sink.
func (f timelineSink) Reached(done, total int64) {
	p := &f.progress
	if total != p.Size {
		p.grew = time.Now()
	}
	p.Read, p.Size = done, total
	f.show()
}

// Waits implements Sink.
func (f timelineSink) Waits(awaited string) {
	f.Target.EndInstant()
	f.progress.Following, f.progress.Awaited = f.next > 1, awaited // before the first event, most of the reading is still ahead
	f.show()
}
