package grammar

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"raftscope/internal/base/bounds"
	"raftscope/internal/base/quantity"
)

// OptionInfo describes an option of a cluster or of a client.
type OptionInfo struct {
	Name    string
	Default string // as text
	Values
	Doc string // one sentence

	traits []optionTrait
}

// optionTrait is a property that only some options have.
type optionTrait uint8

const (
	reloadable   optionTrait = iota // it is a field of raft.ReloadableConfig
	simulated                       // it has no meaning on the wall clock
	definesNodes                    // without its value, the nodes or the members are not known
	needsKeys                       // a client's option that an app cannot have
	inMix                           // a client's weight
)

func (o OptionInfo) is(t optionTrait) bool { return slices.Contains(o.traits, t) }

// optionSpec is an option of the command C. It is an alias, so that a setting[Cluster] is assignable to Option.
type optionSpec[C any] = struct {
	OptionInfo
	set func(*C, string) bool // returns false, and changes nothing, if the value is wrong
	get func(*C) string       // returns the value as text
}

// declare returns the option for a field of a command.
func declare[C, T any](name, byDefault string, s valueSyntax[T], field func(*C) *T, doc string, traits ...optionTrait) optionSpec[C] {
	set := func(c *C, text string) bool {
		value, ok := s.parse(text)
		if ok {
			*field(c) = value
		}
		return ok
	}
	get := func(c *C) string { return s.format(*field(c)) }
	return optionSpec[C]{OptionInfo{name, byDefault, s.Values, doc, traits}, set, get}
}

// Option is an option of a cluster.
type Option optionSpec[Cluster]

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

// OptionNamed returns an option of a cluster, or the zero Option and false.
func OptionNamed(name string) (Option, bool) {
	for _, o := range options() {
		if o.Name == name {
			return o, true
		}
	}
	return Option{}, false
}

// options is the table for parsing, printing and documentation. It is built once, because every
// parsed line needs it.
var options = sync.OnceValue(func() []Option {
	return append(worldOptions(), raftOptions()...)
})

// storedOptions adds the switches with which old share tokens give their runs. Tokens and the journals of branches have them
// as options, but nobody can type them.
var storedOptions = sync.OnceValue(func() []Option {
	return append(Options(),
		declare("compat", "off", onOrOff, func(c *Cluster) *bool { return &c.Compat }, ""),
		declare("snapshot-read", "on", onOrOff, func(c *Cluster) *bool { return &c.SendReads }, ""),
	)
})

// Two options set the number of nodes.
const (
	nodesOption = "nodes"
	namesOption = "names"
)

