package diff

import (
	"reflect"
	"strings"
	"testing"

	"raftscope/internal/explain/figures"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/windowtest"
	"raftscope/sm"
)

func TestOverviewNamesTheOptionAndThePart(t *testing.T) {
	const load = "\nrun until leader\nclient rate=100 set=1\nadvance 1s"
	fast, slow := scenariotest.Lines(t, "cluster"+load), scenariotest.Lines(t, "cluster exec=8ms"+load)
	d := of(slow.View(), fast.View())
	text := strings.Join(strings.Fields(d.Text(80, seeAll)), " ")
	for _, want := range []string{"In the run with exec=8ms, a successful write takes", "a.rsc has exec=8ms, and b.rsc has exec="} {
		if !strings.HasPrefix(text, "writes/s p50 p99 failed no leader exec=8ms ") || !strings.Contains(text, want) {
			t.Errorf("no table, or no %q:\n%s", want, d.Text(80, seeAll))
		}
	}
	j := d.JSON()
	if g := j.Grew; g == nil || g.Slower != "a" || g.Part != "executing" || g.To-g.From < 7e6 || j.A.Options[0] != "exec=8ms" {
		t.Errorf("got %+v and %v", g, j.A.Options)
	}
	long := of(windowtest.Roll(t, slow, 1000, nil).Newest().View(), fast.View())
	if got, want := long.figures[0], d.figures[0]; got.OK != want.OK || !reflect.DeepEqual(long.growth(), j.Grew) {
		t.Errorf("part by part: got %+v, want %+v", got, want)
	}
}

func TestOverviewNeedsWrites(t *testing.T) {
	d := of(run(t, leads), run(t, leads+"crash n1"))
	if text := d.Text(80, seeAll); !strings.HasPrefix(text, "Up to ") || d.JSON().Table != nil {
		t.Errorf("got a table:\n%s", text)
	}
}

func TestChanceIsNoGrowth(t *testing.T) {
	for _, tt := range []struct {
		writes  int
		average sm.Time // against 100
		want    bool
	}{{1000, 120, false}, {1000, 130, true}, {1000, 70, true}, {5, 190, false}, {5, 210, true}, {0, 0, false}} {
		if _, got := slower([2]figures.Run{{OK: 1000, Average: 100}, {OK: tt.writes, Average: tt.average}}); got != tt.want {
			t.Errorf("%+v: got %v", tt, got)
		}
	}
}
