package truncation_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/sm/catalog"
)

func TestResultCountsTheFates(t *testing.T) {
	for _, then := range []string{
		"step", "crash n1", "freeze n1", "crash n1 ; forge n1 empty",
		"crash n1 ; advance 4s ; snapshot n2 wait ; snapshot n3 wait ; restart n1",
	} {
		t.Run(then, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := start(t, "TrailingLogs=0")
			c.must("client rate=100 set=1 ; advance 100ms ; truncate wait=off ; advance 300ms")
			c.must(then + " ; advance 5s")

			lost := 0
			for _, write := range c.view().ByKind(catalog.Exec) {
				if c.view().Outcome(write).IsGone() {
					lost++
				}
			}
			want := fmt.Sprint(lost, " writes are lost: ")
			if got := c.progress().Result(); !strings.HasPrefix(got, want) {
				t.Errorf("got %q, want %q", got, want)
			}

			long, _ := new(truncation.Tracker).At(windowtest.Roll(t, c.session.Timeline(), 1000, nil).Newest().View())
			if got := len(long.Loss.Labels); got != lost {
				t.Errorf("a long run counts %d, want %d", got, lost)
			}
		})
	}
}
