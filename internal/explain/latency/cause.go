package latency

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Resource is something that a write can wait for.
type Resource uint8

// The resources.
const (
	OnDisk           Resource = iota // a node's disk, for this write or for others that are ahead of it
	OnApply                          // the call that applies this write on the leader
	OnApplyQueue                     // the leader's state machine, while it has earlier work other than FSM.Snapshot
	OnSnapshot                       // the leader's FSM.Snapshot, which runs on the same goroutine as FSM.Apply
	OnRaft                           // the queue of a node's raft, while its disk is idle
	OnHandling                       // a follower's raft, while it handles the message and its disk is idle
	OnNetwork                        // between the leader and a follower
	OnPeer                           // a follower that did not record the message, or the network to it
	OnReplication                    // the leader builds a request for a follower
	OnMajority                       // too few followers have answered
	OnApplication                    // the code around raft
	OnFullQueue                      // a state machine that is so far behind that it blocks raft's main goroutine
	OnCompaction                     // the removal of old entries, which has the log store
	OnRestore                        // a node installs a snapshot, or restores one
	OnDown                           // a node has crashed, or shut down
	OnFreeze                         // a node is frozen, or its whole process is paused
	OnKey                            // raftscope's own application lets a command that reads wait for earlier writes of its key
	OnTurn                           // it also runs such commands one at a time
	OnCommitTimeout                  // the leader has entries to send, and only this timer wakes it
	OnBackoff                        // it pauses after a failure
	OnRPCTimeout                     // it waits for the answer to a request that is lost
	OnCut                            // the link to a follower is cut
	OnDeadlock                       // the pipeline to a follower is stuck forever
	OnPersist                        // the write of a snapshot, which has the disk
	OnBatches                        // earlier requests to a follower are full, and no fault slows them down
	OnElection                       // a client waits to retry while no node leads
	OnRetry                          // it waits although one does
	OnBandwidth                      // the bytes of a request leave at the rate of their link
	OnDiskRate                       // a disk writes the bytes of entries at its rate
	OnAddress                        // the leader has a wrong address for a follower
	OnRetransmission                 // a cut has lost a request or its answer, and TCP has not sent it again yet
	OnVariable                       // a user has set a variable of the leader to a value at which raft stops
	OnReplay                         // the state machine of a leader that has restarted, while it applies its old entries again
	OnPause                          // the process of a real server does not run
	resources
)

// resourceWords has the name of each resource in JSON, its noun with @ for the node, and what is busy.
var resourceWords = [resources]struct {
	name, noun string
	class      ResourceClass
}{
	OnDisk:          {"disk", "@'s disk", Disk},
	OnApply:         {"FSM.Apply", "@'s FSM.Apply", Computing},
	OnApplyQueue:    {"FSM queue", "@'s FSM queue", Waiting},
	OnSnapshot:      {"FSM.Snapshot", "@'s FSM.Snapshot", Computing},
	OnRaft:          {"raft's queue", "@'s raft queue", Waiting},
	OnHandling:      {"raft", "@'s raft", Computing},
	OnNetwork:       {"network", "the network to @", Network},
	OnPeer:          {"follower or network", "@ or its network", Network},
	OnReplication:   {"replication", "replication to @", Waiting},
	OnMajority:      {"majority", "a majority", Waiting},
	OnApplication:   {"application", "@'s application", Computing},
	OnFullQueue:     {"full FSM queue", "@'s full FSM queue", Waiting},
	OnCompaction:    {"compaction", "@'s log compaction", Disk},
	OnRestore:       {"restore", "@'s restore of a snapshot", Disk},
	OnDown:          {"process", "the offline node @", Waiting},
	OnFreeze:        {"process", "the frozen node @", Waiting},
	OnKey:           {"earlier writes on the key", "earlier writes on the key", Waiting},
	OnTurn:          {"earlier writes that read", "earlier writes that read first", Waiting},
	OnCommitTimeout: {"CommitTimeout", "CommitTimeout", Waiting},
	OnBackoff:       {"backoff", "the backoff for @", Waiting},
	OnRPCTimeout:    {"RPC timeout", "the RPC timeout for @", Waiting},
	OnCut:           {"cut link", "the cut link to @", Waiting},
	OnDeadlock:      {"deadlock", "the deadlocked pipeline to @", Waiting},
	OnPersist:       {"snapshot write", "@'s snapshot write", Disk},
	OnBatches:       {"MaxAppendEntries", "full batches to @", Waiting},
	OnElection:      {"election", "a leader", Waiting},
	OnRetry:         {"client's backoff", "the client's backoff", Waiting},
	OnBandwidth:     {"bandwidth", "the bandwidth to @", Network},
	OnDiskRate:      {"disk rate", "@'s disk rate", Disk},
	OnAddress:       {"cut link", "the wrong address for @", Waiting}, // programs rely on that name

	OnRetransmission: {"TCP retransmission", "TCP's retransmission timer for @", Waiting},
	OnVariable:       {"changed variable", "@'s changed variable", Waiting},
	OnReplay:         {"FSM queue", "@'s log replay", Waiting}, // programs rely on that name
	OnPause:          {"pause", "@'s paused process", Waiting},
}

