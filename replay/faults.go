package replay

import (
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// noteCommand remembers a command that was not refused, for later questions.
func (t *Timeline) noteCommand(e *sm.Event, at uint32) {
	c := recorded.Parse(t, e.Text)
	switch typed := c.Typed.(type) {
	case grammar.Cut, grammar.Heal:
		push(&t.cutting, at)
	case grammar.Bandwidth:
		recorded.AddBandwidth(t, int(at), typed)
	case grammar.Cluster:
		t.readClusterLine(e, at)
	case grammar.Reload:
		if typed.Node == cond.AllNodes || t.isNode(typed.Node) {
			recorded.AddReload(t, int(at), typed)
		}
	}
	if c.Class == grammar.FaultClass {
		push(&t.faults, at)
	}
	t.live.calm.command(e, c)
}

// Faults returns the positions of the commands that inject a fault, such as cut and freeze, without refused ones.
// The caller must not change the slice.
func (v View) Faults() []uint32 { return v.soFar(&v.t.faults) }

// CutCommands returns the positions of the commands cut and heal. Only they change IsCut. The caller must not change the slice.
func (v View) CutCommands() []uint32 { return v.soFar(&v.t.cutting) }
