package window

import (
	"context"
	"runtime"
	"slices"
	"sync"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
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

// OnlyPart returns all that a view has as the only part. That is the whole run, unless the run is long.
func OnlyPart(v replay.View) Part {
	return Part{View: v, From: min(v.Timeline().FirstEvent(), v.Events()), Last: true}
}

// SameRun reports whether two timelines are of one run.
func SameRun(a, b *replay.Timeline) bool { return RunOf(a) == RunOf(b) }

// IsExactFrom reports whether a view answers as the whole run does from a position on.
func IsExactFrom(v replay.View, from int) bool { return max(from, 0) >= ExactFrom(v.Timeline()) }

// LifetimeMax is how many events may be loaded for the lifetime of one machine.
const LifetimeMax = 2 << 20

// LoadBetween returns a view that answers for all moments between two positions up to v. That is v if it does. Load and the next
// functions fail with ctx's error, or if the disk does.
func LoadBetween(ctx context.Context, v replay.View, from, to int) (replay.View, error) {
	if IsExactFrom(v, from) {
		return v, nil
	}
	t, err := RunOf(v.Timeline()).Load(ctx, from, min(to, v.Events()))
	if err != nil {
		return v, err
	}
	if t.Events() < v.Events() {
		return t.At(t.Events()), nil
	}
	return t.At(v.Events()).Later(v.Now()), nil
}

// LoadUntil returns the moment at a time, or the end of v if that is earlier. The time must not be before a position. If one part has
// room for all events since that position, the view answers for them too.
func LoadUntil(ctx context.Context, v replay.View, from int, at sm.Time) (replay.View, error) {
	at = min(at, v.Now())
	if !IsExactFrom(v, from) {
		to, err := eventsUntil(ctx, v, from, at)
		if err != nil {
			return v, err
		}
		if to > RunOf(v.Timeline()).endOfPart(from) {
			from = to
		}

		v, err = LoadBetween(ctx, v, from, to)
		if err != nil {
			return v, err
		}
	}

	t := v.Timeline()
	return t.At(min(t.AtTime(at).Events(), v.Events())).Later(at), nil
}

// eventsUntil returns how many events a view has up to a time, given that it has at least some. It builds no timeline.
func eventsUntil(ctx context.Context, v replay.View, least int, at sm.Time) (int, error) {
	if at >= v.Now() {
		return v.Events(), nil
	}

	n := least
	for _, w := range RunOf(v.Timeline()).Windows() {
		if w.To.At <= at {
			n = max(n, w.To.Events)
		}
	}

	events := NewCursor(ctx, v.Timeline())
	defer events.Close()
	for n < v.Events() && events.Err() == nil && events.Event(n).At <= at {
		n++
	}
	return n, events.Err()
}

// Scan calls do with the whole run up to a view, part by part.
func Scan(ctx context.Context, v replay.View, do func(Part) error) error {
	return ScanBetween(ctx, v, 0, v.Events(), do)
}

// ScanBetween is Scan from one position to another.
func ScanBetween(ctx context.Context, v replay.View, from, to int, do func(Part) error) error {
	if to < v.Events() {
		v = v.Timeline().At(to)
	}
	if IsExactFrom(v, from) {
		return do(Part{View: v, From: min(max(from, OnlyPart(v).From), to), Last: true})
	}
	now := v.Now()
	return RunOf(v.Timeline()).Scan(ctx, from, to, func(p Part) error {
		if p.Last {
			p.View = p.Later(now)
		}
		return do(p)
	})
}

// visitedMax is how many machines VisitMachines loads at a time, with all that they have caused.
const visitedMax = 1 << 12

// VisitMachines calls do with some machines in turn, however old they are. Each comes with the moment of v in a timeline that has its tree.
func VisitMachines(ctx context.Context, v replay.View, all []cond.Ref, do func(replay.View, *replay.Machine)) error {
	for n := visitedMax; len(all) > 0; {
		some := all[:min(n, len(all))]
		with, whole, err := With(ctx, v, some...)
		if err != nil {
			return err
		}
		if !whole && n > 1 {
			n /= 2
			continue
		}
		for _, ref := range some {
			if m := with.Find(ref); m.Known() {
				do(with, m.Machine)
			}
		}
		all = all[len(some):]
	}
	return nil
}

// Backlog has machines with a value each, until that is final. So a machine that crosses a border counts once. The zero value is ready.
// After Settle, a copy continues on its own.
type Backlog[T any] struct {
	open  []backlogItem[T]
	added []*replay.Machine // see AddAll
}

type backlogItem[T any] struct {
	id    sm.ID
	value T
}

// Add adds a machine with its value so far.
func (b *Backlog[T]) Add(m *replay.Machine, value T) {
	b.open = append(b.open, backlogItem[T]{m.ID(), value})
}

// AddAll adds machines with the zero value, after the others. Call it once, right before Settle.
func (b *Backlog[T]) AddAll(all []*replay.Machine) { b.added = all }

// Settle updates each value for the end of a part, and hands the final ones to take. All are final in the last part, and so are
// those of the machines that the part has forgotten.
func (b *Backlog[T]) Settle(p Part, update func(m replay.MachineView, value *T) (final bool), take func(T)) {
	var left []backlogItem[T]
	var value, zero T
	settle := func(id sm.ID, m replay.MachineView) {
		if !m.Known() || update(m, &value) || p.Last {
			take(value)
		} else {
			left = append(left, backlogItem[T]{id, value})
		}
	}
	for _, w := range b.open {
		value = w.value
		settle(w.id, p.Machine(w.id))
	}
	for _, m := range b.added {
		value = zero
		settle(m.ID(), p.Of(m))
	}
	b.open, b.added = slices.Clip(left), nil
}
