package latency

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/timefold"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TimeAxis is the time that the tree in a picture or on a page shows.
type TimeAxis struct {
	From, Length sm.Time
	Sections     []AxisSection // of equal width; nil if the axis is linear
}

// AxisSection is a part of a folded axis. Time is linear within it. All sections but the pauses are equally long.
type AxisSection struct {
	From, To sm.Time
	Pause    bool
	Offset   sm.Time // since the last pause, if there is one before it
}

// FoldNote explains a folded axis.
const FoldNote = "… marks a long pause. All other sections of the axis have one scale."

// The shortest and the longest axis. Times in a damaged recording can be anything.
const (
	lengthMin = sm.Time(1e3)
	lengthMax = sm.Time(1e18)
)

// How an axis folds.
const (
	foldFrom    = sm.Time(100e6) // a shorter tree has waited for no timer, and only has a fast disk
	pauseFrom   = sm.Time(20e6)  // longer than the usual message or fsync
	sectionsMax = 7
	momentsMax  = 16 // of one machine
)

// AxisOf returns the axis for the machines of a tree, the root first. It lasts until the root has ended, a little longer if other
// machines end soon after, and until its entries are removed. It is linear unless an operation on the log would vanish.
func AxisOf(v replay.View, rows []replay.MachineView) TimeAxis {
	a := TimeAxis{From: rows[0].Born()}
	_, took := v.Motion(rows[0])
	removals := map[*replay.Machine]bool{}
	hasRemoval := false
	for _, m := range rows {
		_, end := BarEnd(v, m, a.From)
		_, isForgotten := facts.ForgottenAt(v, m)
		if took == 0 || end-a.From < took/5*8 || removals[m.Machine] || isForgotten {
			a.Length = max(a.Length, end-a.From)
		}
		hasRemoval = hasRemoval || removals[m.Machine] || isForgotten
		removals[m.RemovedBy().Machine] = true
	}
	a.Length = min(max(a.Length, took, lengthMin), lengthMax)

	vanishes := func(m replay.MachineView) bool {
		_, took := v.Motion(m)
		changesLog := m.Kind().Ordinary() == catalog.Append || removals[m.Machine]
		return changesLog && a.has(m.Born()) && took > 0 && took < a.Length/100
	}
	if mayFold := hasRemoval || a.Length >= foldFrom; mayFold && slices.ContainsFunc(rows, vanishes) {
		a.fold(a.activity(v, rows))
	}
	return a
}

func (a TimeAxis) has(at sm.Time) bool { return at >= a.From && at-a.From <= a.Length }

// activity returns the moves and the disk work on the axis.
func (a TimeAxis) activity(v replay.View, rows []replay.MachineView) (all []timefold.Burst) {
	for _, m := range rows {
		if facts.IsMessage(m) && Unanswered(v, m) {
			continue // retries would fill every pause
		}

		limit := len(all) + momentsMax
		_, end := BarEnd(v, m, a.From)
		BarSpans(m, end, nil, func(s BarSpan) {
			switch {
			case len(all) >= limit:
			case s.Class == Disk && (a.has(s.From) || a.has(s.To)):
				all = append(all, timefold.DiskWork(max(s.From, a.From), min(s.To, a.From+a.Length)))
			case a.has(s.To):
				all = append(all, timefold.Instant(s.To))
			}
		})
	}
	return append(all, timefold.Instant(a.From))
}

// fold sets the sections, if there is a pause. It takes the largest scale at which all bursts with disk work fit.
func (a *TimeAxis) fold(activity []timefold.Burst) {
	bursts := timefold.Join(activity, min(a.Length/10, pauseFrom))
	bursts = slices.DeleteFunc(bursts, func(b timefold.Burst) bool { return b.Disk == 0 })
	if len(bursts) == 0 {
		return
	}

	for length := lengthMin; length < a.Length/sectionsMax; length += human.Step(length / 10) {
		if sections := a.cover(bursts, length); len(sections) <= sectionsMax {
			a.Sections = sections
			a.Length = sections[len(sections)-1].To - a.From
			return
		}
	}
}

// cover covers the bursts with sections of a length, and longer gaps with pauses. It gives up once there are too many.
func (a TimeAxis) cover(bursts []timefold.Burst, length sm.Time) (all []AxisSection) {
	at := a.From
	resumed := facts.Forever
	for _, b := range append(slices.Clip(bursts), timefold.Instant(a.From+a.Length)) {
		if b.From-at > length {
			all = append(all, AxisSection{From: at, To: b.From, Pause: true})
			at = b.From
			resumed = at
		}
		for ; at < b.To && len(all) <= sectionsMax; at += length {
			all = append(all, AxisSection{From: at, To: at + length, Offset: max(0, at-resumed)})
		}
	}
	return all
}

// Place returns where a time is: 0 at the start of the axis and 1 at its end. It can be outside.
func (a TimeAxis) Place(at sm.Time) float64 {
	for i, s := range a.Sections {
		if at <= s.To || i == len(a.Sections)-1 {
			within := float64(at-s.From) / float64(max(s.To-s.From, 1))
			return (float64(i) + within) / float64(len(a.Sections))
		}
	}
	return float64(at-a.From) / float64(a.Length)
}

// Label returns when a section begins, or "…" for a pause. Seconds after the start, two sections would have the same digits. So
// only the first one after a pause has its time, and the others count from there: "2.26 s", "+2.00 ms".
func (a TimeAxis) Label(s AxisSection) string {
	switch {
	case s.Pause:
		return "…"
	case s.Offset > 0:
		return "+" + human.Duration(s.Offset)
	case s.From > a.From:
		return human.Duration(s.From - a.From)
	}
	return "0"
}
