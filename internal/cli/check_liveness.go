package cli

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/finding"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/grammar/runend"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// pastBytesMax limits the memory in which check keeps the past of a run.
const pastBytesMax = 256 << 20

// livenessCheck checks the liveness rules in a stream of events, says what is stuck at its end, and names known bugs. These need
// the past, so it keeps the events until its memory is full.
type livenessCheck struct {
	past     *replay.Timeline // nil once the check has ended
	room     frames.Room
	bytesMax int64

	found     []rules.Violation
	undecided string // why the rules were not checked in the whole run
	full      bool   // the memory was full before the end
}

func newLivenessCheck(bytesMax int64) *livenessCheck {
	return &livenessCheck{past: replay.NewTimeline(), bytesMax: bytesMax}
}

func (l *livenessCheck) addKinds(kinds []sm.KindSpec) {
	if l.past == nil {
		return
	}
	if err := l.past.AddKinds(kinds); err != nil {
		l.end(err.Error())
	}
}

func (l *livenessCheck) take(events []sm.Event) {
	if l.past == nil || len(events) == 0 {
		return
	}
	if l.room.Add(events); l.room.Used() > l.bytesMax {
		why := fmt.Sprintf("only checked up to %s, because the events after that need too much memory. raftscope replay checks more",
			human.Instant(l.past.Now()))
		if v := l.past.View(); !isSimulated(v) {
			why = whyNoPatience(v)
		}
		l.full = true
		l.end(why)
		return
	}
	if err := l.past.AppendPart(events); err != nil {
		l.end(err.Error())
	}
}

// isSimulated reports whether a run has virtual time. Such a run begins with the command cluster.
func isSimulated(v replay.View) bool {
	return v.Events() == 0 || len(v.Commands()) > 0 && !v.Timeline().WallClock()
}

// end keeps the violations so far, and frees the past.
func (l *livenessCheck) end(undecided string) {
	l.found = slices.DeleteFunc(l.past.BrokenRules(), func(v rules.Violation) bool { return !rules.IsLiveness(v.Rule) })
	l.past, l.undecided = nil, undecided
}

// addTo adds the result to that of the other rules, after the last event. end is the one that the recording states, or 0.
func (l *livenessCheck) addTo(got *checkJSON, end sm.Time) {
	if l.past != nil {
		l.past.EndInstant()
		if got.Complete && got.Lost == 0 {
			runend.Set(l.past, end)
		}
		got.Stuck = stuck.At(stuck.End(l.past.View()))
		got.Diverged = finding.Diverged(l.past.View())
		got.diagnoses = finding.ExplainRules(l.past.View())
		got.Bugs = finding.Names(got.diagnoses)
		l.end(whyNoPatience(l.past.View()))
	}
	if l.undecided != "" && !got.Derived {
		got.Undecided = append(got.Undecided, rules.Undecided{Rule: rules.Liveness, Reason: l.undecided, Times: 1})
	}
	if l.full && !got.Derived {
		got.Undecided = append(got.Undecided, rules.Undecided{Rule: rules.AnyRule, Times: 1,
			Reason: "the run is too long to see what is stuck at its end. raftscope slow --from -5m says that"})
	}
	got.Count += len(l.found)
	got.Violations = append(got.Violations, l.found...)
	slices.SortStableFunc(got.Violations, func(a, b rules.Violation) int { return cmp.Compare(a.Seq, b.Seq) })
}

// whyNoPatience says why the liveness rules cannot be decided at the end of a run. It returns "" if they can.
func whyNoPatience(v replay.View) string {
	switch {
	case v.Timeline().Joined():
		return "the faults of real servers are unknown, so nothing counts as too slow"
	case v.Timeline().WallClock():
		return "on the wall clock, a busy computer can delay anything"
	case len(v.Commands()) == 0 || v.Patience() > 0:
		return ""
	case v.Missing() > 0:
		return "the lost events may have had faults"
	}
	return "the timeouts are too short for the latencies of this cluster"
}
