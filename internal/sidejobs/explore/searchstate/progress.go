// Package searchstate describes a search for bugs at one moment. The screen that shows it then needs none of the code that searches.
package searchstate

import (
	"time"

	"raftscope/internal/explain/knownbugs"
)

// Progress is a search at one moment. It shares no memory with the search, so you may keep it.
// Counts include what earlier runs in the same folder did.
type Progress struct {
	Dir   string // the folder with the results
	Seed  uint64 // the first seed
	Shard string // like "2/8"; "" if the search is not split

	Virtual time.Duration // explored so far, including seeds that are still running
	Planned time.Duration // virtual time of the whole search; 0 if it runs until it is stopped
	Real    time.Duration // since this process began to search
	Speed   float64       // virtual seconds per real second in this process; 0 until it is known

	Seeds    int // finished
	Clusters int // finished

	Covered   int     // pairs of a state or move and a fault that were seen
	Coverable int     // all such pairs
	Coverage  []Cell  // the same by kind and fault, in a fixed order, including empty cells
	Growth    []Point // how Covered grew, oldest first; at most GrowthMax points

	Workers []Task  // what each of the parallel jobs does
	Found   []Found // new classes first, then in the order of their names
}

// Cell is the coverage of one kind of machine under one fault.
type Cell struct {
	Kind, Fault        string
	Covered, Coverable int
}

// GrowthMax is the largest length of Progress.Growth.
const GrowthMax = 256

// Point is the coverage after some virtual time.
type Point struct {
	Virtual time.Duration
	Covered int
}

// Task is the kind of work that a worker does.
type Task int

// The tasks.
const (
	Idle Task = iota
	Exploring
	Shrinking
)

// Count returns how many of the workers have this task.
func (t Task) Count(workers []Task) (n int) {
	for _, w := range workers {
		if w == t {
			n++
		}
	}
	return n
}

// Found is one bug: a new class of violations, or a known finding with all classes that it explains.
type Found struct {
	Name    string                     // unique; the finding's name if it is known
	New     bool                       // no finding explains it
	Classes []knownbugs.ViolationClass // exactly one if it is new
	Count   int                        // clusters that showed it
	Seed    uint64                     // the first seed that showed it

	Sentence string // what went wrong in the scenario
	File     string // the scenario's path, including Dir
	Stage    Stage
	Original int    // commands of the scenario before shrinking
	Commands int    // commands now
	Partly   bool   // Stage is Shrunk, but the command shrink may remove more
	Scenario string // the text now
}

// Stage says how far the shrinking of a scenario is.
type Stage string

// The stages.
const (
	Waiting Stage = "waiting" // for a worker
	Running Stage = "running"
	Shrunk  Stage = "shrunk"
	Skipped Stage = "skipped" // it is known, and you asked not to shrink those
	Failed  Stage = "failed"  // the scenario does not show the violation again, so it stays long
)
