package grammar

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/nodename"
	"raftscope/internal/base/quantity"
)

// NodesMax is the largest cluster.
const NodesMax = 9

// DelayRange is a simulated delay. Each one is random, evenly distributed from Lo to Hi.
type DelayRange struct {
	Lo, Hi time.Duration // Lo <= Hi
}

// String returns LO..HI, or a single duration.
func (r DelayRange) String() string {
	if r.Lo == r.Hi {
		return FormatDuration(r.Lo)
	}
	return FormatDuration(r.Lo) + ".." + FormatDuration(r.Hi)
}

// Cluster sets the options of the embedded cluster. Options documents the fields, and
// DefaultCluster returns the defaults.
type Cluster struct {
	Pos

	App        string // the user's state machine; empty: the built-in one
	Nodes      int
	Names      string // of all nodes, joined by commas; empty: n1, n2 and so on. Set it with Name.
	Voters     int    // at first; 0: all nodes except the non-voters
	Nonvoters  int    // at first; they are the nodes after the voters
	Leader     string // the voter that wins the first election; empty: any
	Wall       bool   // clock
	Seed       uint64
	Schedule   uint64
	Net        DelayRange
	Disk       DelayRange
	Pipelined  bool // disk-mode
	SharedDisk bool // snapshot-disk
	DataOnDisk bool // fsm
	Batching   bool // fsm-batch
	Monotonic  bool // log-store
	LogCache   int  // entries; 0: no cache
	Exec       DelayRange
	Apply      DelayRange
	Capture    DelayRange // fsm-snapshot
	RPCTimeout time.Duration
	Retransmit bool // it only counts with a long RPCTimeout: see Retransmits
	Inflight   int
	Quiet      bool
	FileSize   bool
	Compat     bool // a node that goes down releases its held requests, and a removed leader ends abruptly: see storedOptions
	SendReads  bool // fault rules hit a leader that reads a snapshot to send it: see storedOptions
	Start      bool

	// Zero means no limit, or the real size.

	Bandwidth    quantity.Rate
	DiskRate     quantity.Rate
	SnapshotSize quantity.Size

	// Fields of raft.Config.

	ProtocolVersion          int
	HeartbeatTimeout         time.Duration
	ElectionTimeout          time.Duration
	CommitTimeout            time.Duration
	MaxAppendEntries         int
	BatchApplyCh             bool
	ShutdownOnRemove         bool
	TrailingLogs             uint64
	SnapshotInterval         time.Duration
	SnapshotThreshold        uint64
	LeaderLeaseTimeout       time.Duration
	LogLevel                 string
	NoSnapshotRestoreOnStart bool
	PreVoteDisabled          bool
	NoLegacyTelemetry        bool
}

// DefaultCluster returns the cluster of a scenario without a cluster command.
func DefaultCluster() Cluster {
	var c Cluster
	for _, o := range storedOptions() {
		if !o.set(&c, o.Default) {
			panic("grammar: invalid default of " + o.Name)
		}
	}
	return c
}

// Name gives the cluster one node for each name. The error says which names are allowed.
func (c *Cluster) Name(names []string) error {
	if len(names) == 0 || len(names) > NodesMax {
		return fmt.Errorf("1 to %d names", NodesMax)
	}
	for i, name := range names {
		if err := nodename.Check(name); err != nil {
			return err
		}
		if nodename.Taken(name, names[:i]) {
			return errors.New("each name only once")
		}
	}
	c.Nodes, c.Names = len(names), strings.Join(names, ",")
	return nil
}

// ReadsToSend reports whether a leader's read of the snapshot that it sends can be a disk operation.
func (c Cluster) ReadsToSend() bool { return c.SendReads && !c.Compat }

// WithoutSwitches returns the cluster as a user can type it, without the switches of an old share token.
func (c Cluster) WithoutSwitches() Cluster {
	c.Compat, c.SendReads = false, true
	return c
}

// NodeNames returns the names of the nodes, in order.
func (c Cluster) NodeNames() []string {
	if c.Names != "" {
		return strings.Split(c.Names, ",")
	}
	names := make([]string, c.Nodes)
	for i := range names {
		names[i] = "n" + strconv.Itoa(i+1)
	}
	return names
}

// Members returns the members of the first configuration. The other nodes start empty, and wait
// to be added.
func (c Cluster) Members() (voters, nonvoters []string) {
	names, n := c.NodeNames(), c.Voters
	if n == 0 {
		n = c.Nodes - c.Nonvoters
	}
	return names[:n], names[n : n+c.Nonvoters]
}

// String returns the command as text, with the options that differ from their defaults. See retransmitOption for an exception.
func (c Cluster) String() string {
	text := "cluster"
	for _, o := range storedOptions() {
		v := o.get(&c)
		isNamed := v != o.Default || o.Name == retransmitOption && c.Retransmits()
		if isNamed && (o.Name != nodesOption || c.Names == "") {
			text += " " + o.Name + "=" + v
		}
	}
	return text
}

// Changes returns the options whose values differ from those of another cluster, like "inflight=16".
func (c Cluster) Changes(other Cluster) (all []string) {
	for _, o := range options() {
		if v := o.get(&c); v != o.get(&other) {
			all = append(all, o.Name+"="+v)
		}
	}
	return all
}
