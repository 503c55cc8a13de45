package debugger

import (
	"context"
	"errors"
	"slices"

	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Process runs commands in a live cluster.
type Process interface {
	// Do runs one command and waits for it. When ctx ends, it interrupts the
	// command. There is only one call at a time, always in the background.
	Do(ctx context.Context, cmd grammar.Command) ClusterReport
	// State returns the last report, even before the first command.
	State() ClusterReport
	// Now returns the latest known virtual time, even while a command runs. It may
	// be called from any goroutine.
	Now() sm.Time
}

// Mark is a condition that the user expects at a moment.
type Mark = grammar.ExpectAt

// ClusterReport is the result of a command and the state of the cluster after it.
type ClusterReport struct {
	// Err is the error of the command, on one line. Unless Dead is set, the
	// cluster can still be used.
	Err         error
	Interrupted bool // the user interrupted the command
	Refused     bool // Err comes from the cluster, which has not done the command, or not all of it
	TimedOut    bool // Err says that the command waited too long, in virtual time
	Full        bool // Err says that memory is nearly full, or is window.ErrDisk. A cluster on the wall clock has ended then

	Stop   *breaks.Stop   // the breakpoint or condition that stopped the run, or nil
	Breaks []breaks.State // those in the process, with its own numbers: see Breakpoints
	Rules  []FaultRule    // the fault rules that are not cleared
	Dead   *ProcessDeath  // nil while the cluster's process is running
	At     sm.Time        // virtual time, which may be later than the last event

	Recording  string // the file that the run is recorded into, or empty
	Unrecorded string // why the recording stopped early, or empty

	// Measurements of the cluster's process.
	Goroutines int
	Heap       uint64 // bytes
}

// clone returns a copy that a client may change.
func (r ClusterReport) clone() ClusterReport {
	r.Breaks = slices.Clone(r.Breaks)
	r.Rules = slices.Clone(r.Rules)
	if r.Stop != nil {
		r.Stop = new(*r.Stop)
		r.Stop.Also = slices.Clone(r.Stop.Also)
	}
	if r.Dead != nil {
		r.Dead = new(*r.Dead)
	}
	return r
}

// Recorded reports whether the whole run is in a file.
func (r ClusterReport) Recorded() bool { return r.Recording != "" && r.Unrecorded == "" }

// DiskFull reports whether the disk does not take the past of a long run.
func (r ClusterReport) DiskFull() bool { return r.Full && errors.Is(r.Err, window.ErrDisk) }

// FaultRule is a fault rule.
type FaultRule = grammar.RuleState

// ProcessDeath says how the cluster's process died.
type ProcessDeath struct {
	Reason string // one line
	Stacks string // its last output
}
