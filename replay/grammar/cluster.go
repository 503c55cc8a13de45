package grammar

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/nodename"
	"raftscope/internal/base/quantity"
	"raftscope/replay/cond/words"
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

// LeaderOption names the winner of the first election.
const LeaderOption = "leader"

var voterNames = orZero(noneWord, verbatim(Values{Unit: "NODE", Range: "a voter's name", closed: true}, nodename.Valid))

// Electable returns the nodes that can be c.Leader. It is empty if the other options do not fit together.
func (c Cluster) Electable() []string {
	if c.Leader = ""; c.Check() != nil {
		return nil
	}
	voters, _ := c.Members()
	return voters
}

// leaderConflict needs valid numbers of nodes, voters and non-voters.
func (c *Cluster) leaderConflict() optionConflict {
	voters, _ := c.Members()
	if c.Leader == "" || slices.Contains(voters, c.Leader) {
		return optionConflict{}
	}
	return optionConflict{LeaderOption, LeaderOption, "a voter as the leader: " + words.OneOf(voters)}
}

// With returns the cluster with some options replaced. They are written as in the cluster command: "net=30ms..60ms inflight=16".
// The error is one line without a position.
func (c Cluster) With(options string) (Cluster, error) {
	s := Parser{}.script()
	s.base = &c
	all, _, err := s.parse(1, "cluster "+options)
	wrong, refused := errors.AsType[*Error](err)
	switch {
	case strings.ContainsAny(options, ";\r\n"):
		return c, errors.New("expected only options of the cluster, with spaces between them")
	case refused && wrong.Unfinished: // the other option of a conflict may be one of c's, so no word is to blame
		return c, errors.New("expected " + wrong.Expected + c.toAdd(options))
	case refused:
		return c, errors.New(wrong.Message() + c.toAdd(options))
	case err != nil:
		return c, err
	}
	changed := all[0].(Cluster)
	changed.Pos = c.Pos
	return changed, nil
}

// toAdd returns a sentence with the timeouts that make some refused options fit, or "".
func (c Cluster) toAdd(options string) string {
	given := strings.Fields(options)
	all := c.withTimeoutsFor(given)
	if len(all) == len(given) {
		return ""
	}
	if _, err := c.With(strings.Join(all, " ")); err != nil {
		return ""
	}
	return ". Add " + strings.Join(all[len(given):], " ")
}

// WithCluster returns the scenario with another cluster command. All lines keep their numbers. If a command does not fit that
// cluster, the error is a *fileError.
func (f *File) WithCluster(c Cluster) (*File, error) {
	if c.String() == f.Cluster.String() {
		return f, nil
	}
	var lines []string
	for _, l := range f.Lines {
		lines = append(lines, l.Saved)
	}
	if at := f.firstWithCommands(); at < 0 {
		lines = append(lines, c.String())
	} else if _, ok := f.Lines[at].Commands[0].(Cluster); ok {
		_, end, _ := optionWord(f.Lines[at].Text, "")
		lines[at] = c.String() + string([]rune(f.Lines[at].Text)[end:])
	} else {
		lines[at] = fmt.Sprintf("%s ; %s", c, f.Lines[at].Text)
	}

	return ParseFile(f.Name, strings.NewReader(strings.Join(lines, "\n")+"\n"))
}

// ClockOption chooses between virtual time and the wall clock.
const ClockOption = "clock"

// Why commands do not work on the wall clock.
var (
	errWallStep  = errors.New("the wall clock cannot stop, so it has no steps. To wait for something, type: run until CONDITION")
	errWallBreak = errors.New("a breakpoint cannot stop the wall clock. To wait for something, type: run until CONDITION")
	errWallPlan  = errors.New("truncate stops the clock between its commands, and the wall clock cannot stop. To only inject its faults, type: truncate wait=off")
	errWallQueue = errors.New("disk-queue needs a simulated disk, and the disks on the wall clock are real")

	errWallTimeout = errors.New("timeout must stop raft to change its timer, and the wall clock cannot stop. To let the timer expire, type: cut NODE")
	errWallCorrupt = errors.New("corrupt raft must stop raft to set a variable, and the wall clock cannot stop")
	errWallForget  = errors.New("acknowledged= must stop the clock at the client's ok, and the wall clock cannot stop. To lose a write before its ok, type: truncate wait=off")
	errWallNoSync  = errors.New("nosync needs a simulated disk, and the disks on the wall clock are real")
)

// wallConflict returns the first option of a cluster on the wall clock that only a simulation has.
func (c *Cluster) wallConflict() optionConflict {
	for _, o := range options() {
		if c.Wall && o.is(simulated) && o.get(c) != o.Default {
			return optionConflict{o.Name, ClockOption, "no " + o.Name + "= on the wall clock, where disks, FSMs and goroutines are real"}
		}
	}
	return optionConflict{}
}

// NotOnWallClock says why a command does not work on the wall clock, and what to type instead. It
// returns nil if the command works there.
func NotOnWallClock(c Command) error {
	switch c := Plain(c).(type) { // the other forms of these verbs work
	case Run:
		return errWallBreak
	case CorruptRaft:
		return errWallCorrupt
	case Disk:
		if c.State == DiskNoSync {
			return errWallNoSync
		}
	case Truncate:
		if c.Acknowledged != "" {
			return errWallForget
		}
		if !c.NoWait {
			return errWallPlan
		}
	case Print:
		if c.What == PrintStack || c.What == PrintRaft {
			return errors.New("print " + string(c.What) + " must re-execute the run, and a run on the wall clock cannot be reproduced. Type: print goroutines NODE")
		}
	}
	return VerbOf(c).NotOnWall
}
