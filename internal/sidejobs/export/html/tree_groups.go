package html

import (
	"context"
	"iter"
	"maps"
	"slices"

	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// treeGroup is a list of trees.
type treeGroup struct {
	Title   string
	Trees   []*machineTree
	noun    string // of one root
	own     int    // roots that no earlier group has
	above   int    // the other roots
	routine bool   // it only gets the room that the other groups leave
	isRest  bool   // its title says that it lacks the roots of earlier groups, so it does not count them
}

// Limits of a group.
const (
	groupOpen     = 12           // a longer one is folded at first
	groupFeatured = 3            // the first trees get pictures, and sentences at any cost
	groupMax      = Budget / 500 // more trees cannot fit, because the legend of each is larger than that
)

// Total counts all that the title of a group describes, so it agrees with the headline and the facts.
func (g *treeGroup) Total() int { return g.own + g.above }

// Above counts the roots that are in an earlier group.
func (g *treeGroup) Above() int { return g.above }

// Missing counts the roots for which a group had no room.
func (g *treeGroup) Missing() int { return g.own - len(g.Trees) }

// Open reports whether the list is visible at first.
func (g *treeGroup) Open() bool { return len(g.Trees) <= groupOpen }

// rootGrouper sorts roots into groups. A machine is only in the first group that it is offered to.
type rootGrouper struct {
	linked     map[sm.ID]bool // by the top of the page
	taken      map[sm.ID]*treeGroup
	groups     []*treeGroup
	candidates []*treeCandidate
}

func (s *rootGrouper) add(g *treeGroup, roots iter.Seq[treeRoot]) {
	for r := range roots {
		if owner := s.taken[r.id]; owner != nil {
			if owner != g && !g.isRest {
				g.above++
			}
			continue
		}
		s.taken[r.id] = g
		if g.own == 0 {
			s.groups = append(s.groups, g)
		}
		if g.own < groupMax || s.linked[r.id] {
			s.candidates = append(s.candidates, newCandidate(r, g, s.linked[r.id]))
		}
		g.own++
	}
}

// group sorts what people ask about into groups, the worst first. It fails like window.Scan.
func (b *pageBuilder) group(ctx context.Context, n *runScan, linked map[sm.ID]bool) (*rootGrouper, error) {
	s := &rootGrouper{linked: linked, taken: make(map[sm.ID]*treeGroup)}
	add := func(title, noun string, routine bool, roots iter.Seq[treeRoot]) {
		s.add(&treeGroup{Title: title, noun: noun, routine: routine}, roots)
	}
	addRest := func(title, noun string, routine bool, roots iter.Seq[treeRoot]) {
		s.add(&treeGroup{Title: title, noun: noun, routine: routine, isRest: true}, roots)
	}
	with := n.census.with

	var involved []*replay.Machine
	for _, r := range n.broken {
		involved = append(involved, r.involved...)
	}
	add("Involved in a violation", "involved step", false, b.rootsOf(involved))
	add("Findings", "finding", false, b.rootsOf(b.v.Findings()))
	if n.census.count(wasAcknowledged) > 0 {
		add("Acknowledged writes that were lost", "lost write", false, with(wasAcknowledged))
		addRest("Other writes that were lost", "other lost write", false, with(isLost))
	} else {
		add("Writes that were lost", "lost write", false, with(isLost))
	}
	add("Writes that got an error", "failed write", false, with(gotError))
	add("Writes without a response", "unanswered write", false, with(isUnanswered))
	if n.Writes.OK > groupOpen {
		var slowest []*replay.Machine
		for _, w := range n.Slowest {
			slowest = append(slowest, b.t.Machine(w.ID))
		}
		add("The slowest writes that succeeded", "slow write", false, b.rootsOf(slowest))
	}
	if periods.Join(n.table.Periods...).Retried > 0 {
		add("Attempts to write", "write attempt", true, with(isWrite))
	} else if slices.ContainsFunc(n.census.roots, func(r treeRoot) bool { return r.traits&isWrite != 0 && s.taken[r.id] != nil }) {
		addRest("Other writes", "other write", true, with(isWrite))
	} else {
		add("Writes", "write", true, with(isWrite))
	}
	add("Reads that returned old data", "stale read", false, with(isStale))
	if n.census.count(isRead) > n.census.count(isLastRead) {
		add("Attempts to read", "read attempt", true, with(isRead))
	} else {
		add("Reads", "read", true, with(isRead))
	}
	add("Elections", "election", false, with(isElection))
	add("Removals of entries", "removal", false, with(isRemoval))
	add("Requests of administrators", "request", false, with(isRequest))
	add("Installs of snapshots", "install", false, with(isInstalled))
	add("Snapshots", "snapshot operation", false, with(isSnapshot))

	others := &treeGroup{Title: "Other operations", noun: "other operation", routine: true, isRest: true}
	if !b.t.Records().Roles || len(s.groups) == 0 {
		if err := b.addUncaused(ctx, n, s, others); err != nil {
			return nil, err
		}
	}

	var named []*replay.Machine
	for _, id := range slices.Sorted(maps.Keys(linked)) {
		named = append(named, b.t.Machine(id))
	}
	addRest("Other operations that this page names", "named operation", false, b.rootsOf(named))
	return s, nil
}

// addUncaused offers a group all machines without a cause. It fails like window.Scan.
func (b *pageBuilder) addUncaused(ctx context.Context, n *runScan, s *rootGrouper, others *treeGroup) error {
	return window.ScanBetween(ctx, b.v, b.from, b.v.Events(), func(p window.Part) error {
		var uncaused []treeRoot
		for m := range n.census.shown(p, p.Machines()) {
			if len(p.Of(m).Causes()) == 0 {
				uncaused = append(uncaused, rootOf(m))
			}
		}
		s.add(others, slices.Values(uncaused))
		return nil
	})
}

// rootsOf yields some machines of the builder's view, without those that had ended before the part of the page.
func (b *pageBuilder) rootsOf(machines []*replay.Machine) iter.Seq[treeRoot] {
	return func(yield func(treeRoot) bool) {
		for _, m := range machines {
			if m != nil && !hadEnded(b.t, m, b.from) && !yield(rootOf(m)) {
				return
			}
		}
	}
}

// linked returns the machines that the top of the page links to. first is the one to look at first.
func (c *pageContent) linked(first sm.ID) map[sm.ID]bool {
	all := map[sm.ID]bool{first: true}
	link := func(links []labeledRef) {
		for _, l := range links {
			if l.machineRef != nil {
				all[l.id] = true
			}
		}
	}
	for _, f := range c.Findings {
		link(f.Links)
		link(f.Linked)
	}
	for _, note := range atMost(notedMax, c.Notes) {
		link(note.Links)
		link(note.Text)
	}
	return all
}
