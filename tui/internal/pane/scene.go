package pane

import (
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/grammar/breaks"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/source"
	"raftscope/internal/window/overview"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/theme"
)

// Mode says what the moment on the screen is.
type Mode uint8

const (
	// Live: the newest event of a cluster that you control.
	Live Mode = iota
	// History: an earlier moment of it.
	History
	// Replay: a moment of a recording.
	Replay
)

// Scene is what a frame shows: a moment, and what the user has chosen. The cockpit owns it.
// Panes only read it. All panes of a frame get the same one, so they always agree.
type Scene struct {
	View replay.View // the moment on the screen
	Last replay.View // the newest event of its timeline
	End  replay.View // the newest event of the run. If that is long, it can have another timeline
	Mode Mode

	Outline *overview.Outline // of a long run, else nil
	Fork    replay.View       // where this branch began; zero if it is the first one

	Notes notes.List // of this branch; they do not change Version

	Unmoved bool // the cockpit chose this moment of a recording, so summaries cover all of it

	Traffic *health.Traffic // while view 1 is the live view, else nil; they can be a little older than View
	Loaded  bool            // requests keep arriving
	Hurried bool            // more happens than a person can read

	Source  *Answer            // nil unless the user looks into raft; it stays until the next one has arrived
	Culprit *knownbugs.Culprit // around the damage of a bug, else nil
	Diff    *source.Diff       // how raft differs from its release, or nil
	Blames  bool               // the source view shows the Suspect, if there is one, instead of the selection

	Heartbeats bool                     // followers that hear their leader show their timers too
	Readings   map[string]facts.Reading // of the timers, by node; see Timer

	Subject  sm.ID  // the root of the tree; 0: none
	Selected sm.ID  // the machine under the cursor; 0: none
	Node     string // the node under the cursor, if it is on a node

	Filter  replay.Filter // which machines and events are shown
	Found   replay.Filter // what was searched for; the zero value: nothing
	Matches *Matches      // of Listed in a long run, else nil
	Names   bool          // the tree shows names like append#94 instead of words

	Breaks  []breaks.Break // the cluster's or the recording's
	Refused []int          // the commands that the cluster refused, as positions of their events
	Theme   *theme.Theme
	Alias   *Aliases

	RealTime func() time.Time // reads the cockpit's clock, for panes that work in slices

	// Version changes with every field except View, Last and End. So two scenes are equal
	// if View.Events(), Last.Events() and Version are equal.
	Version uint64

	paths     [2]Path // see Path
	described description
}

// Machine returns the selected machine at the scene's moment.
func (s *Scene) Machine() replay.MachineView { return s.View.Machine(s.Selected) }

// Matches is what is counted of the matches of a filter.
type Matches struct {
	MatchCount
	Done bool
}

// Listed returns which events a list shows. A search filters it, too.
func (s *Scene) Listed() replay.Filter {
	if !s.Found.Empty() {
		return s.Found
	}
	return s.Filter
}

// Summed is Covered for the whole run. If that is long, its timeline can be another one than that of View.
func (s *Scene) Summed() replay.View {
	if s.Unmoved {
		return s.End
	}
	return s.View
}

// Covered returns the moment up to which summaries count.
func (s *Scene) Covered() replay.View {
	if s.Unmoved {
		return s.Last
	}
	return s.View
}
