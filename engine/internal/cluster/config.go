package cluster

import (
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/vtime"
	"raftscope/internal/base/quantity"
	"raftscope/internal/grammar"
)

// config is a cluster command, converted to the types of this package.
type config struct {
	Nodes        []string
	Voters       []string // of the first configuration
	Nonvoters    []string
	Leader       string // wins the first election; empty: any
	Wall         bool   // clock=wall
	Seed         uint64
	Schedule     uint64
	Net          vtime.Range
	Disk         vtime.Range
	Exec         vtime.Range
	Apply        vtime.Range
	Capture      vtime.Range // of FSM.Snapshot
	Timeout      time.Duration
	Pipelined    bool // disk-mode=pipelined
	SharedDisk   bool // snapshot-disk=shared
	DataOnDisk   bool // fsm=disk
	Batching     bool // fsm-batch=on
	Monotonic    bool // log-store=monotonic
	LogCache     int  // entries; zero means no cache
	InFlight     int
	ShowQuiet    bool
	FileSize     bool
	Compat       bool // compat=on
	ReadsToSend  bool // see grammar.Cluster
	Start        bool // start the nodes at once
	Bandwidth    quantity.Rate
	DiskRate     quantity.Rate
	SnapshotSize quantity.Size
	Raft         raft.Config // without LocalID and Logger, which differ per node
}

func configOf(c grammar.Cluster) config {
	voters, nonvoters := c.Members()
	if c.Wall {
		c.Disk, c.Exec, c.Apply = grammar.Range{}, grammar.Range{}, grammar.Range{}
	}
	cfg := config{
		Nodes: c.NodeNames(), Voters: voters, Nonvoters: nonvoters, Leader: c.Leader, Wall: c.Wall, Seed: c.Seed, Schedule: c.Schedule,
		Net: vtime.Range(c.Net), Disk: vtime.Range(c.Disk), Exec: vtime.Range(c.Exec), Apply: vtime.Range(c.Apply),
		Pipelined: c.Pipelined, DataOnDisk: c.DataOnDisk, Timeout: c.RPCTimeout, InFlight: c.Inflight, ShowQuiet: !c.Quiet, FileSize: c.FileSize, Start: c.Start,
		Batching: c.Batching, Monotonic: c.Monotonic, LogCache: c.LogCache, Compat: c.Compat, ReadsToSend: c.ReadsToSend(),
		SharedDisk: c.SharedDisk, Capture: vtime.Range(c.Capture), Bandwidth: c.Bandwidth, DiskRate: c.DiskRate, SnapshotSize: c.SnapshotSize,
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
