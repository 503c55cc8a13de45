package replay

import (
	"math"
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// clusterTiming has the options of a cluster that decide how long it may take to recover. A range counts with its upper end.
type clusterTiming struct {
	*grammar.Cluster
	net, disk time.Duration // latencies of a small request
}

const (
	// backoffMax is a leader's longest wait before it retries a follower (replication.go, maxFailureScale).
	backoffMax = 10240 * time.Millisecond
	// badLuck is how likely it may be that a correct raft splits the vote in all the rounds that it gets.
	badLuck = 1e-7
	// tieMax is the highest probability of a split vote at which elections still count as working.
	tieMax = 0.5
	// durationMax limits each duration and each liveness deadline, so that sums cannot overflow.
	durationMax = 24 * time.Hour
)

// smallMessage is more than the size of a vote, a heartbeat or a request with one small entry. It counts twice, because a large
// transfer can take half of its link.
const smallMessage quantity.Size = 2 * 256

// timing returns that of a simulated cluster, with the time that its current rates add to a small request.
func (v View) timing() clusterTiming {
	c := &v.clusterLine().Cluster
	return clusterTiming{c, c.Net.Hi + v.slowestLink().Time(smallMessage), c.Disk.Hi + c.DiskRate.Time(smallMessage)}
}

// request returns the time for the slowest request. It travels both ways, and takes up to six disk operations: a new term, a
// snapshot, its restore, a compaction, and two that were in the queue before.
func (t clusterTiming) request() time.Duration { return 2*t.net + 6*t.disk }

// LivenessDeadline returns how long the cluster may take to elect a leader, to commit a write, or to bring a follower forward, once its
// faults are healed. docs/reference/invariants.md explains it. It is zero if the liveness rules cannot be decided: the run is not simulated, events
// are lost, or raft cannot work with these options.
func (v View) LivenessDeadline() time.Duration {
	patience := v.leastLivenessDeadline()
	if patience == 0 {
		return 0
	}
	// A leader finds the end of a conflict by going back one entry per request.
	t := v.timing()
	return seconds(patience.Seconds() + float64(v.longestConflict())*(2*t.net+t.disk).Seconds())
}

// Overdue returns after how long a small write or request takes longer than the latencies and rates of the cluster explain.
// It is at least a second, which is raft's default election timeout.
func (v View) Overdue() sm.Time {
	c := v.clusterLine()
	if c == nil || !c.timed {
		return hungAfter
	}
	t := v.timing()
	return max(hungAfter, sm.Time(t.Exec.Hi+2*t.CommitTimeout+t.request()+2*t.Apply.Hi))
}

// leastLivenessDeadline is View.LivenessDeadline without conflicting entries. It does not read the logs.
func (v View) leastLivenessDeadline() time.Duration {
	c := v.clusterLine()
	if c == nil || !c.timed || c.Wall || v.Missing() > 0 {
		return 0
	}
	t := v.timing()
	if t.request() > t.RPCTimeout {
		return 0
	}
	heartbeat, fast, slow := v.timeouts(t)
	// A vote splits if another node campaigns before the first one has stored its term and vote, and its request has arrived.
	tie := float64(max(1, len(v.Roster())-1)) * (2*t.net + 3*t.disk).Seconds() / fast
	if !(tie <= tieMax) {
		return 0
	}
	rounds := max(2, math.Ceil(math.Log(badLuck)/math.Log(tie)))
	elect := seconds(3*heartbeat + rounds*2*slow)
	retry := t.RPCTimeout + backoffMax
	work := t.Exec.Hi + 2*t.CommitTimeout + 2*t.request() + time.Duration(t.MaxAppendEntries)*t.Apply.Hi
	return min(max(elect, retry)+work, durationMax)
}

func seconds(s float64) time.Duration {
	return time.Duration(math.Round(min(s, durationMax.Seconds()) * float64(time.Second)))
}

// timeouts returns the longest HeartbeatTimeout of the running nodes, and their shortest and longest ElectionTimeout, in seconds.
func (v View) timeouts(first clusterTiming) (heartbeat, fast, slow float64) {
	fast = math.Inf(1)
	for l := range v.eachLife {
		m := l.machine()
		if !m.isOpen() {
			continue
		}
		factor := float64(catalog.ParseFactor(m.Text(catalog.AttrTimeouts)))
		now, _ := v.Settings(m.Node())
		armed := now
		if e := v.Newest(catalog.Election, m.Node()); e.isOpen() { // a reload may leave its timer running
			armed, _ = View{t: v.t, n: e.born}.Settings(m.Node())
		}
		heartbeat = max(heartbeat, factor*now.HeartbeatTimeout.Seconds())
		fast = min(fast, factor*now.ElectionTimeout.Seconds())
		slow = max(slow, factor*max(now.ElectionTimeout, armed.ElectionTimeout).Seconds())
	}
	if slow == 0 {
		return first.HeartbeatTimeout.Seconds(), first.ElectionTimeout.Seconds(), first.ElectionTimeout.Seconds()
	}
	return heartbeat, fast, slow
}

// longestConflict returns the most entries that two logs have from the index at which they diverge.
func (v View) longestConflict() (entries uint64) {
	nodes := v.Nodes()
	for i, a := range nodes {
		for _, b := range nodes[:i] {
			end := min(v.life(a).end().Index, v.life(b).end().Index)
			if d, differ := v.Divergence(a, b); differ && d.Index <= end {
				entries = max(entries, end-d.Index+1)
			}
		}
	}
	return entries
}
