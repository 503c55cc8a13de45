package debugger

import (
	"cmp"
	"context"
	"slices"

	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// Snapshot returns the investigation as a file stores it. It shares nothing that changes later.
func (d *Debugger) Snapshot() save.Investigation {
	now := save.Investigation{Recorded: d.current.number, Current: d.current.number, View: max(1, d.view)}
	list := d.breakpoints.States()
	for _, b := range d.branches {
		s := b.snapshot()
		s.Breaks = list // any branch can be saved alone
		now.Branches = append(now.Branches, s)
	}

	for _, m := range d.missing {
		m.Breaks = list
		now.Branches = append(now.Branches, m.Branch)
	}
	slices.SortFunc(now.Branches, func(a, b save.Branch) int { return a.Number - b.Number })
	return d.withScenario(now)
}

// typedBytesMax is how much a file stores of the user's words in each branch. Older commands come back in their standard form.
const typedBytesMax = 16 << 10

func (b *Branch) snapshot() save.Branch {
	s := b.snapshotOfRun()
	s.Number = b.number
	s.Serial = b.serial
	s.Undone = b.undone
	s.Recording = b.IsRecording()
	s.Notes = b.notes
	s.Cluster = b.storedCluster()
	s.Parent = b.stored.Parent
	s.Fork = b.stored.Fork
	if b.parent != nil {
		s.Parent, s.Fork = b.parent.number, b.momentAt(b.shared, b.began)
	}
	for _, k := range b.marks {
		s.Expects = append(s.Expects, notes.Note{Moment: b.momentAt(k.Events, k.At), Text: k.Cond.String()})
	}
	const overhead = 40 // of one in JSON
	first := len(b.typed)
	for room := typedBytesMax; first > 0 && len(b.typed[first-1].Text) < room; first-- {
		room -= overhead + len(b.typed[first-1].Text)
	}
	s.Typed, s.Misfits = slices.Clone(b.typed[first:]), b.misfits
	return s
}

// snapshotOfRun returns its events, and where the user is in them.
func (b *Branch) snapshotOfRun() save.Branch {
	if b.Unread() {
		s := b.unread.Branch
		s.Expects = slices.Clip(s.Expects)
		return s
	}

	b.followRun()
	s := save.Branch{Run: b.End(), Focus: b.focus}
	s.End = notes.MomentOf(s.Run)
	if !b.moment.End {
		s.Cursor = new(notes.MomentOf(b.moment.In(b.run)))
	}
	return s
}

// storedCluster returns what the branch needs to open without a process, or nil if it cannot continue.
func (b *Branch) storedCluster() *save.Cluster {
	switch {
	case b.IsRecording():
		return b.stored.Cluster
	case b.unreported:
		known := *cmp.Or(b.stored.Cluster, &save.Cluster{})
		known.Unreported = true
		return &known
	case !b.Live():
		return nil
	}

	return &save.Cluster{Rules: b.report.Rules, Breaks: b.report.Breaks}
}

// Keep makes the investigation outlast the program: see [Saver.Autosave]. Call it at the start, and after each change. It returns
// at once.
func (d *Debugger) Keep() {
	if d.saver != nil && d.pendingRestore == nil {
		d.saver.work.take(d.Snapshot())
		d.saver.work.setRecordings(d.recordings())
	}
}

// KeepNow returns a function that writes the automatic copy, and fails unless that has the investigation. The function can run on
// any goroutine. Without [Saver.Autosave], it does nothing.
func (d *Debugger) KeepNow() func(context.Context) error {
	if d.saver == nil || d.saver.autosaver == nil {
		return func(context.Context) error { return nil }
	}

	d.saver.work.take(d.Snapshot())
	return d.saver.autosaver.keepNow
}

// AutosaveFails reports whether the last attempt to write the copy has failed.
func (d *Debugger) AutosaveFails() bool { return d.saver != nil && d.saver.work.isFailing() }

// TakeAutosaveError returns why it fails, once each time that it begins to. Otherwise it returns nil.
func (d *Debugger) TakeAutosaveError() error {
	if !d.AutosaveFails() {
		return nil
	}
	return d.saver.work.failure()
}

// Discard says that the user quits without saving.
func (d *Debugger) Discard() {
	if d.saver != nil {
		d.saver.work.discarded.Store(true)
	}
}

// LeaveUnsaved says that the user quits, and has neither saved nor discarded the run.
func (d *Debugger) LeaveUnsaved() {
	if d.saver != nil {
		d.saver.work.leftUnsaved.Store(true)
	}
}
