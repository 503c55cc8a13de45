//go:build slow

package rundiff

import (
	"reflect"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

func TestLongListsSayWhatTheyLeaveOut(t *testing.T) {
	tier.FullOnly(t)
	defer func(n int) { listedMax = n }(listedMax)
	listedMax = 200
	const shared = leads + "client rate=20 set=1\nadvance 15s\n"
	var whole, long [2]NamedRun
	for s, rest := range []string{"advance 15s", "crash leader\nadvance 15s"} {
		run := scenariotest.Lines(t, shared+rest)
		whole[s] = NamedRun{Name: "ab"[s : s+1], View: run.View()}
		long[s] = NamedRun{Name: whole[s].Name, View: windowtest.Roll(t, run, 1000, nil).Newest().View()}
	}
	want, got := mustOf(whole[0], whole[1]).JSON(), mustOf(long[0], long[1])
	j := got.JSON()
	if j.Same || j.Sentence != want.Sentence || Parting(long[0], long[1], 100) != want.Sentence {
		t.Errorf("got %q, want %q", j.Sentence, want.Sentence)
	}
	if j.Calls.Equal != want.Calls.Equal || len(j.Calls.Differences) == 0 || len(got.calls.pairs) > 2*listedMax {
		t.Errorf("%d calls are equal, want %d. %d of %d differ", j.Calls.Equal, want.Calls.Equal, len(j.Calls.Differences), len(got.calls.pairs))
	}
	if len(want.Caveats) != 0 || !strings.Contains(strings.Join(j.Caveats, " "), "calls from") {
		t.Errorf("caveats: %q of the whole runs, and %q of the long ones", want.Caveats, j.Caveats)
	}
	if all := got.items[1].writes.String(); all != Writes(whole[1].View, 0) || !strings.HasPrefix(Writes(long[1].View, 0), "since ") {
		t.Errorf("writes: %s, and in the last timeline %s", all, Writes(long[1].View, 0))
	}
}

// A window can keep the copy of an entry that a node failed to store, and forget the one that it stored later.
func TestWindowsChangeNothing(t *testing.T) {
	tier.Slow(t)
	const start = "cluster leader=n1 TrailingLogs=50 SnapshotInterval=2s SnapshotThreshold=20\nrun until leader\nwrite n1 set x 1 wait\n"
	idle := NamedRun{Name: "b", View: run(t, start)}
	for _, faults := range []string{
		"disk n3 full for=1s\nadvance 2s\ncrash n3 for=6s\nadvance 30s",
		"corrupt apply n2 count=1\nadvance 1s\npartition n1 for 2s\nadvance 4s",
	} {
		whole := scenariotest.Lines(t, start+"client rate=10 set=1\n"+faults)
		want := mustOf(NamedRun{Name: "a", View: whole.View()}, idle)
		for _, size := range []int{700, 1500, 9000} {
			got := mustOf(NamedRun{Name: "a", View: windowtest.Roll(t, whole, size, nil).Newest().View()}, idle)
			if got, want := got.Text(80, seeAll), want.Text(80, seeAll); got != want {
				t.Errorf("in windows of %d events:\n%s\nwant:\n%s", size, got, want)
			}
			if !reflect.DeepEqual(got.JSON(), want.JSON()) { // this includes the nodes that each entry has reached
				t.Errorf("after %q, windows of %d events change the JSON", faults, size)
			}
		}
	}
}