func worldOptions() []Option {
	return []Option{
		declare(nodesOption, "3", number(1, NodesMax), func(c *Cluster) *int { return &c.Nodes },
			"Number of nodes. They are called n1, n2 and so on.", definesNodes),
		nodeNames("Names for the nodes, like consul-1,consul-2,consul-3. There is one node for each name."),
		declare("voters", "0", number(0, NodesMax), func(c *Cluster) *int { return &c.Voters },
			"Number of voters at first, from the first node on. 0 means all nodes except the non-voters. Nodes that are neither start empty and wait to be added.", definesNodes),
		declare("nonvoters", "0", number(0, NodesMax-1), func(c *Cluster) *int { return &c.Nonvoters },
			"Number of non-voters at first. With voters=3, n4 is the first one.", definesNodes),
		declare(LeaderOption, noneWord, voterNames, func(c *Cluster) *string { return &c.Leader },
			"The voter that wins the first election. Until it has won, no other node campaigns."),
		declare(AppOption, noneWord, appNames, func(c *Cluster) *string { return &c.App },
			"Run your own FSM instead of the built-in key-value store."),
		declare(ClockOption, "virtual", toggle("wall", "virtual"), func(c *Cluster) *bool { return &c.Wall },
			"With wall, timers and disks are real, with fsync. You cannot step, and runs differ."),
		declare("seed", "1", anyNumber, func(c *Cluster) *uint64 { return &c.Seed },
			"Seed of all random numbers. The same seed and commands give the same run."),
		declare("schedule", "0", anyNumber, func(c *Cluster) *uint64 { return &c.Schedule },
			"Picks the interleaving of raft's goroutines, and changes nothing else.", simulated),
		declare("net", "1ms..3ms", delay(), func(c *Cluster) *DelayRange { return &c.Net },
			"How long a message takes, one way."),
		declare("disk", "1ms..4ms", delay(), func(c *Cluster) *DelayRange { return &c.Disk },
			"How long a disk operation takes.", simulated),
		declare("bandwidth", noneWord, linkRates, func(c *Cluster) *quantity.Rate { return &c.Bandwidth },
			"How fast each direction of each link carries bytes. Its connections share that."),
		declare("disk-rate", noneWord, rate(quantity.Rate.InBytes), func(c *Cluster) *quantity.Rate { return &c.DiskRate },
			"How fast a disk writes and reads bytes. That time adds to each operation."),
		declare("snapshot-size", realWord, orZero(realWord, snapshotSizes), func(c *Cluster) *quantity.Size { return &c.SnapshotSize },
			"How many bytes each snapshot counts for, on disks and links."),
		declare("disk-mode", "sync", toggle("pipelined", "sync"), func(c *Cluster) *bool { return &c.Pipelined },
			"With sync, raft waits for each disk operation. With pipelined, truncations run in the background.", simulated),
		declare("snapshot-disk", "own", toggle("shared", "own"), func(c *Cluster) *bool { return &c.SharedDisk },
			"With shared, snapshot writes and log writes wait for each other.", simulated),
		declare("fsm", "memory", toggle("disk", "memory"), func(c *Cluster) *bool { return &c.DataOnDisk },
			"Where an FSM keeps its data. On disk, the data survives a crash.", simulated),
		declare("fsm-batch", "off", onOrOff, func(c *Cluster) *bool { return &c.Batching },
			"Make the FSM a raft.BatchingFSM. A batch takes as long as one entry."),
		declare("log-store", "bolt", toggle("monotonic", "bolt"), func(c *Cluster) *bool { return &c.Monotonic },
			"A monotonic store refuses gaps and overwrites, like raft-wal."),
		declare("log-cache", "0", number(0, logCacheMax), func(c *Cluster) *int { return &c.LogCache },
			"Size of a raft.LogCache in front of the log store. 0 means none."),
		declare("exec", "100us..300us", delay(), func(c *Cluster) *DelayRange { return &c.Exec },
			"How long the leader executes a command before it proposes the writes.", simulated),
		declare("apply", "50us..200us", delay(), func(c *Cluster) *DelayRange { return &c.Apply },
			"How long an FSM takes to apply an entry.", simulated),
		declare("fsm-snapshot", noneWord, orZero(noneWord, delay()), func(c *Cluster) *DelayRange { return &c.Capture },
			"How long FSM.Snapshot takes. No entry is applied meanwhile.", simulated),
		declare("rpc-timeout", FormatDuration(defaultRPCTimeout), duration(time.Millisecond), func(c *Cluster) *time.Duration { return &c.RPCTimeout },
			"How long a node waits for the response to a request."),
		declare(retransmitOption, "on", onOrOff, func(c *Cluster) *bool { return &c.Retransmit },
			"With an rpc-timeout above its default, a message waits out a partition, as in TCP. With off, the partition loses it."),
		declare("inflight", "2", number(1, bounds.InFlightMax), func(c *Cluster) *int { return &c.Inflight },
			"How many AppendEntries requests a leader has in flight to one follower. 1 turns pipelining off."),
		declare("quiet", "on", onOrOff, func(c *Cluster) *bool { return &c.Quiet },
			"Count heartbeats and AppendEntries that bring nothing new, but do not show them."),
		declare("file-size", "off", onOrOff, func(c *Cluster) *bool { return &c.FileSize },
			"Measure a node's raft.db after each append and compaction."),
		declare("start", "on", onOrOff, func(c *Cluster) *bool { return &c.Start },
			"Start all nodes right away. Otherwise, use the start command."),
	}
}

