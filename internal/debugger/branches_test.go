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
	first = d.Current
	second = d.add(first.sprout(2, timelinetest.Of(t, events[:100]), nil))
	if err := second.Run.Append(events[100:150]); err != nil {
		t.Fatal(err)
	}
	third = d.add(second.sprout(3, timelinetest.Of(t, events[:120]), nil))
	d.Switch(third)
	return d, first, second, third
}

func TestBranchesDrop(t *testing.T) {
	d, first, second, third := family(t)
	d.remove(second)
	d.remove(second)
	if third.Parent != first || third.shared != 100 {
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
	if d.Current = second; fromEmpty != 3 || d.nextNumber() != 4 {
		t.Errorf("the next numbers are %d and %d", fromEmpty, d.nextNumber())
	}
	d.Current = third
	third.Expect(nil, third.Run.At(7))
	d.Switch(second)
	d.Switch(first)
	if !slices.Equal(d.Branches, []*Branch{first, second}) || second.NewMarks != 1 {
		t.Errorf("%d branches, %d new marks", len(d.Branches), second.NewMarks)
	}
}

func TestBranchesPair(t *testing.T) {
	d, first, second, third := family(t)
	for _, test := range []struct {
		here   *Branch
		number int
		a, b   *Branch
	}{{third, 0, second, third}, {third, 1, first, third}, {first, 1, first, third}, {first, 2, first, second}} {
		d.Current = test.here
		if c, err := d.Compare(test.number); err != nil || c.Old.View.Timeline() != test.a.Run || c.New.View.Timeline() != test.b.Run {
			t.Errorf("diff %d on branch %d compares the wrong ones: %v", test.number, test.here.Number, err)
		}
	}
}

func TestBranchesUnsaved(t *testing.T) {
	d, _, second, _ := family(t)
	if got := d.Those((*Branch).Unsaved); !slices.Equal(got, []*Branch{second}) {
		t.Errorf("%d branches are unsaved", len(got))
	}
	if second.SavedAt = second.Run.Events(); second.Unsaved() {
		t.Error("saving does not count")
	}
}
