package replay

import (
	"cmp"
	"math"
	"slices"
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// disturbanceTracker tracks when a command or a fault last disturbed the cluster.
type disturbanceTracker struct {
	since sm.Time // the end of the last disturbance; in the future while a delay lasts
	seq   uint64  // the event that began it
	lost  bool    // a fault could not be read, so it may still be at work
	forge bool    // a user has written the files of a node
}

// disturb restarts the wait at the end of a disturbance that begins with e.
func (c *disturbanceTracker) disturb(e *sm.Event, lasts time.Duration) {
	if until := e.At + sm.Time(min(max(lasts, 0), durationMax)); until >= c.since {
		c.since, c.seq = until, e.Seq
	}
}

// command handles a command that disturbs the cluster. Clients, snapshots and the passing of time are its normal work.
func (c *disturbanceTracker) command(e *sm.Event, cmd grammar.RecordedCommand) {
	c.lost = c.lost || cmd.Class == grammar.FaultClass && cmd.Typed == nil
	c.forge = c.forge || cmd.Class == grammar.EditClass
	c.disturb(e, 0)
}

// attribute handles the attributes that show a hold or a duplicate at work.
func (c *disturbanceTracker) attribute(e *sm.Event) {
	if e.Key == catalog.AttrHeld || e.Key == catalog.AttrCopy {
		c.disturb(e, 0)
	}
}

// hit handles the fault of an operation.
func (c *disturbanceTracker) hit(e *sm.Event, f catalog.Fault) {
	delay, _ := time.ParseDuration(f.How)
	c.disturb(e, delay)
}

// hasRule reports whether a rule can still hit a node's disk or state machine. Rules for messages count for cond.AllNodes.
func (v View) hasRule(node string) bool {
	faults := v.Injected()
	return slices.ContainsFunc(faults.StandingRules(), func(rule *faultlist.Fault) bool {
		return cmp.Or(rule.Ops.Node, cond.AllNodes) == node && !faults.IsSpent(rule)
	})
}

// clusterHealth is what is left of a cluster whose faults are healed. Nodes may still be down, or have a disk that hangs.
type clusterHealth struct {
	healthy []string               // the nodes that run without any fault
	hung    map[string]MachineView // by node: the oldest disk operation that is held
}

func (h clusterHealth) has(node string) bool { return slices.Contains(h.healthy, node) }

// health returns the state of the nodes. healed is false if there is a fault that raft does not have to overcome.
func (c *disturbanceTracker) health(v View) (h clusterHealth, healed bool) {
	if c.lost || len(v.cuts().links) > 0 || v.hasRule(cond.AllNodes) {
		return h, false
	}
	h.hung = map[string]MachineView{}
	for _, id := range v.t.held.set(v.n) {
		switch m := v.Machine(sm.ID(id)); {
		case !m.IsHeld():
		case !catalog.IsDisk(m.model()):
			return h, false
		case !h.hung[m.Node()].Known() || m.born < h.hung[m.Node()].born:
			h.hung[m.Node()] = m
		}
	}
	for _, p := range v.Pending() { // delays add up in the queue of a disk
		if m := v.Of(p.Machine); !p.Held && m.Fault().Verb == catalog.FaultDelayed {
			return h, false
		}
	}
	for _, name := range v.Nodes() {
		n := v.Node(name)
		if !n.Up || n.Role == catalog.Alone || v.isToldToStop(name) {
			continue
		}
		if full, unreadable := v.BadDisk(name); full || unreadable != "" || n.Frozen || v.hasDetour(name) {
			return h, false
		}
		if !h.hung[name].Known() && !v.hasRule(name) {
			h.healthy = append(h.healthy, name)
		}
	}
	return h, true
}

// hasDetour reports whether a node has a wrong address for any other.
func (v View) hasDetour(from string) bool {
	return slices.ContainsFunc(v.Nodes(), func(to string) bool {
		_, wrong := v.Detour(from, to)
		return wrong
	})
}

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

// This file keeps the time that bytes take from looking like a stall. A patience does not cover it, because sizes have no limit.

// slowestLink returns the lowest rate of all links, or zero if none has a limit.
func (v View) slowestLink() (slowest quantity.Rate) {
	if !v.t.HasRates() {
		return 0
	}
	nodes := v.Roster()
	for _, from := range nodes {
		for _, to := range nodes {
			if r := v.Bandwidth(from, to); from != to && r > 0 && (slowest == 0 || r < slowest) {
				slowest = r
			}
		}
	}
	return slowest
}

// neverLeaves reports whether the sender of a request gives up before its kernel has taken all of it, so that it does not arrive when it
// is due. The kernel takes what the link carries in 100 ms, or 64 KiB (docs/reference/simulation.md).
func (m MachineView) neverLeaves(due sm.Time) bool {
	if !m.t().HasRates() || m.model() != catalog.AppendRPC {
		return false
	}
	options, _ := m.t().Options()
	p := m.Payload()
	afterWrite := max(100*time.Millisecond, p.Rate.Time(64<<10)) + options.Net.Hi
	return p.Rate > 0 && p.Wire == 0 && time.Duration(due-m.Born()) > options.RPCTimeout+afterWrite && p.Time() > options.RPCTimeout
}

// slowBytesThreshold returns from which time on bytes can explain a stall: they take a second, or they make a request miss its deadline.
func (w quietPeriod) slowBytesThreshold() time.Duration {
	t := w.now.timing()
	return min(time.Duration(hungAfter), t.RPCTimeout-t.request())
}

// overlaps reports whether an operation was open at some time in the window.
func (w quietPeriod) overlaps(op MachineView) bool { return op.Open() || op.Since() > w.then.Now() }

// movesBytes reports whether a node's raft has waited in the window for a disk operation with many bytes.
func (w quietPeriod) movesBytes(node string) bool {
	options, _ := w.now.t.Options()
	if options.DiskRate == 0 {
		return false
	}
	for _, kind := range []*sm.Kind{catalog.Append, catalog.Snapshot, catalog.Restore} {
		for op := range w.now.Recent(kind, node, busyKept) {
			why := op.Text(catalog.AttrWhy)
			inBackground := kind == catalog.Snapshot && why != catalog.WhyInstall && why != catalog.WhyBackup && !options.SharedDisk
			if w.overlaps(op) && !inBackground && !op.IsHeld() && op.Payload().Time() >= w.slowBytesThreshold() {
				return true
			}
		}
	}
	return false
}

// isOccupied reports whether bytes have kept a node from voting or campaigning in the window.
func (w quietPeriod) isOccupied(node string) bool {
	install := w.now.Newest(catalog.Install, node)
	streams := install.Known() && w.overlaps(install) && w.isSlowRequest(install.cause(catalog.ArrivesAs))
	return streams || w.movesBytes(node)
}

// isFed reports whether bytes explain that a follower has got nothing in the window. They are on their way, or they miss their
// deadline, which is a matter of settings.
func (w quietPeriod) isFed(leader, follower string) bool {
	options, _ := w.now.t.Options()
	if !w.now.t.HasRates() && options.SnapshotSize == 0 {
		return false
	}
	all := w.now.Requests(leader, follower)
	newest := tail(all, 2*closedBack)
	if wait, ok := w.now.Paused(follower); ok && wait.Stuck || w.isRefusedAgain(newest) {
		return false
	}
	return w.isOccupied(follower) || w.readsSnapshot(leader, follower) ||
		slices.ContainsFunc(newest, func(m *Machine) bool { return w.isSlowRequest(w.now.Of(m)) })
}

// readsSnapshot reports whether a leader is reading a large snapshot for a follower.
func (w quietPeriod) readsSnapshot(leader, follower string) bool {
	return slices.ContainsFunc(w.now.Unfinished(catalog.Replication), func(m MachineView) bool {
		from, to, _ := m.Ends()
		return from == leader && to == follower && m.Payload().Time() > 0
	})
}

// isSlowRequest reports whether a request was open in the window, and slow because of its bytes. It may be the zero view.
func (w quietPeriod) isSlowRequest(request MachineView) bool {
	if !request.Known() || !w.overlaps(request) {
		return false
	}
	p := request.Payload()
	_, took := w.now.Motion(request)
	if request.model() == catalog.InstallRPC { // its deadline grows with its size
		return p.Known() && (request.Open() || time.Duration(took) >= w.slowBytesThreshold())
	}
	onWire := p.Wire
	if p.Rate > 0 && p.Wire == 0 {
		onWire = max(p.Time(), time.Duration(took))
	}
	return onWire+w.now.clusterLine().DiskRate.Time(p.Size) >= w.slowBytesThreshold()
}

// isRefusedAgain reports whether the last two answers to some requests reject the same one. More bytes will not help then.
func (w quietPeriod) isRefusedAgain(requests []*Machine) bool {
	ended := slices.DeleteFunc(slices.Clone(requests), func(m *Machine) bool { return w.now.Of(m).Open() })
	if len(ended) < 2 {
		return false
	}
	a, b := w.now.Of(ended[len(ended)-2]), w.now.Of(ended[len(ended)-1])
	qa, qb := a.request(), b.request()
	qa.entries = qb.entries // the leader may have more by now
	return a.StateName() == catalog.Rejected && b.StateName() == catalog.Rejected && qa == qb && !qa.pipelined
}
