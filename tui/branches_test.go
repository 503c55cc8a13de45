package tui

import (
	"slices"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
)

// family returns three branches. Each is a child of the one before, and only the last one is empty.
func family(t *testing.T) (bs *branches, first, second, third *branch) {
	events := recordertest.Workload(200)
	first = &branch{number: 1, run: timelinetest.Of(t, events), controller: stateOnly{}}
	second = first.sprout(2, timelinetest.Of(t, events[:100]), stateOnly{})
	if err := second.run.Append(events[100:150]); err != nil {
		t.Fatal(err)
	}
	third = second.sprout(3, timelinetest.Of(t, events[:120]), stateOnly{})
	return &branches{all: []*branch{first, second, third}, brancher: &dropper{}, saves: true}, first, second, third
}

func TestBranchesDrop(t *testing.T) {
	bs, first, second, third := family(t)
	bs.drop(second)
	bs.drop(second)
	if third.parent != first || third.shared != 100 || bs.brancher.(*dropper).dropped != 1 {
		t.Errorf("the child is %+v, after %+v", third, bs.brancher)
	}
	if _, err := bs.find(2); err == nil || err.Error() != "there is no branch 2, only 1, 3" {
		t.Errorf("find: %v", err)
	}
	if got := bs.name(third, 200); got != "branch 3" {
		t.Errorf("the name is %q", got)
	}
}

// An empty branch gives its number to the next one, and its marks to its parent.
func TestBranchesLeaveEmpty(t *testing.T) {
	bs, first, second, third := family(t)
	if bs.next(third) != 3 || bs.next(second) != 4 {
		t.Errorf("the next numbers are %d and %d", bs.next(third), bs.next(second))
	}
	third.marks, third.newMarks = []Mark{{Events: 7}}, 1
	bs.leave(third, second)
	bs.leave(second, first)
	if !slices.Equal(bs.all, []*branch{first, second}) || second.newMarks != 1 {
		t.Errorf("%d branches, %d new marks", len(bs.all), second.newMarks)
	}
}

func TestBranchesPair(t *testing.T) {
	bs, first, second, third := family(t)
	for _, test := range []struct {
		here   *branch
		number int
		a, b   *branch
	}{{third, 0, second, third}, {third, 1, first, third}, {first, 1, first, third}, {first, 2, first, second}} {
		if a, b, err := bs.pair(test.here, test.number); err != nil || a != test.a || b != test.b {
			t.Errorf("diff %d on branch %d compares the wrong ones: %v", test.number, test.here.number, err)
		}
	}
}

func TestBranchesUnsaved(t *testing.T) {
	bs, first, second, third := family(t)
	first.last.Recording = "run.rsc"
	if got := bs.unsaved(third, false); !slices.Equal(got, []*branch{second}) {
		t.Errorf("%d branches are unsaved", len(got))
	}
	second.savedAt = second.run.Events()
	if got := bs.unsaved(third, true); !slices.Equal(got, []*branch{third}) {
		t.Errorf("while a command runs, %d branches are unsaved", len(got))
	}
}
