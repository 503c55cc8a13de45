package debugger

import (
	"context"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/save"
)

// A detour is a branch that begins at a moment which the user has never visited: one choice goes back, and acts there. So undoing
// that action must also take back the way there. Detours are not saved. In a file, they are ordinary branches.

// detourStart says where a detour began. Branches that begin in it have the same one.
type detourStart struct {
	from   int   // the number of events before its action
	origin int64 // the serial of the branch to return to

	// An empty branch ends when the user leaves it. Then origin is its parent, and this has what it takes to start it again.
	empty *emptyBranch
}

type emptyBranch struct {
	fork   Moment
	moment Moment
	focus  save.Focus
	undone bool
}

// undoneDetour is the detour that an undo has left for a branch.
type undoneDetour struct {
	left   int64 // the serial of the detour
	events int   // how many the branch had then
}

// Detour is Fork for a moment that the user has not chosen. The current branch keeps its moment, and Undo returns there.
func (d *Debugger) Detour(at replay.View) (Task, error) {
	from := d.current
	way := detourStart{origin: from.serial}
	if from.empty() {
		way.origin = from.parent.serial
		way.empty = &emptyBranch{Moment{Events: from.shared, Later: from.began}, from.moment, from.focus, from.undone}
	}

	return d.fork(from, at, d.nextNumber(), "", func(b *Branch) {
		way.from = b.shared
		b.detour = &way
		b.onTrial = way.empty == nil
	}), d.CanFork(at)
}

// DetourOrigin returns the branch from which the current one is a detour, or nil. Undo may need it read.
func (d *Debugger) DetourOrigin() *Branch {
	if d.current.detour == nil {
		return nil
	}
	return d.withSerial(d.current.detour.origin)
}

// withSerial returns nil if the user has dropped that branch.
func (d *Debugger) withSerial(serial int64) *Branch {
	if i := slices.IndexFunc(d.branches, func(b *Branch) bool { return b.serial == serial }); i >= 0 {
		return d.branches[i]
	}
	return nil
}

// EndsDetour reports whether undoing n actions returns from a detour.
func (d *Debugger) EndsDetour(n int) bool {
	b, here := d.current, d.window.views.At.Events()
	if d.DetourOrigin() == nil || here < b.detour.from || len(b.actionsAfter(b.detour.from, 1)) == 0 {
		return false
	}

	// A plan can let time pass before its first fault. The user has chosen it all the same.
	done := slices.Collect(b.actions(b.commands(b.detour.from, here)))
	return n == max(1, len(done))
}

// endDetour is Undo for all n actions of a detour.
func (d *Debugger) endDetour(n int) (Task, error) {
	left, origin, way := d.current, d.DetourOrigin(), d.current.detour
	if origin.Unread() {
		return nil, ErrUnread
	}
	if left.empty() { // it ends now, and its parent has its actions
		left = left.parent
	}

	said := "undid " + d.current.undoneWords(d.current.actionsAfter(way.from, 1)[0])
	if n > 1 {
		said += " and " + human.Count(n-1, "later command")
	}

	if was := way.empty; was != nil {
		at := was.fork.In(origin.run)
		return d.fork(origin, at, d.nextNumber(), said, func(b *Branch) {
			b.moveTo(was.moment)
			b.focus, b.undone = was.focus, was.undone
			b.undoneDetour = undoneDetour{left.serial, b.Events()}
		}), d.CanFork(at)
	}

	return d.switchTask(origin, fmt.Sprintf("%s, back on %s", said, origin.name()), func() {
		origin.undoneDetour = undoneDetour{left.serial, origin.Events()}
	}), nil
}

// leftDetour returns the detour from which an undo has returned, or nil if there is none, or if the user has acted since.
func (d *Debugger) leftDetour() *Branch {
	b := d.current
	left := d.withSerial(b.undoneDetour.left)
	if left == nil || len(b.actionsAfter(b.undoneDetour.events, 1)) > 0 {
		return nil
	}
	return left
}

// resumeDetour is Redo after endDetour.
func (d *Debugger) resumeDetour(left *Branch) (Task, error) {
	if left.Unread() {
		return nil, ErrUnread
	}

	origin := d.current
	said := fmt.Sprintf("redid %s, back on %s", left.undoneWords(left.actionsAfter(left.detour.from, 1)[0]), left.name())
	return d.switchTask(left, said, func() { origin.undoneDetour = undoneDetour{} }), nil
}

// switchTask returns a task whose commit calls prepare, and then switches to a branch.
func (d *Debugger) switchTask(to *Branch, said string, prepare func()) Task {
	return func(context.Context) TaskCommit {
		return func(bool) (string, error) {
			prepare()
			d.Switch(to)
			return said, nil
		}
	}
}
