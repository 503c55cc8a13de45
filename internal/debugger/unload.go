package debugger

import (
	"context"
	"runtime/debug"
	"slices"
	"time"

	"raftscope/replay/window"
)

// A branch takes a process, and up to three windows of events. So one that the user has left becomes unread, like one from a file:
//
//	           Unload                    Read                     a command
//	running  ─────────▶  unread        ───────▶  unstarted        ───────────▶  running
//	                     on a disk run              has its run

// RecentMax is how many of the branches that were shown last stay as they are.
const RecentMax = 3

// releaseAfter is how long the closing session and the autosave can still have the run of an unloaded branch.
const releaseAfter = time.Second

// noteShown makes a branch the most recent one.
func (d *Debugger) noteShown(b *Branch) {
	d.recent = append(slices.DeleteFunc(d.recent, func(other *Branch) bool { return other == b }), b)
	d.recent = slices.Delete(d.recent, 0, max(0, len(d.recent)-RecentMax))
	d.cannotUnload = false
}

// Unloadable returns the branches that the client should unload, unless it needs them.
func (d *Debugger) Unloadable() []*Branch {
	if d.cannotUnload || d.pendingRestore != nil || d.pool == nil {
		return nil
	}
	return d.BranchesWhere(d.isSpare)
}

func (d *Debugger) isSpare(b *Branch) bool {
	if b.Unread() || slices.Contains(d.recent, b) {
		return false
	}

	isForRedo := b == d.current.parent
	decidesStatus := b.report.Dead != nil || d.pool.isUsedLast(b.process) // see Pool.Death
	isInItsFile := b.opened && (b.OnlyRead() || b.unreported)             // the file's reader keeps that run anyway
	return !isForRedo && !decidesStatus && !isInItsFile && b.run.View().Missing() == 0
}

// Unload returns the task that makes a spare branch unread, and ends its process. It may run next to other tasks. If it fails, the
// branch stays as it is, and none is spare until the user has switched again.
func (d *Debugger) Unload(b *Branch) Task {
	b.followRun()
	end := b.End()
	shared := d.longestDiskRun(b)
	return func(context.Context) TaskCommit {
		diskRun, err := window.MoveToDisk(end, shared)
		if err != nil {
			return func(bool) (string, error) {
				d.cannotUnload = true
				return "", plainError(err)
			}
		}

		journal := journalText(end)
		return func(canceled bool) (string, error) {
			b.diskRun = diskRun
			if !canceled && slices.Contains(d.Unloadable(), b) && b.End() == end {
				d.takeRun(b, journal)
			}
			return "", nil
		}
	}
}

// longestDiskRun returns the most events of a branch that are on a disk run already. That may be its own earlier one.
func (d *Debugger) longestDiskRun(b *Branch) (longest window.SharedPrefix) {
	for _, other := range d.branches {
		if other.diskRun == nil {
			continue
		}

		shared := min(b.sharedWith(other), other.diskRun.End().Events)
		if shared > longest.Events {
			longest = window.SharedPrefix{DiskRun: other.diskRun, Events: shared}
		}
	}
	return longest
}

// takeRun is the opposite of giveRun. The branch's disk run must have all its events.
func (d *Debugger) takeRun(b *Branch, journal []byte) {
	for _, related := range append(d.Children(b), b) {
		related.beganWith = related.firstDifference()
	}

	stored := b.snapshotOfRun()
	if !b.IsRecording() {
		b.process = d.pool.suspend(b)
	}

	b.unread = &unreadBranch{
		Number: b.number, End: stored.End, Cursor: stored.Cursor, Focus: stored.Focus, DiskRun: b.diskRun, Journal: journal}
	b.run = nil
	b.outline = Branch{}.outline

	if !window.AreFew(stored.End.Seq) { // an idle program hardly collects garbage
		time.AfterFunc(releaseAfter, debug.FreeOSMemory)
	}
}
