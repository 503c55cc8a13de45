package draw

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// visitsMax is how many states of a machine a picture names outside its bar.
const visitsMax = 12

// lastVisits returns the last states of a machine, and whether there were more.
func (t *treePicture) lastVisits(m replay.MachineView) (last []states.Visit, more bool) {
	for visit := range states.Visits(t.v, m) {
		if len(last) == visitsMax {
			last = slices.Delete(last, 0, 1)
			more = true
		}
		last = append(last, visit)
	}
	return last, more
}

func stateName(m replay.MachineView, s sm.State) string { return clean(states.Name(m.Kind(), s)) }

// timed returns the name of a state with its duration, if it has one.
func timed(m replay.MachineView, visit states.Visit) string {
	if visit.Took() == 0 {
		return stateName(m, visit.State)
	}
	return stateName(m, visit.State) + " " + human.Duration(visit.Took())
}

// stateSequence returns the states of a machine with their durations, and the usual way onward.
func (t *treePicture) stateSequence(m replay.MachineView) string {
	var way, onward []string
	visits, more := t.lastVisits(m)
	if more {
		way = append(way, "…")
	}
	for _, visit := range visits {
		way = append(way, timed(m, visit))
	}
	for _, s := range states.Onward(m) {
		onward = append(onward, stateName(m, s))
	}

	if len(onward) == 0 {
		return arrows(way)
	}
	return arrows(way) + " (usually next: " + strings.Join(onward, ", ") + ")"
}

func arrows(names []string) string { return strings.Join(names, " → ") }

// unnamed returns the states after the last one that the bar has named. If they are too wide, it drops their durations, and then
// the first ones.
func (b *rowBar) unnamed(motion replay.Motion, room float64) string {
	var long, brief []string
	visits, _ := b.lastVisits(b.m)
	for _, visit := range visits {
		isNamed := visit.From < b.named
		isAfterwards := motion != replay.NeverMoved && visit.From > b.stop // such as a compaction
		onlyBegins := visit.To == b.m.Born() && !visit.Last
		hasMark := b.m.Kind().StateName(visit.State) == catalog.Done
		if !isNamed && !isAfterwards && !onlyBegins && !hasMark {
			long = append(long, timed(b.m, visit))
			brief = append(brief, stateName(b.m, visit.State))
		}
	}

	style := b.remarkStyle(Left)
	if style.Width(arrows(long)) <= room {
		return arrows(long)
	}
	text := arrows(brief)
	for len(brief) > 1 && style.Width(text) > room {
		brief = brief[1:]
		text = "… " + arrows(brief)
	}
	return text
}