// nodeNames returns the option with the names of the nodes. It also sets their number.
func nodeNames(doc string) Option {
	allowed := fmt.Sprintf("up to %d names of letters, digits, hyphens, underscores and dots", NodesMax)
	return Option{
		OptionInfo: OptionInfo{namesOption, noneWord, Values{Unit: "NAME,...", Range: allowed}, doc, []optionTrait{definesNodes}},
		set: func(c *Cluster, s string) bool {
			if s == noneWord {
				c.Names = ""
				return true
			}
			return c.Name(strings.Split(s, ",")) == nil
		},
		get: func(c *Cluster) string { return cmp.Or(c.Names, noneWord) },
	}
}

func raftOptions() []Option {
	boolean := toggle("true", "false")
	return []Option{
		declare("ProtocolVersion", "3", number(1, 3), func(c *Cluster) *int { return &c.ProtocolVersion },
			"Version of raft's protocol."),
		declare("HeartbeatTimeout", "1s", duration(bounds.TimeoutMin), func(c *Cluster) *time.Duration { return &c.HeartbeatTimeout },
			"How long a follower waits without a leader before it starts an election. At least LeaderLeaseTimeout.", reloadable),
		declare("ElectionTimeout", "1s", duration(bounds.TimeoutMin), func(c *Cluster) *time.Duration { return &c.ElectionTimeout },
			"How long a candidate waits for a result before it starts another election. At least HeartbeatTimeout.", reloadable),
		declare("CommitTimeout", "50ms", duration(time.Millisecond), func(c *Cluster) *time.Duration { return &c.CommitTimeout },
			"How long a leader without new entries waits before it sends the commit index to its followers."),
		declare("MaxAppendEntries", "64", number(1, bounds.BatchMax), func(c *Cluster) *int { return &c.MaxAppendEntries },
			"The most entries that one AppendEntries request carries."),
		declare("BatchApplyCh", "false", boolean, func(c *Cluster) *bool { return &c.BatchApplyCh },
			"Buffer up to MaxAppendEntries writes before the leader takes them."),
		declare("ShutdownOnRemove", "true", boolean, func(c *Cluster) *bool { return &c.ShutdownOnRemove },
			"Shut a leader down when its own removal or demotion is committed."),
		declare("TrailingLogs", "10240", anyNumber, func(c *Cluster) *uint64 { return &c.TrailingLogs },
			"How many entries stay in the log after a snapshot.", reloadable),
		declare("SnapshotInterval", "2m", duration(bounds.TimeoutMin), func(c *Cluster) *time.Duration { return &c.SnapshotInterval },
			"How often a node checks whether a snapshot is due.", reloadable),
		declare("SnapshotThreshold", "8192", anyNumber, func(c *Cluster) *uint64 { return &c.SnapshotThreshold },
			"How many new entries make a snapshot due.", reloadable),
		declare("LeaderLeaseTimeout", "500ms", duration(bounds.TimeoutMin), func(c *Cluster) *time.Duration { return &c.LeaderLeaseTimeout },
			"How long a leader keeps leading without a majority. Raft can take twice as long. At most HeartbeatTimeout."),
		declare("LogLevel", "DEBUG", level(), func(c *Cluster) *string { return &c.LogLevel },
			"The lowest level of raft's own log that is kept."),
		declare("NoSnapshotRestoreOnStart", "false", boolean, func(c *Cluster) *bool { return &c.NoSnapshotRestoreOnStart },
			"Start nodes without restoring their newest snapshot into the FSM."),
		declare("PreVoteDisabled", "false", boolean, func(c *Cluster) *bool { return &c.PreVoteDisabled },
			"Hold elections without pre-votes."),
		declare("NoLegacyTelemetry", "false", boolean, func(c *Cluster) *bool { return &c.NoLegacyTelemetry },
			"Leave out raft's old-style metrics."),
	}
}

// logCacheMax is the largest log-cache. Raft allocates the whole cache again for each DeleteRange.
const logCacheMax = 100_000
