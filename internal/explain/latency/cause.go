package latency

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/sm"
)

// Resource is something that a write can wait for.
type Resource uint8

// The resources.
const (
	OnDisk          Resource = iota // a node's disk, for this write or for others that are ahead of it
	OnApply                         // the call that applies this write on the leader
	OnApplyQueue                    // the leader's state machine, while it has earlier work other than FSM.Snapshot
	OnSnapshot                      // the leader's FSM.Snapshot, which runs on the same goroutine as FSM.Apply
	OnRaft                          // the queue of a node's raft, while its disk is idle
	OnHandling                      // a follower's raft, while it handles the message and its disk is idle
	OnNetwork                       // between the leader and a follower
	OnPeer                          // a follower that did not record the message, or the network to it
	OnReplication                   // the leader has not sent the entry to a follower whose disk is idle
	OnMajority                      // too few followers have answered
	OnApplication                   // the code around raft
	OnFullQueue                     // a state machine that is so far behind that it blocks raft's main goroutine
	OnCompaction                    // the removal of old entries, which has the log store
	OnRestore                       // a node installs a snapshot, or restores one
	OnProcess                       // a node's process is paused, or has ended
	OnKey                           // raftscope's own application lets a command that reads wait for earlier writes of its key
	OnTurn                          // it also runs such commands one at a time
	OnCommitTimeout                 // the replication to a follower has entries to send, and only this timer wakes it
	OnBackoff                       // it pauses after a failure
	OnRPCTimeout                    // it waits for the answer to a request that is lost
	OnCut                           // the link to a follower is cut, or its address is wrong
	OnDeadlock                      // the pipeline to a follower is stuck forever
	resources
)

// resourceWords has the name of each resource in JSON, its noun with @ for the node, and what is busy.
var resourceWords = [resources]struct {
	name, noun string
	class      Class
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
	OnMajority:      {"majority", "waiting for a majority", Waiting},
	OnApplication:   {"application", "@'s application", Computing},
	OnFullQueue:     {"full FSM queue", "@'s full FSM queue", Waiting},
	OnCompaction:    {"compaction", "@'s log compaction", Disk},
	OnRestore:       {"restore", "@'s restore of a snapshot", Disk},
	OnProcess:       {"process", "@'s halted process", Waiting},
	OnKey:           {"earlier writes on the key", "earlier writes on the key", Waiting},
	OnTurn:          {"earlier writes that read", "earlier writes that read first", Waiting},
	OnCommitTimeout: {"CommitTimeout", "CommitTimeout", Waiting},
	OnBackoff:       {"backoff", "the backoff for @", Waiting},
	OnRPCTimeout:    {"RPC timeout", "the RPC timeout for @", Waiting},
	OnCut:           {"cut link", "the cut link to @", Waiting},
	OnDeadlock:      {"deadlock", "the deadlocked pipeline to @", Waiting},
}

// String returns the name of a resource in JSON.
func (r Resource) String() string { return resourceWords[r].name }

// Cause is a resource of one node.
type Cause struct {
	Resource Resource
	Node     string // of the network and the replication: the follower; empty for the majority
}

// Name returns a cause as a noun: "n1's disk", "the network to n2".
func (c Cause) Name() string { return strings.Replace(resourceWords[c.Resource].noun, "@", c.Node, 1) }

// Class says what is busy.
func (c Cause) Class() Class { return resourceWords[c.Resource].class }

// Wait is how long a write waited for a cause.
type Wait struct {
	Cause
	Took sm.Time
}

// Waits returns what a write of a joined run waited for, the longest first. The times add up like those of Parts. For other
// runs, it returns nil.
//
// Parts says where a write was, but under load it is mostly in a queue behind other writes. Raft's main goroutine waits for
// the disk in StoreLogs. Meanwhile it takes no writes, commits nothing and answers no request. So a wait for a node counts
// for its disk, as long as that is busy.
func Waits(v replay.View, exec *replay.Machine) []Wait {
	if !v.Timeline().Joined() {
		return nil
	}
	return waitsOf(v, exec, inOrder(v, exec))
}

func waitsOf(v replay.View, exec *replay.Machine, parts []Part) []Wait {
	var all waits
	leader := exec.Node()
	for i, p := range parts {
		// behindDisk counts the part for a cause, except while the disk of its node is busy.
		behindDisk := func(c Cause) {
			disk := v.DiskTime(c.Node, p.From, p.From+p.Took)
			all.add(Cause{OnDisk, c.Node}, disk)
			all.add(c, p.Took-disk)
		}
		switch p.Stage {
		case LeaderDisk, FollowerDisk:
			all.add(Cause{OnDisk, p.Node}, p.Took)
		case Queue, ToCommit:
			behindDisk(Cause{OnRaft, leader})
		case FollowerQueue:
			behindDisk(Cause{OnRaft, p.Node})
		case FollowerRaft:
			behindDisk(Cause{OnHandling, p.Node})
		case ToSend: // the pipeline is full until the follower has answered
			if next := parts[min(i+1, len(parts)-1)]; next.Stage == RoundTrip {
				all.add(Cause{OnPeer, next.Node}, p.Took)
			} else {
				behindDisk(Cause{OnReplication, next.Node})
			}
		case ToFollower, Reply:
			if i == len(parts)-1 && v.Unseen(p.Node) { // it may have arrived
				all.add(Cause{OnPeer, p.Node}, p.Took)
			} else {
				all.add(Cause{OnNetwork, p.Node}, p.Took)
			}
		case RoundTrip, NoAnswer:
			all.add(Cause{OnPeer, p.Node}, p.Took)
		case Majority:
			all.add(Cause{Resource: OnMajority}, p.Took)
		case FSMQueue:
			all.add(Cause{OnApplyQueue, leader}, p.Took)
		case FSMSnapshot:
			all.add(Cause{OnSnapshot, leader}, p.Took)
		case Applying:
			all.add(Cause{OnApply, leader}, p.Took)
		default:
			all.add(Cause{OnApplication, leader}, p.Took)
		}
	}
	all.sort()
	return all
}

// major returns the waits that are at least 1% of their total. They come first. rest is the time of the others.
func major(all []Wait) (kept []Wait, rest sm.Time) {
	var total sm.Time
	for _, w := range all {
		total += w.Took
	}
	for kept = all; len(kept) > 0 && kept[len(kept)-1].Took < total/100; kept = kept[:len(kept)-1] {
		rest += kept[len(kept)-1].Took
	}
	return kept, rest
}

// waits has each cause once.
type waits []Wait

func (w *waits) add(c Cause, took sm.Time) {
	if i := slices.IndexFunc(*w, func(x Wait) bool { return x.Cause == c }); i >= 0 {
		(*w)[i].Took += took
	} else if took > 0 {
		*w = append(*w, Wait{c, took})
	}
}

func (w waits) sort() {
	slices.SortStableFunc(w, func(a, b Wait) int { return cmp.Compare(b.Took, a.Took) })
}

// average divides sums by n. The results add up exactly to the average of the total.
func (w waits) average(n int) (all waits) {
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
