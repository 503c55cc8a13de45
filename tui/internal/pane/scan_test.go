//go:build slow

package pane_test

import (
	"context"
	"strings"
	"testing"

	"raftscope/internal/testing/savetest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// digestSum is a sum that any wrong, missing or repeated event changes.
type digestSum struct{ sm.Digest }

func (s digestSum) With(_ context.Context, p window.Part) (digestSum, error) {
	for _, e := range window.Loaded(p.View, p.From) {
		s.Add(&e)
	}
	return s, nil
}

func TestScanOfABranchBeginsInTheCommonPast(t *testing.T) {
	tier.Slow(t)
	endOf := func(story string) replay.View {
		opt := window.AppenderOptions{Size: 2000, Branches: true}
		return windowtest.RollWith(t, savetest.Run(t, story).Timeline(), opt).Newest().View()
	}
	finish := func(scan *pane.Scan[digestSum], v replay.View) {
		for step := scan.Toward(v); step.Of != nil; step = scan.Toward(v) {
			step.Run(t.Context())()
		}
		if want, _ := window.Digest(t.Context(), v); scan.Err() != nil || scan.Result().Digest != want {
			t.Fatalf("got %v and %v, want %s", scan.Result(), scan.Err(), want)
		}
	}

	past := strings.Repeat("a", 200)
	parent := endOf(past + "b" + past)
	branch := endOf(past + "c" + past)
	var scan pane.Scan[digestSum]
	finish(&scan, parent)

	scan = scan.In(window.RunOf(branch.Timeline()))
	if percent, _ := scan.Progress(branch); percent == 0 {
		t.Error("the scan begins at the start")
	}
	finish(&scan, branch)
}
