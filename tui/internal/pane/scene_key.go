package pane

import (
	"hash/maphash"
	"time"
	"weak"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/theme"
)

// SceneKey is what a drawing depends on in a Scene. A pane draws the same for two scenes with equal keys.
//
// It covers every field of the scene except Fork, Notes, Lag, Breaks and RealTime. No cached drawing shows these, and the
// recap compares the notes itself. Add a new field here, or say why not in scene_key_test.go.
//
// A key can outlast its scene by far. So its pointers into a run are weak, or they would keep a replaced timeline in memory.
type SceneKey struct {
	timeline   weak.Pointer[replay.Timeline]
	view, end  clockedEvents
	lastEvents int
	mode       MomentMode

	reading, follows, hasOutline bool
	unread, refused              int // these lists only grow
	scanned                      int

	earlierRows                                     int
	foldsPages, asks, guided, hasVoters, truncating bool

	within            TimeRange
	listsAll, unmoved bool

	traffic               weak.Pointer[health.Traffic]
	loaded, hurried, runs bool

	source  weak.Pointer[SourceAnswer]
	culprit *knownbugs.FaultyCode
	diff    *source.Diff
	blames  bool
	pages   *TransactionFinder

	heartbeats       bool
	readings, silent uint64 // hashes, because maps change in place
	late             time.Duration

	subject, copy, request sm.ID
	selection              Select

	filter, found string // not every condition is comparable
	matches       MatchCount
	names         bool

	theme *theme.Theme
	alias *Aliases
}

// clockedEvents is a moment without its timeline. The same events can be several moments, because time passes between them.
type clockedEvents struct {
	events int
	now    sm.Time
}

func clockedEventsOf(v replay.View) clockedEvents {
	if v.Timeline() == nil {
		return clockedEvents{}
	}
	return clockedEvents{v.Events(), v.Now()}
}

// Key returns the key for caches of what is drawn from the scene.
func (s *Scene) Key() SceneKey {
	k := SceneKey{
		timeline: weak.Make(s.View.Timeline()), view: clockedEventsOf(s.View), lastEvents: s.Last.Events(), mode: s.Mode,
		reading: s.Reading, follows: s.Follows, hasOutline: s.Outline != nil,
		unread: len(s.Unread), refused: len(s.Refused), scanned: s.Scanned,

		earlierRows: s.EarlierRows,
		foldsPages:  s.FoldsPages, asks: s.Asks, guided: s.Guided, hasVoters: s.HasVoters, truncating: s.Truncating,
		within: s.Range, listsAll: s.ListsAll, unmoved: s.Unmoved,

		traffic: weak.Make(s.Traffic), loaded: s.Loaded, hurried: s.Hurried, runs: s.Runs,
		source: weak.Make(s.Source), culprit: s.Culprit, diff: s.Diff, blames: s.Blames, pages: s.Pages,
		heartbeats: s.Heartbeats, readings: hashByNode(s.Readings), silent: hashByNode(s.Silent), late: s.Late,

		subject: s.Subject, copy: s.Copy, request: s.Request, selection: s.Selection(),
		filter: s.Filter.String(), found: s.Found.String(), matches: s.Matches, names: s.Names,
		theme: s.Theme, alias: s.Alias,
	}

	// The end of a finished recording moves with each frame while it is read. Its panes only catch up once Reading ends.
	if hasPresent := s.Mode != Replay || s.Follows; hasPresent {
		k.end = clockedEventsOf(s.End)
	}
	return k
}

var byNodeSeed = maphash.MakeSeed()

// hashByNode returns a hash of a map that does not depend on its order.
func hashByNode[V comparable](byNode map[string]V) (sum uint64) {
	type entry struct {
		node  string
		value V
	}
	for node, value := range byNode {
		sum += maphash.Comparable(byNodeSeed, entry{node, value})
	}
	return sum
}
