package pages

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Limits of what is repeated for one node. At either, that takes some seconds.
const (
	callsMax = 100_000
	bytesMax = 128 << 20 // of all entries that it has stored. bbolt fills half of a page, so the file gets twice as large
)

// Obstacle is why an operation has no pages.
type Obstacle uint8

// The obstacles. Zero is none.
const (
	// Of a run.
	Dqlite       Obstacle = 1 + iota // it has no bbolt
	NotSimulated                     // the events show neither the store nor its past
	Monotonic                        // it stands for raft-wal
	AppStore                         // the app has its own store, or this program cannot tell

	// Of an operation.
	NeverReached // it has ended before the store got it
	MaybeReached // on the wall clock, its node went down meanwhile. A call that has begun then ends without an event

	// Of a node, from some moment on.
	Forged        // these writes have no events
	Recovered     // the same
	ModeledSize   // an entry counts for more bytes than the file got
	AppExtensions // no event has the length of an app's Log.Extensions
	Unrecorded    // events are missing, or the node has started with another log than its calls have left
	TooManyCalls
	TooManyBytes

	// Of this computer.
	ScratchFailed
	ReadFailed
)

// IsStoreCall reports whether a machine is a call that changes a log store or a stable store, also in a trace of dqlite.
func IsStoreCall(m replay.MachineView) bool {
	if !m.Known() {
		return false
	}
	_, ok := methodByKind[m.Kind().Ordinary()]
	return ok
}

// Obstacle returns what is in the way of a store call's pages, as far as that shows without reading the run.
func (r *Repeater) Obstacle(v replay.View, op replay.MachineView) Obstacle {
	t := v.Timeline()
	switch {
	case t.Traced():
		return Dqlite
	case !v.Records().SimulatedNetwork:
		return NotSimulated
	}

	options := facts.OptionsOf(v)
	isBolt := options.App == "" || options.FileSize || r.UsesBolt != nil && r.UsesBolt(options.App)
	wasWorking := op.StateName() == catalog.Writing || op.StateName() == catalog.Deleting
	switch {
	case options.Monotonic:
		return Monotonic
	case !isBolt:
		return AppStore
	case op.Open() || hasReached(afterInstant(v).Of(op.Machine)):
		return 0
	case options.Wall && wasWorking:
		return MaybeReached
	}
	return NeverReached
}

// hasReached reports whether the store has got a call, even if raft got an error or no answer.
func hasReached(op replay.MachineView) bool {
	_, wasTimed := op.Attr(catalog.AttrReal)
	return wasTimed || op.Number(catalog.AttrWrote) > 0
}

// afterInstant returns the end of a view's instant. The attributes of an operation follow its moves.
func afterInstant(v replay.View) replay.View {
	t := v.Timeline()
	return t.At(t.EndOfInstant(v.Events() - 1))
}
