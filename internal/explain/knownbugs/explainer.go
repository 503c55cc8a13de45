package knownbugs

import (
	"context"
	"slices"

	"raftscope/internal/explain/history"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/replay/window"
)

const (
	// eventsAround is how much an Explainer loads before and after a violation that is in an earlier window.
	eventsAround = 1 << 17
	// loadsMax is how often it does that, each time in under a second. Further violations get no diagnosis.
	loadsMax = 32
)

// Explainer diagnoses each violation of a run in the window in which it happens. The zero value is ready.
type Explainer struct {
	From uint64 // violations before this event only serve to explain later ones

	runDiagnosis
	all     []Diagnosis
	last    rules.Violation // the newest one that it has seen
	loads   int
	partial bool // it has not seen all events that may have led to a violation
}

// Take diagnoses the new violations of the rules, up to the moment of a view.
func (e *Explainer) Take(v replay.View) { e.TakeLast(v, history.CheckVerdict{}) }

// TakeLast is Take for the end of a run, with the verdict on its history.
func (e *Explainer) TakeLast(v replay.View, verdict history.CheckVerdict) {
	if v.CountBroken("") > 0 || !verdict.OK() {
		e.take(v, verdict)
	}
	e.partial = len(v.Commands()) == 0 || v.Missing() > 0
}

// Diagnoses is Explain for the views so far. Real servers, damaged recordings and the later windows of a long run may lack the
// events of a mechanism. For them, it does not claim that no known bug explains a violation.
func (e *Explainer) Diagnoses() []Diagnosis {
	return slices.DeleteFunc(slices.Clone(e.all), func(d Diagnosis) bool { return d.Class.New() && (e.partial || d.inWindow) })
}

func (e *Explainer) take(v replay.View, verdict history.CheckVerdict) {
	if v.Timeline().Traced() { // all findings are about hashicorp/raft
		return
	}
	seen, around := e.last, v
	for _, broken := range violations(v, verdict) {
		if seen.Rule != "" && !isAfter(broken, seen) {
			continue
		}
		e.last = broken
		if !window.IsExactFrom(v, 0) && !covers(around, broken) {
			e.leaveWindow()
			if around = e.viewAround(v, broken); !covers(around, broken) {
				continue
			}
		}
		d, matters := e.diagnose(contextOf(around, broken))
		d.inWindow = !window.IsExactFrom(around, 0)
		if matters && broken.Seq >= e.From && !slices.ContainsFunc(e.all, func(o Diagnosis) bool { return o.Class.Equal(d.Class) }) {
			e.all = append(e.all, d)
		}
	}
	e.leaveWindow()
}

// isAfter reports whether a violation comes later than another one. Those of liveness can follow the same event.
func isAfter(a, b rules.Violation) bool { return a.Seq > b.Seq || a.Seq == b.Seq && a.At > b.At }

// positionOf returns the number of events up to a violation. If events are lost after it, it returns fewer.
func positionOf(v replay.View, broken rules.Violation) int {
	lost := v.Seq() - min(v.Seq(), uint64(v.Events()))
	return int(min(broken.Seq-min(broken.Seq, lost), uint64(v.Events())))
}

// covers reports whether a view has a violation, and what led to it.
func covers(v replay.View, broken rules.Violation) bool {
	return broken.Seq <= v.Seq() && window.IsExactFrom(v, positionOf(v, broken))
}

// viewAround returns a view that covers a violation of v. It returns v if it cannot load one.
func (e *Explainer) viewAround(v replay.View, broken rules.Violation) replay.View {
	if covers(v, broken) || e.loads == loadsMax {
		return v
	}
	e.loads++
	at := positionOf(v, broken)
	around, _ := window.LoadBetween(context.Background(), v, max(0, at-eventsAround), at+eventsAround)
	return around
}

// leaveWindow forgets the damages that would keep a timeline in memory.
func (e *Explainer) leaveWindow() {
	e.damages = slices.DeleteFunc(e.damages, func(d lastingDamage) bool { return d.local })
}
