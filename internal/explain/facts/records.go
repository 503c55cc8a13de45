package facts

import (
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// Records says what the events of a run show. Ask it instead of asking where the run comes from.
type Records struct {
	Raft          bool // the roles, logs and operations of hashicorp/raft, each with its end
	CommitIndexes bool // every change of a follower's commit index
	Arrivals      bool // when a message reaches its receiver, and when an operation gets its turn on the disk
	Faults        bool // every cut, freeze, wrong address and restart. Otherwise, a link that looks intact may not be
	Repeatable    bool // the clock is simulated: code takes no time, and the end of an operation is known in advance
}

// RecordsOf returns what a run records. A new source of events needs a row here.
func RecordsOf(t *replay.Timeline) Records {
	switch {
	case t.Traced():
		return Records{}
	case t.Joined():
		return Records{Raft: true}
	case !t.HasRoles(): // server logs
		return Records{}
	}
	return Records{Raft: true, CommitIndexes: true, Arrivals: true, Faults: true, Repeatable: !t.WallClock()}
}

// Simulated reports whether the network was simulated. Every message that will arrive then has an
// arrival time.
func Simulated(v replay.View) bool {
	_, ok := v.Timeline().Options()
	return ok
}

// OptionsOf returns the options with which a simulated cluster has started.
func OptionsOf(v replay.View) *grammar.Cluster {
	options, _ := v.Timeline().Options()
	return options
}
