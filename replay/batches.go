package replay

import (
	"iter"

	"raftscope/sm"
)

// batchEvents is the size of a batch. Reading one takes a fraction of a millisecond.
const batchEvents = 1 << 11

// Batches yields all events, a few thousand at a time. It reuses the slice.
func (v View) Batches() iter.Seq[[]sm.Event] { return v.BatchesFrom(0) }

// BatchesFrom is Batches without a number of events at the beginning.
func (v View) BatchesFrom(skip int) iter.Seq[[]sm.Event] {
	skip = max(skip, v.t.origin.Events)
	return func(yield func([]sm.Event) bool) {
		batch := make([]sm.Event, 0, min(batchEvents, max(0, v.Events()-skip)))
		for from := skip; from < v.Events(); from += len(batch) {
			batch = batch[:0]
			for i := from; i < min(from+batchEvents, v.Events()); i++ {
				batch = append(batch, v.t.Event(i))
			}
			if !yield(batch) {
				return
			}
		}
	}
}

// Commands returns the positions of all commands. The caller must not change the slice.
func (v View) Commands() []uint32 { return v.soFar(&v.t.commands) }
