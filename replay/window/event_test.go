package window_test

import (
	"slices"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
	"raftscope/sm"
)

const someWrites = "run until leader; client rate=5 set=1; advance 8s"

func TestLoadedYieldsOnlyRealEvents(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, someWrites)
	end := windowtest.Roll(t, whole, 500, nil).Newest().View()
	first := end.Timeline().FirstEvent()
	if first == 0 {
		t.Fatal("the run is not long")
	}

	var forward, backward []int
	for i, e := range window.Loaded(end, 0) {
		if !sm.SameEvent(e, whole.Event(i)) {
			t.Fatalf("event %d is %+v, want %+v", i, e, whole.Event(i))
		}
		forward = append(forward, i)
	}
	for i := range window.LoadedBackward(end) {
		backward = append(backward, i)
	}

	slices.Reverse(backward)
	if want := whole.Events() - first; len(forward) != want || !slices.Equal(forward, backward) {
		t.Errorf("got %d events forward and %d backward, want %d", len(forward), len(backward), want)
	}
}

func TestAForgottenPartDoesNotLoad(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, someWrites)
	run := windowtest.RollWith(t, whole, window.AppenderOptions{Size: 500, Forget: true})
	if v, err := run.At(t.Context(), 100); err == nil {
		t.Errorf("got a view at %d ns, want an error", v.Now())
	}
}
