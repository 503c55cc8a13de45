package tui

import (
	"fmt"
	"slices"

	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/tui/internal/pane"
)

// Keeper makes an investigation outlast the cockpit. Its methods return at once.
type Keeper interface {
	// Keep gets the investigation when the cockpit opens, and after each change. It returns each failure to write it once.
	Keep(save.Investigation) error
	// Discard says that the user quits without saving.
	Discard()
	// Remarks says what became of the notes and branches in the files that were overwritten since the last call.
	Remarks() []string
}

// investigation converts between the cockpit and what a file stores about it.
type investigation struct{ *Model }

// snapshot returns the current state. It shares nothing that the cockpit changes later.
func (v investigation) snapshot() save.Investigation {
	now := save.Investigation{Recorded: v.number, Current: v.number, View: int(v.display.view)}
	now.Branches = make([]save.Branch, len(v.branches.all))
	for i, b := range v.branches.all {
		s := b.snapshot()
		if b == v.branch {
			s.Selected, s.Node = v.scene.Selected, v.scene.Node
		}
		now.Branches[i] = s
	}
	return now
}

func (b *branch) snapshot() save.Branch {
	s := save.Branch{
		Number: b.number, Undone: b.undone, Recording: b.controller == nil, Run: b.end(),
		Subject: b.subjects.chosen, Selected: b.selected.Machine, Node: b.selected.Node, Notes: b.notes, Breaks: b.last.Breaks,
	}
	s.End = notes.MomentOf(s.Run)
	if b.parent != nil {
		s.Parent, s.Fork = b.parent.number, notes.MomentOf(b.run.At(b.shared).Later(b.began))
	}
	if !b.moment.end {
		s.Cursor = new(notes.MomentOf(b.moment.view(b.run)))
	}
	if !b.live() {
		s.Breaks = b.local.set.States()
	}
	for _, k := range b.marks {
		s.Expects = append(s.Expects, notes.Note{Moment: notes.MomentOf(b.run.At(k.Events).Later(k.At)), Text: k.Cond.String()})
	}
	return s
}

// keep passes the current state to the Keeper.
func (v investigation) keep() {
	if v.src.Keeper == nil || v.restoring {
		return
	}
	if err := v.src.Keeper.Keep(v.snapshot()); err != nil {
		v.message.fail(fmt.Errorf("the run is not kept if the terminal closes: %w. To save it, type :save FILE", err))
	}
}

// restoreBranches builds the saved branches around the first one of a new cockpit, which is the recorded one.
func (v investigation) restoreBranches() {
	main, saved := v.branches.all[0], v.src.Saved
	if len(saved.Branches) == 0 {
		return
	}
	main.number = saved.Recorded
	v.src.Saved.Branches = slices.Clone(saved.Branches)
	for i := range saved.Branches {
		v.src.Saved.Branches[i].Run = replay.View{} // a long run replaces its timeline
	}
	for _, s := range saved.Branches {
		b := main
		if t := s.Run.Timeline(); s.Number != saved.Recorded {
			if t == nil { // its commands did not run again
				continue
			}
			b = v.branches.add(&branch{number: s.Number, run: t, last: Report{At: s.Run.Now()}, savedAt: t.Events(), unseen: stretch{to: t.Events()}})
			if b.controller = v.src.Clusters[s.Number]; b.controller != nil {
				b.last = b.controller.State()
			}
		}
		if parent, err := v.branches.find(s.Parent); err == nil {
			fork := s.Fork.In(b.end())
			b.parent, b.shared, b.began = parent, min(fork.Events(), parent.run.Events()), fork.Now()
			b.undone = s.Undone && len(parent.actionsAfter(b.shared, 1)) > 0
		}
		b.notes = s.Notes
	}
	v.branches.spreadNotes(main)
	v.branches.savedNotes = v.branches.allNotes()
	v.restoring = true
	v.restoreRest()
}

// restoreRest restores what depends on the events, as soon as they are read.
func (v investigation) restoreRest() {
	if !v.restoring || !v.loading.Done && !(v.src.Follow && v.run.LastSeq() >= v.src.Saved.Main().End.Seq) {
		return
	}
	v.restoring = false
	for _, s := range v.src.Saved.Branches {
		if b, err := v.branches.find(s.Number); err == nil {
			if b.restoreConditions(s); v.src.Return {
				b.restorePosition(s)
			}
		}
	}
	if v.showBreaks(); !v.src.Return {
		return
	}
	v.opening = false
	v.scene.Choose(v.selected) // switchTo takes it from there
	to, err := v.branches.find(v.src.Saved.Current)
	if err != nil {
		to = v.branch
	}
	if !v.run.Derived() { // its panes must stay
		v.switchTo(to)
	}
	if shown := view(v.src.Saved.View); viewTree < shown && shown < viewsEnd {
		v.look()
		v.show(shown)
	}
}

// restoreConditions restores the marks, and the breakpoints of a recording. A cluster has got its own from its commands.
func (b *branch) restoreConditions(s save.Branch) {
	for _, k := range s.Expects {
		if c, err := cond.Parse(1, k.Text, b.run.Scope()); err == nil {
			at := k.In(b.end())
			b.marks = slices.Insert(b.marks, len(b.marks)-b.newMarks, Mark{Events: at.Events(), At: at.Now(), Cond: c})
		}
	}
	if b.controller == nil {
		b.local.sync(slices.Concat(s.Breaks, b.local.set.States()), b.run.At(0))
		b.local.takeOver()
	}
}

func (b *branch) restorePosition(s save.Branch) {
	if b.moment = (moment{end: true}); s.Cursor != nil {
		b.moment = momentAt(s.Cursor.In(b.end()))
	}
	if hasHad(b.run, s.Subject) {
		b.subjects.chosen = s.Subject
	}
	if b.selected = (pane.Select{Machine: s.Selected}); slices.Contains(b.end().Roster(), s.Node) {
		b.selected.Node = s.Node
	}
}
