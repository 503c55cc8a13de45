package knownbugs

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/history"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// violations returns everything that went wrong in a run, in order.
func violations(v replay.View, verdict history.CheckVerdict) []rules.Violation {
	all := v.BrokenRules()
	for _, p := range panics(v) {
		// A panic about an entry that the node once had also breaks durable-log.
		if !slices.ContainsFunc(all, func(o rules.Violation) bool { return o.Rule == rules.DurableLog && o.Seq == p.Seq }) {
			all = append(all, p)
		}
	}
	// The user's code may fail a request, and only a whole simulated run shows all faults.
	if v.Timeline().App() == "" && v.LivenessDeadline() > 0 && window.IsExactFrom(v, 0) {
		all = slices.Concat(all, healthyRuleViolation(v), unstored(v))
	}
	all = append(all, HistoryViolations(v, verdict)...)
	slices.SortStableFunc(all, func(a, b rules.Violation) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}

// panics returns where raft would panic or does not start, although the disk works.
func panics(v replay.View) (all []rules.Violation) {
	if v.Count(catalog.Node, catalog.Crashed) == 0 {
		return nil
	}
	for _, m := range v.ByKind(catalog.Node) {
		life := v.Of(m)
		if !crashOf(life).LacksEntry() {
			continue
		}
		then := v.Timeline().At(facts.SetAt(life, catalog.AttrReason) + 1)
		all = append(all, violationBy(life, PanicRule, m.Node()+" crashes: "+life.Text(catalog.AttrReason), then))
	}
	return all
}

// unstored returns a violation of storedRule, if there is any. It would take a crash and a second fault to turn that into damage.
// A truncation may run in the background, and a compaction is optional, so they do not count.
func unstored(v replay.View) []rules.Violation {
	for _, kind := range []*sm.Kind{catalog.Meta, catalog.Append, catalog.Snapshot, catalog.Restore} {
		for op := range newestFirst(v, kind, "") {
			if op.StateName() != catalog.Failed {
				continue
			}
			for _, cause := range op.Causes() {
				request := v.Of(cause.Machine)
				if facts.IsHandling(request) && request.StateName() == catalog.Done {
					sentence := fmt.Sprintf("%s accepts %s, although %s has failed", op.Node(), request.Name(), op.Name())
					return []rules.Violation{violationBy(request, storedRule, sentence, v.Timeline().At(facts.LastMove(request)+1))}
				}
			}
		}
	}
	return nil
}

// violationBy returns a violation that one machine shows at a moment.
func violationBy(m replay.MachineView, rule, sentence string, then replay.View) rules.Violation {
	return rules.Violation{
		Rule: rule, Sentence: sentence, At: then.Now(), Seq: then.Seq(),
		Events: []uint64{then.Seq()}, Nodes: []string{m.Node()}, Machines: []sm.ID{m.ID()},
	}
}

// HistoryViolations returns a violation for each key that is not linearizable. The view is the end of the run.
func HistoryViolations(v replay.View, verdict history.CheckVerdict) (all []rules.Violation) {
	for _, key := range verdict.KeysWith(history.NotLinearizable) {
		all = append(all, ofHistory(v, key))
	}
	return all
}

// ofHistory returns the violation for a key that is not linearizable. The offending call comes first.
func ofHistory(v replay.View, key history.KeyVerdict) rules.Violation {
	out := rules.Violation{Rule: HistoryRule, Sentence: fmt.Sprintf("key %s: %s", key.Key, key.Reason), At: v.Now(), Seq: v.Seq()}
	out.Overridden = key.Diverged || key.ByPowerCut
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
