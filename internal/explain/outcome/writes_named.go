package outcome

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// NamedWrite is one of a handful of writes, with all of its attempts.
type NamedWrite struct {
	Name             string // its command, or else its machine; safe to print
	latency.TimeSpan        // until its final answer, or until the end
	ViewTarget              // right after that

	OK       bool
	Error    string              // as recorded. Without this and OK, it has no answer
	Fate     facts.WriteFate     // if it has an Error
	Prospect facts.EntryProspect // if its Fate is undecided
	IsLost   bool                // although it is OK
	IsTwice  bool                // it was applied more than once

	ApplyError string // see facts.ApplyError

	Waits []latency.CauseWait // the longest first; nil after a retry

	first  sm.ID        // of its attempts
	causes blame.Causes // of its Error and its Fate
}

func writeOf(ctx context.Context, v replay.View, first *replay.Machine) (_ NamedWrite, err error) {
	const nameMax = 40
	call := facts.CallOf(v, first)
	last := call.Last()
	w := NamedWrite{
		Name: strings.Clone(human.Clean(human.Clip(cmp.Or(first.Command(), first.Name()), nameMax))),
		From: first.Born(), To: first.Born() + call.Took,
		Events: v.Events(), Operation: last.Ref(),
		OK:      call.Told == catalog.ToldOK,
		IsTwice: len(call.Applied) > 1,
		first:   first.ID(),
	}
	if !call.Pending {
		w.Events = facts.AtEnd(v, last).Events()
	}

	if w.OK {
		w.ApplyError = strings.Clone(facts.ApplyError(v, last))
		w.IsLost = facts.MayUnsettle(v) && facts.IsTakenBack(v, v, last.Machine)
	} else if call.Told != "" {
		w.Error = strings.Clone(call.Told)
		w.Fate = facts.FateOf(v, last.Machine)
		if w.Fate == facts.Undecided {
			w.Prospect = facts.ProspectOfCall(v, call)
		}
	}

	if w.Error != "" {
		w.causes, err = causesOfFailure(ctx, v, last)
	}
	if len(call.Attempts) > 1 || err != nil {
		return w, err
	}

	// In a long run, v only has the tree of an old write, and not what it waited for.
	if w.Events-first.BornEvent() <= window.LifetimeMax {
		v, err = window.LoadBetween(ctx, v, first.BornEvent(), w.Events)
	}
	w.Waits = latency.Waits(v, v.Machine(first.ID()).Machine)
	return w, err
}

// causesOfFailure loads the events up to the decision of an attempt's fate, and returns the faults behind it. If these are too many,
// it returns none. The examples still explain the error then.
func causesOfFailure(ctx context.Context, v replay.View, attempt replay.MachineView) (blame.Causes, error) {
	entry := v.Outcome(attempt.Machine).Entry
	if entry == nil || !v.Records().Raft {
		return nil, nil
	}
	end := max(facts.ViewAtDecision(v, entry).Events(), facts.AfterInstant(v, facts.LastMove(attempt)).Events())
	if end-attempt.BornEvent() > window.LifetimeMax {
		return nil, nil
	}

	v, err := window.LoadBetween(ctx, v, attempt.BornEvent(), min(end, v.Events()))
	if err != nil {
		return nil, err
	}
	return blame.Write(v, v.Machine(attempt.ID())), nil
}

// mainCause returns what a write waited for during most of its time. ok is false if nothing took that long.
func (w NamedWrite) mainCause() (_ latency.Cause, ok bool) {
	if len(w.Waits) == 0 || w.Waits[0].Took <= (w.To-w.From)/2 {
		return latency.Cause{}, false
	}
	return w.Waits[0].Cause, true
}

// faredLike reports whether one sentence is true of two writes.
func (w NamedWrite) faredLike(earlier NamedWrite) bool {
	own, _ := w.mainCause()
	other, _ := earlier.mainCause()
	endedAlike := w.Error == earlier.Error && w.Fate == earlier.Fate && w.Prospect == earlier.Prospect
	return endedAlike && (own == other || !w.OK)
}

// namedWriteItems returns the failed and the slow ones of a handful of writes.
func (r *RunInput) namedWriteItems() (all []Item) {
	for _, w := range r.Calls.few {
		x := Item{TimeSpan: w.TimeSpan, Writes: []NamedWrite{w}, Count: 1, Causes: w.causes}
		switch took := w.To - w.From; {
		case w.Error != "":
			x.Kind = Failed
			x.weight = -float64(w.Fate)
		case w.OK && r.Table.IsSlow(took):
			x.Kind = Slow
		default:
			continue
		}

		i := slices.IndexFunc(all, func(other Item) bool { return w.faredLike(other.Writes[0]) && r.isOneIncident(&other, &x) })
		if i < 0 {
			all = append(all, x)
			continue
		}
		all[i].Writes = append(all[i].Writes, w)
		all[i].Causes = blame.Join(all[i].Causes, w.causes)
		all[i].Count++
		all[i].To = max(all[i].To, w.To)
	}

	for i := range all {
		x := &all[i]
		x.ViewTarget = x.Example().ViewTarget
		if x.Kind == Failed { // its fate is often decided long after its answer
			x.Events = r.Calls.events
		}
	}
	return all
}

// isOneIncident reports whether the write of an item comes together with those of an earlier one, or has the same faults behind it.
func (r *RunInput) isOneIncident(earlier, x *Item) bool {
	const together = 100e6
	if x.From <= earlier.Writes[0].To+together {
		return true
	}
	own := faultsAmong(r.linkedTo(x))
	return len(own) > 0 && slices.Equal(own, faultsAmong(r.linkedTo(earlier)))
}

// where returns the values that pass a test, in a new slice.
func where[T any](all []T, test func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(x T) bool { return !test(x) })
}