// String returns the name of a resource in JSON.
func (r Resource) String() string { return resourceWords[r].name }

// Cause is a resource of one node.
type Cause struct {
	Resource Resource
	Node     string // of the network and the replication: the follower; empty for the majority

	// among has the Alternatives, if there are several. A string keeps causes comparable.
	among string
}

func (r Resource) at(node string) Cause { return Cause{Resource: r, Node: node} }

// Name returns a cause as the name of a part of a write: "n1's disk", "waiting for a leader".
func (c Cause) Name() string {
	if c.Resource.isPassive() {
		return "waiting for " + c.Awaited()
	}
	return c.Awaited()
}

// isPassive reports whether a resource does no work for the write.
func (r Resource) isPassive() bool {
	return r == OnMajority || r == OnKey || r == OnTurn || r == OnElection
}

// Awaited returns the words after "waited for": "n1's disk", "a leader".
func (c Cause) Awaited() string {
	if c.among != "" {
		return AnyOf(c.Alternatives())
	}
	return strings.Replace(resourceWords[c.Resource].noun, "@", cmp.Or(c.Node, "a node"), 1)
}

// Class says what is busy.
func (c Cause) Class() ResourceClass { return resourceWords[c.Resource].class }

// CauseWait is how long a write waited for a cause.
type CauseWait struct {
	Cause
	Took sm.Time
}

// Waits adds up the path of a write by cause, the longest first. For traces of dqlite, which show no causes, it returns nil.
func Waits(v replay.View, exec *replay.Machine) []CauseWait {
	t := pathTracer{v: v}
	return waitsOf(exec, t.sumUp(exec))
}

func waitsOf(exec *replay.Machine, path []PathStretch) []CauseWait {
	return appendWaits(nil, exec, path)
}

// appendWaits puts the waits into an empty slice.
func appendWaits(all causeWaits, exec *replay.Machine, path []PathStretch) []CauseWait {
	if exec.Kind().Model() != catalog.Exec {
		return all
	}
	all = slices.Grow(all, len(path))
	for i := range path {
		all.add(path[i].Cause, path[i].Took)
	}
	all.sort()
	return all
}

// causeWaits has each cause once.
type causeWaits []CauseWait

func (w *causeWaits) add(c Cause, took sm.Time) {
	if i := slices.IndexFunc(*w, func(x CauseWait) bool { return x.Cause == c }); i >= 0 {
		(*w)[i].Took += took
	} else if took > 0 {
		*w = append(*w, CauseWait{c, took})
	}
}

func (w *causeWaits) addAll(more []CauseWait) {
	for _, x := range more {
		w.add(x.Cause, x.Took)
	}
}

// of returns the waits for one resource.
func (w causeWaits) of(r Resource) causeWaits {
	return slices.DeleteFunc(slices.Clone(w), func(x CauseWait) bool { return x.Resource != r })
}

func (w causeWaits) sort() {
	slices.SortStableFunc(w, func(a, b CauseWait) int { return cmp.Compare(b.Took, a.Took) })
}

// longest returns the zero [CauseWait] if there is none.
func (w causeWaits) longest() (most CauseWait) {
	for _, x := range w {
		if x.Took > most.Took {
			most = x
		}
	}
	return most
}

// mainWaits returns the longest waits that make up two thirds of the time, and any other that takes a quarter. More than half is
// enough if all others are small.
func (w causeWaits) mainWaits() causeWaits {
	w = slices.Clone(w)
	w.sort()
	total := w.total()
	for i, next := range w {
		named := w[:i].total()
		onlySmallAreLeft := named > total/2 && next.Took < total/6
		noneIsRival := named > total/3*2 && next.Took < total/4
		if noneIsRival || onlySmallAreLeft {
			return w[:i]
		}
	}
	return w
}

