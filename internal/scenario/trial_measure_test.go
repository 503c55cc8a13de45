package scenario

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/grammar"
)

func TestMeasureKeepsFinishedRuns(t *testing.T) {
	f, err := grammar.ParseFile("f", strings.NewReader("run until leader ; write leader set x 1 wait"))
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var done atomic.Int64
	runs, err := Measure(ctx, f, []*grammar.File{f, f}, 2*runtime.GOMAXPROCS(0), func() {
		if done.Add(1) == 2 {
			interrupt()
		}
	})
	all := append(runs[0].Runs, runs[1].Runs...)
	if !errors.Is(err, context.Canceled) || len(all) != int(done.Load()) || len(all) < 2 {
		t.Fatalf("got %d runs of %d, %v", len(all), done.Load(), err)
	}
	for _, r := range all {
		if r.OK != 1 || !r.Passed() {
			t.Errorf("got %+v", r)
		}
	}
}

func TestMeasureCountsAllPartsOfALongRun(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 500)
	f, err := grammar.ParseFile("f", strings.NewReader("run until leader ; client rate=10 set=1 ; advance 25s"))
	if err != nil {
		t.Fatal(err)
	}
	runs, err := Measure(t.Context(), f, []*grammar.File{f}, 1, func() {})
	if err != nil || runs[0].Runs[0].OK < 200 || runs[0].Runs[0].Loaded < 24e9 {
		t.Errorf("got %+v, %v", runs, err)
	}
}
