package grammar

import (
	"errors"
	"slices"
	"sync"
	"time"

	"raftscope/internal/base/quantity"
)

// Option describes an option of a cluster.
type Option struct {
	Name    string
	Default string // as text
	Unit    string
	Range   string // allowed values
	Doc     string // one sentence

	set func(*Cluster, string) bool // returns false, and changes nothing, if the value is wrong
	get func(*Cluster) string       // returns the value as text
}

// Set parses a value and sets c's option. The error says which values are allowed. Set does not
// check whether the options fit together; Cluster.Check does.
func (o Option) Set(c *Cluster, value string) error {
	if o.set(c, value) {
		return nil
	}
	slip := findSlip(value, func(corrected string) bool { return o.set(new(*c), corrected) })
	return errors.New((&Error{Word: value, Expected: o.Range, Problem: slip}).Message())
}

// Value returns the value of c's option as text.
func (o Option) Value(c Cluster) string { return o.get(&c) }

// Options lists all options of a cluster, in the order of Cluster.String.
func Options() []Option { return slices.Clone(options()) }

// options is the table for parsing, printing and documentation. It is built once, because every
// parsed line needs it.
var options = sync.OnceValue(func() []Option {
	return append(worldOptions(), raftOptions()...)
})

// Two options set the number of nodes.
const (
	nodesOption = "nodes"
	namesOption = "names"
)

func worldOptions() []Option {
	return []Option{
		number(nodesOption, "3", "nodes", 1, NodesMax, func(c *Cluster) *int { return &c.Nodes },
			"Number of nodes. They are called n1, n2 and so on."),
		nodeNames("Names for the nodes, like consul-1,consul-2,consul-3. There is one node for each name."),
		number("voters", "0", "nodes", 0, NodesMax, func(c *Cluster) *int { return &c.Voters },
			"Number of voters at first, from the first node on. 0 means all nodes except the non-voters. Nodes that are neither start empty and wait to be added."),
		number("nonvoters", "0", "nodes", 0, NodesMax-1, func(c *Cluster) *int { return &c.Nonvoters },
			"Number of non-voters at first. With voters=3, n4 is the first one."),
		firstLeader("The voter that wins the first election. Until it has won, no other node campaigns."),
		appOption("Run your own state machine instead of the built-in key-value store."),
		toggle(ClockOption, "virtual", "wall", "virtual", func(c *Cluster) *bool { return &c.Wall },
			"With wall, timers and disks are real, with fsync. You cannot step, and runs differ."),
		integer("seed", "1", func(c *Cluster) *uint64 { return &c.Seed },
			"Seed of all random numbers. The same seed and commands give the same run."),
		integer("schedule", "0", func(c *Cluster) *uint64 { return &c.Schedule },
			"Picks the interleaving of raft's goroutines, and changes nothing else."),
		delay("net", "1ms..3ms", func(c *Cluster) *Range { return &c.Net },
			"How long a message takes, one way."),
		delay("disk", "1ms..4ms", func(c *Cluster) *Range { return &c.Disk },
			"How long a disk operation takes."),
		rate("bandwidth", func(c *Cluster) *quantity.Rate { return &c.Bandwidth }, quantity.Rate.String,
			"How fast each direction of each link carries bytes. Its connections share that."),
		rate("disk-rate", func(c *Cluster) *quantity.Rate { return &c.DiskRate }, quantity.Rate.InBytes,
			"How fast a disk writes and reads bytes. That time adds to each operation."),
		snapshotSize("How many bytes each snapshot counts for, on disks and links."),
		toggle("disk-mode", "sync", "pipelined", "sync", func(c *Cluster) *bool { return &c.Pipelined },
			"With sync, raft waits for each disk operation. With pipelined, truncations run in the background."),
		toggle("snapshot-disk", "own", "shared", "own", func(c *Cluster) *bool { return &c.SharedDisk },
			"With shared, the write of a snapshot and those of the log wait for each other."),
		toggle("fsm", "memory", "disk", "memory", func(c *Cluster) *bool { return &c.DataOnDisk },
			"Where a state machine keeps its data. On disk, the data survives a crash."),
		toggle("fsm-batch", "off", "on", "off", func(c *Cluster) *bool { return &c.Batching },
			"Make the state machine a raft.BatchingFSM. A batch takes as long as one entry."),
		toggle("log-store", "bolt", "monotonic", "bolt", func(c *Cluster) *bool { return &c.Monotonic },
			"A monotonic store refuses gaps and overwrites, like raft-wal."),
		number("log-cache", "0", "entries", 0, logCacheMax, func(c *Cluster) *int { return &c.LogCache },
			"Size of a raft.LogCache in front of the log store. 0 means none."),
		delay("exec", "100us..300us", func(c *Cluster) *Range { return &c.Exec },
			"How long the leader executes a command before it proposes the writes."),
		delay("apply", "50us..200us", func(c *Cluster) *Range { return &c.Apply },
			"How long a state machine takes to apply an entry."),
		optionalDelay("fsm-snapshot", func(c *Cluster) *Range { return &c.Capture },
			"How long FSM.Snapshot takes. No entry is applied meanwhile."),
		duration("rpc-timeout", "500ms", time.Millisecond, func(c *Cluster) *time.Duration { return &c.RPCTimeout },
			"How long a node waits for the answer to a request."),
		number("inflight", "2", "requests", 1, 130, func(c *Cluster) *int { return &c.Inflight },
			"How many AppendEntries requests a leader has in flight to one follower. 1 turns pipelining off."),
		toggle("quiet", "on", "on", "off", func(c *Cluster) *bool { return &c.Quiet },
			"Count heartbeats and AppendEntries that bring nothing new, but do not show them."),
		toggle("file-size", "off", "on", "off", func(c *Cluster) *bool { return &c.FileSize },
			"Measure a node's raft.db after each append and compaction."),
		toggle("compat", "off", "on", "off", func(c *Cluster) *bool { return &c.Compat },
			"Behave like earlier releases: a node that goes down releases its held requests, and a removed leader ends abruptly."),
		toggle("snapshot-read", "on", "on", "off", func(c *Cluster) *bool { return &c.SendReads },
			"With off, no fault rule hits a leader that reads a snapshot to send it, as in earlier releases."),
		toggle("start", "on", "on", "off", func(c *Cluster) *bool { return &c.Start },
			"Start all nodes right away. Otherwise, use the start command."),
	}
}

