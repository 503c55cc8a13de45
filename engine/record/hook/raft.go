package hook

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/record/plug"
)

func init() {
	plug.Enter = Enter
	plug.EnterSuite = EnterSuite
	if recording() {
		plug.Record = func(any) any { return newRaftInRaft }
	}
}

// newRaftInRaft is newRaft for the calls in raft's own package. Its tests restart a node with the private fields of the old one,
// which hold the recorder's wrappers.
func newRaftInRaft(conf *raft.Config, fsm raft.FSM, logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore,
	trans raft.Transport,
) (*raft.Raft, error) {
	own := *conf
	own.Logger = unwrap(conf.Logger)
	return newRaft(&own, unwrap(fsm), unwrap(logs), unwrap(stable), unwrap(snaps), unwrap(trans))
}

func unwrap[T any](value T) T {
	original, _ := plug.Unwrap(value).(T) // nil stays nil
	return original
}
