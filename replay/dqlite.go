package replay

import (
	"raftscope/internal/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// dqliteFates are the fates of entries in traces of dqlite, by their states. Those in a snapshot were applied before.
var dqliteFates = map[string]string{
	catalog.DqliteCreated: FateUndecided, catalog.DqliteCommitted: FateCommitted, catalog.Applied: FateApplied,
	catalog.DqliteSnapshotted: FateApplied, catalog.Truncated: FateTruncated, catalog.Replaced: FateReplaced,
}

// dqliteOutcome is the outcome of an SQL statement of dqlite. A trace does not contain the answer. But a statement that writes only
// succeeds if its request to raft does.
func dqliteOutcome(exec MachineView) Outcome {
	o := Outcome{Answered: !exec.Open()}
	isFailure := func(m MachineView) bool { return m.group.kind.Is(m.State(), sm.Failure) }
	failed, apply := isFailure(exec), exec.effect(catalog.DqliteApply, "")
	if apply.Known() {
		failed = failed || apply.Open() || isFailure(apply)
		if entry := apply.effect(catalog.DqliteEntry, ""); entry.Known() {
			o.Entry, o.Fate = entry.Machine, dqliteFates[entry.StateName()]
		}
	} else if failed {
		o.Fate = FateNeverStored
	}
	switch {
	case !o.Answered:
	case !failed:
		o.Told = catalog.ToldOK
	default:
		o.Told = catalog.ToldError
		if o.Fate == FateUndecided {
			o.Stored = catalog.StoredUnknown
		}
	}
	return o
}

// newEntries says how many entries an AppendEntries request brought to a node of dqlite, or "".
func (m MachineView) newEntries() string {
	if n := m.Number(catalog.AttrDqliteNewEntries); n > 0 {
		return human.Plural(n, "new entry")
	}
	return ""
}

// DiskBegan returns when the disk began with an operation of dqlite, or -1.
func (m MachineView) DiskBegan() sm.Time {
	for mv := range m.EachMove {
		if catalog.DqliteWrites(m.model(), m.group.kind.StateName(mv.State)) {
			return mv.At
		}
	}
	return -1
}

// dqlite adds the phases of an SQL statement of dqlite. A trace does not say which messages carry its entry. So everything
// between the leader's disk write and the commit counts as waiting for the quorum.
func (p *phaseBuilder) dqlite(exec MachineView) {
	for mv := range exec.EachMove {
		switch {
		case exec.final(mv.State) || len(p.list) >= phasesMax:
		case catalog.DqliteComputes(exec.model(), exec.group.kind.StateName(mv.State)):
			p.enter(PhaseExecute, mv.At, exec)
		default:
			p.enter(PhaseQueue, mv.At, exec)
		}
	}
	apply := exec.effect(catalog.DqliteApply, "")
	if !apply.Known() {
		return
	}
	entry := apply.effect(catalog.DqliteEntry, "")
	if !entry.Known() {
		return
	}
	disk := entry.effect(catalog.DqliteAppend, "")
	if !disk.Known() {
		return
	}
	p.enter(PhaseLeaderDisk, entry.Born(), disk)
	if disk.Open() {
		return
	}
	_, took := disk.Motion()
	p.enter(PhaseQuorum, disk.Born()+took, apply)
	for mv := range entry.EachMove {
		if catalog.DqliteComputes(entry.model(), entry.group.kind.StateName(mv.State)) {
			p.enter(PhaseFSM, mv.At, entry)
			return
		}
	}
}
