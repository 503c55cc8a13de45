package engine

import (
	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/forge"
	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/stores/evidence"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// These are the names from inside the cluster's process that the users of a Session need.

type (
	// Moment is a point in a run at which a command can stop.
	Moment = cluster.Moment
	// Status is the state of a debuggee at its last report.
	Status = protocol.Status
	// Stats are the numbers for --stats.
	Stats = protocol.Stats
	// RuleState is a fault rule, and how often it has fired.
	RuleState = grammar.RuleState
)

// CanCheckpoint reports whether this build can copy a cluster's process.
const CanCheckpoint = forkproc.Supported

// Reproducible returns nil if the same seed gives the same run. Otherwise the error says why not.
func Reproducible() error { return runtimeseed.Reproducible() }

// Unelected says in a sentence that a run still waits for the node of leader=. It is empty once an
// election was won.
func Unelected(v replay.View, chosen string) string { return cluster.Unelected(v, chosen) }

// ForgeTrackedMax is how many entries of a server's log a node shows and checks: the newest ones.
const ForgeTrackedMax = forge.TrackedMax

// CheckForge returns an error that says why a node cannot start from a server's files, or nil.
func CheckForge(s *evidence.Server) error { return forge.Check(s) }
