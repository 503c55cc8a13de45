package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeDetours says where the messages of the instant really went. The other clauses name the
// node that raft means.
func (s *scene) describeDetours() {
	var said []replay.Detour
	for _, c := range s.changes {
		m := c.m
		if c.kind == catalog.AppendFollower || c.kind == catalog.Vote || c.kind == catalog.Install {
			m = causeIn(s.after, m, catalog.ArrivesAs)
		}
		d, ok := m.Detour()
		if !ok || len(c.moves) == 0 || slices.Contains(said, d) || d.Reaches == "" && c.entered(catalog.Failed) { // its failure says it
			continue
		}
		said, s.important = append(said, d), true
		s.say(rankFault, d.String())
	}
}

// withDetour adds to a finding that a node's address is wrong, and what repairs that.
func withDetour(f finding, d replay.Detour) finding {
	f.More = human.Sentence(d.String())
	switch d.Reaches {
	case "":
		f.why = "Raft only uses the addresses in its configuration, even if " + d.To + "'s own messages arrive."
	case d.From:
		f.why = "A leader that gets its own AppendEntries steps down."
	default:
		f.why = "No request names its receiver. So " + d.Reaches + " answers, and " + d.From + " counts that for " + d.To + "."
	}
	f.why += " To repair the address, add " + d.To + " again, or recover."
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
	case m.Kind().Model() == catalog.Node && m.Open():
		return v.DetourTo(m.Node())
	case m.Kind().Model() == catalog.Election:
		for l := range m.EffectsBack {
			if d, ok := v.Of(l.Machine).Detour(); ok {
				return d, true
			}
		}
	case m.Kind().Model() == catalog.Replication && m.Open():
		return v.Detour(ends(m))
	}
	return m.Detour()
}

// atAddress is " at the address 10.0.0.9" for a life in which a node's address is not its name.
func atAddress(life replay.MachineView) string {
	if address := life.Text(catalog.AttrAddress); address != "" {
		return " at the address " + human.Clip(address, labelMax)
	}
	return ""
}
