package cluster

import (
	"github.com/hashicorp/raft"

	"raftscope/internal/grammar"
)

// config is a cluster command, with its members, and with raft's options in raft's own type.
type config struct {
	grammar.Cluster

	Voters, Nonvoters []string    // of the first configuration
	Raft              raft.Config // without LocalID and Logger, which differ per node
}

func configOf(c grammar.Cluster) config {
	voters, nonvoters := c.Members()
	if c.Wall {
		c.Disk, c.Exec, c.Apply = grammar.Range{}, grammar.Range{}, grammar.Range{}
	}
	cfg := config{
		Cluster: c, Voters: voters, Nonvoters: nonvoters,
		Raft: raft.Config{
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
		},
	}
	if c.NoLegacyTelemetry {
		withoutLegacyTelemetry(&cfg.Raft)
	}
	return cfg
}
