package replay

import (
	"slices"
	"time"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file has the facts about a run that is joined from the recordings of real servers, see package join.

// The limits of a Join. A file can claim any number of these.
const (
	joinWarningsMax = 50
	joinFilesMax    = 1000 // of one server
	joinMarksMax    = 10
)

// Joined reports whether the run is joined from the recordings of real servers. Then its times are real, nothing in it is simulated,
// and it cannot be repeated. The first event of a run decides this.
func (t *Timeline) Joined() bool { return t.Join() != nil }

// Join returns the newest facts about a joined run, or nil for other runs. Do not change them.
func (t *Timeline) Join() *Join { return t.join.Load() }

// Join says where a joined run comes from, how exact its times are, and what is missing from it. It is also the JSON of these
// facts, in which durations are nanoseconds.
type Join struct {
	Start    time.Time      `json:"start"` // the date and time of time 0
	Servers  []JoinedServer `json:"servers"`
	Warnings []string       `json:"warnings"` // about the files; only the first 50
	Marks    []ServerMark   `json:"marks"`    // only the last 10, oldest first
}

// JoinedServer is a server of a joined run. The fields are those of join.Server.
type JoinedServer struct {
	Node     string   `json:"node"`
	ID       string   `json:"id"`
	Address  string   `json:"address"`
	Recorded bool     `json:"recorded"` // else it only appears in the recordings of others
	Files    []string `json:"files"`    // only the first 1,000

	ClockOf string        `json:"clock_of"` // empty if its clock was compared with no other
	Ahead   time.Duration `json:"ahead"`
	Drift   float64       `json:"drift"` // in parts per million
	Margin  time.Duration `json:"margin"`

	Received uint64 `json:"received"`
	Unlinked uint64 `json:"unlinked"`
	Lost     uint64 `json:"lost"`

	NoticesPauses bool `json:"notices_pauses,omitempty"`
}

// ServerMark is a remark of an application or of its recorder, such as why the flight recorder wrote a file.
type ServerMark struct {
	Seq  uint64  `json:"seq"`
	At   sm.Time `json:"at"`
	Node string  `json:"node"`
	Text string  `json:"text"`
}

// Server returns the server with a name. It returns the zero value if there is none, or if j is nil.
func (j *Join) Server(node string) JoinedServer {
	if j != nil {
		if i := slices.IndexFunc(j.Servers, func(s JoinedServer) bool { return s.Node == node }); i >= 0 {
			return j.Servers[i]
		}
	}
	return JoinedServer{}
}

// JoinReader collects a Join from the events of a run, without keeping them. The zero value is ready.
type JoinReader struct {
	join    Join
	machine sm.ID   // of kind join; zero if the run is not joined
	servers []sm.ID // the machines of join.Servers
}

// Join returns a copy of the facts so far, or nil if the run is not joined.
func (r *JoinReader) Join() *Join {
	if r.machine == 0 {
		return nil
	}
	j := r.join
	j.Servers, j.Warnings, j.Marks = append([]JoinedServer{}, j.Servers...), append([]string{}, j.Warnings...), append([]ServerMark{}, j.Marks...)
	return &j
}

// Take reads the next event. It reports whether the facts have changed.
func (r *JoinReader) Take(e *sm.Event) bool {
	j := &r.join
	switch {
	case r.machine == 0:
		if e.Type == sm.Born && e.Kind == catalog.Join.Name() {
			r.machine = e.Machine
		}
		return r.machine != 0
	case e.Type == sm.Note && e.Key == catalog.NoteMark:
		j.Marks = append(j.Marks[max(0, len(j.Marks)+1-joinMarksMax):], ServerMark{e.Seq, e.At, e.Node, e.Text})
	case e.Node != "":
		return false
	case e.Type == sm.Born && e.Kind == catalog.JoinedServer.Name() && len(r.servers) < NodesMax:
		r.servers = append(r.servers, e.Machine)
		j.Servers = append(j.Servers, JoinedServer{Node: e.Key, Files: []string{}, Recorded: e.State == catalog.ServerRecorded})
	case e.Machine == r.machine && e.Type == sm.Attributed:
		j.take(e)
	default:
		i := slices.Index(r.servers, e.Machine)
		if i < 0 {
			return false
		}
		j.Servers[i].take(e)
	}
	return true
}

func (j *Join) take(e *sm.Event) {
	switch {
	case e.Key == catalog.AttrStart:
		j.Start, _ = time.Parse(time.RFC3339Nano, e.Text)
	case e.Key == catalog.AttrWarning && len(j.Warnings) < joinWarningsMax:
		j.Warnings = append(j.Warnings, e.Text)
	}
}

func (s *JoinedServer) take(e *sm.Event) {
	if e.Type == sm.Moved {
		s.Recorded = e.State == catalog.ServerRecorded
	}
	if e.Type != sm.Attributed {
		return
	}
	count := uint64(max(0, e.Num))
	switch e.Key {
	case catalog.AttrID:
		s.ID = e.Text
	case catalog.AttrAddress:
		s.Address = e.Text
	case catalog.AttrFile:
		if len(s.Files) < joinFilesMax {
			s.Files = append(s.Files, e.Text) // earlier copies do not see the new element
		}
	case catalog.AttrClockOf:
		s.ClockOf = e.Text
	case catalog.AttrAhead:
		s.Ahead = time.Duration(e.Num)
	case catalog.AttrDrift:
		s.Drift = float64(e.Num) / 1000
	case catalog.AttrMargin:
		s.Margin = time.Duration(count)
	case catalog.AttrReceived:
		s.Received = count
	case catalog.AttrUnlinked:
		s.Unlinked = count
	case catalog.AttrLost:
		s.Lost = count
	case catalog.AttrNoticesPauses:
		s.NoticesPauses = count > 0
	}
}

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
