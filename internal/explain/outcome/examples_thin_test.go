//go:build slow

package outcome

import (
	"testing"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

func TestLastingHarmLeavesRoomForOtherExamples(t *testing.T) {
	var all exampleTracker
	const stalls, apart = 30, examplesMax / 10
	for i := range stalls * apart {
		at := sm.Time(i) * periods.StallMin
		all.add(harmExample{kind: Lag, From: at, To: at, node: "n3", causes: blame.Causes{1}})
		if i%apart == 0 {
			all.add(harmExample{kind: Slow, From: at, To: at + periods.StallMin, causes: blame.Causes{2}})
		}
	}

	kept := where(all.all, func(x harmExample) bool { return x.kind == Slow })
	if len(kept) != stalls || len(all.all) > examplesMax || all.isFull {
		t.Errorf("%d of %d examples are those of the %d stalls. It is full: %t", len(kept), len(all.all), stalls, all.isFull)
	}
}

func TestDifferentExamplesAreBounded(t *testing.T) {
	var all exampleTracker
	for i := range examplesMax + 10 {
		all.add(harmExample{kind: Failed, causes: blame.Causes{i}})
	}
	if len(all.all) != examplesMax || !all.isFull {
		t.Errorf("got %d examples. It is full: %t", len(all.all), all.isFull)
	}
}
