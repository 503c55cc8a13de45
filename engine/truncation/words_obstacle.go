package truncation

import (
	"errors"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay/election"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
)

// This file says in words why an entry cannot be truncated. The cluster refuses with these words, and the cockpit's menu shows them.

// obstacleError returns the refusal to truncate the entry at an index.
func obstacleError(o *facts.TakeoverObstacle, index uint64) error {
	switch o.Kind {
	case facts.ElectorUnable:
		return fmt.Errorf("a new leader needs %s, but %w", human.Pick(len(o.Nodes), "another vote", "more votes"), unable(o.Nodes...))
	case facts.HolderUnable:
		return unable(o.Nodes...)
	}
	return errors.New(obstacleText(o, index))
}

// obstacleText words an obstacle that the user cannot remove.
func obstacleText(o *facts.TakeoverObstacle, index uint64) string {
	switch o.Kind {
	case facts.EntryCommitted:
		if o.Safety.Risk == facts.AtRisk {
			return fmt.Sprintf("entry %d is committed, so there is no plan to lose it. But %s can win without it", index, o.Safety.Rivals[0].Name)
		}
		return fmt.Sprintf("entry %d is committed, and raft never truncates committed entries%s", index, obstacleBlockers(o.Safety))
	case facts.OnlyPowerCut:
		return fmt.Sprintf("only a power cut can take entry %d now, and no plan cuts the power", index)
	case facts.CommitInDoubt:
		return fmt.Sprintf("entry %d is committed, so there is no plan to lose it. But it is not known to be safe", index)
	case facts.EntrySafe:
		return fmt.Sprintf("entry %d can no longer be lost%s", index, obstacleBlockers(o.Safety))
	case facts.MembersChanging:
		return fmt.Sprintf("the members are changing, and whether entry %d can be lost depends on which configuration stays", index)
	case facts.LogUnknown:
		return fmt.Sprintf("the log of a voter is not known yet, so it is unknown whether entry %d can be lost", index)
	case facts.NoMemberHasIt:
		return fmt.Sprintf("no member of the cluster has entry %d, so no leader would make one remove it", index)
	case facts.NoRival:
		return "with so few voters, nobody can win an election against the leader's log"
	case facts.NoPlan:
		return fmt.Sprintf("entry %d is not known to be safe, but no plan of partitions and crashes loses it now", index)
	}
	panic(fmt.Sprint("obstacle: unknown kind ", o.Kind))
}

// obstacleBlockers continues a sentence about an entry. It is empty if the disks do not protect that, as after a wipe.
func obstacleBlockers(s facts.EntrySafety) string {
	if s.Risk != facts.Safe || len(s.Blockers) == 0 {
		return ""
	}

	text := fmt.Sprintf(": %s %s it, so a node that lacks it cannot win an election", human.JoinAnd(s.Blockers), human.Pick(len(s.Blockers), "has", "have"))
	if s.Changing {
		return text
	}
	return fmt.Sprintf("%s (that takes %d of %s)", text, election.Majority(s.Voters), human.Plural(s.Voters, "vote"))
}

// unable returns the error for nodes that a plan needs. It advises the line that makes them all able again.
func unable(nodes ...facts.UnavailableNode) error {
	var faults []string
	var ends []grammar.Command
	for _, n := range nodes {
		if n.Full {
			faults = append(faults, "the disk of "+n.Node+" is full")
			ends = append(ends, grammar.Disk{Node: n.Node, State: grammar.DiskHeal})
		}
		switch {
		case n.Down:
			faults = append(faults, n.Node+" is not running")
			ends = append(ends, grammar.Restart{Node: n.Node})
		case n.Frozen:
			faults = append(faults, n.Node+" is frozen")
			ends = append(ends, grammar.Thaw{Node: n.Node})
		}
	}
	return human.Advise(errors.New(human.JoinAnd(faults)), "First %s%s", human.TypeMark, resolve.Line(ends))
}
