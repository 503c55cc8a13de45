package pane

import (
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/omission"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/notes"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// MomentMode says what the moment on the screen is.
type MomentMode uint8

const (
	// Live: the newest event of a cluster that you control.
	Live MomentMode = iota
	// History: an earlier moment of it.
	History
	// Replay: a moment of a recording.
	Replay
)

// Scene is what a frame shows: a moment, and what the user has chosen. The cockpit owns it.
// Panes only read it. All panes of a frame get the same one, so they always agree.
// Whatever is cached about a scene depends on its Key.
type Scene struct {
	View replay.View // the moment on the screen
	Last replay.View // the newest event of its timeline
	End  replay.View // the newest event of the run. If that is long, it can have another timeline
	Mode MomentMode

	Reading bool // the recording is still being read
	Follows bool // another process may still write the recording
	Scanned int  // how many steps of Scanners have ended. Their results are not in the scene

	Outline *overview.Outline // of a long run, else nil
	Fork    replay.View       // where this branch began; zero if it is the first one

	Notes notes.List // of this branch

	Unread omission.List // the flaws of the file, if this branch is a recording that is read to its end

	EarlierRows int // of the words, above the present

	FoldsPages bool // a lesson has opened the subject, and is not about bbolt
	Asks       bool // a lesson waits for the answer to a question
	Guided     bool // the pages of a lesson or a scenario choose the subject
	HasVoters  bool // the screen has the table of voters
	Truncating bool // a truncation is in progress

	Range    TimeRange // that the user has chosen, or the zero value
	ListsAll bool      // the lists cover the whole recording, whatever the moment is
	Unmoved  bool      // the cockpit chose this moment of a recording, so summaries cover all of it

	Traffic *health.Traffic // while view 1 is the live view, else nil; they can be a little older than View
	Lag     sm.Time         // how much older, once a person would notice; else 0
	Loaded  bool            // requests keep arriving
	Hurried bool            // more happens than a person can read
	Runs    bool            // it is Hurried, and time passes

	Source  *SourceAnswer         // nil unless the user looks into raft; it stays until the next one has arrived
	Culprit *knownbugs.FaultyCode // around the damage of a bug, else nil
	Diff    *source.Diff          // how raft differs from its release, or nil
	Blames  bool                  // the source view shows the Suspect, if there is one, instead of the selection

	Pages *TransactionFinder // nil: an opened store call has no transaction

	Heartbeats bool                          // followers that hear their leader show their timers too
	Readings   map[string]facts.TimerReading // of the timers, by node; see Scene.Timer

	Silent map[string]sm.Time // by node: since when a followed server has recorded nothing
	Late   time.Duration      // the most by which an event of a followed server is shown too late

	Subject  sm.ID  // the root of the tree; 0: none
	Copy     sm.ID  // the copy of an entry that was opened, if its tree has another root; else 0
	Request  sm.ID  // where the last Origin began
	Selected sm.ID  // the machine under the cursor; 0: none
	Node     string // the node under the cursor, if it is on a node

	Filter  replay.Filter // which rows the lists have. It never narrows an opened operation
	Found   replay.Filter // what was searched for; the zero value: nothing
	Matches MatchCount    // of Listed; only a long run keeps it up to date
	Names   bool          // the tree shows names like append#94 instead of words

	Breaks  []breaks.Break // the cluster's or the recording's
	Refused []int          // the commands that the cluster refused, as positions of their events
	Theme   *theme.Theme
	Alias   *Aliases

	RealTime func() time.Time // reads the cockpit's clock, for panes that work in slices

	paths     [2]CriticalPath          // see Scene.Path
	disks     [2]latency.DiskOperation // see Disk
	described cachedDescription
	reason    Reason
	copies    SubjectCopies
	verdict   Verdict
}

// Machine returns the selected machine at the scene's moment.
func (s *Scene) Machine() replay.MachineView { return s.View.Machine(s.Selected) }

// Stepped returns the subject for a stops.Finder. The pages of a lesson or a scenario keep all their steps.
func (s *Scene) Stepped() sm.ID {
	if s.Guided {
		return 0
	}
	return s.Subject
}

// MatchCount is what is counted of the matches of a filter.
type MatchCount struct {
	Found, Events int
	Undecided     int // see search.List.Undecided
	Done          bool
	Skims         bool // see search.Skimmed
}

// Listed returns which events a list shows. A search filters it, too.
func (s *Scene) Listed() replay.Filter {
	if !s.Found.Empty() {
		return s.Found
	}
	return s.Filter
}

// FilterName returns as much of a filter's text as the title of a list shows.
func FilterName(text string) string {
	const most = 60
	return grid.Clean(human.Clip(text, most))
}

// Summed is Covered for the whole run. If that is long, its timeline can be another one than that of View.
func (s *Scene) Summed() replay.View {
	if s.Unmoved || s.Range.IsSet() {
		return s.End
	}
	return s.View
}

// Covered returns the moment up to which summaries count, unless the time range ends them earlier.
func (s *Scene) Covered() replay.View {
	if s.Unmoved || s.Range.IsSet() {
		return s.Last
	}
	return s.View
}

// Selection returns what is selected.
func (s *Scene) Selection() Select { return Select{Machine: s.Selected, Node: s.Node} }

// Choose moves the selection. Only the cockpit calls it. A pane returns a Select.
func (s *Scene) Choose(a Select) { s.Selected, s.Node = a.Machine, a.Node }

// ProseWidth is the largest width of a line of prose. Longer ones are hard to read.
const ProseWidth = 76

// Shown returns a text about the run as the screen shows it: clean, and with the aliases of the nodes.
func (s *Scene) Shown(text string) string { return grid.Clean(s.Alias.In(text)) }

// NodeName returns enough of a node's name on the screen for w columns.
func (s *Scene) NodeName(node string, w int) string { return grid.CleanFor(s.Alias.Of(node), w) }

// Topic returns what the source is shown for: a culprit, the selection, or else the subject, the leader or the first node.
func (s *Scene) Topic() SourceTopic {
	if t, ok := s.Suspect(); ok && s.Blames {
		return t
	}
	if s.Node != "" {
		return SourceTopic{Node: s.Node}
	}
	for _, id := range []sm.ID{s.Selected, s.Subject} {
		if m := s.View.Machine(id); m.Known() && m.Kind().Model() == catalog.Node {
			return SourceTopic{Node: m.Node()}
		} else if m.Known() {
			return SourceTopic{Machine: id}
		}
	}
	node := s.View.NewestLeader()
	if all := s.View.Roster(); node == "" && len(all) > 0 {
		node = all[0]
	}
	return SourceTopic{Node: node}
}

// Suspect returns the code to look at first: the fault of a known bug, or else what the user has changed in raft.
func (s *Scene) Suspect() (t SourceTopic, ok bool) {
	if s.Culprit != nil {
		return SourceTopic{Culprit: s.Culprit}, true
	}
	return SourceTopic{Diff: s.Diff}, s.Diff != nil
}

// SourceIsCurrent reports whether Source is about this moment and this selection. The wall clock's present
// always moves on, so there the newest answer counts.
func (s *Scene) SourceIsCurrent() bool {
	return s.Source != nil && s.Source.SourceTopic == s.Topic() && (s.Source.At == s.View || s.Mode == Live && s.View.Records().RunsBetweenCommands)
}

// ElectionTimer is a node's election timer on the screen.
type ElectionTimer struct {
	facts.ElectionTimer
	Silent bool // no heartbeat will save it
}

// Timer returns the timer of a node, if the screen shows it.
func (s *Scene) Timer(n replay.NodeState) (t ElectionTimer, ok bool) {
	if !facts.CanTimeOut(s.View, n) {
		return t, false
	}
	if t.Silent = facts.MissesHeartbeats(s.View, n); !t.Silent && !s.Heartbeats {
		return t, false
	}
	t.ElectionTimer = facts.TimerOf(s.View, n).With(s.Readings[n.Name], s.View.Now())
	return t, true
}

// Timers yields all timers on the screen.
func (s *Scene) Timers(yield func(ElectionTimer) bool) {
	for _, name := range s.View.Roster() {
		if t, ok := s.Timer(s.View.Node(name)); ok && !yield(t) {
			return
		}
	}
}

// SilenceOf returns for how long a followed server has recorded nothing, or 0. An idle one only writes once a second.
func (s *Scene) SilenceOf(node string) time.Duration {
	since, ok := s.Silent[node]
	if !ok {
		return 0
	}
	return max(0, time.Duration(s.View.Now()-since).Truncate(time.Second))
}
