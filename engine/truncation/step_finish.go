package truncation

import (
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Finish returns a script that runs a cluster from a moment to the end of the truncation, to a fault that interrupts it, or until
// it is overdue. It is called after each of its commands, and returns the next one, or nil.
func (in Injection) Finish(from replay.View) func(replay.View) grammar.Command {
	end := from.Now() + sm.Time(finishRounds*electionRound(from))
	return func(v replay.View) grammar.Command {
		left := time.Duration(end - v.Now())
		if in.IsFinished(from, v) || in.Progress(v).Held(v).Known() || left < grammar.DurationMin {
			return nil
		}
		return grammar.RunUntil{Cond: in.awaited(v), Timeout: left}
	}
}

// IsFinished reports whether the truncation has ended at a moment, or a fault has interrupted it since an earlier one.
func (in Injection) IsFinished(from, v replay.View) bool {
	return in.awaited(v) == nil || in.at(v).isInterruptedSince(v, from.Events())
}

// awaited returns what must happen next for the truncation to end. After the removal, that is the write of the entries that
// take the place of the old ones. It is nil if nothing is left.
func (in Injection) awaited(v replay.View) (next cond.Cond) {
	switch p := in.Progress(v); {
	case p.Fate == replay.FateUndecided && p.forgets():
		next = p.awaitedAfterOK()
	case p.Fate == replay.FateUndecided:
		next = cond.CommitTerm{Op: cond.Greater, N: in.Term}
		for _, node := range slices.Compact(slices.Sorted(slices.Values(append(p.Holders, in.Node)))) {
			next = either(next, cond.Index{What: cond.Commit, Node: node, Op: cond.GreaterEqual, N: in.Index})
		}
	case p.InProgress():
		next = p.endOfStage(v)
	default:
		next = replacement(v, v.Machine(p.Removal.Request))
	}

	if next == nil || v.Holds(next) { // a bug of raft can keep the fate open
		return nil
	}
	return next
}

// endOfStage waits until the nodes have removed or replaced the entry, or a fault interrupts one of them.
func (p *Progress) endOfStage(v replay.View) (end cond.Cond) {
	nodes := working(v, p.Holders)
	switch {
	case p.Stage == Replacing:
		nodes = p.workers(v)
		for _, node := range nodes {
			end = either(end, oneMore(v, catalog.Append, node, catalog.Done))
			end = either(end, oneMore(v, catalog.Install, node, catalog.Done))
		}
	case p.forgets():
		end = removedAfterCommit(v, p.Position, nodes)
	default:
		end = removed(v, p.entry(v).Machine, nodes)
	}

	for _, node := range nodes {
		if !heldWrite(v, node).Known() {
			end = either(end, interruption(v, node))
		}
	}
	return end
}

// replacement waits for the next move of a request, or else of its disk write, which a pipelined disk ends later.
func replacement(v replay.View, request replay.MachineView) cond.Cond {
	op := request
	if op.Known() && !op.Open() {
		op = facts.EffectAs(v, request, catalog.StoresBy)
	}
	if !facts.IsOpen(op) {
		return nil
	}
	return cond.Not{C: cond.MachineIs{Machine: op.Ref(), State: op.StateName()}}
}
