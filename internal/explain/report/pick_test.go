package report

import (
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func pick(t *testing.T, v replay.View) (_ *replay.Machine, why string) {
	t.Helper()
	var s Survey
	if err := s.Add(t.Context(), window.OnlyPart(v)); err != nil {
		t.Fatal(err)
	}
	return v.Machine(sm.ID(s.Picked.Operation.ID)).Machine, s.Picked.Why
}

func TestPageIsAboutTheWorstHarm(t *testing.T) {
	tier.Slow(t)
	const (
		start = "cluster leader=n2 seed=27\nrun until leader; run until logs equal and idle; "
		load  = "client rate=10 set=1; advance 500ms; "
		wipe  = "cut n1; write n2 set x 1 wait; crash n2 n3; forge n3 empty; restart n3; heal; advance 6s; " +
			"expect violation leader-completeness; expect violation acknowledged-write; expect violation state-machine-safety"
	)
	for _, c := range []struct {
		commands        string
		kind            *sm.Kind
		why, has, lacks string
	}{
		{wipe, catalog.Exec, "lost writes", "◆ forge n3 empty", "where the time went"},
		{"crash n2; " + load + "advance 4s", catalog.Exec, "stalls", "the leader n2 crashes", "writes failed with"},
		{"client rate=10 set=1 node=n1; advance 2s; client stop; transfer n3 wait", catalog.Exec, "example", "not the leader", "won the election"},
		{load + "delay append n2 by=2s count=1; advance 3s; write n1 set x 1 wait", catalog.Exec, "stalls", "| n2's disk", "## set x 1"},
		{load + "cut n3; advance 3s", catalog.Node, "stuck", "## More about n3\n\nn3 wants to become leader, but it is cut off.", "where the time went"},
		{"write leader add n 1 retry; run until last n1 >= 3; crash n2; advance 8s", catalog.Exec, "twice", "## add n 1 was applied twice", "◆"},
		{load, catalog.Exec, "slowest", "where the time went", "◆ cut"},
	} {
		v := scenariotest.Lines(t, start+strings.TrimSuffix(c.commands, "; ")).View()
		m, why := pick(t, v)
		if m.Kind().Model() != c.kind || !strings.Contains(why, c.why) {
			t.Errorf("%s: the page is about %s, %s", c.commands, m.Name(), why)
		}
		if page := Page(v, m, RunSource{}); !strings.Contains(page, c.has) || strings.Contains(page, c.lacks) {
			t.Errorf("%s: want %q without %q in\n%s", c.commands, c.has, c.lacks, page)
		}
	}
}
