package latency

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
)

// Write is a finished write. Exec is its first attempt, and the times include all retries.
type Write struct {
	Exec   *replay.Machine
	Answer Answer
	Took   sm.Time
	Parts  []Part    // they add up to Took
	Waits  []Wait    // so do these, except in traces of dqlite
	Path   []Stretch // and these; without chains beyond explainedMax and chainsMax
	Never  bool      // see Summary.Never
	Call   facts.Call

	plain  []Stretch // Path without chains, if it has any
	chains chainCost
	joined bool
	event  int
}

// Brief is a Write as a row of a list. It outlives its timeline.
type Brief struct {
	ID            sm.ID
	Event         int // at which it ended
	Name, Command string
	Label         string
	Answer        Answer
	Took          sm.Time
	Waits         []Wait
	Path          []Stretch // without machines and chains
}

// Brief returns the write as values.
func (w *Write) Brief() Brief {
	b := Brief{
		ID: w.Exec.ID(), Event: w.event, Name: w.Exec.Name(), Command: strings.Clone(w.Exec.Command()), Label: strings.Clone(w.Label()),
		Answer: w.Answer, Took: w.Took, Waits: w.Waits, Path: slices.Clone(w.Path),
	}
	for i := range b.Path {
		b.Path[i].Machine, b.Path[i].Chain = nil, nil
	}
	return b
}

// Longest returns the name of the longest stretch, and its time. short renames its nodes.
func (w *Brief) Longest(short func(node string) string) (name string, took sm.Time) {
	most := Longest(w.Path)
	most.Node, most.Cause.Node = short(most.Node), short(most.Cause.Node)
	return most.Name(), most.Took
}

// labelMax is how many characters of a write's command Label has.
const labelMax = 40

// Label returns the command of a write, and its answer if that is not ok.
func (w *Write) Label() string {
	label := human.Clip(cmp.Or(w.Exec.Command(), "write"), labelMax)
	if n := len(w.Call.Attempts); n > 1 {
		label += ", " + human.Plural(n, "attempt")
	}
	if n := len(w.Call.Applied); n > 1 {
		label += ", applied " + human.Times(n)
	}
	switch w.Answer {
	case Failed:
		label += " (failed)"
	case Unknown:
		if w.Never {
			return label + " (never answered)"
		}
		label += " (outcome unknown)"
	case Unseen:
		label += " (end not recorded)"
	}
	return label
}
