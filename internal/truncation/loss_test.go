package truncation_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/windowtest"
	"raftscope/internal/truncation"
	"raftscope/sm/catalog"
)

func TestResultCountsTheFates(t *testing.T) {
	for then, hasHolder := range map[string]bool{
		"step": false, "crash n1": true, "freeze n1": true, "crash n1 ; forge n1 empty": false,
		"crash n1 ; advance 4s ; snapshot n2 wait ; snapshot n3 wait ; restart n1": false,
	} {
		t.Run(then, func(t *testing.T) {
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

			// A long run may forget writes that no log has. Then it must not count the rest.
			long, _ := new(truncation.Tracker).At(windowtest.Roll(t, c.session.Timeline(), 1000, nil).Newest().View())
			if got := len(long.Loss.Labels); got != lost && (got > 0 || hasHolder) {
				t.Errorf("a long run counts %d, want %d", got, lost)
			}
		})
	}
}
