package finding

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/history"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// violations returns everything that went wrong in a run, in order.
func violations(v replay.View, verdict history.Verdict) []rules.Violation {
	all := v.BrokenRules()
	for _, p := range panics(v) {
		// A panic about an entry that the node once had also breaks durable-log.
		if !slices.ContainsFunc(all, func(o rules.Violation) bool { return o.Rule == rules.DurableLog && o.Seq == p.Seq }) {
			all = append(all, p)
		}
	}
	for _, key := range verdict.Keys {
		if key.Result == history.NotLinearizable {
			all = append(all, ofHistory(v, key))
		}
	}
	slices.SortStableFunc(all, func(a, b rules.Violation) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}

// panics returns where raft would panic or does not start, although the disk works.
func panics(v replay.View) (all []rules.Violation) {
	if v.Count(catalog.Node, catalog.Crashed) == 0 {
		return nil
	}
	for _, m := range v.ByKind(catalog.Node) {
		if !crashOf(v.Of(m)).LacksEntry() {
			continue
		}
		for _, a := range v.Of(m).Attrs() {
			if a.Key == catalog.AttrReason {
				seq := v.Timeline().Event(a.Event).Seq
				all = append(all, rules.Violation{
					Rule: PanicRule, Sentence: m.Node() + " crashes: " + a.Text, At: a.At, Seq: seq,
					Events: []uint64{seq}, Nodes: []string{m.Node()}, Machines: []sm.ID{m.ID()},
				})
			}
		}
	}
	return all
}

// ofHistory returns the violation for a key that is not linearizable. The offending call comes first.
func ofHistory(v replay.View, key history.KeyVerdict) rules.Violation {
	out := rules.Violation{Rule: HistoryRule, Sentence: fmt.Sprintf("key %s: %s", key.Key, key.Reason), At: v.Now(), Seq: v.Seq(), Overridden: key.Diverged}
	if key.Offending == nil {
		return out
	}
	if call := v.Machine(key.Offending.ID); call.Known() {
		answer := v.Timeline().Event(facts.LastMove(call))
		out.At, out.Seq = answer.At, answer.Seq
	} else { // it is in an earlier window; a run whose history is checked has lost no events
		out.At, out.Seq = key.Offending.End, uint64(key.Offending.AnswerEvent())+1
	}
	out.Events = []uint64{out.Seq}
	for _, call := range append([]*history.Call{key.Offending}, key.Against...) {
		out.Machines = append(out.Machines, call.ID)
		if !slices.Contains(out.Nodes, call.Node) {
			out.Nodes = append(out.Nodes, call.Node)
		}
	}
	return out
}
