package cluster

import (
	"fmt"

	"raftscope/engine/internal/fault"
	"raftscope/internal/base/errtext"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
	"raftscope/sm/catalog"
)

// stagesMax is how many plans truncate tries. An election in between can make a plan useless.
const stagesMax = 6

// truncate plans a truncation and runs the plan. If the plan was incomplete, it plans again.
// The journal contains the commands of the plan instead of the truncate command, so running the
// journal gives the same run.
func (w *World) truncate(cmd grammar.Truncate) error {
	done := w.Timeline().View().Count(catalog.Truncate, catalog.Done)
	if m := w.Timeline().View().Find(cmd.Machine); m.Known() {
		cmd.Machine = m.Ref() // under load, exec@last is another write in the next stage
	}
	for range stagesMax {
		p, err := w.plan(cmd)
		if err != nil {
			return err
		}
		if err := w.Do(grammar.Note{Text: p.Note().String()}); err != nil || cmd.Plan {
			return err
		}
		for i, line := range p.Commands {
			if err := w.Do(line); err != nil {
				return fmt.Errorf("line %d of the plan, %s: %w", i+1, line, err)
			}
			if rest := p.Commands[i+1:]; w.watch.atBreak() && len(rest) > 0 {
				return w.leave(rest)
			}
		}
		if !p.Incomplete {
			return nil
		}
	}
	if w.Timeline().View().Count(catalog.Truncate, catalog.Done) > done {
		return nil
	}
	return fmt.Errorf("%w: the leader changed too often, so no plan worked", ErrTimeout)
}

// note records a note. Planning has read the timeline, which can collect garbage. A repetition only has the plan's note, so it
// must read the timeline there. Otherwise it would collect at other instants, and find other pools empty.
func (w *World) note(text string) {
	if _, isPlan := catalog.ParsePlan(text); isPlan {
		w.Timeline()
	}
	w.buffer.Note(text)
}

// leave records which commands remain of a plan that a breakpoint stopped. The note itself
// would reset the reason of the stop.
func (w *World) leave(rest []grammar.Command) error {
	stop := w.watch.stop
	left := plan{Commands: rest}.Note()
	left.Stopped = true
	err := w.Do(grammar.Note{Text: left.String()})
	w.watch.stop = stop
	return err
}

// clear names a fault that would get in the way of a plan, or returns nil.
func (w *World) clear() error {
	if op := w.faults.Holding(nil); op != nil {
		return errtext.Advise(fmt.Errorf("%s is held", w.nameOf(op)), "Release it first")
	}
	if r, ok := w.faults.InTheWay(); ok {
		return errtext.Advise(fmt.Errorf("rule %d (%s) is in the way", r.N, r.Text), "Clear it first")
	}
	return nil
}

// nameOf returns the name of the machine that shows an operation.
func (w *World) nameOf(op *fault.Op) string {
	if m := w.Timeline().Machine(op.ID()); m != nil {
		return m.Name()
	}
	return "something"
}

func (w *World) plan(cmd grammar.Truncate) (plan, error) {
	v, err := window.WithLogs(w.past.context(), w.Timeline().View())
	if err != nil {
		return plan{}, err
	}
	p, err := planTruncation(plannedCluster{
		View: v, Nodes: w.names, IsCut: w.net.IsCut, IsFrozen: w.faults.Frozen, IsFull: w.faults.Full,
		InTheWay: w.clear(),
		PreVote:  !w.cfg.PreVoteDisabled, Rules: w.faults.Made(),
	}, cmd)
	if cmd.Distinct {
		p.Distinguish()
	}
	random := w.stream(fmt.Sprint("plan ", int64(w.Now())))
	for i, line := range p.Commands {
		if _, writes := line.(grammar.Write); writes && err == nil {
			p.Commands[i], err = w.app.adapt(line, random)
		}
	}
	return p, refused(err)
}
