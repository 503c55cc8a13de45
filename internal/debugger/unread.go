package debugger

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/base/progress"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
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
// A branch that the user has left becomes unread too: see unload.go.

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
