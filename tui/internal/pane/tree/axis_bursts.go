package tree

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/timefold"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// A pause is so long that a disk write next to it would have less than a few columns.
const (
	quietMin   = sm.Time(30 * time.Millisecond)
	quietDisks = 12
)

// foldMax keeps the times of a damaged recording from overflowing in the columns of a burst.
const foldMax = axisMax / barMax

// burstUsual is enough for a message and the truncation that it causes.
const burstUsual = sm.Time(8 * time.Millisecond)

// storyAxis returns the axis for the lines of the body.
func (t *Tree) storyAxis(s *pane.Scene) timeAxis {
	rows := t.rows
	if whole := t.whole.rows[:t.whole.own]; len(whole) > 0 && !t.request.isRetried() { // folding changes no scale
		rows = whole
	}
	plain := newAxis(t.v, rows)
	if !t.request.exists() && t.rows[0].Kind().Ordinary() != catalog.Entry {
		return plain
	}

	from, end, settled := t.storySpan()
	if bursts := t.burstsOf(s, from, end); bursts != nil {
		a := axisOf(from, max(end, bursts[len(bursts)-1].To)-from)
		a.folding = axisFolds{bursts: bursts, end: a.to, settled: settled}
		return a
	}
	if from < plain.from || end > plain.to {
		return axisOf(from, round(max(end-from, axisMin), tenths))
	}
	return plain
}

// storySpan returns when the root began, and when its fate was settled: committed, or removed. Until then, that is the present.
func (g *rowBuilder) storySpan() (from, end sm.Time, settled bool) {
	root := g.rows[0]
	from = root.Born()
	end = facts.EndOf(g.v, root.Machine)
	if q := &g.request; q.exists() {
		from = q.Attempts[0].Born()
		end = max(from+q.Took, q.Progress.Committed.At, q.renewed)
		if q.Pending || q.Progress.Fate == replay.FateUndecided || q.Progress.Fate == replay.FateLost {
			end = facts.Forever
		}
	}

	for i := range g.rows {
		if r := &g.rows[i]; g.isRemoval(r) || r.Removed() {
			end = max(end, facts.EndOf(g.v, r.Machine))
		}
		if at, isForgotten := facts.ForgottenAt(g.v, g.rows[i].MachineView); isForgotten {
			end = max(end, at)
		}
	}
	return from, from + max(0, min(min(end, g.v.Now())-from, axisMax)), end != facts.Forever
}

// burstsOf returns the first burst of a story, and those with disk work or an election. It returns nil if there is no pause.
func (t *Tree) burstsOf(s *pane.Scene, from, end sm.Time) []timefold.Burst {
	if end-from <= 2*quietMin || end-from > foldMax {
		return nil
	}

	all := t.activityOf(s, from, end)
	quiet := max(quietMin, quietDisks*min(all.firstDisk, axisMax/quietDisks), all.longestDisk)
	bursts := timefold.Join(all.parts, quiet)
	if len(bursts) < 2 || end-from <= 2*quiet {
		return nil
	}

	// The last burst grows while the user steps. It gets its room in advance, or each step would change the scale.
	if last := &bursts[len(bursts)-1]; last.Disk > 0 {
		room := max(axisMin, min(burstUsual, 4*cmp.Or(all.firstDisk, burstUsual)))
		for room < last.To-last.From {
			room += room / 2
		}
		last.To = last.From + room
	}
	return slices.DeleteFunc(bursts, func(b timefold.Burst) bool { return b.From > from && b.Disk == 0 && !b.Election })
}

// lineActivity is what the lines of a tree do between two times.
type lineActivity struct {
	from, to    sm.Time
	parts       []timefold.Burst
	firstDisk   sm.Time // the first disk work that is over
	longestDisk sm.Time
}

// movesMax limits the moves of one line that decide the pauses.
const movesMax = 32

func (t *Tree) activityOf(s *pane.Scene, from, to sm.Time) lineActivity {
	all := lineActivity{from: from, to: to, parts: make([]timefold.Burst, 0, 4*len(t.body))}
	all.add(timefold.Instant(from))
	all.add(timefold.Instant(to))
	for i := range t.body {
		l := &t.body[i]
		if !l.machine.Known() {
			continue
		}

		if l.kind != neighborLine {
			all.addMachine(t.v, l.machine)
		}
		for _, m := range l.inside {
			if l.kind == rowLine && facts.UsesDisk(m) {
				all.addMachine(t.v, m)
			}
		}
		for _, stretch := range t.pathAt(s, i) {
			if stretch.OwnClass() == latency.Disk {
				all.addDisk(stretch.From, stretch.From+stretch.Took)
			}
		}
	}

	// A disk operation that is held or queued must not look shorter than one that works. So its pause begins that much later.
	for i := range t.body {
		if m := t.body[i].machine; facts.UsesDisk(m) && m.Born() <= to {
			all.addDisk(m.Born(), min(m.Born()+all.longestDisk, facts.EndOf(t.v, m.Machine), to))
		}
	}
	return all
}

func (all *lineActivity) add(instant timefold.Burst) {
	if all.from <= instant.From && instant.From <= all.to {
		all.parts = append(all.parts, instant)
	}
}

// addDisk adds disk work, also just after the end: the followers of a late commit are only a moment behind.
func (all *lineActivity) addDisk(from, to sm.Time) {
	work := timefold.DiskWork(max(from, all.from), min(to, all.to+burstUsual))
	if work.From <= work.To {
		all.parts = append(all.parts, work)
		all.longestDisk = max(all.longestDisk, work.Disk)
	}
}

func (all *lineActivity) addMachine(v replay.View, m replay.MachineView) {
	all.add(timefold.Burst{From: m.Born(), To: m.Born(), Election: facts.IsKind(m, catalog.Election)})

	if at, isForgotten := facts.ForgottenAt(v, m); isForgotten {
		all.add(timefold.Instant(at))
	}

	left := movesMax
	for move := range m.EachMove {
		all.add(timefold.Instant(move.At))
		left--
		if left == 0 {
			return
		}
	}

	switch {
	case facts.IsMessage(m):
		trip := facts.TripOf(v, m)
		for _, leg := range [...]facts.TripLeg{trip.Request, trip.Answer} {
			if leg.Fate == facts.LegArrived || leg.Fate.IsLost() {
				all.add(timefold.Instant(leg.To))
			}
		}
	case facts.UsesDisk(m):
		latency.BarSpans(m, min(facts.EndOf(v, m.Machine), v.Now()), nil, func(s latency.BarSpan) {
			if s.Class != latency.Disk {
				return
			}
			all.addDisk(s.From, s.To)
			if all.firstDisk == 0 && !m.Open() {
				all.firstDisk = s.To - s.From
			}
		})
	}
}
