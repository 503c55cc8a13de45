package search

import (
	"context"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ReadJob checks some events for a list. [List.Plan] makes it, any goroutine can Run it, and [List.Add] takes the result.
type ReadJob struct {
	eventBatch
	meaning Meaning
	version int

	matches, firsts []int
	undecided       []int
	meetsRoutine    bool // see eventMatcher.sampleHasWords
}

// The first reading is short, so that a near hit shows at once. The later ones grow, because each costs a frame.
const (
	readingMin = 1 << 12
	readingMax = 1 << 17
	keysFaster = 8 // how many times longer a reading of keys is
)

// Plan returns the reading that a search from a spot needs next, or nil if no event is left to read. It uses one of the loaded
// timelines if it can. Some of them may be nil.
func (l *List) Plan(from Spot, dir int, end replay.View, loaded ...*replay.Timeline) *ReadJob {
	if l.NeedsRows() || l.IsComplete() {
		return nil
	}
	start, _ := l.around(from.Event, dir, func(n int) uint64 { return ^l.read.word(n) })
	r := &ReadJob{end: end, start: start, dir: dir, to: l.events, meaning: l.Meaning(), version: l.version}

	size := min(max(l.read.size, readingMin), readingMax)
	if r.meaning.Kind == Key {
		size *= keysFaster
	}
	last := start + dir*(size-1)
	if known := nearest(start, dir, l.events, l.read.word); known >= 0 && (last-known)*dir >= 0 {
		last = known - dir
	}
	r.narrow(min(start, last), max(start, last)+1)

	if r.meaning.Kind != Key {
		r.choosePart(append([]*replay.Timeline{end.Timeline()}, loaded...))
	}
	return r
}

// Run checks the events. It fails like window.Run.Load.
func (r *ReadJob) Run(ctx context.Context) error {
	if r.meaning.Kind == Key {
		return r.findKey(ctx)
	}
	if r.Loads {
		if err := r.load(ctx); err != nil {
			return err
		}
	}

	const cancelsEvery = 256
	m := newMatcher(r.Part, r.meaning)
	for i := r.from; i < r.to && !r.meetsRoutine; i++ {
		if i%cancelsEvery == 0 && ctx.Err() != nil {
			return ctx.Err()
		}

		matches, isFirst := m.check(i)
		switch matches {
		case window.True:
			r.matches = append(r.matches, i)
		case window.Undecided:
			r.undecided = append(r.undecided, i)
		}
		if isFirst {
			r.firsts = append(r.firsts, i)
		}
		r.meetsRoutine = m.sampleHasWords(i)
	}
	return nil
}

// findKey only decodes the events, which costs a fraction of building their timeline.
func (r *ReadJob) findKey(ctx context.Context) error {
	key, _ := KeyOf(r.meaning.Filter)
	t, at := r.end.Timeline(), r.from
	err := window.Events(ctx, r.end, r.from, func(events []sm.Event) error {
		for i := range min(len(events), max(0, r.to-at)) {
			if e := &events[i]; e.Type == sm.Born && keyIn(e.Text) == key && t.Kind(e.Kind).Model() == catalog.Exec {
				r.matches = append(r.matches, at+i)
			}
		}

		at += len(events)
		if at >= r.to {
			return window.ErrEnough
		}
		return nil
	})

	r.firsts = r.matches
	return window.IgnoreEnough(err)
}

// keyIn returns the key in the label of a write.
func keyIn(label string) string { return replay.WrittenKey(catalog.ParseRequest(label).Args) }

// Add takes a reading that has run without an error.
func (l *List) Add(r *ReadJob) {
	if r.version != l.version {
		return
	}
	if r.meetsRoutine {
		l.stopSkimming()
		return
	}

	for i := r.from; i < r.to; i++ {
		l.read.add(i)
	}
	for _, i := range r.matches {
		l.matches.add(i)
	}
	for _, i := range r.undecided {
		l.undecided.add(i)
	}
	for _, i := range r.firsts {
		l.firsts.add(i)
	}
}
