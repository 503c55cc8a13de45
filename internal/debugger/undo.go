package debugger

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/window"
)

// Undo has no history of its own. It starts a branch before an action, and the undone future stays as the parent. Redo moves along
// that parent.

// ErrNoRedo means that the current branch did not begin with an undo, or that the user has acted since.
var ErrNoRedo = errors.New("there is nothing to redo")

// Undo starts a branch before the last n actions up to the moment. If those are a whole detour, it returns from that instead.
func (d *Debugger) Undo(n int) (Task, error) {
	if d.EndsDetour(n) {
		return d.endDetour(n)
	}

	from, at, number := d.current, d.window.views.At, d.nextNumber()
	seen := *from // the task's own copy
	actions, err := seen.lastActions(at, n)
	if err != nil {
		return nil, err
	}
	doubtful := slices.ContainsFunc(actions, seen.mayBeRefused) && d.CanFork(at) == nil
	return func(ctx context.Context) TaskCommit {
		if doubtful { // a refused command is no action, and only running it again tells
			refused, err := d.pool.Refused(ctx, at)
			if err == nil {
				seen.refusals, seen.unseen.from = slices.Concat(seen.refusals, refused), at.Events()
				actions, err = seen.lastActions(at, n)
			}
			if err != nil {
				return Failed(err)
			}
		}
		said := "undid " + seen.undoneWords(actions[n-1])
		if n > 1 {
			said += " and " + human.Count(n-1, "later command")
		}
		commit := d.forkUndone(from, actions[n-1], number, said)(ctx)
		return func(canceled bool) (string, error) {
			from.refusals, from.unseen = seen.refusals, seen.unseen
			return commit(canceled)
		}
	}, d.CanFork(actions[n-1].before)
}

// HasNothingToUndo reports whether no command up to the moment has changed the cluster. It reads each command only once.
func (d *Debugger) HasNothingToUndo() bool {
	b, at := d.current, d.window.views.At
	if !b.hasAction && b.passive < at.Events() {
		all := window.Commands(at, b.passive)
		first := slices.IndexFunc(all, func(c window.CommandEvent) bool {
			_, isAction := b.action(c)
			return isAction
		})

		b.passive = at.Events()
		if first >= 0 {
			b.passive = all[first].Event
			b.hasAction = true
		}
	}
	return b.passive >= at.Events()
}

// lastActions returns the last n actions up to a moment, the newest one first. It fails if there are fewer.
func (b *Branch) lastActions(at replay.View, n int) ([]userAction, error) {
	all := slices.Collect(b.actions(b.commands(0, at.Events())))
	switch {
	case len(all) == 0:
		return nil, errors.New("there is nothing to undo: no command has changed the cluster so far")
	case len(all) < n:
		return nil, fmt.Errorf("undo %d: only %s changed the cluster so far", n, human.Count(len(all), "command"))
	}
	slices.Reverse(all)
	return all[:n], nil
}

// Undone returns the branch that Redo moves along, or nil if there is nothing to redo.
func (d *Debugger) Undone() *Branch {
	if left := d.leftDetour(); left != nil {
		return left
	}
	if b := d.current; b.undone && len(b.actionsAfter(b.shared, 1)) == 0 {
		return b.parent
	}
	return nil
}

// Redo repeats the next action that was undone, with everything that followed it up to the action after that.
func (d *Debugger) Redo() (Task, error) {
	if left := d.leftDetour(); left != nil {
		return d.resumeDetour(left)
	}

	b, parent := d.current, d.current.parent
	switch {
	case d.Undone() == nil:
		return nil, ErrNoRedo
	case parent.Unread():
		return nil, ErrUnread
	}
	actions := parent.actionsAfter(b.shared, 2)
	said := "redid " + parent.undoneWords(actions[0])
	if len(actions) > 1 {
		return d.forkUndone(parent, actions[1], d.nextNumber(), said), d.CanFork(actions[1].before)
	}
	return d.switchTask(parent, said, func() { parent.moveTo(Moment{End: true}) }), nil
}

// forkUndone starts a branch just before an action of another one.
func (d *Debugger) forkUndone(from *Branch, a userAction, number int, said string) Task {
	return d.fork(from, a.before, number, said, func(b *Branch) { b.undone = len(from.actionsAfter(b.shared, 1)) > 0 })
}
