package health

import (
	"sync"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// TrafficSpan is how far a TrafficWindow looks back.
	TrafficSpan = TrafficSlots * slotTime
	// TrafficSlots is into how many parts it divides that time.
	TrafficSlots = 60
	slotTime     = sm.Time(500e6)

	// spareSlots are older than the TrafficSpan. Wide points of a [TrafficSeries] begin there.
	spareSlots = 3

	// recentSlots is how many complete slots count for the figures of the disks. Fewer would make them jitter.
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
	ring  [spareSlots + TrafficSlots + 1]trafficSlot
	all   []*trafficSlot // of the last view, the oldest first; only the last one is incomplete
	slots []*trafficSlot // without the spare ones

	log      periods.EventLog
	logged   struct{ from, to int } // the events that it has read
	lost     lostWrites
	failures facts.FailureTracker
	examples [len(facts.FailedWrites{})]fateExample

	// Finished writes do not change, so their paths are kept for as long as each call of At needs them.
	known, stale map[*replay.Machine]ExplainedWrite
}

// Move lets go of the last timeline. If the next one has the same past, the charts keep the time before its first event.
func (w *TrafficWindow) Move(to *replay.Timeline) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.move(to)
}

func (w *TrafficWindow) move(to *replay.Timeline) {
	if w.t == to {
		return
	}
	next := slotWindow{t: to, known: map[*replay.Machine]ExplainedWrite{}, stale: map[*replay.Machine]ExplainedWrite{}}
	for i, s := range w.ring {
		if s.done && s.start <= unloaded(to) && s.next <= window.CommonEvents(window.RunOf(w.t), window.RunOf(to)) {
			s.move(to)
			next.ring[i] = s
		}
	}

	// A new log would not know the time before the timeline, so the waits of that time would be cut off.
	first := to.FirstEvent()
	logReachesIt := w.t != nil && window.SameRun(w.t, to) && w.logged.from <= first && first <= w.logged.to
	if logReachesIt && w.log.Unlisted == 0 {
		next.log = w.log
		next.logged = w.logged
	} else {
		next.logged.from = first
	}
	if w.t != nil && window.SameRun(w.t, to) {
		next.lost = w.lost
	}
	w.slotWindow = next
}

// unloaded returns the time up to which a timeline may lack events, or -1.
func unloaded(t *replay.Timeline) sm.Time {
	if first := t.FirstEvent(); first > 0 {
		return t.At(first).Now()
	}
	return -1
}

// slotsAt returns the numbers of the slots that a window has at a moment.
func slotsAt(v replay.View) (oldest, newest int) {
	newest = int(min(max(0, v.Now()), endOfTime) / slotTime)
	return max(0, newest-TrafficSlots-spareSlots), newest
}

// eventsBefore returns how many events of a view come before a slot.
func eventsBefore(v replay.View, slot int) int {
	return min(v.Timeline().AtTime(sm.Time(slot)*slotTime-1).Events(), v.Events())
}

// IsQuick reports whether At has so few writes to trace that a key may wait for it.
func (w *TrafficWindow) IsQuick(v replay.View) bool {
	const writesMax, eventsPerWrite = 200, 40
	const countsPerTrace = 20 // counting a lost write is that much quicker than tracing one
	w.mu.Lock()
	defer w.mu.Unlock()

	unread := len(v.Unfinished(catalog.Exec)) * eventsPerWrite
	if w.lost.isStale(v) {
		unread += v.Events() / countsPerTrace
	}
	oldest, newest := slotsAt(v)
	for n := oldest; n <= newest; n++ {
		from := max(eventsBefore(v, n), v.Timeline().FirstEvent())
		to := eventsBefore(v, n+1)
		s := &w.ring[n%len(w.ring)]
		if continues := w.t == v.Timeline() && s.start == sm.Time(n)*slotTime && s.next <= to; continues {
			from = max(from, s.next)
		}
		unread += max(0, to-from)
	}
	return unread <= writesMax*eventsPerWrite
}

// ReadAhead traces the writes up to a view, so that the next call of At has less to do.
func (w *TrafficWindow) ReadAhead(v replay.View) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.read(v)
}

// read moves the window to a view.
func (w *TrafficWindow) read(v replay.View) {
	t := v.Timeline()
	w.move(t)
	w.log.Read(window.OnlyPart(v))
	w.logged.to = max(w.logged.to, v.Events())

	oldest, newest := slotsAt(v)
	w.all = w.all[:0]
	for n, from := oldest, eventsBefore(v, oldest); n <= newest; n++ {
		s, to := &w.ring[n%len(w.ring)], eventsBefore(v, n+1)
		switch start := sm.Time(n) * slotTime; {
		case start <= unloaded(t) && n < newest:
			if s.start != start || !s.done {
				s.reset(start, from)
				s.unknown = true
			}
		case s.start != start || s.next > to || s.next < from:
			s.reset(start, max(from, t.FirstEvent()))
			fallthrough
		default:
			s.read(t.At(to), &w.log)
			s.done = n < newest && start > unloaded(t)
		}
		w.all, from = append(w.all, s), to
	}
	w.slots = w.all[max(0, len(w.all)-TrafficSlots-1):]
}

// periods adds up the slots and the writes in flight. It also returns the first attempts of those.
func (w *TrafficWindow) periods(v replay.View) (_ periods.Table, parts []periods.Period, open []*replay.Machine) {
	var sheet periods.SliceSums
	span := latency.TimeSpan{From: w.slots[0].start, To: v.Now()}
	for _, s := range w.slots {
		sheet.Merge(&s.sheet, &w.log)
		if s.unknown || s.start < w.log.Since {
			span.From = s.start + slotTime
		}
	}
	if span.From > span.To { // the log begins in the newest slot
		span.From = min(w.log.Since, span.To)
	}
	open = latency.ObserveOpen(v, sheet.Observer(&w.log))
	sheet.Open = len(open)

	if active, ok := sheet.Active(); ok {
		span.From = min(max(span.From, active.From), span.To)
	}
	return sheet.Table(&w.log, span, v.Now(), PeriodsMax), sheet.Parts(&w.log, span), open
}

// recent returns the slots that count for the figures of the disks.
func (w *TrafficWindow) recent() []*trafficSlot {
	recent := w.slots[max(0, len(w.slots)-1-recentSlots):]
	for recent[0].unknown { // the last one never is
		recent = recent[1:]
	}
	return recent
}
