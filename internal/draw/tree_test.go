package draw_test

import (
	"strings"
	"testing"

	"raftscope/internal/draw"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestTree compares pictures of real runs with the kept ones: a write, a lost write, and a follower
// that replaces its entries.
func TestTree(t *testing.T) {
	run := scenariotest.Run(t, "truncation")
	v := run.View()
	for _, c := range []struct {
		name string
		root *replay.Machine
	}{
		{"write", v.Exec(5).Machine},
		{"lost", v.Exec(2).Machine},
		{"replaced", v.Newest(catalog.Truncate, "n3").Causes()[0].Machine},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := draw.Tree(v, c.root, draw.Options{File: "truncation.rsc"})
			golden.Same(t, "testdata/tree-"+c.name+".svg", string(s.SVG(draw.Auto)))
		})
	}
}

// A machine with a hundred thousand effects, of a kind that nobody knows, makes a picture of normal
// size that says what is missing.
func TestTreeIsBounded(t *testing.T) {
	tier.Slow(t)
	s := recordertest.New()
	kinds := append(recordertest.Kinds(), sm.KindSpec{Name: "odd", States: []sm.StateSpec{{Name: "busy", Flags: sm.Initial}}})
	root := s.Born("exec", "n1", 1, "", "1", "set x 1")
	for range 100_000 {
		s.Wait(1)
		e := s.Born("append", "n1", 1, "", "", strings.Repeat("long ", 100))
		s.Events[len(s.Events)-1].Kind = "odd"
		s.Link(root, e, "")
	}
	run := replay.NewTimeline()
	if err := run.AddKinds(kinds); err != nil {
		t.Fatal(err)
	}
	if err := run.Append(s.Events); err != nil {
		t.Fatal(err)
	}
	for _, unfold := range []bool{false, true} {
		picture := draw.Tree(run.View(), run.Machine(root), draw.Options{Unfold: unfold})
		svg := string(picture.SVG(draw.Light))
		if len(svg) > 200_000 || !strings.Contains(svg, "Not shown: steps after the first 120 rows.") {
			t.Errorf("with %v, the picture has %d bytes and ends with %s", unfold, len(svg), svg[max(0, len(svg)-300):])
		}
	}
}

func TestLostCopyEndsWithThePowerCut(t *testing.T) {
	v := scenariotest.Breaking(t, "cluster leader=n1\nrun until leader ; run until logs equal and idle ; disk all nosync\n"+
		"write n1 set x 1 ; advance 200ms ; crash n2 power ; advance 1s").View()
	text := strings.Join(strings.Fields(draw.Tree(v, v.LastExec().Machine, draw.Options{}).Desc), " ")
	if strings.Count(text, "lost in a power cut after 197 ms") != 1 || strings.Count(text, "; only cached") != 2 {
		t.Error(text)
	}
}
