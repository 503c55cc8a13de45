package knownbugs

import (
	"fmt"

	"raftscope/replay"
	"raftscope/replay/cond"
)

// GalleryEntry is how the gallery shows a finding: one step of its scenario, and what an operator can do.
// In the texts, keys and commands are in `backquotes`.
type GalleryEntry struct {
	Harm BugSeverity

	Damage string // a condition that begins to hold with the step
	Show   string // commands of the cockpit's prompt that choose the view and the selection, before the step

	Look  string // what to look at before the step
	Next  string // what the step will do
	After string // what it has done

	Notice, Repair, Avoid string
	Try                   string        // commands that repair the cluster after the step; empty if none can, or none have to
	Details               []LabeledText // how to tell it from similar bugs, and how to check or do the repair

	Source  RaftSourceLine
	Reports []int // public issues of hashicorp/raft that describe the bug

	site faultyCodeSite
}

// BugSeverity says how bad a finding is.
type BugSeverity int

// The harms, the worst one first.
const (
	LosesWrites   BugSeverity = iota // a client was told ok, and its write is gone
	WrongData                        // a state machine applies what was never committed
	StopsWrites                      // the cluster accepts no writes
	CrashesNode                      // raft panics on one node
	StopsFollower                    // one node falls behind, so the cluster tolerates one failure less
	StaleReads                       // reads get old values
	Harmless                         // it breaks a rule, but no client notices
)

// String returns a few words, like "Loses confirmed writes".
func (h BugSeverity) String() string {
	return [...]string{
		LosesWrites: "Loses confirmed writes", WrongData: "Leaves wrong data on a node", StopsWrites: "Stops all writes",
		CrashesNode: "Crashes a node", StopsFollower: "Stops a follower", StaleReads: "Allows stale reads", Harmless: "Harms no client",
	}[h]
}

// RaftSourceLine is a line in the source of hashicorp/raft v1.7.3.
type RaftSourceLine struct {
	File string
	Line int
	Code string // a part of the line, by which FaultyCode.Trace finds it in any release
}

const repository = "https://github.com/hashicorp/raft"

// URL returns the address of the line.
func (s RaftSourceLine) URL() string {
	return fmt.Sprintf("%s/blob/v1.7.3/%s#L%d", repository, s.File, s.Line)
}

// LabeledText is a text with a short label.
type LabeledText struct{ Label, Text string }

// LabelWidth is a number of columns that holds every label, and two spaces after it.
const LabelWidth = 9

// Advice returns what an operator can do.
func (e GalleryEntry) Advice() []LabeledText {
	return []LabeledText{{"Notice", e.Notice}, {"Repair", e.Repair}, {"Avoid", e.Avoid}}
}

// Trial returns how to try the repair in the cockpit. It is empty if there is nothing to try.
func (e GalleryEntry) Trial() []LabeledText {
	if e.Try == "" {
		return nil
	}
	return []LabeledText{{"Try it", "After the damage, repair the cluster and let time pass: `:" + e.Commands() + "`"}}
}

// Commands returns the commands of Try, and one that gives the cluster the time to recover.
func (e GalleryEntry) Commands() string { return e.Try + " ; advance 3s" }

// Links returns the addresses of the source and of the reports.
func (e GalleryEntry) Links() []LabeledText {
	all := []LabeledText{{"Source", e.Source.URL()}}
	for _, n := range e.Reports {
		all = append(all, LabeledText{"Report", fmt.Sprintf("%s/issues/%d", repository, n)})
	}
	return all
}

// CockpitStep is one step of the cockpit. It ends at the next visible instant, or when the run ends.
type CockpitStep struct{ Before, After replay.View }

// StepIn returns the first step of a run with which the damage is done. ok is false if there is
// none. It fails if Damage is not a condition about this run.
func (e GalleryEntry) StepIn(run replay.View) (s CockpitStep, ok bool, err error) {
	t := run.Timeline()
	damage, err := cond.Parse(1, e.Damage, t.Scope())
	if err != nil {
		return CockpitStep{}, false, fmt.Errorf("the condition %q: %w", e.Damage, err)
	}
	for s.After, ok = t.At(0), true; ok; {
		s = CockpitStep{s.After, run}
		var next int
		if next, ok = t.NextVisible(s.Before.Events(), 1); ok {
			s.After = t.At(next)
		}
		if s.After.Holds(damage) {
			return s, true, nil
		}
	}
	return CockpitStep{}, false, nil
}
