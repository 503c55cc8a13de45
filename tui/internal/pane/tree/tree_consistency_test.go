package tree_test

import (
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane/inspector"
	"raftscope/tui/internal/pane/tree"
)

// eachMoment calls do with the first writes of some runs, at every instant from their beginning to their end.
func eachMoment(t *testing.T, do func(v replay.View, write *replay.Machine)) {
	for _, name := range []string{"truncation", "lost-write", "hold-follower", "message-faults"} {
		tl := timelinetest.Recorded(t, "../testdata/"+name+".rsc")
		writes := tl.View().ByKind(catalog.Exec)
		for _, write := range writes[:min(5, len(writes))] {
			for at, open, n := write.BornEvent(), true, 0; open && at < tl.Events(); n++ {
				at = tl.EndOfInstant(at)
				v := tl.At(at)
				if open = v.Of(write).Open(); n < 25 || !open {
					do(v, write)
				}
			}
		}
	}
}

var (
	headlineMs  = regexp.MustCompile(`([0-9.]+) ms`)
	selectedRow = regexp.MustCompile(`(?m)^›.*`)
)

// The tree, the headline and the explanation give a duration the same digits. A disk write is a row of the tree and a part of the
// explanation, and both must mean the same time by it.
func TestOneThingHasOneNumber(t *testing.T) {
	tier.Slow(t)
	ms, disks := human.UnitOf(1e6), 0
	eachMoment(t, func(v replay.View, write *replay.Machine) {
		s, p, g := scene(v, write), tree.New(), grid.New(44, 80)
		_, took := v.Motion(v.Of(write))
		if took == 0 || took >= 1e9 {
			return
		}
		rows, headline := draw(p, s, 130, 60), p.Headline(s)
		new(inspector.Explain).Draw(g.All(), s, false)
		side := g.Plain()
		has := func(text string, d sm.Time) bool {
			return regexp.MustCompile(`(?m) ` + regexp.QuoteMeta(ms.Text(d)) + `( ms| [✓✗])?$`).MatchString(text)
		}
		if !has(selectedRow.FindString(rows), took) || !strings.Contains(side, " "+ms.Text(took)+" ms") {
			t.Fatalf("the write has taken %s:\n%s%s", human.Exact(took), rows, side)
		}
		for _, part := range s.Path(v.Of(write)).Totals {
			if part.Took >= 10e3 && !has(side, part.Took) {
				t.Fatalf("%s has taken %s:\n%s", part.Name, human.Exact(part.Took), side)
			}
			if node, ok := strings.CutSuffix(part.Name, "'s disk"); ok {
				for _, disk := range v.ByKind(catalog.Append) {
					if _, d := v.Motion(v.Of(disk)); disk.Node() == node && disk.Born() >= write.Born() && max(d-part.Took, part.Took-d) < 50e3 {
						if disks++; ms.Text(d) != ms.Text(part.Took) {
							t.Fatalf("%s has taken %s and %s:\n%s%s", part.Name, human.Exact(part.Took), human.Exact(d), rows, side)
						}
					}
				}
			}
		}
		for _, number := range headlineMs.FindAllStringSubmatch(headline.Text+" "+headline.More, -1) {
			if !strings.Contains(rows+side, " "+number[1]) {
				t.Fatalf("only the headline has %s: %s\n%s%s", number[0], headline.Text, rows, side)
			}
		}
	})
	if disks < 50 {
		t.Errorf("only %d disk writes were compared", disks)
	}
}

func TestReasonsAreNotCut(t *testing.T) {
	tier.Slow(t)
	cut, failed := regexp.MustCompile(`✗.*…|[:◆]( \w+)+ ?…`), 0
	eachMoment(t, func(v replay.View, write *replay.Machine) {
		for _, w := range []int{80, 137} {
			got := draw(tree.New(), scene(v, write), w, 30)
			if cut.MatchString(got) {
				t.Fatalf("a reason is cut:\n%s", got)
			}
			if v.Of(write).Failed() && strings.Contains(got, ": dropped") {
				failed++
			}
		}
	})
	if failed < 2 {
		t.Errorf("only %d trees say why a message has failed", failed)
	}
}

// A screen of 80x24 has eleven rows for the tree.
func TestSmallTreeHasTheCriticalPath(t *testing.T) {
	v := timelinetest.Recorded(t, "../testdata/truncation.rsc").View()
	p, s := tree.New(), scene(v, v.Exec(1).Machine)
	got := draw(p, s, 80, 11)
	for row, want := range map[string]int{"proposal": 1, "disk write": 2, "◀ safe": 1, "stores entr": 1, "AppendEntries": 2} {
		if strings.Count(got, row) != want {
			t.Errorf("expected %q %d times:\n%s", row, want, got)
		}
	}
}
