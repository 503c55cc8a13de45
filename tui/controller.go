package tui

import (
	"context"
	"time"

	"raftscope/engine/grammar"
	"raftscope/replay"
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

// Report is the result of a command and the state of the cluster after it.
type Report struct {
	// Err is the error of the command, on one line. Unless Dead is set, the
	// cluster can still be used.
	Err         error
	Interrupted bool // the user interrupted the command
	TimedOut    bool // Err says that the command waited too long, in virtual time

	Stop   *Stop   // the breakpoint or condition that stopped the run, or nil
	Breaks []Break // all breakpoints
	Rules  []Rule  // all fault rules, including cleared ones
	Dead   *Death  // nil while the cluster's process is running
	// Unrecorded is why the recording stopped early, or empty.
	Unrecorded string
	At         sm.Time // virtual time, which may be later than the last event

	Timeline *replay.Timeline // of the new cluster after Source.Rewind, else nil

	// Measurements of the cluster's process.
	Goroutines int
	Heap       uint64 // bytes
}

// Stop says why a run stopped.
type Stop struct {
	Break int    // number of the breakpoint; 0 for the condition of run until
	Cond  string // its condition
	Seq   uint64 // number of the event
	Why   string // the event, or what became true
}

// Break is a breakpoint.
type Break struct {
	N        int
	Cond     string
	Once     bool
	Disabled bool
	Ignore   int // how many of the next hits are ignored
	Hits     int
}

// Rule is a fault rule.
type Rule struct {
	N       int
	Text    string // the command that made it
	Fired   uint64
	Cleared bool
}

// Death says how the cluster's process died.
type Death struct {
	Reason string // one line
	Stacks string // its last output
}

// Loading is the progress of reading a recording.
type Loading struct {
	Bytes, Size int64 // read so far, and in total; Size is 0 if unknown
	Done        bool  // reading has ended
	Following   bool  // waiting for new events
	Complete    bool  // the recording was closed properly
	Stale       time.Duration
	Damage      string   // summary of the lost parts, or empty
	Reasons     []string // the details, one line each
	Err         error    // why reading stopped
}
