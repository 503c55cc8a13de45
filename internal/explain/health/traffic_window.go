package health

import (
	"sync"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/internal/keyframe"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// TrafficSpan is how far a TrafficWindow looks back.
	TrafficSpan = TrafficSlots * slotTime
	// TrafficSlots is into how many parts it divides that time.
	TrafficSlots = 60
	slotTime     = sm.Time(500e6)

	// spareSlots are older than the TrafficSpan. Wide points of a Series begin there.
	spareSlots = 3

	// recentSlots is how many complete slots count for the current figures. Fewer would make them jitter.
	recentSlots = 4

	// endOfTime keeps the times of a damaged recording from overflowing.
	endOfTime = sm.Time(1e18)
)

// Load is steady if steadyMin writes came within the TrafficSpan, and not in one burst.
const (
	steadyMin = 10
	burstMax  = sm.Time(1e9)
)

// Steady reports whether writes keep arriving. It is for real servers, whose clients are not recorded.
func Steady(v replay.View) bool {
	all := facts.BornSince(v.ByKind(catalog.Exec), v.Now()-TrafficSpan)
	return len(all) >= steadyMin && all[len(all)-1].Born()-all[0].Born() > burstMax
}

// TrafficWindow has the last TrafficSpan of a run. While time advances, it reads each event once. After a move to another moment, it
// reads the slots that it lacks. So its cost depends on the load, and not on the length of the run.
//
// The zero value is ready. Calls from several goroutines take turns.
type TrafficWindow struct {
	mu sync.Mutex
	slotWindow
}

type slotWindow struct {
	t     *replay.Timeline
	ring  [spareSlots + TrafficSlots + 1]slot
	all   []*slot // of the last view, the oldest first; only the last one is incomplete
	slots []*slot // without the spare ones

	log      periods.Log
	failures facts.FailureTracker

	// Finished writes do not change, so their paths are kept for as long as each call of At needs them.
	known, stale map[*replay.Machine]Write
}

// Move lets go of the last timeline. If the next one is of the same run, the charts keep the time before its first event.
func (w *TrafficWindow) Move(to *replay.Timeline) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.move(to)
}

func (w *TrafficWindow) move(to *replay.Timeline) {
	if w.t == to {
		return
	}
	next := slotWindow{t: to, known: map[*replay.Machine]Write{}, stale: map[*replay.Machine]Write{}}
	for i, s := range w.ring {
		if s.done && s.start <= unloaded(to) && window.SameRun(w.t, to) {
			s.move(to)
			next.ring[i] = s
		}
	}
	w.slotWindow = next
}

// unloaded returns the time up to which a timeline may lack events, or -1.
func unloaded(t *replay.Timeline) sm.Time {
	if first := keyframe.First(t); first > 0 {
		return t.At(first).Now()
	}
	return -1
}

// read moves the window to a view.
func (w *TrafficWindow) read(v replay.View) {
	t := v.Timeline()
	w.move(t)
	w.known, w.stale = w.stale, w.known
	clear(w.known)
	w.log.Read(window.OnlyPart(v))

	newest := int(min(max(0, v.Now()), endOfTime) / slotTime)
	oldest := max(0, newest-TrafficSlots-spareSlots)
	eventsBefore := func(n int) int { return min(t.AtTime(sm.Time(n)*slotTime-1).Events(), v.Events()) }
	w.all = w.all[:0]
	for n, from := oldest, eventsBefore(oldest); n <= newest; n++ {
		s, to := &w.ring[n%len(w.ring)], eventsBefore(n+1)
		switch start := sm.Time(n) * slotTime; {
		case start <= unloaded(t) && n < newest:
			if s.start != start || !s.done {
				s.reset(start, from)
				s.unknown = true
			}
		case s.start != start || s.next > to || s.next < from:
			s.reset(start, max(from, keyframe.First(t)))
			fallthrough
		default:
			s.read(t.At(to), &w.log)
			s.done = n < newest && start > unloaded(t)
		}
		w.all, from = append(w.all, s), to
	}
	w.slots = w.all[max(0, len(w.all)-TrafficSlots-1):]
}

// periods adds up the slots and the open writes.
func (w *TrafficWindow) periods(v replay.View) (periods.Table, []periods.Period) {
	var sheet periods.Sheet
	span := latency.Span{From: w.slots[0].start, To: v.Now()}
	for _, s := range w.slots {
		sheet.Merge(&s.sheet, &w.log)
		if s.unknown {
			span.From = s.start + slotTime
		}
	}
	sheet.Open = len(latency.ObserveOpen(v, sheet.Observer(&w.log)))

	if active, ok := sheet.Active(); ok {
		span.From = min(max(span.From, active.From), span.To)
	}
	return sheet.Table(&w.log, span, v.Now(), PeriodsMax), sheet.Parts(&w.log, span)
}

// recent returns the slots that count for the current figures.
func (w *TrafficWindow) recent() []*slot {
	recent := w.slots[max(0, len(w.slots)-1-recentSlots):]
	for recent[0].unknown { // the last one never is
		recent = recent[1:]
	}
	return recent
}
