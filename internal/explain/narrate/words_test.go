package narrate_test

import (
	"testing"

	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
)

func TestFreezeAmongOtherHolds(t *testing.T) {
	s := newScript(t)
	s.node("n1", "leader", 2)
	id := send(s, 0)
	s.num(id, "held", 1)
	s.text(id, "held-by", "freeze n2, rule 1")
	if got, want := narrate.ByUser(s.timeline().View().Machine(id)), ", but n2 is frozen"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestContents(t *testing.T) {
	for label, want := range map[string]string{
		"configuration n1 n2": "config",
		"set configuration=1": "configuration=1",
		"set index5=term2":    "",
		"set index5=term3":    "index5=term3",
		"no-op":               "no-op",
	} {
		s := newScript(t)
		s.node("n1", "leader", 2)
		id := s.born("n1", "entry", "created", "2/5", label)
		if got := logdiff.Contents(s.timeline().Machine(id)); got != want {
			t.Errorf("%q holds %q, want %q", label, got, want)
		}
	}
}
