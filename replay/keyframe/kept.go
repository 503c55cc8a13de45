package keyframe

import (
	"time"

	"raftscope/sm"
)

// These limits say how much of the past a keyframe carries, and so how far its readers may look back. replay/keyframe_selection.go applies
// them. If you change what a keyframe carries, raise indexVersion in replay/window/index_codec.go.
const (
	// RareKept is how many of a node's newest machines of a kind it carries, unless each write makes some.
	RareKept = 64

	// StreakMax is how many operations that have failed in a row a reader may count. It limits the cost of counting.
	StreakMax = 10_000
	// StreakKept is one more, so that a reader can tell whether a streak is longer than it has counted.
	StreakKept = StreakMax + 1

	// LostKept is how many of the entries that the newest injected truncation has lost it carries, at least.
	LostKept = 2048

	// StepDownEvents is how many events on each side of the end of a leadership are searched for its cause.
	StepDownEvents = 256
	// StepSlack is how far the times of the events in one step of raft can differ on a real clock.
	StepSlack = sm.Time(2 * time.Millisecond)
)

// CarriedUsual is more events than the keyframe of a cluster without a backlog has.
const CarriedUsual = 1 << 15
