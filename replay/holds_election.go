package replay

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

func (v View) holdsCanWin(c cond.CanWin) bool {
	v = v.beforeRestarts()
	all := v.electorate(entryAtRisk{})
	candidate := all.Candidate(c.Node)
	return !all.Incomplete && (candidate.CanWin() || v.WinsByTornVote(candidate))
}

func (v View) describeCanWin(c cond.CanWin) string {
	v = v.beforeRestarts()
	all := v.electorate(entryAtRisk{})
	if all.Incomplete {
		return "the log of a voter is not known"
	}

	candidate := all.Candidate(c.Node)
	if v.WinsByTornVote(candidate) {
		return c.Node + " can only win by the bug torn-vote"
	}
	if !candidate.CanWin() {
		return c.Node + " cannot win: " + candidate.Obstacle.String()
	}
	return fmt.Sprintf("%s can win with the %s of %s", c.Node, human.Pick(len(candidate.Voters), "vote", "votes"), human.JoinAnd(candidate.Voters))
}

func (v View) holdsSafe(c cond.Safe) bool {
	v = v.beforeRestarts()
	entry := v.entryAtRiskNamed(c.Machine)
	return entry.exists() && v.safety(entry).Risk == election.Safe && v.whyNothingIsSafe() == ""
}

// whyNothingIsSafe names a broken premise of the proof of safety, or returns "".
func (v View) whyNothingIsSafe() string {
	all := v.electorate(entryAtRisk{})
	for _, n := range all.Nodes {
		if v.WinsByTornVote(all.Candidate(n.Name)) {
			return "a torn vote can elect " + n.Name
		}
	}
	if m := v.ForgedMismatch(); m.Exists() {
		return m.String()
	}
	return ""
}

func (v View) describeSafe(c cond.Safe) string {
	v = v.beforeRestarts()
	entry := v.entryAtRiskNamed(c.Machine)
	if !entry.exists() {
		return v.describeRef(c.Machine, func(m MachineView) string { return m.Name() + " has no entry" })
	}

	name := fmt.Sprintf("entry %d of term %d", entry.Index, entry.Term)
	switch safety := v.safety(entry); safety.Risk {
	case election.Safe:
		if why := v.whyNothingIsSafe(); why != "" {
			return name + " is not known to be safe: " + why
		}
		return name + " can no longer be lost"
	case election.AtRisk:
		if rival := safety.Rivals[0]; safety.NeedsPowerCut() {
			return "after a power cut of " + human.JoinAnd(rival.Cuts) + ", " + rival.Name + " can win without " + name
		}
		return human.JoinOr(election.Names(safety.Rivals)) + " can win without " + name
	}
	return name + " is not known to be safe"
}

// entryAtRiskNamed returns the entry that a reference names, or that of the call that it names. It is zero if there is none.
func (v View) entryAtRiskNamed(r cond.Ref) entryAtRisk {
	m := v.Find(r)
	switch {
	case m.Known() && m.model() == catalog.Entry:
		return entryAtRiskOf(m.Machine)
	case m.Known():
		return entryAtRiskOf(v.outcome(m).Entry)
	case r.Form == cond.EntryAt && v.voterLogs(r.Node, entryAtRisk{}).termAt(r.Index) == r.Term:
		return v.entryAtRiskAt(catalog.Position{Term: r.Term, Index: r.Index})
	}
	return entryAtRisk{}
}

// beforeRestarts returns the last moment at which all logs were visible. The cluster's own timeline hides a log while its node
// restarts (see OnlyReadLogs), and that must not end a wait.
func (v View) beforeRestarts() View {
	if !v.t.onlyReadLogs.Load() {
		return v
	}
	for l := range v.eachLife {
		isReading := l.number > 1 && l.up() && stepAt(&l.unread, l.n) != nil
		if isReading {
			return v.t.At(l.machine().BornEvent()).beforeRestarts()
		}
	}
	return v
}
