package debugger

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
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

// undoneWords returns what to call an action after "undid" or "redid". A user who chose it from a menu has never typed its
// command, and may not be able to read that.
func (b *Branch) undoneWords(a userAction) string {
	const clauseMax = 80 // characters

	position := a.before.Events()
	typed := b.typedAt(position)
	isLoaded := position >= b.run.FirstEvent()
	if !typed.Picked || !isLoaded {
		return b.label(a)
	}
	if _, isPlan := a.cmd.(grammar.Truncate); isPlan { // its event is a note with all commands of the plan
		return a.cmd.String()
	}

	words := `"` + human.Clip(narrate.ClausesOf(b.run, position).Does, clauseMax) + `"`
	if strings.Contains(typed.Text, " ; ") {
		words += " and the rest of that choice"
	}
	return words
}

// UpdateStandby keeps an undo quick where there are no checkpoints: see [engine.Standby]. Call it after each change, and from time to time
// while a command runs. It returns at once, and runs nothing for a user who only looks at what a file has.
func (d *Debugger) UpdateStandby() {
	b := d.current
	if d.pool == nil || !d.pool.standby.Needed() || b.OnlyRead() || !b.Live() {
		return
	}

	b.followRun()
	present := b.run.At(b.run.Events()).Later(b.report.At)
	if d.CanFork(present) == nil {
		d.pool.standby.Follow(present, b.beforeLastAction(present.Events()))
	}
}

// lastAction is what beforeLastAction has found so far. A run in real time has too many commands to read them for each frame.
type lastAction struct {
	before engine.Moment
	read   int // events
}

// beforeLastAction returns where an undo leads after a number of events, which must not decrease. Without an action, that is the
// beginning.
func (b *Branch) beforeLastAction(events int) replay.View {
	last := &b.lastAction
	if len(b.actionsAfter(last.read, 1)) > 0 {
		// The new commands can belong to the action before them.
		for a := range b.actions(b.commands(last.before.Events, events)) {
			last.before = engine.Moment{At: a.before.Now(), Events: a.before.Events()}
		}
	}

	last.read = events
	return b.run.At(last.before.Events).Later(last.before.At)
}
