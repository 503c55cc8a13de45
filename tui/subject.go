package tui

import (
	"strings"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// trailMax is the largest number of remembered subjects.
const trailMax = 100

// trail remembers earlier subjects, to go back.
type trail []stop

// stop is an earlier subject, and the view and the selection at that time.
type stop struct {
	view              view
	subject, selected sm.ID
}

// awaited is what a command will cause soon, such as an election. It becomes the subject.
type awaited struct {
	kind   *sm.Kind // nil: nothing
	events int      // of the run before the command
}

// causes returns what a command has caused or will cause, nil if that is a request or nothing.
func causes(cmd grammar.Command, v replay.View) *sm.Kind {
	switch cmd.(type) {
	case grammar.Crash, grammar.Stop, grammar.Freeze, grammar.Cut:
		if name := v.NewestLeader(); name == "" || v.CutOff(name) || v.Node(name).Frozen {
			return catalog.Election // the other nodes have lost their leader
		}
	case grammar.Recover:
		return catalog.Node
	case grammar.Elect:
		return catalog.Election
	case grammar.Change:
		return catalog.ConfigChange
	case grammar.Transfer:
		return catalog.Transfer
	case grammar.Restore:
		return catalog.UserRestore
	case grammar.Snapshot:
		return catalog.Snapshot
	}
	return nil
}

// failedStart returns the first life of a node in which raft did not start, after a number of events. It is 0 if there is none.
func failedStart(t *replay.Timeline, events int) sm.ID {
	for i := t.NextNotable(events-1, 1); i >= 0; i = t.NextNotable(i, 1) {
		if e := t.Event(i); e.Type != sm.Born {
			if w := t.View().Machine(e.Machine); w.Known() && w.Kind().Model() == catalog.Node && isNoStart(w.Text(catalog.AttrReason)) {
				return w.ID()
			}
		}
	}
	return 0
}

func isNoStart(reason string) bool {
	return strings.HasPrefix(reason, catalog.NoStart) || strings.HasPrefix(reason, catalog.WouldPanic+catalog.StartFrom)
}

// follow keeps the subject of the scene up to date. It is what the user chose or caused, or else
// the newest request. If neither exists at this moment, it is the newest election.
func (m *Model) follow() {
	s := &m.scene
	if a := m.awaited; a.kind != nil && m.moment.end {
		switch w := s.View.Newest(a.kind, ""); {
		case !w.Known() || w.BornEvent() < a.events:
		case a.kind == catalog.Election && m.onWallClock():
			m.followElections(w)
		default:
			m.pick(w.ID())
		}
	}
	if s.Node != "" { // each life of a node is another machine
		m.choose(pane.SelectNode(s.View, s.Node))
	}
	id := sm.ID(0)
	switch {
	case m.roots:
	case s.View.Machine(m.chosen).Known():
		id = m.chosen
	default:
		id = m.newest()
	}
	if id == s.Subject {
		return
	}
	if id != 0 && s.Node == "" && (s.Selected == s.Subject || s.Subject == 0 || !s.Machine().Known()) {
		s.Selected = id // the cursor was on the old subject, or in the list of all
	}
	s.Subject = id
	m.touch()
}

// newest returns the newest request at this moment. Clients in the background write all the
// time, so a request of theirs is not replaced by another one. A write of real servers stays until it is answered.
func (m *Model) newest() sm.ID {
	v := m.scene.View
	if m.derived() {
		return m.derivedSubject()
	}
	if w := v.LastExec(); w.Known() {
		if now := v.Machine(m.scene.Subject); (v.Client(w.Machine) > 0 || v.Timeline().Joined() && now.Known() && now.Open()) && now.Known() && catalog.IsCall(now.Kind().Model()) {
			return now.ID()
		}
		return w.ID()
	}
	if e := v.Newest(catalog.Election, ""); e.Known() && e.BornEvent() >= m.opened {
		return e.ID()
	}
	return 0 // the list says what you can do first
}

// looked is what was selected before a view was shown, and what its cursor was at then.
type looked struct{ before, at pane.Select }

func (m *Model) selection() pane.Select {
	return pane.Select{Machine: m.scene.Selected, Node: m.scene.Node}
}

// choose moves the selection.
func (m *Model) choose(a pane.Select) {
	s := &m.scene
	if a.Machine != s.Selected || a.Node != s.Node {
		s.Selected, s.Node = a.Machine, a.Node
		m.touch()
	}
}

// pick makes a machine the subject and selects it.
func (m *Model) pick(id sm.ID) {
	m.roots, m.awaited, m.looked = false, awaited{}, looked{}
	m.chosen = id
	m.choose(pane.Select{Machine: id})
	if m.scene.Subject != id {
		m.scene.Subject = id
		m.touch()
	}
	m.focus = regionSubject // the cursor shows what is selected
}

// openSubject makes a machine the subject, shows the tree, and remembers the way back.
func (m *Model) openSubject(id sm.ID) {
	s := &m.scene
	if w := s.Last.Machine(id); m.derived() && w.Known() { // there is no tree, so it shows the lines where the machine begins
		m.view, m.focus = viewTree, regionSubject
		m.jump(m.run.EndOfInstant(w.BornEvent()))
		m.logged.story.ShowLines()
		return
	}
	if m.view == viewTree && s.Subject == id {
		return
	}
	if len(m.trail) == trailMax {
		m.trail = m.trail[1:]
	}
	m.trail = append(m.trail, stop{m.view, s.Subject, s.Selected})
	m.view = viewTree
	m.pick(id)
}

// back returns to the previous subject. From the first one, it goes to the list of all.
func (m *Model) back() {
	if m.derived() {
		m.showFindings()
		return
	}
	n := len(m.trail)
	if n == 0 {
		m.view, m.roots = viewTree, true
		m.follow()
		m.enter(regionSubject)
		return
	}
	to := m.trail[n-1]
	m.trail = m.trail[:n-1]
	m.view, m.focus = to.view, regionSubject
	if to.subject == 0 {
		m.roots = true
		m.follow()
		m.choose(pane.Select{Machine: to.selected})
		return
	}
	m.pick(to.subject)
	m.choose(pane.Select{Machine: to.selected})
}

// showSelected makes the selected machine the subject if the tree does not contain it.
func (m *Model) showSelected() {
	w := m.scene.Machine()
	if !w.Known() || w.Kind().Model() == catalog.Node || isBelow(w, m.scene.Subject) {
		return
	}
	m.pick(w.ID())
}

// causesMax is how many causes isBelow checks. A machine that is further below the subject is
// not on the screen anyway.
const causesMax = 64

// isBelow reports whether a machine is the subject or one of its effects.
func isBelow(w replay.MachineView, subject sm.ID) bool {
	causes := []*replay.Machine{w.Machine}
	for i := 0; i < len(causes) && len(causes) < causesMax; i++ {
		if causes[i].ID() == subject {
			return true
		}
		for _, l := range causes[i].Now().Causes() {
			if l.Machine != nil {
				causes = append(causes, l.Machine)
			}
		}
	}
	return false
}
