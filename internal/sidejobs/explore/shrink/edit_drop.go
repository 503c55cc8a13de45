package shrink

import (
	"slices"
	"time"

	"raftscope/replay/grammar"
)

// withoutIdleRules drops the rules for faults that never matched.
func withoutIdleRules(o *reproduction) editableScript {
	return o.without(func(st scriptStep) bool { return isRule(st.cmd) && !st.fired })
}

// dropBeginning looks for a late start. Most of a random run has nothing to do with its violation, and
// the candidates with the fewest commands are the cheapest to try.
func (s *shrinker) dropBeginning() {
	for keep := 2; keep < len(s.best.steps); keep += (keep + 1) / 2 {
		if s.shorter(skipped(s.best.editableScript, 0, len(s.best.steps)-keep)) {
			return
		}
	}
}

// dropByKind drops all commands of a kind at once, like all delays. Then it drops all that are about
// a node which the violation does not name.
func (s *shrinker) dropByKind() {
	var kinds []string
	for _, st := range s.best.steps {
		if !st.waits() && !st.undoes() && !slices.Contains(kinds, verb(st)) {
			kinds = append(kinds, verb(st))
		}
	}
	for _, kind := range kinds {
		s.shorter(s.best.without(func(st scriptStep) bool { return verb(st) == kind }))
	}
	for _, node := range s.best.cluster.NodeNames() {
		if !slices.Contains(s.best.diagnosis.Violation.Nodes, node) {
			s.shorter(s.best.without(func(st scriptStep) bool { return !st.undoes() && mentions(st.cmd, node) }))
		}
	}
}

func verb(st scriptStep) string { return grammar.VerbOf(st.cmd).Name }

// dropChunks drops halves, then quarters, and so on.
func (s *shrinker) dropChunks() {
	for n := len(s.best.steps) / 2; n > 2; n = min(n, len(s.best.steps)) / 2 {
		for to := len(s.best.steps); to > 0; to = min(to-n, len(s.best.steps)) {
			s.shorter(skipped(s.best.editableScript, max(0, to-n), to))
		}
	}
}

// settleTime is enough for an election, and for a follower to catch up.
func settleTime(c grammar.Cluster) time.Duration { return 3 * c.ElectionTimeout }

// skipped drops the steps from i up to j, and most of their time. It keeps clients, forged files, and the
// ends of earlier faults.
func skipped(s editableScript, i, j int) editableScript {
	var kept []scriptStep
	var took time.Duration
	for _, st := range s.steps[i:j] {
		if took += st.took; st.undoes() || is[grammar.Client](st) || is[grammar.Forge](st) {
			st.before = nil // what led to it is gone
			kept = append(kept, st)
		}
	}
	if took > 0 {
		kept = append(kept, scriptStep{at: s.steps[j-1].at}.advance(min(took, settleTime(s.cluster))))
	}
	return s.replace(i, j, kept...)
}

// withShorterWaits shortens all long waits at once, which makes later runs cheaper.
func withShorterWaits(s editableScript) editableScript {
	for i, st := range s.steps {
		if limit := settleTime(s.cluster); is[grammar.Advance](st) && st.took > limit {
			s = s.replace(i, i+1, st.advance(limit))
		}
	}
	return s
}

// dropNeighbors drops step i together with the one or two before it. Such steps often need each other.
func dropNeighbors(o *reproduction, i int) (all []editableScript) {
	for from := i - 1; from >= max(0, i-2); from-- {
		all = append(all, o.replace(from, i+1))
	}
	return all
}

// dropStep returns the ways to do without one step.
func dropStep(o *reproduction, i int) []editableScript {
	st := o.steps[i]
	all := []editableScript{o.replace(i, i+1)}
	if !st.waits() {
		if st.took > 0 { // its time may join that of a neighbor
			all = append(all, o.replace(i, i+1, st.advance(st.took)))
		}
		return all
	}
	// The commands between two waits may as well come before both, or after both.
	if j := slices.IndexFunc(o.steps[i+1:], scriptStep.waits); j >= 0 {
		next := o.steps[i+1+j]
		all = append(all,
			o.replace(i+1+j, i+2+j, next.advance(st.took+next.took)).replace(i, i+1),
			o.replace(i+1+j, i+2+j).replace(i, i+1, st.advance(st.took+next.took)))
	}
	return all
}
