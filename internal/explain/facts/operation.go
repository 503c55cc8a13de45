package facts

import (
	"math"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/sm"
)

// Effect returns the newest machine that op has caused and that matches, or the zero view. op may be the zero view.
func Effect(v replay.View, op replay.MachineView, matches func(effect replay.MachineView, role string) bool) replay.MachineView {
	if op.Known() {
		for l := range op.EffectsBack {
			if m := v.Of(l.Machine); m.Known() && matches(m, l.Role) {
				return m
			}
		}
	}
	return replay.MachineView{}
}

// EffectAs is Effect for the role of a link, such as catalog.ArrivesAs.
func EffectAs(v replay.View, op replay.MachineView, role string) replay.MachineView {
	return Effect(v, op, func(_ replay.MachineView, is string) bool { return is == role })
}

// At returns the view at a time, but none after v.
func At(v replay.View, at sm.Time) replay.View {
	if then := v.Timeline().AtTime(at); then.Events() < v.Events() {
		return then
	}
	return v
}

// Forever is the end of an operation that has not ended.
const Forever sm.Time = math.MaxInt64

// EndOf returns when a machine finished.
func EndOf(v replay.View, m *replay.Machine) sm.Time {
	motion, took := v.Of(m).Motion()
	if motion == replay.Running {
		return Forever
	}
	return m.Born() + took
}

// Entered returns when a machine first entered one of some states, or Forever.
func Entered(v replay.View, m *replay.Machine, states ...string) sm.Time {
	for mv := range v.Of(m).EachMove {
		if slices.Contains(states, m.Kind().StateName(mv.State)) {
			return mv.At
		}
	}
	return Forever
}

// During divides a time by the machine of a kind that is open on a node. do gets nil for the times without one. The machines
// must end in the order of their births, and the oldest one counts.
func During(v replay.View, kind *sm.Kind, node string, from, to sm.Time, do func(m *replay.Machine, from, to sm.Time)) {
	all := v.ByKindOn(kind, node)
	i := BornBy(all, from)
	if i > 0 && EndOf(v, all[i-1]) > from {
		if i--; i > 0 && EndOf(v, all[i-1]) > from {
			i = sort.Search(i, func(i int) bool { return EndOf(v, all[i]) > from })
		}
		if from == to && !v.BypassesMain(all[i]) {
			do(all[i], from, to)
			return
		}
	}
	for ; i < len(all) && all[i].Born() < to; i++ {
		born, end := max(from, all[i].Born()), min(to, EndOf(v, all[i]))
		if end <= born || v.BypassesMain(all[i]) { // no request queues behind that
			continue
		}
		if born > from {
			do(nil, from, born)
		}
		do(all[i], born, end)
		if from = end; from == to {
			return
		}
	}
	do(nil, from, to)
}

// Overlap calls do with the part of a time that is between two others. An empty time counts where it is.
func Overlap(from, to, begin, end sm.Time, do func(from, to sm.Time)) {
	if a, b := max(from, begin), min(to, end); a < b || from == to && begin <= from && from < end {
		do(a, b)
	}
}
