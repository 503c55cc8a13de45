package cluster

import (
	"runtime"
	"runtime/debug"
	"time"

	"raftscope/engine/internal/runtimeseed"
)

// Garbage is collected after so much work, counted in instants. An instant leaves 3 to 7 KB. Collecting often keeps
// memory warm, but each collection costs more if more memory is in use. The rule estimates that from the run
// alone, so that each process collects at the same instants.
const (
	workMin = 1 << 10
	// entriesPerWork makes collections rarer as the logs grow. They empty pools, so released runs depend on it: see determinism.go.
	entriesPerWork = 16
	// The newest events are in memory, too. A long run drops the others.
	eventsPerWork, eventsKeptMax = 256, 1 << 20
	// quietWork is how much virtual time without events counts as one instant. Heartbeats have no
	// events, but they leave garbage, too.
	quietWork = 30 * time.Millisecond
	// largeInstant is so many events that a collection follows at once. A compaction can leave hundreds of megabytes.
	largeInstant = 1 << 14
	// With long logs, hundreds of megabytes would pile up between two collections. So extra ones, which leave the pools
	// alone, divide that work into at most partsMax parts.
	partMin, partsMax = 1 << 14, 4
)

// collectIfDue counts an instant with so many events, and the virtual time that has passed before it.
func (w *World) collectIfDue(passed time.Duration, events int) {
	before := w.work
	w.work++
	if passed >= quietWork && w.anyUp() {
		w.work += int(passed / quietWork)
	}

	due := workMin + w.slack
	part := max(partMin, due/partsMax+1)
	switch {
	case events >= largeInstant:
		w.collectWith(debug.FreeOSMemory)
	case w.work >= due || w.garbage.Load() >= garbageMax:
		w.collectGarbage()
	case w.opt.GC && w.work/part > before/part:
		w.runCollector(runtimeseed.CollectKeepingPools)
	}
}

func (w *World) anyUp() bool {
	for range w.running {
		return true
	}
	return false
}

// collectGarbage collects garbage, unless Go does that by itself.
func (w *World) collectGarbage() { w.collectWith(runtime.GC) }

func (w *World) collectWith(collector func()) {
	w.garbage.Store(0)
	if !w.opt.GC {
		return
	}
	w.work, w.slack = 0, w.entriesKept()/entriesPerWork+min(w.timeline.events, eventsKeptMax)/eventsPerWork
	w.runCollector(collector)
}

func (w *World) runCollector(collector func()) {
	w.alive()
	collector()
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
	return int(min(sum, uint64(w.timeline.events))) // a restored backup can leave a gap
}

// addGarbage counts what the checks of an app have allocated.
func (w *World) addGarbage(bytes int64) {
	w.garbage.Add(bytes)
	w.alive()
}
