package knownbugs

import (
	"context"
	"slices"

	"raftscope/internal/explain/history"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// Diagnose returns what a search counts in a run: the classes of Explain, without near misses.
//
// One bug can break many rules in a row. So once a finding was reported, it is only reported again
// for its Rules.
func Diagnose(v replay.View) (all []Diagnosis) {
	for _, d := range Explain(v, history.CheckRun(context.Background(), v)) {
		if !d.Class.NearMiss && !repeats(d.Class, all) {
			all = append(all, d)
		}
	}
	return all
}

// Explain returns the first violation of each class in a run, in the order in which they happened.
// Violations that a user caused are left out, like those after a forced recovery.
func Explain(v replay.View, verdict history.CheckVerdict) []Diagnosis {
	var e Explainer
	e.take(v, verdict)
	return e.all
}

// repeats reports whether a class adds nothing to the diagnoses before it.
func repeats(c ViolationClass, before []Diagnosis) bool {
	return !c.New() && slices.ContainsFunc(before, func(d Diagnosis) bool {
		f, _ := Named(c.Findings[0])
		return slices.Equal(c.Findings, d.Class.Findings) && !slices.Contains(f.Rules, c.Rule)
	})
}

// runDiagnosis has what the violations of one run share.
type runDiagnosis struct {
	damages []lastingDamage // of the violations so far
	misled  *violationCause // of the first violation after which an app may get wrong entries
	appBug  bool            // the user's code has failed, so raft is not to blame for what follows
	changed bool            // raft has acted unlike its release, so a known mechanism proves nothing
}

// diagnose classifies the next violation of the run. It does not matter if a user caused it, or if
// it only follows from an unexplained one.
func (r *runDiagnosis) diagnose(s *violationContext) (d Diagnosis, matters bool) {
	c := r.causeOf(s)
	r.remember(s, c)
	d = Diagnosis{Class: ViolationClass{Rule: s.Rule, NearMiss: c.nearMiss}, Violation: s.Violation}
	if f := c.finding; f != nil {
		d.Class.Findings, d.Class.Place = []string{f.Name}, f.Place
	} else if !c.nearMiss {
		d.Class.Place, d.Class.Upgrade = s.placeInRaft(), s.followsUpgrade()
		d.Class.symptom = s.symptom()
		d.Class.batches = s.batches()
	}
	return d, !c.byUser && !c.echo
}

// violationCause is what explains a violation. The zero value means that nothing does.
type violationCause struct {
	finding  *RaftBug
	byUser   bool // a user took away what raft relies on
	nearMiss bool // see ViolationClass
	echo     bool // it follows from an earlier violation that nothing explains
}

// causeOf looks for the mechanism of each finding, and then for an earlier violation that leads to this one.
func (r *runDiagnosis) causeOf(s *violationContext) violationCause {
	if s.Violation.App {
		return r.causeInApp(s)
	}
	if s.isDifference() && !s.Overridden {
		r.changed = true
		return violationCause{}
	}
	if r.appBug {
		return violationCause{echo: true}
	}
	if s.byUser() {
		return violationCause{byUser: true}
	}
	if r.changed || s.Reason.Cause == catalog.WrongApply { // raft only passes on what the store returns
		return r.earlierCause(s)
	}
	if f, ok := s.finding(); ok {
		return violationCause{finding: &f}
	}
	if f, ok := s.stuckMajority(); ok {
		return violationCause{finding: &f}
	}
	if s.isNearMiss() {
		return violationCause{nearMiss: true}
	}
	return r.earlierCause(s)
}

// isDifference reports whether the violation is that raft's variables differ from what raftscope derives.
func (s *violationContext) isDifference() bool {
	if !s.breaksRule(rules.StoredConfiguration, rules.Catalogue) || s.View.Events() == 0 {
		return false
	}
	return s.Timeline().Event(s.View.Events()-1).Key == catalog.AttrBroken
}

// finding returns the first finding whose mechanism led to the violation.
func (s *violationContext) finding() (f RaftBug, ok bool) {
	for _, f := range All() {
		if f.explains != nil && f.explains(s) {
			return f, true
		}
	}
	return f, false
}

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
