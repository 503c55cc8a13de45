package latency

import (
	"strings"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// WriteStage is what happens to a write during a part of its time.
type WriteStage uint8

// The stages, in the order in which a write usually passes them.
const (
	Executing     WriteStage = iota // the node computes what to put into the log
	KeyQueue                        // a command that reads first waits for earlier writes; raft has not seen it yet
	Queue                           // the write waits for raft's main loop
	LeaderDisk                      // the leader stores the entry
	ToSend                          // the leader has not sent the message that completes the majority
	ToFollower                      // this message is on its way
	FollowerQueue                   // the message waits for the follower's raft
	FollowerRaft                    // the follower handles the message, and does not wait for its disk
	FollowerDisk                    // the follower stores the entry
	Reply                           // the follower's answer is on its way
	RoundTrip                       // ToFollower to Reply, if the recording does not divide them
	NoAnswer                        // the follower has dealt with the message, but no answer is on its way
	Majority                        // no message completes the majority, or only after another one has failed
	ToCommit                        // a majority has the entry, and the leader has not committed it
	FSMQueue                        // the leader's state machine has earlier work other than FSM.Snapshot
	FSMSnapshot                     // it is in FSM.Snapshot
	Applying                        // the leader's state machine applies the entry
	Answering                       // the client's answer is on its way
	Retrying                        // the client waits before its next attempt
	stages
)

var stageNames = [stages]string{"executing", "waiting for earlier writes", "queue", "leader's disk", "waiting to send", "to a follower", "follower's queue", "follower's raft", "follower's disk",
	"reply", "to a follower and back", "waiting for an answer", "waiting for a majority", "waiting to commit", "FSM queue", "FSM.Snapshot", "applying", "answering", "waiting to retry"}

// String returns the name of a stage.
func (s WriteStage) String() string { return stageNames[s] }

// replicates reports whether a stage is between the leader's disk and the majority.
func (s WriteStage) replicates() bool { return s > LeaderDisk && s < ToCommit }

// ResourceClass says what is busy during a stage or in a state: a processor, a disk, the network, or nothing. Each
// has its own color and its own kind of bar.
type ResourceClass uint8

// The classes.
const (
	Waiting ResourceClass = iota
	Computing
	Disk
	Network
)

// Class returns the class of a stage.
func (s WriteStage) Class() ResourceClass {
	switch s {
	case Executing, FollowerRaft, FSMSnapshot, Applying, Answering:
		return Computing
	case LeaderDisk, FollowerDisk:
		return Disk
	case ToFollower, Reply, RoundTrip:
		return Network
	}
	return Waiting
}

// StateClass returns the class of a state of a machine.
func StateClass(kind *sm.Kind, state string) ResourceClass {
	switch {
	case catalog.DqliteWrites(kind, state):
		return Disk
	case catalog.DqliteComputes(kind, state):
		return Computing
	case catalog.IsMessage(kind) && (state == catalog.Sent || state == catalog.Answered):
		return Network
	case catalog.IsDisk(kind) && (state == catalog.Writing || state == catalog.Deleting):
		return Disk
	case state == catalog.Start && kind == catalog.Exec, state == catalog.Executed, state == catalog.Applying:
		return Computing
	}
	return Waiting
}

// Bar returns a bar of at least one cell.
func (c ResourceClass) Bar(cells int) string {
	cells = max(cells, 1)
	switch c {
	case Disk:
		return strings.Repeat("▆", cells)
	case Computing:
		return strings.Repeat("▂", cells)
	case Network:
		return strings.Repeat("─", cells)
	}
	return strings.Repeat("·", cells)
}
