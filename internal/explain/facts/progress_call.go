package facts

import (
	"cmp"

	"raftscope/replay"
)

// ProgressOfCall returns the progress of the attempt that has got furthest, and its number from 1. The client's answer is that
// of the whole call. The newest attempt alone would deny the copies of an earlier one, which may still be committed.
func ProgressOfCall(v replay.View, call ClientCall) (best WriteProgress, attempt int, ok bool) {
	var last WriteProgress
	for i, m := range call.Attempts {
		if isRefused := i < len(call.Attempts)-1 && v.Outcome(m.Machine).Entry == nil; isRefused {
			continue
		}

		last, ok = ProgressOf(v, m)
		if attempt == 0 || cmp.Or(last.rank()-best.rank(), last.Copies-best.Copies) >= 0 {
			best = last
			attempt = i + 1
		}
	}

	best.Extent = ExtentOf(v, call.Attempts[attempt-1])
	best.Ended = last.Ended
	best.Answered = last.Answered
	best.Told = last.Told
	if call.Pending {
		best.Ended = Milestone{}
		best.Answered = false
	}
	return best, attempt, ok
}

// rank orders attempts by how close they are to taking effect.
func (p *WriteProgress) rank() int {
	isSafe := p.Risk == Safe // without syncs, a retry can be applied but only cached, while an earlier attempt is safe
	switch {
	case p.Fate == replay.FateApplied && isSafe:
		return 6
	case p.Fate == replay.FateCommitted && isSafe:
		return 5
	case p.Fate == replay.FateApplied:
		return 4
	case p.Fate == replay.FateCommitted:
		return 3
	case p.Fate == replay.FateUndecided && p.Entry != nil:
		return 2
	case p.IsGone():
		return 1
	}
	return 0
}
