// Package stuck says what is stuck at a moment of a run: elections without a winner, writes without an answer, and nodes
// that do not follow. Summaries begin with it, because averages only count what has finished.
//
// Nothing is stuck before replay.View.Overdue has passed, or before it has failed twice. A node that is down is not stuck,
// and neither is one that waits for many bytes that move.
// Unlike the liveness rules, this package does not ask whether raft is to blame.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - stuck: the list of what is stuck, the moment to ask about, and items that are alike
//   - elections: a cluster that gets no leader
//   - writes: writes and other requests without an answer
//   - follower: a follower that stores no entries, or falls further behind
//   - fsm: a state machine that hangs, skips entries or is too slow
//   - snapshots: snapshots and installs that fail, hang or repeat
//   - shutdown: a shutdown that does not return
//   - operation: why an operation hangs or fails, and whether its bytes still move
package stuck

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Kind says what is stuck. The values are the words in JSON.
type Kind string

// The kinds.
const (
	Shutdown     Kind = "shutdown"      // Raft.Shutdown does not return
	Elections    Kind = "elections"     // nobody wins
	Writes       Kind = "writes"        // they wait for the same thing
	Disk         Kind = "disk"          // of a leader, while no write waits
	Requests     Kind = "requests"      // reads, changes of the members, or restores of a backup
	StateMachine Kind = "state-machine" // it applies nothing, or ever less of what is committed
	Install      Kind = "install"       // a follower gets snapshot after snapshot
	Follower     Kind = "follower"      // it stores nothing
	Lag          Kind = "lag"           // a follower stores entries, but falls further behind
	Snapshot     Kind = "snapshot"      // a node cannot take one
)

// worstFirst puts what stops all clients before what only weakens the cluster. A shutdown can be the root of all the others.
var worstFirst = []Kind{Shutdown, Elections, Writes, Disk, Requests, StateMachine, Install, Follower, Lag, Snapshot}

// SparesClients reports whether a kind only weakens the cluster. If clients do wait for it, their writes or requests are stuck too.
func (k Kind) SparesClients() bool {
	return slices.Index(worstFirst, k) > slices.Index(worstFirst, Requests)
}

// Item is one thing that is stuck.
type Item struct {
	Kind  Kind    `json:"kind"`
	Node  string  `json:"node,omitempty"` // empty for elections
	Count int     `json:"count"`          // of the elections, writes, requests or snapshots, or else of the entries that the node lacks
	Since sm.Time `json:"since"`
	Line  string  `json:"text"` // the count and the cause, without a period; safe to print to a terminal
	Cause Cause   `json:"-"`

	MayBeOlder bool `json:"since_at_latest,omitempty"` // the start of a Lag is in a part of the run that was not kept

	like causeKey
}

// Cause is why something is stuck, for callers that would otherwise search its Line. What the events do not show is zero.
type Cause struct {
	Absence   facts.PeerAbsence      // why no messages pass between a follower and its leader
	Operation *replay.Machine        // that hangs, is slow, or was the last to fail
	Fault     facts.OperationFault   // behind Operation
	Wait      latency.Cause          // what writes wait for now
	Blockage  facts.VariableBlockage // that the Line names
	Rule      int                    // the fault rule that the Line cites

	traits itemTraits
}

// item returns a list of one item, which an operation has caused.
func (m stuckCheck) item(kind Kind, node string, count int, since sm.Time, line string, op replay.MachineView) []Item {
	return []Item{{Kind: kind, Node: node, Count: count, Since: since, Line: line, Cause: m.causedBy(op)}}
}

// causedBy returns the Cause for an operation, which may be the zero view.
func (m stuckCheck) causedBy(op replay.MachineView) Cause {
	c := Cause{Operation: op.Machine, Fault: facts.FaultOn(op)}
	if op.Known() && op.Failed() {
		c.Fault = facts.FaultBehind(m.View, op)
	}
	if !c.Fault.Slows() || isSlowed(op) {
		c.Rule = c.Fault.By.Rule
	}
	return c
}

// again is how often something must fail in a row to be stuck. Raft is made to get over a single failure.
const again = 2

// reasonMax is how many characters of an error a line has.
const reasonMax = 120

// At returns what is stuck, the worst first. Its cost grows with the number of nodes and of open writes, but hardly with the
// length of the run. After lost events it returns nothing, which is no all-clear: see facts.MayLackAnswers. WithLags adds the kind Lag.
func At(v replay.View) []Item {
	m, ok := momentOf(v)
	if !ok {
		return nil
	}
	all := slices.Concat(m.shutdowns(), m.elections(), m.writes())
	m.writesAreStuck = slices.ContainsFunc(all, func(x Item) bool { return x.Kind == Writes })
	for _, node := range v.Roster() {
		// A node gets one line for one trouble, and the writes that wait for a leader have named it.
		if !slices.ContainsFunc(all, func(x Item) bool { return x.Node == node }) {
			all = append(all, m.progress(node)...)
		}
		all = append(all, m.snapshots(node)...)
	}
	all = append(all, m.requests(all)...)
	for i := range all {
		all[i].Line = human.Clean(all[i].Line)
		all[i].like = m.likenessOf(all[i])
	}
	return ranked(all)
}

