// Package oracle judges what the cockpit says about a write under faults. It reads the text of screens, raw events, and control
// runs that lack a fault. It imports nothing of raftscope, so it cannot share a mistake with the explanations.
//
// For example, n2 leads, and is cut off just after it has sent "set x 1". The events say that the client got an error, and that
// the entry was applied anyway. In the control, the client got ok. So the screen must not call the write lost, and one of its
// sentences must have words for the cut.
//
// A trial is material if its faults have an effect: a node's data is wrong, or a write gets another fate or answer, or takes half as
// long again. A sentence must then name the cause. causes.go decides which faults that means, and shift.go exempts those that only
// shift the timing. A fault counts as named if a sentence has its words from words.go, so read the screens of new sentences yourself.
//
// The screen may only show a copy as durable, or a write as safe, if the events agree. They must also prove the table of copies.
//
// To add a check, write a function in view.go, table.go, rows.go, power.go or outcome.go. List it in that file's table, and give it a case in TestChecks.
// A new sentence in the reason of a write needs a form: see reason.go.
package oracle

import (
	"slices"
	"time"
)

// Trial is a run with faults, and its controls. All have their looks at the same points.
type Trial struct {
	Run
	Faults []Fault
	Clean  Control // the run without any fault

	// IsSlow reports whether a write needs a reason for its time. It is the product's rule, so that only one place states it.
	IsSlow func(took, usual time.Duration) bool
}

// Run is what happened from the first write on, and what the user saw.
type Run struct {
	Events  []Event
	Looks   []Look // at view 1. The last one is at the end of the run
	Outcome string // the screen after O

	IsRewound bool // the user asked for a truncation after the write had finished
}

// Look is view 1 at one moment.
type Look struct {
	Screen  string
	Events  int    // how many of the run's events had happened
	Subject string // the machine that the view is about

	Selected string // the machine that the keys act on

	Headline string   // what the view may say above the tree besides the reason
	Reasons  []string // its forms, also those for which this screen has no room
}

// Event has the fields of "raftscope events --json".
type Event struct {
	At                        time.Duration
	Type, Node, Machine, Kind string
	From, To, Reason          string
	Subject, Label            string
	Cause                     string
	Key, Value, Text          string
}

// Fault is a line that the user entered. It may repeat one command for several nodes.
type Fault struct {
	Line    string
	Without Control // the run with only the other fault of a pair. It is nil for a single fault, or if that run is impossible
}

// Finding is a check that failed.
type Finding struct {
	Check  string `json:"check"`
	Look   int    `json:"look"` // from 0. The outcome follows the last look at view 1
	Detail string `json:"detail"`
}

// Score is the judgment of a trial.
type Score struct {
	Material bool      `json:"material"`         // the faults changed a write's fate, answer or time, or a node's data
	Shifts   []string  `json:"shifts,omitempty"` // faults that changed a fate or an answer by a mere shift in timing
	Findings []Finding `json:"findings"`
}

// check returns what is wrong with a scene, or "".
type check struct {
	name string
	find func(*scene) string
}

// scene is a screen, and the truth at its moment.
type scene struct {
	Screen
	*truth
	trial *Trial
	look  int
	end   *truth

	write     *write // the subject, or else the last write
	isSubject bool
}

// Judge runs all checks on all screens of a trial.
func Judge(t *Trial) Score {
	end := truthOf(t.Events)
	var score Score
	apply := func(checks []check, s *scene, look int) {
		for _, c := range checks {
			if detail := c.find(s); detail != "" {
				score.Findings = append(score.Findings, Finding{c.name, look, detail})
			}
		}
	}

	for i, look := range t.Looks {
		s := &scene{Screen: ReadView(look.Screen), truth: truthOf(t.Events[:look.Events]), trial: t, look: i, end: end}
		s.write, s.isSubject = s.writeOf(look.Subject)
		apply(screenChecks, s, i)
		if s.isSubject {
			apply(slices.Concat(writeChecks, reasonChecks, tableChecks, rowChecks, powerChecks), s, i)
		}
	}

	s := &scene{Screen: ReadOutcome(t.Outcome), truth: end, trial: t, look: len(t.Looks) - 1, end: end}
	apply(outcomeChecks, s, len(t.Looks))

	score.Material = slices.ContainsFunc(end.writes, s.isHarmed) || len(end.wrongData) > 0
	score.Shifts = s.shifts()
	return score
}

// JudgeTables only checks the table of copies, which needs no controls.
func JudgeTables(r *Run) (all []Finding) {
	for i, look := range r.Looks {
		s := &scene{Screen: ReadView(look.Screen), truth: truthOf(r.Events[:look.Events])}
		s.write, s.isSubject = s.writeOf(look.Subject)
		for _, c := range tableChecks {
			if detail := c.find(s); detail != "" && s.isSubject {
				all = append(all, Finding{c.name, i, detail})
			}
		}
	}
	return all
}
