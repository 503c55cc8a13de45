package outcome

import (
	"maps"
	"slices"
	"sort"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// pinnedClients counts the errors of clients that only call one node, while another node leads. No repair helps these clients.
// The zero value is ready.
type pinnedClients struct {
	isPinned map[int]bool // by the number of a client
	streaks  []pinnedErrors
	newest   map[string]int // the index of each node's last streak
}

// pinnedErrors are the errors of one node, with neither a pause nor an event of the table between them. So an item has all or none.
type pinnedErrors struct {
	latency.TimeSpan
	node   string
	events int // of the table, up to then
	count  int
}

// fork returns a copy that continues on its own.
func (c pinnedClients) fork() pinnedClients {
	return pinnedClients{maps.Collect(maps.All(c.isPinned)), slices.Clone(c.streaks), maps.Collect(maps.All(c.newest))}
}

// add notes the end of an attempt. events are the table's events so far.
func (c *pinnedClients) add(v replay.View, e latency.FinishedAttempt, events []periods.Event) {
	if e.Status != replay.CallFailed || !c.has(v, e.Attempt) {
		return
	}
	node, at := e.Attempt.Node(), e.Attempt.Since()
	then := facts.ViewBefore(v, e.Attempt)
	if then.NewestLeader() == "" || then.Node(node).Role == catalog.Leader {
		return
	}

	next := pinnedErrors{From: at, node: strings.Clone(node)}
	next.events = sort.Search(len(events), func(i int) bool { return events[i].At > at })
	i, ok := c.newest[node]
	isParted := ok && (c.streaks[i].events != next.events || at-c.streaks[i].To >= nearby)
	if !ok || isParted && len(c.streaks) < examplesMax {
		i = len(c.streaks)
		c.newest[next.node] = i
		c.streaks = append(c.streaks, next)
	}

	c.streaks[i].To = at
	c.streaks[i].count++
}

// has reports whether an attempt comes from such a client.
func (c *pinnedClients) has(v replay.View, attempt replay.MachineView) bool {
	number := v.Client(attempt.Machine)
	if _, isKnown := c.isPinned[number]; !isKnown {
		client, _, ok := facts.ClientCommand(v, attempt)
		c.isPinned[number] = ok && client.Node != grammar.LeaderNode && !client.Retry // a retry looks for the leader
	}
	return c.isPinned[number]
}

// misdirectedCalls is the part of an item's harm that such clients have had.
type misdirectedCalls struct {
	nodes  []string // in order
	failed int
}

// of returns the misdirected calls of a stall or of failed writes. An error or two at the end of a failover did not prolong the stall.
func (c *pinnedClients) of(x *Item) (m misdirectedCalls) {
	for _, s := range c.streaks {
		hasFailed := x.Kind == Failed && len(x.Writes) == 0 && x.From <= s.From && s.To <= x.To
		hasStalled := x.Kind == Stall && slices.ContainsFunc(x.Stalls, func(stall latency.TimeSpan) bool { return stall.Overlap(s.TimeSpan) >= stallWait })
		if hasFailed {
			m.failed += s.count
		}
		if hasFailed || hasStalled {
			m.nodes = append(m.nodes, s.node)
		}
	}
	slices.Sort(m.nodes)
	m.nodes = slices.Compact(m.nodes)
	return m
}

// isMostlyMisdirected reports whether the faults of an item only explain the smaller part of its failed writes.
func (x Item) isMostlyMisdirected() bool {
	return x.Count/2 < x.misdirected.failed && x.misdirected.failed < x.Count
}

// aboutPinned returns a sentence on the misdirected part of an item, or "".
func (x Item) aboutPinned() string {
	m := x.misdirected
	if len(m.nodes) == 0 {
		return ""
	}

	clients := human.Pick(len(m.nodes), "a client that only calls ", "clients that only call ") + human.JoinAnd(m.nodes)
	switch {
	case x.Kind == Stall:
		return "Writes came from " + clients + ", while another node led."
	case m.failed == x.Count:
		return human.Pick(x.Count, "It", "They") + " came from " + clients + ", while another node led."
	}
	return human.Thousands(m.failed) + " of them came from " + clients + ", while another node led."
}
