//go:build slow

package join

import (
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/testing/tier"
)

func TestFollowReportsLateSteps(t *testing.T) {
	tier.Slow(t)
	for name, dies := range map[string]bool{"all shut down": false, "n3 dies": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w, n1, n2, n3 := three(t, 20*sec)
				w.lead(n1, 2, 20*ms, 4*sec, 20*ms, n2, n3)
				w.lead(n1, 2, 4*sec+ms, 14*sec, 20*ms, n2)

				last := n3
				if dies { // nobody notices that, so only its restart proves it
					n3.dead = 5 * sec
					last = w.restart(n3, 14*sec, 20*sec)
				}
				w.lead(n1, 2, 14*sec+2*ms, 19*sec, 20*ms, n2, last)
				shutDown(n1, n2, last)

				var reported, late time.Duration
				r := w.follow(t, func(*proc, uint64) bool { return false })
				r.options.Late = func(by time.Duration) { reported = max(reported, by) }
				for s, err := range r.Steps(t.Context()) {
					if err != nil {
						t.Fatal(err)
					}
					if s.Phase == Ends && s.Stretch.Ending == Died {
						late = time.Duration(s.At) - n3.dead
					}
				}

				if dies != (reported > 0) || reported < late-100*ms {
					t.Errorf("the crash is %v late, and the report says %v", late, reported)
				}
			})
		})
	}
}
