package cluster

import (
	"github.com/hashicorp/raft"

	"raftscope/replay/grammar"
)

// configOf returns raft's options, without LocalID and Logger, which differ per node.
func configOf(c grammar.Cluster) raft.Config {
	cfg := raft.Config{
		ProtocolVersion:          raft.ProtocolVersion(c.ProtocolVersion),
		HeartbeatTimeout:         c.HeartbeatTimeout,
		ElectionTimeout:          c.ElectionTimeout,
		CommitTimeout:            c.CommitTimeout,
		MaxAppendEntries:         c.MaxAppendEntries,
		BatchApplyCh:             c.BatchApplyCh,
		ShutdownOnRemove:         c.ShutdownOnRemove,
		TrailingLogs:             c.TrailingLogs,
		SnapshotInterval:         c.SnapshotInterval,
		SnapshotThreshold:        c.SnapshotThreshold,
		LeaderLeaseTimeout:       c.LeaderLeaseTimeout,
		LogLevel:                 c.LogLevel,
		NoSnapshotRestoreOnStart: c.NoSnapshotRestoreOnStart,
		PreVoteDisabled:          c.PreVoteDisabled,
	}
	if c.NoLegacyTelemetry {
		withoutLegacyTelemetry(&cfg)
	}
	return cfg
}
