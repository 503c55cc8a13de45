package window

import (
	"context"
	"runtime"
	"sync"

	"raftscope/replay"
)

// Scan calls do with the events from one position to another, part by part.
// It fails like Load, or with do's error.
func (r *Run) Scan(ctx context.Context, from, to int, do func(Part) error) error {
	ctx, cancel := context.WithCancel(ctx)
	var loads sync.WaitGroup
	defer loads.Wait()
	defer cancel()

	last := r.Last().Events
	to = min(to, last)
	t, err := r.Load(ctx, from, min(to, r.endOfPart(from)))
	for err == nil {
		v := t.View()
		switch {
		case v.Events() == last && to == last:
			return do(Part{View: v, From: min(from, to), Last: true})
		case v.Events() >= to:
			return do(Part{View: t.At(to), From: min(from, to), Last: true})
		case v.Events() <= from: // the index promises more events than there are
			return ErrStale
		}

		part := Part{View: t.At(v.Events()), From: from}
		from = v.Events()
		next := r.nextPart(ctx, &loads, from, to)
		if err := do(part); err != nil {
			return err
		}

		r.noteGarbage()
		t, err = next()
	}
	return err
}

// nextPart returns a function that gives the timeline of the part at a position. To load a part takes about as long as to sum it
// up, so another processor can begin now. Memory only has room for these two.
func (r *Run) nextPart(ctx context.Context, loads *sync.WaitGroup, from, to int) timelineLoader {
	prepare := func() timelineLoader { return r.prepareLoad(ctx, from, min(to, r.endOfPart(from)), true) }
	if !r.loadsAhead || r.frugal || runtime.GOMAXPROCS(0) == 1 {
		return func() (*replay.Timeline, error) { return prepare()() }
	}

	// Room is made before the caller goes on. Go scans the frame of a preempted goroutine conservatively, so a stale pointer
	// there would keep a third part alive.
	load := sync.OnceValues(prepare())
	loads.Go(func() { load() })
	return load
}

// windowsAhead is windowsInMemory for a scan that has two parts at a time, on any number of processors.
const windowsAhead = 2

// endOfPart returns where the part ends that begins at a position. The next one then needs no more than its run-up.
func (r *Run) endOfPart(from int) int {
	windows, first := r.Windows(), 0
	if n := r.windowsBefore(from); n > 0 {
		first = windows[n-1].To.Events
	}

	inMemory := windowsInMemory
	if r.loadsAhead {
		inMemory = windowsAhead
	}
	least := first + max(inMemory*int(r.size), 2*(from-first)) // at most half of a timeline is run-up
	for _, w := range windows {
		if w.To.Events >= least {
			return w.To.Events + int(r.size)/2
		}
	}
	return least + int(r.size)
}
