package rundiff

import (
	"context"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/window"
)

// revise counts the fates again, as they are at the end of the run. A wipe or a restore can lose a write long after its part has
// settled it. revise fails like window.Scan.
func (t *WriteTally) revise(ctx context.Context, end replay.View) error {
	if !facts.MayUnsettle(end) {
		return nil
	}

	var final [replay.CallStatuses]latency.FateCounts
	err := facts.EachFinal(ctx, end, t.fork, finishedIn, func(v replay.View, attempt *replay.Machine) {
		if r := resultOf(v, attempt); r.isWrite && r.showsFate {
			final[r.status][r.fate]++
		}
	})
	if err != nil {
		return err
	}

	for _, status := range [...]replay.CallStatus{replay.CallOK, replay.CallFailed} {
		t.isRevised = t.isRevised || t.fates[status] != final[status]
		t.fates[status] = final[status]
	}
	return nil
}

// finishedIn returns the attempts of writes that have ended in a part.
func finishedIn(p window.Part) (all []*replay.Machine) {
	for _, attempt := range facts.FinishedWrites(p.View, p.From) {
		all = append(all, attempt)
	}
	return all
}
