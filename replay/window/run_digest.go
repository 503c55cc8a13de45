package window

import (
	"context"
	"sort"

	"raftscope/replay"
	"raftscope/sm"
)

// digestEvery is the number of events between two of the digests that a run remembers.
const digestEvery = 1 << 12

// prefixDigest is the digest of a run's first events.
type prefixDigest struct {
	events int
	digest sm.Digest
}

// add hashes the next events of a run, which remembers the digests on the way.
func (h *prefixDigest) add(r *Run, events []sm.Event) {
	for i := range events {
		h.digest.Add(&events[i])
		h.events++
		if h.events%digestEvery == 0 {
			r.updateState(h.rememberIn)
		}
	}
}

func (h *prefixDigest) rememberIn(s *runState) {
	if h.events == (len(s.digests)+1)*digestEvery {
		s.digests = append(s.digests, h.digest)
	}
}

// digestsUpTo returns the remembered digests up to a position. Another run may append to the slice.
func (s runState) digestsUpTo(position int) []sm.Digest {
	n := min(len(s.digests), position/digestEvery)
	return s.digests[:n:n]
}

// Digest returns the digest of a run up to a view. It only reads a few events, except for the first time in a run without
// AppenderOptions.Branches. It fails like Events.
func Digest(ctx context.Context, v replay.View) (sm.Digest, error) {
	r := RunOf(v.Timeline())
	var h prefixDigest
	if known := r.currentState().digestsUpTo(v.Events()); len(known) > 0 {
		h = prefixDigest{len(known) * digestEvery, known[len(known)-1]}
	}

	err := Events(ctx, v, h.events, func(events []sm.Event) error {
		h.add(r, events)
		return nil
	})
	return h.digest, err
}

// CommonEvents returns how many of their first events two runs are known to have in common. It reads none.
func CommonEvents(a, b *Run) int {
	if a == b {
		return a.Last().Events
	}

	ours, theirs := a.currentState().digests, b.currentState().digests
	return digestEvery * sort.Search(min(len(ours), len(theirs)), func(i int) bool { return ours[i] != theirs[i] })
}
