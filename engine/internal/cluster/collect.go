package cluster

import (
	"runtime"
	"time"
)

// Garbage is collected after so much work, counted in instants. An instant leaves 3 to 7 KB. Collecting often keeps
// memory warm, but each collection costs more if more memory is in use. The rule estimates that from the run
// alone, so that each process collects at the same instants.
const (
	workMin = 1 << 10
	// entriesPerWork lets the garbage grow about as large as what the probes keep of the logs.
	entriesPerWork = 16
	// The newest events are in memory, too. A long run drops the others.
	eventsPerWork, eventsKeptMax = 256, 1 << 20
	// quietWork is how much virtual time without events counts as one instant. Heartbeats have no
	// events, but they leave garbage, too.
	quietWork = 30 * time.Millisecond
	// largeInstant is so many events that a collection follows at once. A compaction can leave hundreds of megabytes.
	largeInstant = 1 << 14
)

// collectIfDue counts an instant with so many events, and the virtual time that has passed before it.
func (w *World) collectIfDue(passed time.Duration, events int) {
	w.work++
	if passed >= quietWork && w.anyUp() {
		w.work += int(passed / quietWork)
	}
	if w.work >= workMin+w.slack || events >= largeInstant || w.garbage.Load() >= garbageMax {
		w.collect()
	}
}

func (w *World) anyUp() bool {
	for range w.running {
		return true
	}
	return false
}

// collect collects garbage, unless Go does that by itself.
func (w *World) collect() {
	w.garbage.Store(0)
	if !w.opt.GC {
		return
	}
	w.work, w.slack = 0, w.entriesKept()/entriesPerWork+min(w.past.events, eventsKeptMax)/eventsPerWork
	w.alive()
	runtime.GC()
	for range 16 {
		runtime.Gosched() // so that Go's cleanup does not run between raft's goroutines
	}
}

// entriesKept estimates how many entries have machines: those after each node's snapshot.
func (w *World) entriesKept() int {
	var sum uint64
	for l := range w.running {
		if l.raft != nil {
			last := l.raft.LastIndex()
			sum += last - min(last, max(l.covered.Load(), l.node.untracked.Last))
		}
	}
	return int(min(sum, uint64(w.past.events))) // a restored backup can leave a gap
}

// addGarbage counts what the checks of an app have allocated.
func (w *World) addGarbage(bytes int64) {
	w.garbage.Add(bytes)
	w.alive()
}
