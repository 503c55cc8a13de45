package replay

import (
	"cmp"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file answers questions about a run that is derived from server logs, see package serverlog/derive.

// Derived reports whether the run is derived from server logs. Then Records.Roles is false, because logs do not show enough for the
// questions about nodes. Ask LoggedServer instead.
func (t *Timeline) Derived() bool {
	return t.Kind(catalog.LoggedStory.Name()).Model() == catalog.LoggedStory
}

// LoggedServer is what the logs show of a server at a moment.
type LoggedServer struct {
	Role      sm.State // of catalog.LoggedServer
	Was       sm.State // if the role is unknown: the one before, or unknown too
	Term      uint64   // that it leads or campaigns for; 0 if no line names it
	Unreached []string // the servers that it fails to reach, sorted
}

// LoggedServer returns the state of a server in a derived run.
func (v View) LoggedServer(name string) (s LoggedServer) {
	m := v.Newest(catalog.LoggedServer, name)
	if !m.Known() {
		return s
	}
	s.Role, s.Term = m.State(), m.Number(catalog.AttrTerm)
	if s.Role == catalog.ServerUnknown {
		s.Was = m.StateBefore()
	}
	for silence := range v.Recent(catalog.LoggedSilence, name, NodesMax) {
		if silence.Open() {
			s.Unreached = append(s.Unreached, silence.Subject())
		}
	}
	slices.Sort(s.Unreached)
	return s
}

// LoggedLeaders returns the servers that take themselves for the leader in a derived run, the highest term first.
func (v View) LoggedLeaders() (leaders []MachineView) {
	for _, m := range v.ByKind(catalog.LoggedServer) {
		if w := v.Of(m); w.State() == catalog.ServerLeader {
			leaders = append(leaders, w)
		}
	}
	slices.SortStableFunc(leaders, func(a, b MachineView) int {
		return cmp.Compare(b.Number(catalog.AttrTerm), a.Number(catalog.AttrTerm))
	})
	return leaders
}

// Findings returns the findings of a derived run, the most important first.
func (v View) Findings() []*Machine {
	all := slices.Clone(v.ByKind(catalog.LoggedFinding))
	slices.SortStableFunc(all, func(a, b *Machine) int {
		return cmp.Compare(a.Now().Number(catalog.AttrRank), b.Now().Number(catalog.AttrRank))
	})
	return all
}

// Logged returns the level and the text of a line of a derived run. Both are empty for a gap.
func (m *Machine) Logged() (level, text string) {
	if t, next := m.t(), int(m.born)+1; next < t.Events() {
		if e := t.Event(next); e.Type == sm.Log {
			return e.Key, e.Text
		}
	}
	return "", ""
}

// AtBirth returns a machine at the end of its first instant. A server of a derived run has its facts by then, and they are fastest
// to read there.
func (m *Machine) AtBirth() MachineView {
	t := m.t()
	return t.At(t.EndOfInstant(int(m.born))).Of(m)
}

// Calendar returns the calendar of the machine's run.
func (m *Machine) Calendar() Calendar { return m.t().Calendar() }
