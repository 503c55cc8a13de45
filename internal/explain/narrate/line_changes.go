package narrate

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// entryMoves say what a node did with an entry, by the state that the entry entered.
var entryMoves = map[string]string{
	catalog.Created:     "%s began to write %s",
	catalog.Stored:      "%s stored %s",
	catalog.Committed:   "%s marked %s as committed",
	catalog.Applying:    "%s began to apply %s",
	catalog.Applied:     "%s applied %s",
	catalog.Truncated:   "%s truncated %s",
	catalog.Compacted:   "%s compacted %s",
	catalog.Replaced:    "%s replaced %s with a snapshot",
	catalog.Overwritten: "%s overwrote %s",
	catalog.Failed:      "%s could not store %s",
}

// MachineChange says how a machine changed: "n2 stored entry 5 of term 2". The text is safe to
// print to a terminal, like that of CellChange and FieldChange.
func MachineChange(t *replay.Timeline, c replay.Change) string {
	v, e := t.At(c.Event+1), t.Event(c.Event)
	m := v.Of(c.Of)
	name, state := `"`+LabelOf(v, c.Of).What+`"`, strings.ToLower(m.StateName())
	if m.Node() != "" {
		name += " on " + m.Node()
	}
	text := name + " began"
	term, index, _ := m.Position()
	entry := "entry " + itoa(index) + " of term " + replay.TermText(term)
	switch move, isEntry := entryMoves[m.StateName()], facts.IsKind(m, catalog.Entry); {
	case e.Type == sm.Abandoned && t.Traced():
		text = tracedMove(m)
	case e.Machine != m.ID() && t.Records().Gaps:
		text = m.Node() + "'s recording begins again, and does not show " + entry
	case isEntry && facts.IsAmidPowerCut(v, m.Node()) && facts.IsForgotten(v, c.Of):
		text = m.Node() + " lost " + entry + " in a power cut"
	case isEntry && facts.IsAmidPowerCut(v, m.Node()):
		text = "a power cut left " + entry + diskMedium.of(m.Node())
	case e.Machine != m.ID(): // a new life began
		text = m.Node() + " no longer has " + entry + " on its disk"
	case e.Type == sm.Abandoned && t.Joined():
		text = name + " was still " + state + " when the recording ended"
	case e.Type == sm.Abandoned:
		text = name + " was still " + state + " when its node went down"
	case e.Type == sm.Closed:
		text = name + " ended as " + state
	case isEntry && e.Type == sm.Born && m.StateName() == catalog.Stored:
		text = m.Node() + " found " + entry + entryMedium(v, m.Node(), index).inIts()
	case isEntry && move != "":
		text = fmt.Sprintf(move, m.Node(), entry)
	case e.Type != sm.Born:
		text = name + " went from " + strings.ToLower(t.At(c.From).Of(c.Of).StateName()) + " to " + state
	}
	return human.Clean(text)
}

// CellChange says how a node's log changed at an index.
func CellChange(t *replay.Timeline, c replay.Change, node string, index uint64) string {
	if c.Of == nil {
		return human.Clean(node + " has entry " + itoa(index) + " in a snapshot")
	}
	return MachineChange(t, c)
}

// FieldChange says which of a node's fields changed: "n2's term went from 2 to 3".
func FieldChange(t *replay.Timeline, c replay.Change, node string, fields []replay.NodeField) string {
	before, after := t.At(c.From), t.At(c.Event+1)
	var parts []string
	verb := " went" // only the first part has it
	for _, f := range fields {
		if was, is := before.Field(node, f), after.Field(node, f); was != is {
			parts = append(parts, f.Noun()+verb+" from "+was+" to "+is)
			verb = ""
		}
	}
	text := node + "'s " + strings.Join(parts, ", its ")
	if facts.IsAmidPowerCut(after, node) {
		text += " in a power cut"
	}
	if was := before.Node(node).Life; was != after.Node(node).Life {
		switch {
		case was == 0:
			text = node + " started"
		case after.Newest(catalog.Node, node).IsRecovery():
			text = node + " was recovered"
		case len(fields) > 1: // nearly all of them change
			text = node + " restarted"
		default:
			text += " when it restarted"
		}
	}
	return human.Clean(text)
}
