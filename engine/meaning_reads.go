package engine

import (
	"context"
	"slices"

	"raftscope/engine/internal/fault"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// rulesMeetReads returns the option snapshot-read of a run. It is off if a leader has sent a snapshot without reading it, although
// a rule applied to its reads.
func rulesMeetReads(ctx context.Context, v replay.View, c grammar.Cluster) (bool, error) {
	if sent := v.Timeline().Kind(catalog.InstallRPC.Name()); c.DiskRate > 0 || sent == nil || sent.Machines() == 0 {
		return true, nil
	}
	commands := window.Commands(v, 0)
	if !slices.ContainsFunc(commands, func(e window.Command) bool { f, ok := ruleIn(e.Text); return ok && f.Ops.IncludesReads() }) {
		return true, nil
	}
	first := slices.IndexFunc(commands, func(e window.Command) bool { _, ok := ruleIn(e.Text); return ok })
	board, found := pastRules{cluster: c, all: map[int]*pastRule{}}, either
	err := window.Events(ctx, v, commands[first].Event, func(events []sm.Event) error {
		for i := range events {
			switch e := &events[i]; {
			case e.Type == sm.Command:
				board.command(e.Text)
			case e.Type == sm.Attributed && e.Key == catalog.AttrFault:
				board.fired(e)
			case e.Type == sm.Attributed && e.Key == catalog.AttrReading:
				found = current
			case e.Type == sm.Born && e.Kind == catalog.InstallRPC.Name() && board.meetsRead(e):
				found = max(found, earlier)
			}
		}
		return nil
	})
	return found != earlier, err
}

// ruleIn returns the rule that a recorded command sets.
func ruleIn(text string) (f grammar.Fault, ok bool) {
	if grammar.ClassOf(text) == grammar.FaultClass {
		f, ok = grammar.Lenient(text).(grammar.Fault)
	}
	return f, ok && f.Machine.Form == 0
}

// pastRules follows the fault rules of a run through its events, as package fault counts them.
type pastRules struct {
	cluster grammar.Cluster
	all     map[int]*pastRule // by number, until they are cleared
	made    int
}

type pastRule struct {
	grammar.Fault
	fired uint64
	last  sm.Time // when it fired
}

func (rs *pastRules) command(text string) {
	if f, ok := ruleIn(text); ok && rs.cluster.Refuses(f) == nil && len(rs.all) < fault.RulesMax {
		rs.made++
		rs.all[rs.made] = &pastRule{Fault: f}
		return
	}
	if class := grammar.ClassOf(text); class == grammar.WorkClass || class == grammar.WaitClass {
		return // they are many, and parsing takes time
	}
	if c, ok := grammar.Lenient(text).(grammar.Clear); ok && c.All {
		clear(rs.all)
	} else if ok {
		delete(rs.all, c.Rule)
	}
}

func (rs *pastRules) fired(e *sm.Event) {
	f, _ := catalog.ParseFault(e.Text)
	for _, by := range catalog.ParseHolds(f.By) {
		if r := rs.all[by.Rule]; r != nil {
			r.fired, r.last = r.fired+1, e.At
		}
	}
}

// meetsRead reports whether a rule applies to the read of a snapshot that is being sent. The events of an instant have no fixed
// order, so a rule is only spent after its last instant.
func (rs *pastRules) meetsRead(sent *sm.Event) bool {
	for _, r := range rs.all {
		spent := r.Count > 0 && r.fired >= r.Count && r.last < sent.At
		if !spent && r.Ops.IncludesReads() && (r.Ops.Node == sent.Node || r.Ops.Node == cond.AllNodes) {
			return true
		}
	}
	return false
}
