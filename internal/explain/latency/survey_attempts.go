package latency

import (
	"cmp"
	"iter"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// FinishedAttempt is the end of one attempt of a write. Unless it is retried, it stands for the write.
type FinishedAttempt struct {
	Attempt replay.MachineView
	Event   int // at which it ended
	Status  replay.CallStatus
	Error   string // if it has failed or is retried

	First *replay.Machine // the first attempt
	Took  sm.Time         // since that began
}

// FinishedAttempts yields the attempts of writes that have ended in a view, in order, from a position on.
func FinishedAttempts(v replay.View, from int) iter.Seq[FinishedAttempt] {
	return func(yield func(FinishedAttempt) bool) {
		for event, exec := range v.Finished(catalog.Exec, from) {
			if !IsWrite(v, exec) {
				continue
			}

			e := FinishedAttempt{Attempt: v.Of(exec), Event: event, Status: v.Status(exec)}
			e.First, e.Took = facts.SinceFirstAttempt(v, e.Attempt)
			if e.Status == replay.CallFailed || e.Status == replay.CallRetried {
				e.Error = cmp.Or(e.Attempt.Text(catalog.AttrTold), catalog.ToldError) // a trace does not say which
			}
			if !yield(e) {
				return
			}
		}
	}
}

// IsWrite reports whether an exec counts as a write. A handler or a statement of dqlite may only have read.
func IsWrite(v replay.View, exec *replay.Machine) bool {
	if catalog.IsDqliteExec(exec.Kind().Model()) {
		return v.Outcome(exec).Entry != nil
	}
	return !facts.ProposesNothing(v, v.Of(exec))
}
