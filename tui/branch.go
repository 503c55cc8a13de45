package tui

import (
	"raftscope/internal/debugger"
	"raftscope/internal/debugger/stops"
	"raftscope/internal/explain/health"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/notes"
	"raftscope/tui/internal/walk"
)

// branchState is what only the screen knows about a branch of the debugger.
type branchState struct {
	of *debugger.Branch // required

	walk     *walk.Walk       // through its scenario or lesson; may be nil
	noted    walk.SaveVersion // of the walk, when the debugger last heard of it
	subjects subjectTracker
	clients  health.BackgroundClients
	lastNote notes.Note // that the user has made or gone to; see Model.noteOnScreen

	stops      stops.Finder
	canLoseNew momentCache[bool] // entries, by a truncation

	unreadable error // why the list of branches could not read it, or nil

	breaksBefore []breaks.Break // while it runs pages again: those that the user had before
	pageAtHit    bool           // a breakpoint has stopped the playback of a page, and the screen has stayed in the past

	counted writeCount // use writes
	span    forkedSpan
}

// forgetRun drops all that would keep the run of an unread branch in memory. It keeps the count of its writes since a fork.
func (b *branchState) forgetRun(fork int, writes string) {
	b.stops = stops.Finder{Subject: b.stops.Subject}
	b.counted = countSince(fork)
	b.counted.unloaded = writes
}

// finder returns what finds the stops of the branch. It remembers how far it has read.
func (b *branchState) finder() *stops.Finder { return &b.stops }

// beginWalk gives the branch its scenario or lesson.
func (b *branchState) beginWalk(w *walk.Walk) { b.walk = w }

// resumeWalk is beginWalk for a walk that the debugger already knows.
func (b *branchState) resumeWalk(w *walk.Walk) {
	b.walk = w
	b.noted = w.Stamp()
}

// noteProgress reports whether the walk has moved on since the last call.
func (b *branchState) noteProgress() bool {
	if b.walk == nil || b.noted == b.walk.Stamp() {
		return false
	}
	b.noted = b.walk.Stamp()
	return true
}

// stopAtHit notes that a breakpoint has stopped a run through the past. inPage means that this was the playback of a page.
func (b *branchState) stopAtHit(inPage bool) { b.pageAtHit = inPage }

// reachPresent notes that nothing of a page is left to play.
func (b *branchState) reachPresent() { b.pageAtHit = false }

// setBreaksAside keeps the user's breakpoints while the branch runs pages again.
func (b *branchState) setBreaksAside(all []breaks.Break) { b.breaksBefore = all }

// takeBreaksBack returns what setBreaksAside has kept, and forgets it.
func (b *branchState) takeBreaksBack() (all []breaks.Break) {
	all, b.breaksBefore = b.breaksBefore, nil
	return all
}

// visitNote notes that the user is on a note.
func (b *branchState) visitNote(note notes.Note) { b.lastNote = note }

// leaveNote notes that the user is on no note.
func (b *branchState) leaveNote() { b.lastNote = notes.Note{} }

// followEdit keeps the user on a note that gets another text.
func (b *branchState) followEdit(note notes.Note, text string) {
	if b.lastNote == note {
		b.lastNote.Text = text
	}
}

// branchStates has the screen's state for the branches that it has shown or listed.
type branchStates map[*debugger.Branch]*branchState

func (all branchStates) of(b *debugger.Branch) *branchState {
	if all[b] == nil {
		all[b] = &branchState{of: b}
	}
	return all[b]
}

// currentBranch returns the debugger's current branch. A task can switch to another one, so a callback must ask again.
func (m *Model) currentBranch() *debugger.Branch { return m.dbg.Current() }

// branch returns the screen's state for the current branch.
func (m *Model) branch() *branchState { return m.branches.of(m.currentBranch()) }

func (m *Model) subjects() *subjectTracker { return &m.branch().subjects }

func (m *Model) walk() *walk.Walk { return m.branch().walk }

// inherit gives a new branch what the user had on the screen in the one that it comes from.
func (b *branchState) inherit(from *branchState) {
	b.subjects.inherit(&from.subjects, b.of.Run().Events())
	if from.walk != nil {
		b.walk = from.walk.Until(b.of.End())
	}
}

// momentCache keeps the last result of work that looks at a whole run.
type momentCache[T any] struct {
	known  bool
	events int
	value  T
}

func (p *momentCache[T]) of(v replay.View, work func(replay.View) T) T {
	if !p.known || p.events != v.Events() {
		*p = momentCache[T]{known: true, events: v.Events(), value: work(v)}
	}
	return p.value
}

// ifAt returns the result for a moment, or zero if the last one is for another.
func (p *momentCache[T]) ifAt(v replay.View) (value T) {
	if p.events == v.Events() {
		return p.value
	}
	return value
}
