package debugger

import (
	"context"
	"errors"
	"fmt"

	"raftscope/replay"
	"raftscope/replay/save"
)

// Why the user cannot act.
var (
	// ErrDead means that the branch has no future. Its past can still start branches.
	ErrDead = errors.New("the cluster's process has died")
	// ErrDerived means that the run has no commands to repeat.
	ErrDerived = errors.New("this run is derived from server logs. It has no cluster, so you can only look at it")
	// ErrWallPast means that the run is not deterministic.
	ErrWallPast = errors.New("the wall clock cannot go back, so you can only act in the present")
	// ErrManyBranches means that the user must drop a branch first.
	ErrManyBranches = fmt.Errorf("there are %d branches already", save.BranchesMax)
)

// CanAct says why the user cannot act at the moment, or returns nil.
func (d *Debugger) CanAct() error {
	switch b := d.current; {
	case b.AtPresent():
		return nil
	case b.report.Dead != nil && b.moment.End:
		return ErrDead
	}
	return d.CanFork(d.window.views.At)
}

// CanFork says why no branch can begin at a moment of the current one, or returns nil.
func (d *Debugger) CanFork(at replay.View) error {
	switch b := d.current; {
	case b.run.Derived():
		return ErrDerived
	case b.OnWallClock():
		return ErrWallPast
	case d.pool == nil:
		return errors.New("this run cannot continue from an earlier moment")
	case len(d.branches)+len(d.missing) >= save.BranchesMax && !b.empty():
		return ErrManyBranches
	}
	return d.pool.Check(at)
}

// ForkNotice says what happens if the user acts at the moment. It is empty if that adds no branch.
func (d *Debugger) ForkNotice() string {
	switch b := d.current; {
	case b.AtPresent() || d.CanAct() != nil || b.empty():
		return ""
	case b.IsRecording():
		return fmt.Sprintf("acting continues live, as branch %d", d.nextNumber())
	default:
		return fmt.Sprintf("acting starts branch %d; branch %d stays", d.nextNumber(), b.number)
	}
}

// Fork starts a branch at a moment of the current one, for a command that follows. If the cluster refuses that, the user is back
// where it was typed.
func (d *Debugger) Fork(at replay.View) (Task, error) {
	from := d.current
	return d.fork(from, at, d.nextNumber(), "", func(b *Branch) { b.onTrial = !from.empty() }), d.CanFork(at)
}

// Restart starts a branch in which a page of a scenario runs again. The scenario needs its breakpoints as they were.
// So the list becomes that of the moment, and the client must name those that stay away.
func (d *Debugger) Restart(at replay.View, page int) (Task, error) {
	return d.fork(d.current, at, d.nextNumber(), "", func(b *Branch) {
		b.again = page
		d.ResetBreakpoints(b)
	}), d.CanFork(at)
}

// ResetBreakpoints makes the list what the commands of a branch have left.
func (d *Debugger) ResetBreakpoints(b *Branch) {
	script := d.breakpoints.script
	d.breakpoints = Breakpoints{}
	d.breakpoints.adopt(b.report.Breaks, b.run) // the cluster has accepted them
	d.breakpoints.reclaim(script)
}

// fork returns the task that starts a child at a moment of a branch. Its commit calls prepare, and then switches to the child.
func (d *Debugger) fork(from *Branch, at replay.View, number int, said string, prepare func(*Branch)) Task {
	return func(ctx context.Context) TaskCommit {
		at, err := loadedView(ctx, at)
		if err != nil {
			return Failed(err)
		}
		run, p, err := d.pool.Branch(ctx, at, number)
		if err != nil {
			return Failed(err)
		}
		return d.enterBranch(p, said, func() *Branch {
			b := from.newChild(number, run, p)
			prepare(b)
			return b
		})
	}
}

// enterBranch is the commit of a task that has started a process. It switches to the branch that build returns.
func (d *Debugger) enterBranch(p Process, said string, build func() *Branch) TaskCommit {
	return func(canceled bool) (string, error) {
		if canceled {
			d.pool.Drop(p)
			return "", context.Canceled
		}
		d.Switch(d.add(build()))
		return said, nil
	}
}
