package cluster

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/internal/vtime"
	"raftscope/internal/grammar"
)

// config is a cluster command, with its delays and raft's options converted to the types that use them.
type config struct {
	grammar.Cluster
	Net, Disk, Exec, Apply, Capture vtime.Range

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
		Net: vtime.Range(c.Net), Disk: vtime.Range(c.Disk), Exec: vtime.Range(c.Exec), Apply: vtime.Range(c.Apply),
		Capture: vtime.Range(c.Capture),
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
