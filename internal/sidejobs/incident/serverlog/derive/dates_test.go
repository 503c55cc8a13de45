package derive_test

import "testing"

func TestNoInventedDate(t *testing.T) {
	const message = " [WARN] raft: Election timeout reached, restarting election\n"
	run := timeline(t, storyOf(t, "a", "23:59:50"+message+"00:00:10"+message))
	c := run.Calendar()
	for _, got := range []string{c.Full(run.Now()), c.Short(run.Now()), c.Rough(run.Now())} {
		if got != "00:00:10" {
			t.Errorf("the run ends at %s, expected 00:00:10", got)
		}
	}
}
