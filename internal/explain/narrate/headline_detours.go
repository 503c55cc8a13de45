package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// withDetour adds to a finding that a node's address is wrong, and what repairs that.
func withDetour(f explainedHeadline, d replay.Detour) explainedHeadline {
	f.More = human.Sentence(d.String())
	switch d.Reaches {
	case "":
		f.Why = "Raft only uses the addresses in its configuration, even if " + d.To + "'s own messages arrive."
	case d.From:
		f.Why = "A leader that gets its own AppendEntries steps down."
	default:
		f.Why = "No request names its receiver. So " + d.Reaches + " answers, and " + d.From + " counts that for " + d.To + "."
	}
	f.Why += " To repair the address, add " + d.To + " again, or recover."
	return f
}

// detourOf returns a wrong address that explains a machine.
func detourOf(v replay.View, m replay.MachineView) (replay.Detour, bool) {
	switch {
	case !m.Known():
		for _, name := range v.Roster() {
			if d, ok := v.DetourTo(name); ok {
				return d, true
			}
		}
	case facts.IsKind(m, catalog.Node) && m.Open():
		return v.DetourTo(m.Node())
	case facts.IsKind(m, catalog.Election):
		for l := range m.EffectsBack {
			if d, ok := v.Of(l.Machine).Detour(); ok {
				return d, true
			}
		}
	case facts.IsKind(m, catalog.Replication) && m.Open():
		return v.Detour(endsOf(m))
	}
	return m.Detour()
}
