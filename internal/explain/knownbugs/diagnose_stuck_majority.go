package knownbugs

import (
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// stuckMajority returns the finding that stops a follower, if a leader commits nothing because of that. The followers that
// findings stop must complete its majority. Otherwise it would commit nothing without them either.
func (s *violationContext) stuckMajority() (first RaftBug, ok bool) {
	leader := s.culprit
	if !s.breaksRule(rules.WriteCommits) || leader == "" {
		return first, false
	}
	lacking, explained := s.Quorum(leader).Needs(), 0
	for _, node := range s.Voters(leader) {
		switch {
		case !s.Node(node).Up:
		case node == leader || s.keepsUp(node, leader):
			lacking--
		default:
			follower := newViolationContext(s.View, rules.Violation{Rule: rules.FollowerCatchesUp, Nodes: []string{node, leader}}, s.end)
			if f, stops := follower.finding(); stops {
				if explained++; explained == 1 {
					first = f
				}
			}
		}
	}
	return first, lacking > 0 && explained >= lacking
}

// keepsUp reports whether a follower does its part for its leader's next commit.
func (s *violationContext) keepsUp(follower, leader string) bool {
	n, l := s.Node(follower), s.Node(leader)
	inTerm := n.Term == l.Term && n.LastTerm == l.Term

	// The leader only waits for others. An entry of an earlier term commits nothing.
	match := s.Progress(leader, follower).Match
	counted := match > l.Commit && s.Entry(leader, l.Term, match).Known()

	// The leader has nothing more to send, and will hear that all has arrived.
	wait, _ := s.Waits(follower)
	hasAll := n.Last == l.Last && !s.refuses(follower) && !wait.Stuck
	return inTerm && (counted || hasAll)
}

// refuses reports whether a node has refused the last request of its leader.
func (s *violationContext) refuses(node string) bool {
	for m := range newestFirst(s.View, catalog.AppendFollower, node) {
		if !m.Open() {
			return m.StateName() == catalog.Rejected
		}
	}
	return false
}
