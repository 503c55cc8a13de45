package debugger

import (
	"cmp"
	"errors"
	"slices"

	"raftscope/replay/breaks"
	"raftscope/replay/cond"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// pendingRestore is the part of a saved investigation that depends on the events.
type pendingRestore struct {
	save.Investigation      // without its runs; zero if the file had none
	returns            bool // see Config.Return
}

// restoreBranches builds the saved branches around the first one, which is the recorded one.
func (d *Debugger) restoreBranches(saved Restoration, returns bool) {
	d.pendingRestore = &pendingRestore{withoutRuns(saved.Investigation), returns && len(saved.Branches) > 0}
	main := d.branches[0]
	main.number = cmp.Or(saved.Recorded, main.number)
	for _, s := range saved.Branches {
		b := main
		other := cmp.Or(saved.others[s.Number], &otherBranch{why: errNotRun})
		switch {
		case s.Number == saved.Recorded:
		case other.unread:
			b = d.add(newBranch(s.Number, nil, other.process))
			b.unread = &unreadBranch{s, returns}
			b.report.At = s.End.At
			b.unseen.to = b.Events()
		case !s.HasRun():
			d.missing = append(d.missing, missingBranch{s.WithoutEvents(), other.why})
			continue
		default:
			b = d.add(newBranch(s.Number, s.Run.Timeline(), other.process))
			b.report.At = s.Run.Now()
			b.unseen.to = b.run.Events()
		}

		if parent, err := d.Branch(s.Parent); err == nil {
			b.forkFrom(parent, s.Fork)
			b.undone = s.Undone && parent.mayActAfter(b.shared)
		}
		if _, isUnstarted := other.process.(*unstartedProcess); isUnstarted {
			b.unreported = s.Cluster.Unreported
		}
		b.notes, b.typed, b.misfits = s.Notes, s.Typed, s.Misfits
		b.progress = s.Progress
		b.stored = storedAs(s, d.missingIndex(s.Parent) >= 0)
	}
	d.spreadNotes(main)

	switch {
	case d.saver == nil:
	case d.saver.Opened.File == nil: // a shared line has them
		d.givenNotes = d.Notes()
	case saved.file != nil:
		d.saver.opened(saved.file, d.Snapshot())
		if saved.secure {
			d.saver.vouchFor(saved.file, d.Snapshot())
		}
	}
}

// forkFrom sets the parent. A file can name any moment.
func (b *Branch) forkFrom(parent *Branch, at notes.Moment) {
	b.parent = parent
	if b.Unread() {
		b.shared = int(min(at.Seq, uint64(b.Events()), uint64(parent.Events())))
		b.began = min(at.At, b.Until())
		return
	}

	fork := at.In(b.End())
	b.shared = min(fork.Events(), parent.Events())
	b.began = fork.Now()
}

// listsAllBreakpoints reports whether a file has them all. Only a debugger stores a view and the list. If it had no cluster, its
// list lacks what the run's commands have set.
func listsAllBreakpoints(v save.Investigation) bool { return v.View > 0 && !v.Main().Recording }

// storedAs returns what a cockpit cannot tell about a branch of a file, but the next file should have.
func storedAs(s save.Branch, parentIsMissing bool) (kept save.Branch) {
	kept.Cluster = s.Cluster
	if parentIsMissing {
		kept.Parent = s.Parent
		kept.Fork = s.Fork
	}
	return kept
}

// Restore restores the breakpoints, marks and moments. It waits for the events of a recording, so call it whenever more are read.
// done is true for the one call that does it. The error names breakpoints that are missing.
func (d *Debugger) Restore() (done bool, err error) {
	saved := d.pendingRestore
	if saved == nil {
		return false, nil
	}
	caughtUp := d.follow && d.current.run.LastSeq() >= saved.Main().End.Seq
	if len(saved.Branches) > 0 && d.reading && !caughtUp {
		return false, nil
	}
	d.pendingRestore = nil
	lists := [][]breaks.State{saved.Main().Breaks}
	if !listsAllBreakpoints(saved.Investigation) {
		lists = append(lists, d.current.report.Breaks)
	}
	for _, s := range saved.Branches {
		if !slices.Equal(s.Breaks, lists[0]) {
			lists = append(lists, s.Breaks)
		}
		if b, err := d.Branch(s.Number); err == nil && !b.Unread() {
			b.restore(s, saved.returns)
		}
	}
	for _, list := range lists {
		err = errors.Join(err, d.breakpoints.adopt(list, d.current.run))
	}
	if current, missing := d.Branch(saved.Current); saved.returns {
		if d.view = saved.View; missing == nil && !current.Unread() {
			d.Switch(current)
		}
	}
	return true, err
}

// restore restores the marks. returns means that the user is back at the saved moment, with the saved focus.
func (b *Branch) restore(s save.Branch, returns bool) {
	b.followRun()
	if s.Cluster != nil {
		shareOldCounts(s.End.In(b.End()), s.Cluster.Rules)
	}

	for _, k := range s.Expects {
		if c, err := cond.Parse(1, k.Text, b.run.Scope()); err == nil {
			at := k.In(b.End())
			b.marks = slices.Insert(b.marks, len(b.marks)-b.newMarks, Mark{Events: at.Events(), At: at.Now(), Cond: c})
		}
	}
	if !returns {
		return
	}
	b.focusOn(s.Focus)

	to := Moment{End: true}
	if s.Cursor != nil {
		to = momentAt(s.Cursor.In(b.End()))
	}
	b.moveTo(to)
}
