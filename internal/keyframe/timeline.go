package keyframe

import (
	"raftscope/internal/base/calls"
	"raftscope/internal/base/election"
	"raftscope/internal/base/persist"
	"raftscope/internal/base/reasons"
	"raftscope/internal/faultlist"
	"raftscope/internal/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Run is the whole run of a window. It is a *window.Run, which this package cannot name because a run holds timelines.
type Run interface {
	// Last returns the moment after the newest event.
	Last() Point
}

// Place says where a window belongs.
type Place struct {
	Run Run
	Own int // the position from which the window has enough past to answer as the whole run does

	HasCutTrees bool // see window.HasCutTrees
}

// Window is a timeline that may lack the beginning of its run. Positions, counts and IDs are those of the whole run.
// replay.Timeline.Internal returns it.
type Window interface {
	// Any goroutine may call these.

	// Point returns the moment after a number of events, which is at least the timeline's FirstEvent.
	Point(events int) Point
	// Forgotten returns the term of an entry that a node has applied and still stores, but that has no machine here. Otherwise it
	// returns 0.
	Forgotten(events int, node string, index uint64) (term uint64)
	// Claim returns the position of the change of commitIndex that has made an entry count as committed on its node.
	Claim(events int, entry sm.ID) (event int, ok bool)
	// MissingFor returns an entry that a changed variable makes a leader look for in vain, for a request to a peer. Otherwise it returns 0.
	MissingFor(events int, leader, peer string) (index uint64)
	// Faults returns those that a user has injected within a number of events.
	Faults(events int) faultlist.List
	// LastEffect returns when a spent fault that holds nothing stopped acting, within a number of events, or faultlist.Forever.
	LastEffect(events int, f *faultlist.Fault) sm.Time
	// Touched returns the machines up to an ID that the events between two positions are about, in no order and with repeats.
	Touched(from, to int, upTo sm.ID) []sm.ID
	// Call returns a client's call after a number of events. Its first attempt must be there.
	Call(events int, first sm.ID) calls.Call
	// Status returns how an attempt stands after a number of events. It must be there.
	Status(events int, attempt sm.ID) calls.Status
	// OutcomeRow returns the row of an attempt in the table of outcomes, after a number of events.
	OutcomeRow(events int, call sm.ID) calls.Row
	// Loss returns why a message is lost after a number of events: see replay.View.Lost.
	Loss(events int, message sm.ID) reasons.Loss
	// CopyOn returns a node's newest copy of an entry within a number of events, or 0.
	CopyOn(events int, node string, entry sm.ID) sm.ID
	// FirstCopy returns the oldest copy of an entry on any node within a number of events, or 0.
	FirstCopy(events int, entry sm.ID) sm.ID
	// Departure returns when and how the node of an entry's copy has lost that entry, within a number of events. It follows the
	// copy through restarts. If the node has got the entry again, that newer copy has a departure of its own.
	Departure(events int, entry sm.ID) reasons.Departure
	// Removes returns the entries that a truncation removes or has tried to, by index, as far as the timeline has them. On a real
	// server, these can be copies in its earlier lives, to which no event links it.
	Removes(events int, truncation sm.ID) []sm.ID
	// Removals is the reverse of Removes: it returns the truncations of an entry's copy, the oldest first.
	Removals(events int, entry sm.ID) []sm.ID
	// Unlinked returns the indexes that a real server's truncation removes without a link to their entries, or zero.
	Unlinked(truncation sm.ID) catalog.Range
	// Caching returns what has become of a copy that was stored without a sync, within a number of events. It follows the copy as
	// Departure does.
	Caching(events int, entry sm.ID) reasons.Caching
	// Rewrites returns how often a user has replaced the log or the snapshots of a node that had run, within a number of events.
	Rewrites(events int) int
	// Cache returns the write cache of a node's disk after a number of events.
	Cache(events int, node string) reasons.Cache
	// PowerCuts returns those that have taken writes within a number of events, the oldest first.
	PowerCuts(events int) []reasons.PowerCut
	// SetLesson notes that a lesson shows the run. It changes how faults are worded, and no fact.
	SetLesson(*Lesson)
	// Lesson returns what was set, or nil.
	Lesson() *Lesson
	// TrustsCommits reports whether a commit proves that an entry is safe, after a number of events.
	TrustsCommits(events int) bool
	// Electorate returns the logs of all nodes after a number of events, and which of them have an entry. That may be 0.
	Electorate(events int, entry sm.ID) *election.Cluster
	// Risk says whether an entry can still be lost after a number of events. The entry needs no machine.
	Risk(events int, entry catalog.Position) election.Risk
	// SafeRival returns a safe entry that conflicts with an entry, after a number of events.
	SafeRival(events int, entry sm.ID) (rival catalog.Position, ok bool)
	// WinsByTornVote reports whether torn votes give a candidate the majority that its log does not, after a number of events.
	WinsByTornVote(events int, c election.Candidate) bool
	// Mismatch returns where the logs that a user has forged within a number of events break log matching.
	Mismatch(events int) reasons.Mismatch
	// Terms returns a node's log after a number of events, also before its first start. A term is 0 if the events do not say.
	Terms(events int, node string) func(index uint64) (term uint64)
	// Findings returns what the rules have found since the start of the run.
	Findings() []Finding
	// IsLoaded reports whether the timeline has all events around a position: from its FirstEvent on, or in an excerpt.
	IsLoaded(position int) bool
	// LacksTree reports whether the keyframe may have left out a part of a machine's tree.
	LacksTree(root sm.ID) bool
	// SetHasTree says that it has not.
	SetHasTree(root sm.ID)
	// Place returns what SetPlace has set, or the zero value.
	Place() Place
	SetPlace(Place)
	// OnlyReadLogs makes the log of a node that starts count as empty until the node has read it.
	OnlyReadLogs(on bool)

	// Only the goroutine that appends may call these.

	// Keyframe returns the keyframe after the newest instant. ok is false if only the next event shows whether a command has run.
	Keyframe() (k Keyframe, ok bool)
	// Excerpt returns the facts about the instants that extend appends, or its error.
	Excerpt(extend func() error) (Excerpt, error)
	// Begin makes a timeline that has only its kinds continue from a keyframe, which may be zero. It then checks no rules, and
	// shows the findings as it reaches their events.
	Begin(k Keyframe, found []Finding) error
	// Know replaces the findings of Begin with a longer list.
	Know(found []Finding)
	// TakeOver makes it check the rules in place of a timeline with the same last event. That one must get no more events.
	TakeOver(from Window)
	// SaveRules returns the state of the rules after the newest instant. It must be checking them.
	SaveRules() persist.Image
	// ResumeRules is TakeOver from a state that was saved after the same event. It must know the findings up to then, and no others.
	ResumeRules(persist.Image) error
	// Liveness returns the state of the liveness rules after the newest instant. It must be checking them.
	Liveness() Liveness
	// SetLiveness is for a timeline without events, whose Watcher has got them instead. No rule may have found anything, also not
	// before the next event. Then SaveRules works as if the timeline had these events.
	SetLiveness(Liveness)
	// Watcher returns what checks the safety rules, or nil.
	Watcher() *rules.Watcher
}

// Lesson is what explanations know of the lesson that shows a run.
type Lesson struct {
	Staging []grammar.Timeouts // the author's, which only decide who campaigns first
}
