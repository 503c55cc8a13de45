// Package obstacle says in words why an entry cannot be truncated. The cluster refuses with them, and the cockpit's menu shows
// them. They are not in package narrate, so that the cluster need not import that.
package obstacle

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/base/majority"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar/resolve"
)

// Text words an obstacle to the truncation of the entry at an index, as an error does.
func Text(o *facts.Obstacle, index uint64) string {
	switch o.Kind {
	case facts.EntryCommitted:
		if o.Safety.Risk == facts.AtRisk {
			return fmt.Sprintf("entry %d is committed, so there is no plan to lose it. But %s can win without it", index, o.Safety.Rivals[0].Name)
		}
		return fmt.Sprintf("entry %d is committed, and raft never truncates committed entries%s", index, blockers(o.Safety))
	case facts.OnlyPowerCut:
		return fmt.Sprintf("only a power cut can take entry %d now. For that, %s%s", index, human.TypeMark, resolve.Line(o.Cuts))
	case facts.CommitInDoubt:
		return fmt.Sprintf("entry %d is committed, so there is no plan to lose it. But it is not known to be safe", index)
	case facts.EntrySafe:
		return fmt.Sprintf("entry %d can no longer be lost%s", index, blockers(o.Safety))
	case facts.MembersChanging:
		return fmt.Sprintf("the members are changing, and whether entry %d can be lost depends on which configuration stays", index)
	case facts.LogUnknown:
		return fmt.Sprintf("the log of a voter is not known yet, so it is unknown whether entry %d can be lost. Start all voters first", index)
	case facts.NoMemberHasIt:
		return fmt.Sprintf("no member of the cluster has entry %d, so no leader would make one remove it", index)
	case facts.NoRival:
		return "with so few voters, nobody can win an election against the leader's log"
	case facts.NoPlan:
		return fmt.Sprintf("entry %d is not known to be safe, but no plan of partitions and crashes loses it now. Step, and try again", index)
	case facts.ElectorUnable:
		return "a new leader needs another vote, but " + fault(o)
	case facts.HolderUnable:
		return fault(o)
	}
	panic(fmt.Sprint("obstacle: unknown kind ", o.Kind))
}

// blockers continues a sentence about an entry. It is empty if the disks do not protect that, as after a wipe.
func blockers(s facts.Safety) string {
	if s.Risk != facts.Safe || len(s.Blockers) == 0 {
		return ""
	}

	text := fmt.Sprintf(": %s %s it, so a node that lacks it cannot win an election", human.JoinAnd(s.Blockers), human.Pick(len(s.Blockers), "has", "have"))
	if s.Changing {
		return text
	}
	return fmt.Sprintf("%s (that takes %d of %s)", text, majority.Of(s.Voters), human.Plural(s.Voters, "vote"))
}

func fault(o *facts.Obstacle) string {
	if o.Node.Frozen {
		return o.Node.Name + " is frozen. Thaw it first"
	}
	return o.Node.Name + " is not running. Restart it first"
}
