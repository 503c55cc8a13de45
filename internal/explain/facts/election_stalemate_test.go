package facts_test

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
)

// A vote needs both directions of a link: one for the request, and one for the answer.
func TestOneWayCutIsAStalemate(t *testing.T) {
	const leaderless = "cluster leader=n1\nrun until leader; advance 200ms; crash n1; "
	if s, ok := facts.StalemateOf(scenariotest.Lines(t, leaderless+"advance 10ms").View()); ok {
		t.Errorf("got %+v, although n2 and n3 can elect a leader", s)
	}

	v := scenariotest.Lines(t, leaderless+"cut n2 > n3; advance 5s").View()
	s, ok := facts.StalemateOf(v)
	if !ok || !s.Cuts || len(s.Out) != 1 {
		t.Fatalf("got %+v, %t, want a stalemate with a cut and one voter out", s, ok)
	}
	for candidate, voter := range map[string]string{"n2": "n3", "n3": "n2"} {
		if r := s.Obstacle(v, candidate, voter); r.Cause != facts.LinkCut || r.Node != "n2" || r.Peer != "n3" {
			t.Errorf("%s asks %s: got %+v, want the cut from n2 to n3", candidate, voter, r)
		}
		if r := s.Obstacle(v, candidate, "n1"); r.Cause != facts.VoterDown {
			t.Errorf("%s asks n1: got %+v, want that it is down", candidate, r)
		}
	}
}
