package shrink

import (
	"slices"

	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// replaceClients looks for a script without background clients that is no longer than the best one. It
// must first get longer, so this is a search of its own.
func (s *shrinker) replaceClients() {
	if s.best.cluster.App != "" || !slices.ContainsFunc(s.best.steps, is[grammar.Client]) {
		return
	}
	other := &shrinker{scriptTester: s.scriptTester, ctx: s.ctx, best: s.best, tried: s.tried, limit: s.limit}
	if other.try(withWrites(s.best), func(*reproduction) bool { return true }) {
		if other.shorten(); other.best.size() <= s.best.size() {
			s.keep(other.best)
		}
	}
	if other.err != nil {
		s.err = other.err
	}
}

// withWrites drops all clients. Before each step that takes time, it sends as many writes as the nodes got
// during that step. For a step that brings a new leader, those to the new one come afterward.
func withWrites(o *reproduction) editableScript {
	nodes := o.cluster.NodeNames()
	s := o.editableScript
	s.steps = nil
	last := scriptStep{to: o.view.Events(), at: o.end} // stands for the ending
	if n := len(o.steps); n > 0 {
		last.from, last.at = o.steps[n-1].to, o.steps[n-1].at+o.steps[n-1].took
	}
	for _, st := range append(slices.Clone(o.steps), last) {
		var before, after []scriptStep
		for n, node := range nodes {
			count := backgroundWrites(o, st, node)
			write := scriptStep{at: st.at, cmd: writes(node, count)}
			switch {
			case count == 0:
			case st.cmd == nil || st.before[n].leads:
				write.before = st.before
				before = append(before, write)
			default:
				write.before = clusterStateOf(o.view.Timeline().At(st.to), nodes, nil)
				after = append(after, write, write.advance(o.cluster.ElectionTimeout))
			}
		}
		s.steps = append(s.steps, before...)
		if st.cmd != nil && !is[grammar.Client](st) {
			s.steps = append(s.steps, st)
		}
		s.steps = append(s.steps, after...)
	}
	return s
}

func writes(node string, count int) grammar.Write {
	w := grammar.Write{Node: node, Op: grammar.Set, Key: "x", Args: []string{"1"}}
	if count > 1 {
		w.Times = min(count, grammar.TimesMax)
	}
	return w
}

// backgroundWrites counts the writes that background clients sent to a node during a step.
func backgroundWrites(o *reproduction, st scriptStep, node string) (n int) {
	for i := st.from; i < min(st.to, o.view.Events()); i++ {
		if e := o.view.Timeline().Event(i); e.Type == sm.Born && e.Node == node {
			if m := o.view.Machine(e.Machine); m.Kind().Model() == catalog.Exec && o.view.Client(m.Machine) > 0 {
				n++
			}
		}
	}
	return n
}
