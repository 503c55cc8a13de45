package finding

import (
	"slices"

	"raftscope/internal/explain/history"
	"raftscope/replay"
)

// Diagnose returns the first violation of each class in a run, in the order in which they happened.
//
// One bug can break many rules in a row. So once a finding was reported, it is only reported again
// for the rules that its own scenario breaks. Violations that a user caused are left out, like those
// after a forced recovery.
func Diagnose(v replay.View) []Diagnosis {
	h := history.Of(v)
	return DiagnoseChecked(v, h.Check())
}

// DiagnoseChecked is Diagnose for callers that have already checked the history of the clients.
func DiagnoseChecked(v replay.View, verdict history.Verdict) (all []Diagnosis) {
	r := &run{}
	for _, broken := range violations(v, verdict) {
		d, matters := r.diagnose(sceneOf(v, broken))
		if matters && !repeats(d.Class, all) {
			all = append(all, d)
		}
	}
	return all
}

// repeats reports whether a class adds nothing to the diagnoses before it.
func repeats(c Class, before []Diagnosis) bool {
	return slices.ContainsFunc(before, func(d Diagnosis) bool {
		if c.New() || !slices.Equal(c.Findings, d.Class.Findings) {
			return c.Equal(d.Class)
		}
		f, _ := Named(c.Findings[0])
		return c.Rule == d.Class.Rule || !slices.Contains(f.Rules, c.Rule)
	})
}

// run has what the violations of one run share.
type run struct {
	damages []damage // of the violations so far
}

// diagnose classifies the next violation of the run. It does not matter if a user caused it, or if
// it only follows from an unexplained one.
func (r *run) diagnose(s *scene) (d Diagnosis, matters bool) {
	c := r.causeOf(s)
	r.remember(s, c)
	d = Diagnosis{Class: Class{Rule: s.Rule}, Violation: s.Violation}
	if f := c.finding; f != nil {
		d.Class.Findings, d.Class.Place = []string{f.Name}, f.Place
	} else {
		d.Class.Place = s.place()
	}
	return d, !c.byUser && !c.echo
}

// cause is what explains a violation. The zero value means that nothing does.
type cause struct {
	finding *Finding
	byUser  bool // a user took away what raft relies on
	echo    bool // it follows from an earlier violation that nothing explains
}

// causeOf looks for the mechanism of each finding, and then for an earlier violation that leads to this one.
func (r *run) causeOf(s *scene) cause {
	if s.byUser() {
		return cause{byUser: true}
	}
	if f, ok := s.finding(); ok {
		return cause{finding: &f}
	}
	for _, follower := range s.stuckMajority() {
		if f, ok := follower.finding(); ok {
			return cause{finding: &f}
		}
	}
	return r.earlierCause(s)
}

// finding returns the first finding whose mechanism led to the violation.
func (s *scene) finding() (f Finding, ok bool) {
	for _, f := range All() {
		if f.explains != nil && f.explains(s) {
			return f, true
		}
	}
	return f, false
}
