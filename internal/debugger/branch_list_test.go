package debugger

import (
	"slices"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
)

// family returns three branches. Each is a child of the one before. The last one is empty, and the current one.
func family(t *testing.T) (d *Debugger, first, second, third *Branch) {
	events := recordertest.Workload(200)
	d = New(Config{Timeline: timelinetest.Of(t, events)})
	first = d.current
	second = d.add(first.newChild(2, timelinetest.Of(t, events[:100]), nil))
	if err := second.run.Append(events[100:150]); err != nil {
		t.Fatal(err)
	}
	third = d.add(second.newChild(3, timelinetest.Of(t, events[:120]), nil))
	d.Switch(third)
	return d, first, second, third
}

func TestBranchesDrop(t *testing.T) {
	d, first, second, third := family(t)
	d.remove(second)
	d.remove(second)
	if third.parent != first || third.shared != 100 {
		t.Errorf("the child is %+v", third)
	}
	if _, err := d.Branch(2); err == nil || err.Error() != "there is no branch 2, only 1, 3" {
		t.Errorf("the error is %v", err)
	}
}

// An empty branch gives its number to the next one, and its marks to its parent.
func TestBranchesLeaveEmpty(t *testing.T) {
	d, first, second, third := family(t)
	fromEmpty := d.nextNumber()
	if d.current = second; fromEmpty != 3 || d.nextNumber() != 4 {
		t.Errorf("the next numbers are %d and %d", fromEmpty, d.nextNumber())
	}
	d.current = third
	third.Expect(nil, third.run.At(7))
	d.Switch(second)
	d.Switch(first)
	if !slices.Equal(d.branches, []*Branch{first, second}) || second.newMarks != 1 {
		t.Errorf("%d branches, %d new marks", len(d.branches), second.newMarks)
	}
}

func TestBranchesPair(t *testing.T) {
	d, first, second, third := family(t)
	for _, test := range []struct {
		here   *Branch
		number int
		a, b   *Branch
	}{{third, 0, second, third}, {third, 1, first, third}, {first, 1, first, third}, {first, 2, first, second}} {
		d.current = test.here
		if c, err := d.Compare(test.number); err != nil || c.Old.View.Timeline() != test.a.run || c.New.View.Timeline() != test.b.run {
			t.Errorf("diff %d on branch %d compares the wrong ones: %v", test.number, test.here.number, err)
		}
	}
}

func TestBranchesUnsaved(t *testing.T) {
	d, _, second, _ := family(t)
	if got := d.BranchesWhere(SaveStatus{}.LacksEvents); !slices.Equal(got, []*Branch{second}) {
		t.Errorf("%d branches are unsaved", len(got))
	}
	if second.MarkReproducible(); (SaveStatus{}).LacksEvents(second) {
		t.Error("what a scenario gives again needs saving")
	}
}

// A large recording is still being read while the user quits. Its later events are in the file too.
func TestRecordingGrowsAfterCheck(t *testing.T) {
	events := recordertest.Workload(200)
	d := New(Config{Timeline: timelinetest.Of(t, events[:100]), Saver: &Saver{}})
	b := d.current

	saved := d.CheckFiles().Run(t.Context())
	if err := b.run.Append(events[100:]); err != nil {
		t.Fatal(err)
	}
	if saved.LacksEvents(b) || saved.Events(b) != len(events) {
		t.Errorf("only %d of %d events count as saved", saved.Events(b), len(events))
	}
}
