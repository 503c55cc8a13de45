package debugger

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"runtime/debug"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/base/progress"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// A large file opens with only its recorded branch. The others stay unread until somebody needs their events:
//
//	branch 1  ──────────────┬──┬────┤  unread
//	branch 2                │  └──┤    unread
//	branch 3                └────┤     recorded, and current
//
// Branches 1 and 2 have their places in the tree, get notes, and can be dropped. A save copies their events from the file. To go to
// branch 2, a client calls Read. That shares the past of branch 3 up to its fork, and takes only the rest from the file.
//
// A branch that the user has left becomes unread too: see branch_unread.go.

// ErrUnread means that the client must call [Debugger.Read] first.
var ErrUnread = errors.New("the branch is not read yet")

// unreadBranch is what a Branch has in place of its run. It never changes.
type unreadBranch struct {
	save.Branch
	returns bool // see Config.Return
}

// mayStayUnread reports whether there is nothing to say or ask about a branch of an intact file before it opens. Only a branch
// without missing events has a journal, and forge can read files that need the user's consent.
func mayStayUnread(b save.Branch) bool {
	return b.IsStoredWhole() && len(b.Journal) > 0 && !forgesFromFile.Match(b.Journal)
}

var forgesFromFile = regexp.MustCompile(`forge.* from=`)

// Unread reports whether its events are only on disk. Then it has no Run, End, Whole or ForkPoint, and cannot be the current one.
func (b *Branch) Unread() bool { return b.unread != nil }

// Events returns how many events it has, read or not.
func (b *Branch) Events() int {
	if b.Unread() {
		return int(b.unread.End.Seq)
	}
	return b.run.Events()
}

// Until returns the time of its end, read or not.
func (b *Branch) Until() sm.Time {
	if b.Unread() {
		return b.unread.End.At
	}
	return b.End().Now()
}

// momentAt returns the moment after some of its events, read or not, at a time before the next one.
func (b *Branch) momentAt(events int, at sm.Time) notes.Moment {
	if b.Unread() {
		return notes.Moment{Seq: uint64(events), At: at}
	}
	return notes.MomentOf(b.run.At(events).Later(at))
}

// Read returns the task that reads an unread branch. It may run next to other tasks. If it fails, the branch stays as it is.
func (d *Debugger) Read(b *Branch) Task {
	read := d.reader(b)
	was := b.unread
	return func(ctx context.Context) TaskCommit {
		events, err := read(ctx)
		if err != nil {
			return Failed(err)
		}

		return func(bool) (string, error) {
			if b.unread == was { // else another task was quicker
				d.giveRun(b, events)
			}
			return "", nil
		}
	}
}

// branchReader gives the run of an unread branch. It may run on any goroutine.
type branchReader func(context.Context) (*engine.StoredRun, error)

func (d *Debugger) reader(b *Branch) branchReader {
	stored := b.unread.Branch
	if stored.DiskRun != nil {
		return func(ctx context.Context) (*engine.StoredRun, error) {
			events, err := engine.LoadStored(ctx, fmt.Sprint("reading branch ", stored.Number), stored.DiskRun)
			return events, readError(stored, err)
		}
	}

	past := d.longestPast(b)
	return func(ctx context.Context) (*engine.StoredRun, error) {
		events, err := readAfter(ctx, past, stored)
		return events, readError(stored, err)
	}
}

// readError names the branch in an error, which may be nil.
func readError(b save.Branch, err error) error {
	if err == nil {
		return nil
	}
	return plainError(fmt.Errorf("cannot read branch %d: %w", b.Number, err))
}

// longestPast returns the most events that an unread branch can take from one that is read.
func (d *Debugger) longestPast(b *Branch) replay.View {
	past := d.current.run.At(0)
	for _, other := range d.branches {
		if other.Unread() {
			continue
		}

		shared, at := b.partingWith(other)
		if v := other.run.At(shared); shared > past.Events() && v.Missing() == 0 {
			past = v.Later(at)
		}
	}
	return past
}

// readAfter reads a branch that begins with the events up to a view. It fails if the file has promised something else.
func readAfter(ctx context.Context, past replay.View, b save.Branch) (*engine.StoredRun, error) {
	events, err := engine.BranchStored(ctx, past, b.Kinds(), func(take func([]sm.Event) error) error {
		take, end := progress.Count(ctx, fmt.Sprint("reading branch ", b.Number), int(b.End.Seq)-past.Events(), take)
		defer end()
		return b.EventsAfter(ctx, uint64(past.Events()), take)
	})
	if err != nil {
		return nil, err
	}

	switch run := events.Timeline(); {
	case run.Events() < int(b.End.Seq):
		return nil, fmt.Errorf("it lacks %s", human.Plural(int(b.End.Seq)-run.Events(), "event"))
	case readsFiles(run):
		return nil, errors.New("it reads files that its list of commands does not name")
	}
	return events, nil
}

func readsFiles(run *replay.Timeline) bool {
	return slices.ContainsFunc(run.View().Commands(), func(at uint32) bool {
		forge, ok := run.CommandAt(int(at)).Typed.(grammar.Forge)
		return ok && forge.From != ""
	})
}

// giveRun makes an unread branch an ordinary one.
func (d *Debugger) giveRun(b *Branch, events *engine.StoredRun) {
	stored := b.unread
	b.unread = nil
	b.run = events.Timeline()
	shareOldCounts(b.End(), b.report.Rules)

	if p, ok := b.process.(*unstartedProcess); ok && events.CanContinue() {
		p.events = events
	} else {
		b.becomeRecording()
	}
	isFromFile := stored.DiskRun == nil
	if isFromFile && d.pendingRestore == nil { // else it has kept its marks and its moment, or Restore does it
		b.restore(stored.Branch, stored.returns)
	}
	for _, child := range d.Children(b) {
		child.undone = child.undone && b.mayActAfter(child.shared)
	}
}

// mayActAfter reports whether the branch has an action after some events, or is unread.
func (b *Branch) mayActAfter(events int) bool {
	return b.Unread() || len(b.actionsAfter(events, 1)) > 0
}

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