func (w causeWaits) total() (sum sm.Time) {
	for _, x := range w {
		sum += x.Took
	}
	return sum
}

// average divides sums by n. The results add up exactly to the average of the total.
func (w causeWaits) average(n int) (all causeWaits) {
	var total, shared sm.Time
	for _, x := range w {
		total += x.Took
		took := total/sm.Time(n) - shared
		all.add(x.Cause, took)
		shared += took
	}
	all.sort()
	return all
}

// or returns a cause with those of the other followers that would have done as well.
func (c Cause) or(others []Cause) Cause {
	if len(others) == 0 {
		return c.alone()
	}
	all := append([]Cause{c}, others...)
	slices.SortFunc(all, compareCauses)
	c.among = packCauses(all)
	return c
}

// alone returns the cause on the follower that the path follows.
func (c Cause) alone() Cause { return c.Resource.at(c.Node) }

// packCauses has a byte for each resource, and then its node. That is quoted, because a real server can have any name.
func packCauses(all []Cause) string {
	var packed []byte
	for _, c := range all {
		packed = strconv.AppendQuote(append(packed, byte(c.Resource)), c.Node)
	}
	return string(packed)
}

// Alternatives returns a cause for each follower that could have ended the wait. Without a choice, that is the cause itself.
func (c Cause) Alternatives() (all []Cause) {
	if c.among == "" {
		return []Cause{c}
	}
	for rest := c.among; rest != ""; {
		quoted, _ := strconv.QuotedPrefix(rest[1:])
		node, _ := strconv.Unquote(quoted)
		all = append(all, Resource(rest[0]).at(node))
		rest = rest[1+len(quoted):]
	}
	return all
}

// Nodes returns the nodes of the Alternatives.
func (c Cause) Nodes() (all []string) {
	for _, x := range c.Alternatives() {
		all = append(all, x.Node)
	}
	return all
}

// Renamed returns the cause with other names for its nodes.
func (c Cause) Renamed(name func(node string) string) Cause {
	if c.among != "" {
		all := c.Alternatives()
		for i := range all {
			all[i].Node = name(all[i].Node)
		}
		c.among = packCauses(all)
	}
	c.Node = name(c.Node)
	return c
}

// IsSame reports whether two causes have one name. It ignores which of the Alternatives a path has followed, and a node that
// the name leaves out, as "CommitTimeout" does.
func (c Cause) IsSame(other Cause) bool {
	if c.among != "" || other.among != "" {
		return c.among == other.among
	}
	return c.Resource == other.Resource && (c.Node == other.Node || !strings.Contains(resourceWords[c.Resource].noun, "@"))
}

// Compare orders causes. It only returns zero for equal ones.
func (c Cause) Compare(other Cause) int {
	return cmp.Or(cmp.Compare(c.Resource, other.Resource), cmp.Compare(c.Node, other.Node), cmp.Compare(c.among, other.among))
}

// isAbsence reports whether a resource stands for a node that cannot talk to the leader.
func (r Resource) isAbsence() bool {
	return r == OnDown || r == OnFreeze || r == OnCut || r == OnAddress
}

// compareCauses puts absent nodes first, because details such as a size can follow the name of another cause.
func compareCauses(a, b Cause) int {
	place := func(r Resource) int {
		if r.isAbsence() {
			return int(r) - int(resources)
		}
		return int(r)
	}
	return cmp.Or(place(a.Resource)-place(b.Resource), cmp.Compare(a.Node, b.Node))
}

// AnyOf returns causes without alternatives as one noun: "n1's or n3's disk", "the offline node n2 or n1's disk".
func AnyOf(causes []Cause) string {
	sorted := slices.SortedFunc(slices.Values(causes), compareCauses)
	var nouns, nodes []string
	for i, c := range sorted {
		nodes = append(nodes, cmp.Or(c.Node, "a node"))
		if i+1 == len(sorted) || sorted[i+1].Resource != c.Resource {
			nouns = append(nouns, c.Resource.nameOnAny(nodes))
			nodes = nil
		}
	}
	return human.JoinOr(nouns)
}

func (r Resource) nameOnAny(nodes []string) string {
	noun := resourceWords[r].noun
	names := slices.Clone(nodes)
	if strings.Contains(noun, "@'s") {
		for i := range names[:len(names)-1] {
			names[i] += "'s"
		}
	}
	return strings.Replace(noun, "@", human.JoinOr(names), 1)
}
