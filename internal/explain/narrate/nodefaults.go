package narrate

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// describeDiskFaults describes disks that become full or unreadable, or recover.
func (s *scene) describeDiskFaults() {
	for _, c := range s.changes {
		if c.kind != catalog.Node || c.ends() != "" || c.born {
			continue
		}
		if e, ok := c.attr(catalog.AttrDiskFull); ok && !e.IsText && e.Num != 0 {
			s.say(rankUser, diskFull(c.node, true), ": every write to it fails until it is healed")
		} else if ok {
			s.say(rankUser, diskFull(c.node, false))
		}
		if e, ok := c.attr(catalog.AttrUnreadable); ok && e.Text != "" {
			s.say(rankUser, unreadable(c.node, human.Clip(e.Text, labelMax)), " until it is healed")
		} else if ok {
			s.say(rankUser, unreadable(c.node, ""))
		}
	}
}

func diskFull(node string, full bool) string {
	if full {
		return node + "'s disk is full"
	}
	return node + "'s disk has room again"
}

// unreadable names the entries that the disk cannot read. "" means that it has recovered.
func unreadable(node, indexes string) string {
	if indexes == "" {
		return node + "'s disk can read everything again"
	}
	return node + "'s disk cannot read entry " + indexes
}

// describeTimeouts describes nodes whose timeouts differ from the cluster's.
func (s *scene) describeTimeouts() {
	for _, c := range s.changes {
		if e, ok := c.attr(catalog.AttrTimeouts); c.kind == catalog.Node && ok && e.IsText && c.ends() == "" {
			s.important = true
			s.say(rankUser, c.node, "'s heartbeat and election timeouts are ", fmt.Sprint(float64(catalog.ParseFactor(e.Text))), " times the cluster's")
		}
	}
}
