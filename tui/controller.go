package tui

import (
	"context"
	"errors"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/sm"
)

// Controller runs commands in a live cluster.
type Controller interface {
	// Do runs one command and waits for it. When ctx ends, it interrupts the
	// command. There is only one call at a time, always in the background.
	Do(ctx context.Context, cmd grammar.Command) Report
	// State returns the last report, even before the first command.
	State() Report
	// Now returns the latest known virtual time, even while a command runs. It may
	// be called from any goroutine.
	Now() sm.Time
}

// Brancher starts clusters at earlier moments of runs. Only Branch, Repeat and Refused are called in the background,
// and all other methods return at once.
type Brancher interface {
	// Check says why no branch can begin at a moment, or returns nil.
	Check(at replay.View) error
	// Prepare says that Branch may soon be called for a moment. The zero View takes that back.
	Prepare(at replay.View)
	// Branch returns a cluster that stands at a moment, or at the end of its instant, and its run so far.
	// There is only one call at a time, and no command runs meanwhile.
	Branch(ctx context.Context, at replay.View, number int) (*replay.Timeline, Controller, error)
	// Repeat runs the commands of a run on a cluster with other options. It is called like Branch.
	Repeat(ctx context.Context, run replay.View, with grammar.Cluster, number int) (Repeated, error)
	// Refused runs the commands up to a moment again, and returns those that the cluster refuses, as positions of
	// their events.
	Refused(ctx context.Context, at replay.View) ([]int, error)
	// Progress returns how far Branch or Repeat has come, from 0 to 1.
	Progress() float64
	// Drop stops a cluster that is no longer needed.
	Drop(Controller)
}

// Repeated is a run with the commands of another one.
type Repeated struct {
	Run        *replay.Timeline
	Controller Controller
	Refused    []int    // see Brancher.Refused
	Misfits    []string // a sentence for each command that did something else here
}

// Mark is a condition that the user expects at a moment.
type Mark = grammar.ExpectAt

// Report is the result of a command and the state of the cluster after it.
type Report struct {
	// Err is the error of the command, on one line. Unless Dead is set, the
	// cluster can still be used.
	Err         error
	Interrupted bool // the user interrupted the command
	Refused     bool // Err comes from the cluster, which has not done the command, or not all of it
	TimedOut    bool // Err says that the command waited too long, in virtual time
	Full        bool // Err says that memory is nearly full, or is window.ErrDisk. A cluster on the wall clock has ended then

	Stop   *breaks.Stop   // the breakpoint or condition that stopped the run, or nil
	Breaks []breaks.State // all breakpoints
	Rules  []Rule         // all fault rules, including cleared ones
	Dead   *Death         // nil while the cluster's process is running
	At     sm.Time        // virtual time, which may be later than the last event

	Recording  string // the file that the run is recorded into, or empty
	Unrecorded string // why the recording stopped early, or empty

	// Measurements of the cluster's process.
	Goroutines int
	Heap       uint64 // bytes
}

// recorded reports whether the whole run is in a file.
func (r Report) recorded() bool { return r.Recording != "" && r.Unrecorded == "" }

// diskFull reports whether the disk does not take the past of a long run.
func (r Report) diskFull() bool { return r.Full && errors.Is(r.Err, window.ErrDisk) }

// Rule is a fault rule.
type Rule = grammar.RuleState

// Death says how the cluster's process died.
type Death struct {
	Reason string // one line
	Stacks string // its last output
}

// Loading is the progress of reading a recording.
type Loading struct {
	load.Progress
	Done bool // reading has ended
}
