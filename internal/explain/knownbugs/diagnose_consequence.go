package knownbugs

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// lastingDamage is what an earlier violation has left behind. Later violations that follow from it have
// the same cause.
type lastingDamage struct {
	violationCause
	reaches func(later *violationContext) bool
	local   bool // reaches needs the timeline of the violation
}

// remember keeps the damage that a violation does.
func (r *runDiagnosis) remember(s *violationContext, c violationCause) {
	if c.nearMiss {
		return
	}
	if c.finding == nil && !c.byUser {
		c.echo = true
		r.appBug = r.appBug || s.Violation.App && !s.breaksRule(catalog.RuleStateVisible)
	}
	if r.misled == nil && s.misleadsApp() {
		r.misled = &c
	}
	entries := s.entries
	d := lastingDamage{violationCause: c}
	switch {
	case s.breaksRule(rules.StateMachineSafety) && len(entries) == 2: // the second entry was lost, and is committed anyway
		d.local, d.reaches = true, func(later *violationContext) bool { return later.touches(entries[1]) }
	case s.breaksRule(rules.ElectionSafety, rules.LeaderCompleteness, rules.LogMatching, rules.OneConfiguration):
		// The history has forked: two leaders disagree on what is committed, or two logs differ where raft cannot see it.
		d.reaches = func(*violationContext) bool { return true }
	case s.differentData():
		d.local = true
		d.reaches = func(later *violationContext) bool {
			return later.breaksRule(HistoryRule) && slices.ContainsFunc(s.comparedData(), later.servesFrom)
		}
	case s.breaksRule(rules.StoredConfiguration):
		d.reaches = func(later *violationContext) bool {
			return rules.IsLiveness(later.Rule) && slices.ContainsFunc(later.nodes, func(node string) bool { return usesPhantom(later.View, node) })
		}
	case s.lacksEntry():
		node := s.culprit
		d.reaches = func(later *violationContext) bool { return later.needsGapOf(node) }
	default:
		return
	}
	r.damages = append(r.damages, d)
}

// earlierCause returns the cause of the first damage that leads to the violation.
func (r *runDiagnosis) earlierCause(s *violationContext) violationCause {
	if s.breaksRule(rules.OneVote, rules.CachedLastEntry, rules.LeaderAppendOnly) { // each node keeps these by itself
		return violationCause{}
	}
	if s.electedBySameVoters() { // that takes a second vote or a wrong count, whatever the logs have
		return violationCause{}
	}
	for _, d := range r.damages {
		if d.reaches(s) {
			return d.violationCause
		}
	}
	return violationCause{}
}

// electedBySameVoters reports whether the violation is that two nodes have won a term with the same configuration.
func (s *violationContext) electedBySameVoters() bool {
	nodes, events := s.nodes, s.Violation.Events
	voters := func(i int) []string { return s.Timeline().AtSeq(events[i]).Voters(nodes[i]) }
	return s.breaksRule(rules.ElectionSafety) && len(nodes) == 2 && len(events) == 2 && slices.Equal(voters(0), voters(1))
}

// servesFrom reports whether the data of a node of the violation comes from some earlier data.
func (s *violationContext) servesFrom(d nodeData) bool {
	for first := range dataLineage(d.view, d.node) {
		return slices.ContainsFunc(s.nodes, func(node string) bool {
			return slices.ContainsFunc(slices.Collect(dataLineage(s.View, node)), func(o applyInterval) bool { return o.since.Machine == first.since.Machine })
		})
	}
	return false
}

// needsGapOf reports whether the violation is that a node cannot apply or send entries, and its log still
// has a gap.
func (s *violationContext) needsGapOf(node string) bool {
	if !s.lacksEntry() && !s.breaksRule(rules.WriteCommits, rules.FollowerCatchesUp) || !slices.Contains(s.nodes, node) {
		return false
	}
	n := s.Node(node)
	return uint64(len(s.LogBetween(node, n.Snapshot+1, n.Last))) < n.Last-n.Snapshot
}

// touches reports whether the violation is about an entry, or about a node whose data includes it.
func (s *violationContext) touches(entry replay.MachineView) bool {
	if slices.ContainsFunc(s.entries, func(m replay.MachineView) bool { return replay.SameEntry(m.Machine, entry.Machine) }) {
		return true
	}
	return slices.ContainsFunc(s.nodes, func(node string) bool { return dataIncludes(s.View, node, entry) })
}

// dataIncludes reports whether a node's data comes from committing an entry.
func dataIncludes(v replay.View, node string, entry replay.MachineView) bool {
	term, index, _ := entry.Position()
	for s := range dataLineage(v, node) {
		if m := s.end.Entry(s.since.Node(), term, index); m.Known() {
			if at, ok := lastEntered(m, catalog.Committed); ok && at > s.since.BornEvent() {
				return true
			}
		}
	}
	return false
}
