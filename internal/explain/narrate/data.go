package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeData describes state machines that keep their data on disk.
func (s *scene) describeData() {
	for _, c := range s.changes {
		if _, found := c.attr(catalog.AttrData); found && c.kind == catalog.Node {
			s.important = true
			s.say(rankRole, foundData(c.m))
		}
		if _, skips := c.attr(catalog.AttrSkipped); skips && c.kind == catalog.Node {
			s.say(rankLife, skipsEntries(c.m))
		}
		if c.kind == catalog.Entry && c.entered(catalog.Applied) && c.num(catalog.AttrAgain) > 0 {
			s.important = true
			s.say(rankApplied, appliedAgain(c.m))
		}
	}
}

func foundData(life replay.MachineView) string {
	return life.Node() + "'s state machine still has its data up to entry " + itoa(life.Number(catalog.AttrData))
}

func skipsEntries(life replay.MachineView) string {
	return life.Node() + "'s data lacks " + entriesOf(life.Text(catalog.AttrSkipped)) + ", but raft takes everything in its snapshot for applied"
}

// appliedAgain describes an entry whose change was in the node's data already.
func appliedAgain(entry replay.MachineView) string {
	if entry.App() == "" && catalog.ParseRequest(entry.Label()).Verb == catalog.VerbAdd {
		return entry.Node() + "'s data had entry " + indexOf(entry) + " already, so it is applied twice"
	}
	return entry.Node() + "'s data had entry " + indexOf(entry) + " already, and gets it again"
}

// withData adds to the finding of an entry or a node what follows from data on disk.
func withData(v replay.View, f finding, m replay.MachineView) finding {
	switch kind := m.Kind().Model(); {
	case kind == catalog.Entry && m.Number(catalog.AttrAgain) > 0:
		f.More = human.Sentence(appliedAgain(m))
		f.why = "Raft does not remember what it has applied. After a restart, it applies all entries after its snapshot. Until it reaches entry " +
			itoa(m.Number(catalog.AttrAgain)) + ", old values can come back."
	case kind == catalog.Node && m.Open() && m.Text(catalog.AttrSkipped) != "":
		if r := v.Newest(catalog.Restore, m.Node()); r.Known() && r.Life() == m.Life() && r.StateName() == catalog.Done {
			break // a leader's snapshot has repaired it
		}
		f.More, f.why = human.Sentence(skipsEntries(m)), "With NoSnapshotRestoreOnStart, raft trusts that the data on disk is as new as the snapshot."
	case kind == catalog.Node && m.Open() && v.DiffersSince(m.Node()) > 0:
		f.More = "Its state differs since entry " + itoa(v.DiffersSince(m.Node())) + "."
	case kind == catalog.Node && m.Open() && f.More == "":
		if d, ok := v.Diverged(m.Node()); ok {
			f.More = human.Sentence(d.String())
		}
	}
	return f
}
