package tap

import "github.com/hashicorp/raft"

// This file has all that the recorder uses of raft and that v1.3.7 lacks. For a raft before v1.7.0, "raftscope go" replaces it with
// internal/sidejobs/gocmd/standin/newer.go.txt.

// Raft's types of the same names.
type (
	MonotonicLogStore      = raft.MonotonicLogStore
	WithPreVote            = raft.WithPreVote
	RequestPreVoteRequest  = raft.RequestPreVoteRequest
	RequestPreVoteResponse = raft.RequestPreVoteResponse
)

// PreVoteDisabled reports whether a configuration turns pre-votes off.
func PreVoteDisabled(conf *raft.Config) bool { return conf.PreVoteDisabled }

// CommitIndex returns raft's commit index. It takes no lock.
func CommitIndex(r *raft.Raft) uint64 { return r.CommitIndex() }
