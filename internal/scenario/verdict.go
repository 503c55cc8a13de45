package scenario

import (
	"cmp"
	"errors"
	"fmt"

	"raftscope/engine"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// Verdict is the result of a run. Use OK to decide whether it passed: no single field says that.
type Verdict struct {
	Stopped      *PlaceError          // the command that ended the run early, or nil
	Expectations int                  // all of them
	Failed       int                  // expectations that did not hold
	Missed       []grammar.Pos        // their positions
	Broken       int                  // all violations
	Violations   int                  // violations that the scenario does not expect
	History      history.CheckVerdict // of the client calls
	Anomaly      bool                 // the scenario expects that they are not linearizable
	Digest       string
	Events       int
	Status       engine.Status
	Kept         *replay.Timeline // the run, or the end of a long one

	Diagnoses []knownbugs.Diagnosis // which bugs explain the violations

	missedAfter int // events before the first expectation that failed

	firstMissed, firstBroken string // that expectation, and the first unexpected violation
}

// OK reports whether the run reached its end, all expectations held, all violations were expected, and the history is
// not known to be wrong, or was expected to be. Such a run can still be Undecided.
func (v Verdict) OK() bool { return v.result().Passed() }

// Undecided returns an error if the check of the history has given up.
func (v Verdict) Undecided() error { return UndecidedError(v.History.Undecided()) }

// UndecidedError returns the error for a health.RunResult with this Undecided, or nil if that is empty.
func UndecidedError(why string) error {
	if why == "" {
		return nil
	}
	return errors.New("not decided whether the clients' responses are linearizable: " + why)
}

// Failure names the most serious reason why the run is not OK, or returns "".
func (v Verdict) Failure() string {
	o := v.result()
	return cmp.Or(o.Broke, o.Stopped, o.Missed)
}

// result returns the first failure of each kind, without the seed. Every way to run a scenario passes or fails by it.
func (v Verdict) result() health.RunResult {
	o := health.RunResult{Digest: v.Digest, Broke: v.firstBroken, Missed: v.firstMissed, Undecided: v.History.Undecided()}
	if v.unexpectedAnomaly() {
		o.Broke = cmp.Or(o.Broke, "the clients' responses are not linearizable")
	}
	if v.Stopped != nil {
		o.Stopped = fmt.Sprintf("line %d: %s", v.Stopped.Pos.Line, v.Stopped.Err)
	}
	return o
}

// unexpectedAnomaly reports whether the history is not linearizable, and the scenario does not expect that.
func (v Verdict) unexpectedAnomaly() bool { return !v.History.OK() && !v.Anomaly }
