package narrate

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// waits says what raft is waiting for while no operation is pending that would be worth a line.
func (c *forecastBuilder) waits(pending []replay.Pending, held bool) {
	if !c.v.Records().Roles {
		return
	}
	before := len(c.out)
	c.executing()
	c.news(pending)
	c.leases()
	c.retries(pending)
	c.elections()
	if n := c.v.RunningClients(); n > 0 {
		c.say(nil, human.Pick(n, "the client", "one of the clients"), " in the background sends its next request")
	}
	c.flushesBy(math.MaxInt64)
	if len(c.out) == before && !held && !c.hasDiskWork() {
		c.heartbeats()
	}
}

func finishesExecuting(write replay.MachineView) string {
	return write.Node() + " finishes executing " + clipLabel(write.Label())
}

// executing names the newest writes that a node executes. How long that takes is not known.
func (c *forecastBuilder) executing() {
	const back = 8
	for _, m := range slices.Backward(slices.Collect(c.v.Recent(catalog.Exec, "", back))) {
		if m.Open() && m.StateName() == catalog.Start {
			c.say(m.Machine, finishesExecuting(m))
		}
	}
}

// news says what a leader will tell its followers: its newest entries, or what is committed. For the
// latter, it waits one to two CommitTimeouts.
func (c *forecastBuilder) news(pending []replay.Pending) {
	if untold := c.sends(pending); len(untold) > 0 {
		name := c.v.Leader()
		c.say(nil, name, " tells ", List(untold), " that entries up to ", fmt.Sprint(c.v.Node(name).Commit), " are committed")
	}
}

// isAboutToSend reports whether the leader has just stored entries. Its replications wake one by one, before any message can arrive.
func isAboutToSend(v replay.View) bool {
	const wakeMax = sm.Time(50 * time.Microsecond)
	leader := v.Leader()
	write := v.Newest(catalog.Append, leader)
	return leader != "" && facts.IsIn(write, catalog.Done) && v.Now()-write.Since() < wakeMax
}

// sends says which followers get the leader's newest entries next. It returns those that only lack its commit index.
func (c *forecastBuilder) sends(pending []replay.Pending) (untold []string) {
	name := c.v.Leader()
	leader := c.v.Node(name)
	waits := map[string]bool{} // for an answer of the peer, or for the next try
	for _, p := range pending {
		if _, peer, ok := p.Machine.Ends(); ok && p.Node == name {
			waits[peer] = true
		}
	}
	last := leader.Last
	if log := c.v.LogSpan(name); log.Stored < log.Last { // a leader only sends what is on its disk
		last = log.Stored
	}
	behind := map[uint64][]string{} // by the first entry that they lack
	for _, peer := range c.v.Nodes() {
		p := c.v.Progress(name, peer)
		switch n := c.v.Node(peer); {
		case peer == name, !n.Up, n.Frozen, p.Next == 0, !facts.HearsLeader(c.v, name, peer), waits[peer], c.v.Suffrage(peer) == replay.Outside:
		case c.v.MissingFor(name, peer) > 0, facts.LackOf(c.v, name, peer).Cause.Lasts():
		case p.Next <= last:
			behind[p.Next] = append(behind[p.Next], peer)
		case n.Commit < leader.Commit:
			untold = append(untold, peer)
		}
	}
	for _, next := range slices.Sorted(maps.Keys(behind)) {
		peers := behind[next]
		c.say(nil, name, human.Pick(len(peers), " sends ", " starts to send "), entriesOn(c.v, name, next, last), " to ", List(peers))
	}
	return untold
}

// hasDiskWork reports whether a disk operation has not ended. Without a due time, it has no forecast.
func (c *forecastBuilder) hasDiskWork() bool {
	return slices.ContainsFunc(catalog.DiskKinds(), func(kind *sm.Kind) bool { return len(c.v.Unfinished(kind)) > 0 })
}

// retries names the leader's requests that got lost, and when it sends the next ones. Nothing
// shortens this wait, which is up to 10.24 s (replication.go, failureWait and maxFailureScale).
func (c *forecastBuilder) retries(pending []replay.Pending) {
	for _, p := range pending {
		m := c.v.Of(p.Machine)
		leader, peer := endsOf(m)
		if !facts.IsKind(m, catalog.Replication) || p.Due < c.v.Now() {
			continue
		}
		if m.StateName() == catalog.Ending && isRemoved(c.v, m) {
			c.add(p.Due, p.Machine, forecastResult{what: leader + " tries to reach " + peer + " again by then, to tell it that it was removed"})
		}
		if m.StateName() == catalog.Backoff {
			c.add(p.Due, p.Machine, forecastResult{what: leader + " tries to reach " + peer + " again by then"})
		}
	}
	for _, p := range pending {
		m := c.v.Of(p.Machine)
		if catalog.IsReplicating(m.Kind().Model()) && c.getsNoAnswer(m) {
			leader, peer := endsOf(m)
			c.add(0, p.Machine, forecastResult{leader + " gets no response from", []string{peer}, ""})
		}
	}
}

// elections names the nodes that start an election, unless they hear from a leader before.
func (c *forecastBuilder) elections() {
	var silent []string
	campaigns := false
	for _, name := range c.v.Nodes() {
		n := c.v.Node(name)
		switch {
		case !n.Up, n.Frozen, !c.v.Quorum(name).HasVote(), c.v.Restoring(name).Known():
		case n.Role == catalog.Candidate:
			campaigns = true
			c.say(c.v.Newest(catalog.Election, name).Machine, name, " starts another election if it gets no majority")
		case n.Role == catalog.Follower && !facts.HearsLeader(c.v, n.Leader, name) && !facts.HearsLeader(c.v, c.v.NewestLeader(), name):
			silent = append(silent, name)
		}
	}
	if len(silent) > 0 && !campaigns {
		c.say(nil, listWith(silent, " or "), " starts an election, because it hears from no leader")
	}
}

// leases names the leaders that cannot reach a majority.
func (c *forecastBuilder) leases() {
	for _, name := range c.v.Nodes() {
		if n, q := c.v.Node(name), c.v.Quorum(name); !n.Up || n.Frozen || n.Stopping || n.Role != catalog.Leader || q.Majority(q.Reaches) {
			continue
		}
		// Only the main goroutine checks the lease.
		if op := cmp.Or(facts.MainBlockerOf(c.v, name).Root, facts.BlockingApply(c.v, name)); !facts.FaultOn(op).Held() {
			c.say(nil, name, " steps down, because it reaches no majority")
		}
	}
}

// heartbeats is the last resort: nothing but heartbeats will happen.
func (c *forecastBuilder) heartbeats() {
	leader := c.v.Leader()
	every := facts.HeartbeatInterval(c.v, leader)
	switch {
	case len(c.v.Nodes()) == 0:
		c.say(nil, "nothing: no node has started")
	case !slices.ContainsFunc(c.v.Nodes(), func(name string) bool { return c.v.Node(name).Up }):
		c.say(nil, "nothing: all nodes are down")
	case c.v.NewestLeader() == "" && !slices.ContainsFunc(c.v.Nodes(), func(name string) bool { return c.v.Node(name).Up && c.v.Quorum(name).HasVote() }):
		c.say(nil, "no election: no running node has a vote")
	case every == 0:
		c.say(nil, "only heartbeats and timers")
	default: // each wait is random, up to twice the interval
		c.say(nil, "only heartbeats: ", leader, " sends the next one within ", human.Duration(2*every))
	}
}
