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

// ViewAt returns the view at a time, but none after v.
func ViewAt(v replay.View, at sm.Time) replay.View {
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

// FirstEntered returns when a machine first entered one of some states, or Forever.
func FirstEntered(v replay.View, m *replay.Machine, states ...string) sm.Time {
	for mv := range v.Of(m).EachMove {
		if slices.Contains(states, m.Kind().StateName(mv.State)) {
			return mv.At
		}
	}
	return Forever
}

// SplitByMachine splits the time between from and to into intervals, and calls do for each in order. do gets the machine of a kind that
// is open on the node in that interval, or nil if none is. If several are open, it gets the oldest. If from equals to, do is
// called once.
//
// The machines of the kind must end in the order in which they began. Those that bypass raft's main goroutine do not count.
func SplitByMachine(v replay.View, kind *sm.Kind, node string, from, to sm.Time, do func(m *replay.Machine, from, to sm.Time)) {
	all := v.ByKindOn(kind, node)

	// Begin with the oldest machine that is open at from, or else with the next one to begin. Usually at most one is open, so
	// only search if the one before it is open too.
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

// DuringOverlap calls do with the part of a time that is between two others. An empty time counts where it is.
func DuringOverlap(from, to, begin, end sm.Time, do func(from, to sm.Time)) {
	if a, b := max(from, begin), min(to, end); a < b || from == to && begin <= from && from < end {
		do(a, b)
	}
}
