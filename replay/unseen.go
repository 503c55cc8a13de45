package replay

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// In a joined run, a server is unseen while it is not recorded: before its recording begins, in a gap, after its end, or because
// there is no file. It may be running or not.

// nextStretch gives a node a fresh life with the same number, because its recording continues after a gap. Nothing of the old
// log remains.
func (t *Timeline) nextStretch(no uint16, event uint32) {
	if old := t.lives[no]; old != nil && old == stepAt(&old.node.lives, event) && len(items(&old.machines)) > 0 {
		t.replaceLife(old, event)
	}
}

// unseen reports whether the recording of this life has ended, although the server may have run on.
func (l lifeView) unseen() bool {
	m := l.machine()
	return m.Known() && m.StateName() == catalog.Unseen
}

// Unseen reports whether a node is a real server that is not recorded at this moment.
func (v View) Unseen(node string) bool {
	if !v.t.Records().Gaps {
		return false
	}
	l := v.life(node)
	return l.nodeLife == nil || l.unseen()
}

// LastRole returns the role that an unseen node had when its recording ended. It is "" for all other nodes.
func (v View) LastRole(node string) (role string) {
	if l := v.life(node); l.unseen() {
		m := l.machine()
		role = m.Kind().StateName(m.StateBefore())
	}
	return role
}

// StateBefore returns the state that a machine left with its last move.
func (m MachineView) StateBefore() sm.State { return m.row(m.lastMove()).from }

// UnseenLeader returns the leader that the recorded nodes follow, if it is unseen itself. Otherwise it returns "".
func (v View) UnseenLeader() string {
	var newest lifeView
	for l := range v.eachLife {
		if l.up() && (newest.nodeLife == nil || l.term() > newest.term() || l.term() == newest.term() && l.leader() != "") {
			newest = l
		}
	}
	if newest.nodeLife == nil || newest.leader() == "" || !v.Unseen(newest.leader()) {
		return ""
	}
	return newest.leader()
}

// Interrupted reports whether the recording of the machine's node ended before the machine had finished. The operation
// may have continued. That is also true if the server was killed, because its last moments are not recorded.
func (m MachineView) Interrupted() bool { return m.Abandoned() && m.t().Records().Gaps }

// Resumed reports whether a node's machine begins while the real server is already running.
func (m MachineView) Resumed() bool { return m.Number(catalog.AttrResumed) != 0 }

// Inferred reports whether a write is derived from its entry, because the application did not report it. Then it begins when
// the leader stores the entry, and nobody saw what the client was told.
func (m MachineView) Inferred() bool { return m.Number(catalog.AttrInferred) != 0 }

// fateOnServers is fate for a joined run. There, a committed entry is never taken back, and an entry that is not seen may exist.
func (v View) fateOnServers(entry *Machine, had entryHistory, alive bool) string {
	switch {
	case had.applied, len(v.fsmApplies(entry)) > 0:
		return FateApplied
	case had.committed || v.committedWith(entry):
		return FateCommitted
	case had.failed && !had.stored:
		return FateNeverStored
	case v.CommittedInstead(entry) == nil:
		if alive {
			return FateUndecided
		}
		return FateUnknown
	case had.removed && !alive:
		return FateTruncated
	}
	return FateLost
}

// committedWith reports whether some node has committed a later entry of the same term. One leader wrote both, so the later one
// is only in logs that have the earlier one too.
func (v View) committedWith(entry *Machine) bool {
	for _, n := range v.t.roster.Load().nodes {
		for _, life := range slices.Backward(items(&n.lives)) {
			l := lifeView{life.value, v.n}
			commit := l.commit()
			if commit < entry.key.Index {
				continue
			}
			for _, index := range [...]uint64{commit, max(entry.key.Index, l.firstTracked())} {
				for other := range l.everAt(index) {
					if other.key.Term == entry.key.Term && (MachineView{other, v.n}).history().committed {
						return true
					}
				}
			}
		}
	}
	return false
}

// firstTracked returns the lowest index at which the life ever had an entry with a machine, or 0.
func (l lifeView) firstTracked() uint64 {
	if cells := l.log.allCells(); len(cells) > 0 {
		return cells[0].index
	}
	return 0
}

// noteOnServer follows the requests and writes that succeed. It reports whether the event is notable.
func (t *Timeline) noteOnServer(e *sm.Event, m *Machine, event uint32) bool {
	if m.Kind().StateName(e.State) != catalog.Done {
		return false
	}
	switch m.model() {
	case catalog.AppendFollower, catalog.Install:
		return t.noteCatchUp(m, event)
	case catalog.Exec:
		if took := e.At - m.Born(); took > t.longest {
			t.longest = took
			set(&t.slowest, event, m)
		}
	}
	return false
}

// SlowestWrite returns the slowest write of a joined run that has succeeded, or the zero view.
func (v View) SlowestWrite() MachineView { return v.Of(stepAt(&v.t.slowest, v.n)) }

// Command returns the label of a write. If a real server only recorded its size, it returns "write 17" for exec@17. In a test, many
// writes have the same command, so it returns both: write 17 "inc x".
func (m *Machine) Command() string {
	switch {
	case m.model() != catalog.Exec:
	case m.OnlySize():
		return "write " + m.subject
	case m.t().inTest.Load():
		return "write " + m.subject + " " + m.label
	}
	return m.label
}

// OnlySize reports whether a real server recorded nothing but the size of a write or an entry. Then its label is like "64 B".
func (m *Machine) OnlySize() bool {
	return m.t().Records().SummaryLabels && catalog.ParseLabel(m.label).Form == catalog.LabelSize
}

// followsUnrecorded reports whether a running server learns of a leader that has no file. No other event shows that election.
func (t *Timeline) followsUnrecorded(e *sm.Event, m *Machine) bool {
	if e.Key != catalog.AttrLeader || e.Text == "" || m.model() != catalog.Node || e.At == m.Born() {
		return false
	}
	return t.Joined() && !t.Join().Server(e.Text).Recorded
}

// isSampling reports whether an event only begins or ends a gap that sampling made.
func (t *Timeline) isSampling(e *sm.Event, m *Machine, event uint32) bool {
	if m.model() != catalog.Node || !t.Joined() {
		return false
	}
	l := lifeView{m.life, event + 1}
	if e.Type == sm.Born {
		l = lifeView{stepAt(&m.life.node.lives, event), event}
	}
	return l.nodeLife != nil && l.number == e.Life && l.sampledOut()
}

func (l lifeView) sampledOut() bool {
	return l.unseen() && l.machine().Text(catalog.AttrReason) == catalog.SampledOut
}

// PresumedLeader returns who leads if no recorded node does: the UnseenLeader, or a leader in a gap of sampling. Sampling never
// leaves out an election. It returns "" if there is none.
func (v View) PresumedLeader() (node string, term uint64) {
	unseen := v.UnseenLeader()
	for l := range v.eachLife {
		switch {
		case l.term() < term:
		case unseen != "" && l.leader() == unseen:
			node, term = unseen, l.term()
		case unseen == "" && l.sampledOut() && v.LastRole(l.node.name) == catalog.Leader:
			node, term = l.node.name, l.term()
		}
	}
	return node, term
}