// ranked sorts items, the worst first.
func ranked(all []Item) []Item {
	slices.SortStableFunc(all, func(a, b Item) int {
		return cmp.Or(cmp.Compare(slices.Index(worstFirst, a.Kind), slices.Index(worstFirst, b.Kind)), cmp.Compare(a.Since, b.Since))
	})
	return all
}

// On returns the worst thing that is stuck on a node, or in the whole cluster if node is empty.
func On(v replay.View, node string) (worst Item, ok bool) {
	for _, x := range At(v) {
		if node == "" || x.Node == node {
			return x, true
		}
	}
	return worst, false
}

// stuckCheck is a view with what all questions about it need.
type stuckCheck struct {
	replay.View
	records replay.Records
	then    replay.View // what was not done by then is overdue
	due     sm.Time     // the time of then
	leader  string      // empty if no recorded node leads

	writesAreStuck bool
}

// momentOf returns the moment of a view. ok is false if its events cannot show what is stuck.
func momentOf(v replay.View) (m stuckCheck, ok bool) {
	records := v.Records()
	if !records.Raft || facts.MayLackAnswers(v) {
		return m, false
	}
	m = stuckCheck{View: v, records: records, leader: leaderOf(v)}
	due := v.Now() - v.Overdue()
	m.then = facts.ViewAt(v, due).Later(due)
	m.due = m.then.Now()
	return m, true
}

// leaderOf returns the node that leads, or "". One that is shutting down only keeps the name of its role.
func leaderOf(v replay.View) string {
	if leader := v.NewestLeader(); !v.Node(leader).Stopping {
		return leader
	}
	return ""
}

// progress returns why a node does not keep up, in at most one item.
func (m stuckCheck) progress(node string) []Item {
	for _, ask := range []func(string) []Item{m.leaderDisk, m.hungApply, m.installs, m.outrun, m.follower, m.skippedApplies, m.slowApply, m.hungStart} {
		if found := ask(node); found != nil {
			return found
		}
	}
	return nil
}

// since returns the time from at until now, like "7.3 s".
func (m stuckCheck) since(at sm.Time) string { return lasting(m.Now() - at) }

func lasting(d sm.Time) string { return human.Lasting(time.Duration(max(d, 0))) }

// committed returns a node's commit index. One that a user has raised counts no entries beyond the log.
func committed(v replay.View, node string) uint64 {
	if !facts.IsTampered(v) {
		return v.Node(node).Commit
	}
	return min(v.Node(node).Commit, facts.LastStored(v, node))
}

// End returns the moment to ask about for the last view of joined recordings: that before they end. After it, nothing is open anymore.
// For a test, it is the moment before its cleanup. It returns other views as they are.
func End(v replay.View) replay.View {
	if t := v.Timeline(); !t.Joined() || v.Events() != t.Events() {
		return v
	}
	if _, fails := testfail.At(v); fails {
		return v
	}
	if end, ok := TestEnd(v); ok {
		return end
	}
	return beforeStops(v, v.Now())
}

// BeforeCleanup returns the moment before the nodes of a test began to stop. ok is false unless all have stopped, and no write has
// come since.
func BeforeCleanup(v replay.View) (before replay.View, ok bool) {
	var last sm.Time
	for _, node := range v.Nodes() {
		life := v.Newest(catalog.Node, node)
		if !facts.IsIn(life, catalog.Stopped) && !facts.IsIn(life, catalog.Crashed) {
			return v, false
		}
		last = max(last, life.Since())
	}

	before = beforeStops(v, last)
	return before, before.Events() < v.Events()
}

// beforeStops returns the moment before the first of the lives that end together, up to a time. It is v if none does.
func beforeStops(v replay.View, until sm.Time) replay.View {
	from := until - together
	if facts.IsTest(v) { // a test can be shorter than that, and stop a node halfway
		for _, kind := range []*sm.Kind{catalog.Exec, catalog.Node} {
			if m := v.Newest(kind, ""); m.Known() {
				from = max(from, m.Born())
			}
		}
	}

	last := v
	for _, node := range v.Nodes() {
		life := v.Newest(catalog.Node, node)
		if !life.Known() || life.Open() || life.Since() < from {
			continue
		}
		if at := life.Since() - 1; at < last.Now() {
			last = v.Timeline().AtTime(at).Later(at)
		}
	}
	return last
}

// together is within what time the recordings of servers count as ending together.
const together = sm.Time(time.Second)

// TestEnd returns the moment at which a test had failed or returned. ok is false if it died, or had stopped all nodes by then.
func TestEnd(v replay.View) (end replay.View, ok bool) {
	end = v
	for _, node := range v.Nodes() {
		life := v.Newest(catalog.Node, node)
		if !life.Known() {
			continue
		}
		if event := facts.SetAt(life, catalog.AttrTestEnded); v.Timeline().FirstEvent() < event && event < end.Events() {
			end = v.Timeline().At(event + 1)
			ok = true
		}
	}
	return end, ok
}
