package serverlog

import (
	"context"
	"slices"
	"time"
)

// The finders see every line, with the lines around it, but never more than fit into memory. So they run again after each
// chapter, on that chapter and on what remains of the earlier ones. Only the findings of the last run count, which ends where the
// logs end. The runs before it decide what remains (find_thinning.go):
//
//   - Lines that a finding cites or that a finder keeps remain as they are, with their neighbors.
//   - Between those, similar lines become three events: the first, the last, and one that counts the others.
//
// So a finder can count lines, and look for the first or the last one of a sort, also before or after a line that it cites.
// It cannot tell which earlier lines were neighbors. For that, it has clusterLines.spells and clusterLines.recall (find_past.go), and the chronicle.

// finderInput is the events that the finders see.
type finderInput struct {
	lines  eventList // by time
	pasts  map[int]*thinnedFacts
	absent map[Kind]bool // see recordSample

	hasLoopback       bool // a line so far passes namesLoopback
	hasFailedSnapshot bool // or has the reason Snapshot

	chronicles map[string]*chronicle // by server. They are only complete in the last run

	// The finders have seen the lines before the order settled for the last time with all their neighbors.
	// In this run, that becomes true for those before settling.
	settled, settling int

	// crowded is set once too much remains, as when many servers fail in many ways. Then fewer details do.
	crowded bool

	clashes map[uint64]bool // terms that two servers have won
	lacks   bool            // the first winner of such a term was thinned out before the second one came
}

// isLastRun reports whether the findings of this run count. The other runs only need their lines, not their sentences.
func (h *finderInput) isLastRun() bool { return h.settling == h.settled }

// chapterRunner passes all events to the finders, a chapter at a time.
type chapterRunner struct {
	finderInput
	story  *Story // so far
	logs   []*logReader
	all    []*serverBuilder
	next   int       // the order of the next event
	budget int       // bytes for the events
	crowd  int       // bytes that may remain before it is crowded
	words  int       // how many different errors of one server and kind are counted apart
	room   int       // that are left for this chapter
	rest   int64     // bytes of the events to come
	unused eventList // that were thinned out. To use them again saves most of the work of the garbage collector.

	garbage func()  // see Options.Garbage
	ballast *[]byte // of the reader
}

// fillStory fills in the servers, the events and the findings of a story.
func (r *storyReader) fillStory(ctx context.Context, s *Story, d *serverDirectory) (*chapterRunner, error) {
	clashes := map[uint64]bool{}
	for {
		t := &chapterRunner{
			pasts: map[int]*thinnedFacts{}, clashes: clashes, absent: r.sample.absent, story: s, all: d.servers,
			budget: r.budget, crowd: r.crowd, words: maxWords, room: r.budget / 8, rest: r.spill.weight, garbage: r.garbage, ballast: &r.ballast,
		}
		t.chronicles = chroniclesOf(d.servers)
		for _, v := range d.servers {
			v.Gaps, v.First, v.Last = nil, time.Time{}, time.Time{}
			if c := t.chronicles[v.Name]; c != nil {
				t.logs = append(t.logs, &logReader{
					serverBuilder: v, duplicates: newDuplicateFinder(v), names: d.namer(v), roles: roleTracker{serverBuilder: v}, chronicle: c, member: c.byName[v.Name],
				})
			}
		}
		if all := t.allChronicles(); len(all) == 1 {
			all[0].compareWith(r.stored)
		}
		if err := r.inOrder(ctx, t.logs, t.add); err != nil {
			return nil, err
		}
		if !t.lacks {
			s.Chronology = t.closeChronicles()
			t.find()
		}
		if !t.lacks { // otherwise, the next attempt keeps both winners
			t.show()
			return t, nil
		}
	}
}

// maxWaiting is how many of the newest lines wait for the next chapter.
const maxWaiting = 256

// add reports whether it is worth continuing.
func (t *chapterRunner) add(next *Event) bool {
	if len(t.unused) == 0 {
		t.unused = append(t.unused, new(Event))
	}
	e := t.unused.last()
	t.unused = t.unused[:len(t.unused)-1]
	*e = *next
	e.order = t.next
	if e.marks&(beginsReign|endsReign) != 0 {
		t.chronicles[e.Server].cite(e)
	}
	t.hasLoopback = t.hasLoopback || namesLoopback(e)
	t.hasFailedSnapshot = t.hasFailedSnapshot || e.Reason == Snapshot
	t.lines, t.next = append(t.lines, e), t.next+1
	// Chapters that fit into the processor's cache are fastest. The last one is shown in full, so it is as long as possible.
	if t.room, t.rest = t.room-e.weight(), t.rest-int64(e.weight()); t.room > 0 || t.rest < int64(t.budget) {
		return true
	}
	// The newest lines wait for those that follow them.
	t.settling = t.next - min((t.next-t.settled)/6, maxWaiting)
	classes := make(chan []lineClass)
	go func() { classes <- classify(t.lines.before(t.settling), t.words, t.crowded) }()
	t.find()
	t.thin(<-classes)
	t.settled = t.settling
	left := 0
	for _, e := range t.lines {
		left += e.weight()
	}
	t.crowded = t.crowded || left > t.crowd
	if t.crowded {
		*t.ballast = nil
	}
	if left > 2*t.crowd {
		t.garbage()
	}
	if left > 8*t.crowd { // what remains grows with the pairs of servers, times their errors
		t.words /= 2
	}
	t.room = max(t.budget/8, min(4*left, 4*t.crowd), left/2) // if much remains, longer chapters keep the time linear
	return !t.lacks
}

// find runs the finders on the lines so far.
func (t *chapterRunner) find() {
	s := t.story
	s.Servers = s.Servers[:0]
	for _, v := range t.all {
		s.Servers = append(s.Servers, v.Server)
	}
	s.first, s.last = t.lines[0].At, t.lines.last().Until
	s.Findings = find(s, &t.finderInput)
}

// show fills in the events. A server's role is unknown where its lines are only counted.
func (t *chapterRunner) show() {
	s := t.story
	s.Events = t.lines
	if levels := missingLevels(t.all); s.Chronology == nil {
		s.Findings = append(levels, s.Findings...)
	} else { // the overview has it
		s.Findings = append(s.Findings, levels...)
	}

	for name, thinned := range thinnedGaps(t.lines) {
		v := s.Server(name)
		gaps := slices.Concat(v.Gaps, thinned)
		slices.SortStableFunc(gaps, func(a, b Gap) int { return a.From.Compare(b.From) })
		v.Gaps = nil
		for _, g := range gaps {
			v.addGap(g.From, g.To, g.Why)
		}
	}
}
