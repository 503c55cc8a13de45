package diff

import (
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
	var whole, long [2]Run
	for s, rest := range []string{"advance 15s", "crash leader\nadvance 15s"} {
		run := scenariotest.Lines(t, shared+rest)
		whole[s] = Run{"ab"[s : s+1], run.View()}
		long[s] = Run{whole[s].Name, windowtest.Roll(t, run, 1000, nil).Newest().View()}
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
	if all := got.items[1].writes.String(); all != Writes(whole[1].View) || !strings.Contains(Writes(long[1].View), " since ") {
		t.Errorf("writes: %s, and in the last timeline %s", all, Writes(long[1].View))
	}
}
