package shrink

import (
	"slices"

	"raftscope/replay/grammar"
)

// joinSteps returns the ways in which an earlier step can also do the work of step i.
func joinSteps(o *reproduction, i int) (all []editableScript) {
	st := o.steps[i]
	if cmd := waitingForAnswer(st.cmd); cmd != nil {
		if i+1 < len(o.steps) && o.steps[i+1].waits() {
			joined := st.with(cmd)
			joined.took = o.steps[i+1].took
			all = append(all, o.replace(i, i+2, joined))
		} else if i+1 == len(o.steps) && o.ending != nil {
			all = append(all, o.set(i, cmd))
		}
	}
	switch c := st.cmd.(type) {
	case grammar.Write:
		all = append(all, joinWrites(o.editableScript, i, c)...)
	case grammar.Clear:
		all = append(all, limitRule(o.editableScript, i, c)...)
	case grammar.Crash:
		all = append(all, transferInstead(o.editableScript, i, c)...)
	}
	return all
}

// waitingForAnswer adds the option wait to a command. It returns nil if the command has it or cannot have it.
func waitingForAnswer(cmd grammar.Command) grammar.Command {
	if grammar.Waits(cmd) || grammar.WithoutWait(cmd) != nil {
		return nil
	}
	return grammar.Recorded(cmd.String() + " wait")
}

// joinWrites sends the write at i together with the one before it that goes to the same node.
func joinWrites(s editableScript, i int, w grammar.Write) []editableScript {
	for j, st := range slices.Backward(s.steps[:i]) {
		earlier, ok := st.cmd.(grammar.Write)
		if !ok || earlier.Node != w.Node || w.Op == grammar.ApplyOp && earlier.Key != w.Key {
			continue
		}
		times := min(max(1, earlier.Times)+max(1, w.Times), grammar.TimesMax)
		earlier.Times, w.Times = times, times
		return []editableScript{s.set(i, w).replace(j, j+1), s.set(j, earlier).replace(i, i+1)}
	}
	return nil
}

// limitRule replaces the clear at i by a count in its rule.
func limitRule(s editableScript, i int, c grammar.Clear) (all []editableScript) {
	j := slices.IndexFunc(s.steps, func(st scriptStep) bool { return isRule(st.cmd) && (c.All || st.number == c.Rule) })
	if j < 0 || j > i {
		return nil
	}
	rule, untimed := s.steps[j].cmd.(grammar.Fault)
	if !untimed || rule.Count > 0 || rule.Verb == grammar.Hold {
		return nil
	}
	for _, count := range []uint64{1, 2, 5} {
		rule.Count, rule.Chance = count, 1
		all = append(all, s.set(j, rule).replace(i, i+1))
	}
	return all
}

// transferInstead replaces the crash of a leader by a transfer, which needs no restart.
func transferInstead(s editableScript, i int, c grammar.Crash) []editableScript {
	if leader := s.steps[i].before.leader(); leader < 0 || s.cluster.NodeNames()[leader] != c.Node {
		return nil
	}
	return []editableScript{s.set(i, grammar.Transfer{Wait: true})}
}
