package overview_test

import (
	"slices"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestHistory(t *testing.T) {
	s, nodes := recordertest.New(), map[string]sm.ID{}
	for _, name := range []string{"n1", "n2", "n3"} {
		nodes[name] = s.Born("node", name, 1, "", name, "")
	}
	move := func(node string, term int64, states ...string) sm.Time {
		s.Wait(time.Second)
		s.Attr(nodes[node], "term", term)
		s.Move(nodes[node], states...)
		return s.Events[len(s.Events)-1].At
	}
	first := move("n1", 2, "candidate", "leader")
	second := move("n2", 3, "candidate", "leader")
	crash := move("n2", 3, "CRASHED") // n1 still acts as leader
	move("n1", 3, "follower")
	third := move("n3", 4, "candidate", "leader")
	resigns := move("n3", 4, "follower")
	again := move("n3", 5, "candidate", "leader")

	run := timelinetest.Of(t, s.Events)
	var h overview.Leaders
	for i := run.NextNotable(-1, 1); i >= 0; i = run.NextNotable(i, 1) {
		h.Note(run, i)
	}
	want := []overview.Tenure{
		{Node: "n1", Term: 2, From: first, Elected: true},
		{Node: "n2", Term: 3, From: second, Elected: true, End: catalog.Crashed, To: crash},
		{Node: "n3", Term: 4, From: third, Elected: true, End: catalog.Follower, To: resigns},
		{Node: "n3", Term: 5, From: again, Elected: true},
	}
	if got := h.Tenures(run.View()); !slices.Equal(got, want) {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
	if got := h.Tenures(run.AtTime(second - 1)); !slices.Equal(got, want[:1]) {
		t.Errorf("before the second election: %+v", got)
	}
	if from, to := h.Overlap(run.View()); from != second || to != crash {
		t.Errorf("two led from %v to %v, want %v to %v", from, to, second, crash)
	}
	if from, to := h.Overlap(run.AtTime(second).Later(second + 5)); from != second || to != second+5 {
		t.Errorf("while two lead: from %v to %v", from, to)
	}
}
