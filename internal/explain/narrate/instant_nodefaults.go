package narrate

import (
	"fmt"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeDetours says where the messages of the instant really went. The other clauses name the
// node that raft means.
func (s *stepEvents) describeDetours() {
	var said []replay.Detour
	for _, c := range s.changes {
		m := c.m
		if facts.IsHandling(m) {
			m = facts.CauseAs(s.after, m, catalog.ArrivesAs)
		}
		d, ok := m.Detour()
		if !ok || len(c.moves) == 0 || slices.Contains(said, d) || d.Reaches == "" && c.failed { // its failure says it
			continue
		}
		said, s.important = append(said, d), true
		s.say(rankFault, d.String())
	}
}

// describeDiskFaults describes disks that become full or unreadable, or recover.
func (s *stepEvents) describeDiskFaults() {
	for _, c := range s.changes {
		if c.kind != catalog.Node || c.ends() != "" || c.born {
			continue
		}
		if e, ok := c.attr(catalog.AttrDiskFull); ok && !e.IsText && e.Num != 0 {
			s.say(rankUser, diskFills(s.after, c.node))
		} else if ok {
			s.say(rankUser, diskFull(c.node, false))
		}
		if e, ok := c.attr(catalog.AttrUnreadable); ok && e.Text != "" {
			s.say(rankUser, unreadable(c.node, clipLabel(e.Text)))
		} else if ok {
			s.say(rankUser, unreadable(c.node, ""))
		}
	}
}

// describeTimeouts describes nodes whose timeouts differ from the cluster's.
func (s *stepEvents) describeTimeouts() {
	for _, c := range s.changes {
		if e, ok := c.attr(catalog.AttrTimeouts); c.kind == catalog.Node && ok && e.IsText && c.ends() == "" {
			s.important = true
			s.say(rankUser, c.node, "'s heartbeat and election timeouts are ", fmt.Sprint(float64(catalog.ParseFactor(e.Text))), " times the cluster's")
		}
	}
}
