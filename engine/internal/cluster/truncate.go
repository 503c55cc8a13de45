package cluster

import (
	"errors"
	"fmt"
	"slices"

	"raftscope/engine/internal/fault"
	"raftscope/engine/truncation"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// stagesMax is how many plans truncate tries. An election in between can make a plan useless.
const stagesMax = 6

// truncate plans a truncation and runs the plan. If the plan was incomplete, it plans again.
// The journal contains the commands of the plan instead of the truncate command, so running the
// journal gives the same run.
func (w *World) truncate(cmd grammar.Truncate) error {
	if cmd.NoWait {
		return refuse("the cluster cannot run %q", cmd) // its session sends the plan instead
	}

	done := w.Timeline().View().Count(catalog.Truncate, catalog.Done)
	if m := w.Timeline().View().Find(cmd.Machine); m.Known() {
		cmd.Machine = m.Ref() // under load, exec@last is another write in the next stage
	}
	for range stagesMax {
		p, err := w.plan(cmd)
		if err != nil {
			return err
		}
		if err := w.Do(p.Note(!cmd.Plan)); err != nil || cmd.Plan {
			return err
		}

		if p.Rest != nil {
			return w.runLinked(p)
		}

		stopped, err := w.runPlan(p)
		if errors.Is(err, ErrTimeout) {
			return w.salvage(p, err)
		}
		if err != nil || stopped || !p.Incomplete {
			return err
		}
	}
	if w.Timeline().View().Count(catalog.Truncate, catalog.Done) > done {
		return nil
	}
	return fmt.Errorf("%w: the leader changed too often, so no plan worked", ErrTimeout)
}

// runLinked runs a stage whose note is recorded, and then those that it leads to.
func (w *World) runLinked(p truncation.Plan) error {
	stopped, err := w.runPlan(p)
	switch {
	case errors.Is(err, ErrTimeout):
		return w.undoPlan(p, truncation.WithOtherFaults(err, w.Timeline().View()))
	case err != nil:
		return w.undoPlan(p, err)
	case stopped || !p.Incomplete:
		return nil
	}

	next, err := p.Rest(w.Timeline().View())
	if err != nil {
		return w.undoPlan(p, refused(err))
	}
	if err := w.Do(next.Note(true)); err != nil {
		return w.undoPlan(p, err)
	}
	return w.runLinked(next)
}

// undoPlan ends the faults that a stage has left, and returns its failure.
func (w *World) undoPlan(failed truncation.Plan, failure error) error {
	undo := failed.Undo(w.Timeline().View())
	for _, line := range slices.Concat([]grammar.Command{undo.Note(true)}, undo.Commands) {
		if err := w.Do(line); err != nil {
			return errors.Join(failure, err)
		}
	}
	return failure
}

// runPlan runs the commands of a plan. stopped means that a breakpoint has left some of them.
func (w *World) runPlan(p truncation.Plan) (stopped bool, err error) {
	for i, line := range p.Commands {
		if err := w.Do(line); err != nil {
			return false, fmt.Errorf("line %d of the plan, %s: %w", i+1, line, err)
		}
		if rest := slices.Concat(p.Commands[i+1:], p.Later); w.breakWatcher.atBreak() && len(rest) > 0 {
			return true, w.noteRemainingPlan(rest)
		}
	}
	return false, nil
}

// salvage looks at the goal of a plan that has timed out. The entry may be lost in another way than the plan expected: an
// unforeseen node has won, or a snapshot has replaced it.
func (w *World) salvage(p truncation.Plan, timeout error) error {
	if p.Goal.Node != "" {
		w.timeline.requireMachines(append(w.watchedMachines(), p.Goal.Ref()))
	}
	v := w.Timeline().View()

	switch fate := p.Goal.Fate(v); {
	case truncation.IsRemoved(fate):
		return nil
	case fate == replay.FateLost && v.CutOff(p.Goal.Node) && v.Find(p.Goal.Ref()).Known():
		return w.truncate(grammar.Truncate{Machine: p.Goal.Ref()}) // it heals, so it does not get here again
	}
	return truncation.WithOtherFaults(timeout, v)
}

// note records a note. Planning has read the timeline, which can collect garbage. A repetition only has the plan's note, so it
// must read the timeline there. Otherwise it would collect at other instants, and find other pools empty. A plan that names its
// loser was made by the session.
func (w *World) note(text string) {
	if plan, isPlan := catalog.ParsePlan(text); isPlan && plan.Loser == "" && !w.cfg.Wall {
		w.Timeline()
	}
	w.buffer.Note(text)
}

// noteRemainingPlan records which commands remain of a plan that a breakpoint stopped. The note itself
// would reset the reason of the stop.
func (w *World) noteRemainingPlan(rest []grammar.Command) error {
	stop := w.breakWatcher.stop
	left := catalog.Plan{Stopped: true}
	for _, line := range rest {
		left.Lines = append(left.Lines, line.String())
	}
	err := w.Do(grammar.Note{Text: left.String()})
	w.breakWatcher.stop = stop
	return err
}

// nameOf returns the name of the machine that shows an operation.
func (w *World) nameOf(op *fault.Op) string {
	if m := w.Timeline().Machine(op.ID()); m != nil {
		return m.Name()
	}
	return "something"
}

func (w *World) plan(cmd grammar.Truncate) (truncation.Plan, error) {
	t := w.Timeline()

	// A node that is just starting has its entries, although it has not read them yet.
	t.OnlyReadLogs(false)
	defer t.OnlyReadLogs(true)

	p, err := truncation.PlanFor(truncation.ClusterState{
		View: t.View(), Nodes: w.names, IsCut: w.net.IsCut, IsFrozen: w.faults.Frozen, IsFull: w.faults.Full,
		PreVote: !w.cfg.PreVoteDisabled, Rules: w.faults.Made(),
	}, cmd)
	random := w.stream(fmt.Sprint("plan ", int64(w.Now())))
	for i, line := range p.Commands {
		if _, writes := line.(grammar.Write); writes && err == nil {
			p.Commands[i], err = w.app.adapt(line, random)
		}
	}
	return p, refused(err)
}
