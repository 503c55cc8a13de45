package facts

import (
	"raftscope/replay"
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
