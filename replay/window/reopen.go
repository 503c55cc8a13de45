package window

import (
	"slices"

	"raftscope/replay"
)

// A file has no state of the rules, so its run can only grow after an appender has checked all events again. Readers need not wait
// for that, and keep the same Run:
//
//	                 windows              newest timeline
//	opened           1 2 3 4 in the file  none
//	Run.Reopen       1 2 3   in the file  loaded from a keyframe
//	Appender.TakeOver  1 2 3   in a spool   the appender's
//
// To them, the last step looks like any other replacement of a timeline.

// Reopen makes the run of a recording look like one that still grows. end must come from End, and nobody else may use the run yet.
// It reports false, and does nothing, if an appender would cut the run into windows of another size.
func (r *Run) Reopen(end *replay.Timeline) bool {
	s := r.currentState()
	if s.newest != nil {
		return true
	}
	if first := windowSize(s.windows[0].To.Events); first < r.size || first >= 2*r.size {
		return false
	}

	r.loadsAhead = false
	r.growth = nil
	r.updateState(func(s *runState) {
		s.windows = slices.Clip(s.windows[:len(s.windows)-1])
		s.newest = end
	})
	return true
}

// TakeOver makes the appender append to a reopened run. The appender must come from Branch, at the end of that run.
func (r *Appender) TakeOver(run *Run) {
	place := r.now.Place()
	place.Run = run
	r.now.SetPlace(place)

	own := r.run.currentState()
	run.updateState(func(s *runState) { *s = own })
	r.run = run
}
