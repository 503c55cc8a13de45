package knownbugs

import (
	"context"
	"slices"

	"raftscope/internal/explain/history"
	"raftscope/replay"
	"raftscope/replay/rules"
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