func raftOptions() []Option {
	const t, f = "true", "false"
	return []Option{
		number("ProtocolVersion", "3", "version", 1, 3, func(c *Cluster) *int { return &c.ProtocolVersion },
			"Version of raft's protocol."),
		duration("HeartbeatTimeout", "1s", raftTimeoutMin, func(c *Cluster) *time.Duration { return &c.HeartbeatTimeout },
			"How long a follower waits without a leader before it starts an election. At least LeaderLeaseTimeout."),
		duration("ElectionTimeout", "1s", raftTimeoutMin, func(c *Cluster) *time.Duration { return &c.ElectionTimeout },
			"How long a candidate waits for a result before it starts another election. At least HeartbeatTimeout."),
		duration("CommitTimeout", "50ms", time.Millisecond, func(c *Cluster) *time.Duration { return &c.CommitTimeout },
			"How long a leader without new entries waits before it sends the commit index to its followers."),
		number("MaxAppendEntries", "64", "entries", 1, 1024, func(c *Cluster) *int { return &c.MaxAppendEntries },
			"The most entries that one AppendEntries request carries."),
		toggle("BatchApplyCh", f, t, f, func(c *Cluster) *bool { return &c.BatchApplyCh },
			"Buffer up to MaxAppendEntries writes before the leader takes them."),
		toggle("ShutdownOnRemove", t, t, f, func(c *Cluster) *bool { return &c.ShutdownOnRemove },
			"Shut a leader down when its own removal or demotion is committed."),
		integer("TrailingLogs", "10240", func(c *Cluster) *uint64 { return &c.TrailingLogs },
			"How many entries stay in the log after a snapshot."),
		duration("SnapshotInterval", "2m", raftTimeoutMin, func(c *Cluster) *time.Duration { return &c.SnapshotInterval },
			"How often a node checks whether a snapshot is due."),
		integer("SnapshotThreshold", "8192", func(c *Cluster) *uint64 { return &c.SnapshotThreshold },
			"How many new entries make a snapshot due."),
		duration("LeaderLeaseTimeout", "500ms", raftTimeoutMin, func(c *Cluster) *time.Duration { return &c.LeaderLeaseTimeout },
			"How long a leader keeps leading without a majority. Raft can take twice as long. At most HeartbeatTimeout."),
		level("LogLevel", "DEBUG", func(c *Cluster) *string { return &c.LogLevel },
			"The lowest level of raft's own log that is kept."),
		toggle("NoSnapshotRestoreOnStart", f, t, f, func(c *Cluster) *bool { return &c.NoSnapshotRestoreOnStart },
			"Start nodes without restoring their newest snapshot into the state machine."),
		toggle("PreVoteDisabled", f, t, f, func(c *Cluster) *bool { return &c.PreVoteDisabled },
			"Hold elections without pre-votes."),
		toggle("NoLegacyTelemetry", f, t, f, func(c *Cluster) *bool { return &c.NoLegacyTelemetry },
			"Leave out raft's old-style metrics."),
	}
}

// logCacheMax is the largest log-cache. Raft allocates the whole cache again for each DeleteRange.
const logCacheMax = 100_000

// raftTimeoutMin is the shortest timeout that raft accepts.
const raftTimeoutMin = 5 * time.Millisecond
