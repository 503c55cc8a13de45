package replay

import (
	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// noteCommand remembers a command that was not refused, for later questions.
func (t *Timeline) noteCommand(e *sm.Event, at uint32) {
	c := t.ParseCommand(e.Text)
	if !c.Class.Passive() && c.Class != grammar.WorkClass {
		t.injected.Take(View{t: t, n: at}.meaningOf(c, e.At))
		t.live.disturbances.command(e, c)
	}

	switch typed := c.Typed.(type) {
	case grammar.Cut, grammar.Heal:
		push(&t.cutting, at)
	case grammar.Bandwidth:
		push(&t.limits, rateLimit{typed, at})
	case grammar.Cluster:
		t.readClusterLine(e, at)
	case grammar.Reload:
		if typed.Node == cond.AllNodes || t.isNode(typed.Node) {
			t.noteReload(typed, at)
		}
	}
	if c.Class == grammar.FaultClass {
		push(&t.faults, at)
	}
}

// meaningOf returns the command after a view, with what its words mean there.
func (v View) meaningOf(c grammar.RecordedCommand, at sm.Time) faultlist.Command {
	options, _ := v.t.Options()
	meant := faultlist.Command{RecordedCommand: c, Event: v.Events(), At: at, Options: options, Nodes: v.Roster()}

	if f, _ := c.Typed.(grammar.Fault); f.Machine.Form != 0 {
		if op := v.Find(f.Machine); op.Known() {
			meant.Op = op.ID()
			meant.Ops = op.selectedBy()
		}
	}
	return meant
}

// Injected returns the faults that a user has injected.
func (v View) Injected() faultlist.List { return v.t.injected.At(v.Events()) }

// isToldToStop reports whether a node has got the command stop since its last start.
func (v View) isToldToStop(node string) bool {
	life := v.Newest(catalog.Node, node)
	return life.Known() && v.Injected().StopSince(node, life.BornEvent()) != nil
}

// Faults returns the positions of the commands that inject a fault, such as cut and freeze, without refused ones.
// The caller must not change the slice.
func (v View) Faults() []uint32 { return v.soFar(&v.t.faults) }

// CutCommands returns the positions of the commands cut and heal. Only they change IsCut. The caller must not change the slice.
func (v View) CutCommands() []uint32 { return v.soFar(&v.t.cutting) }
