package debugger

import (
	"testing"

	"raftscope/internal/testing/race"
)

func TestStandbyIsToldWhereAnUndoLeads(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	u := newUser(t, 7)
	b := u.d.current

	for _, line := range []string{"set x 1", "advance 1s", "restart n1", "truncate", "step", "kill n1 n2", "advance 40ms"} {
		from := b.run.Events()
		u.enter(line)
		for events := from; events < b.run.Events(); events += 7 { // the frames while it runs
			b.beforeLastAction(events)
		}

		want, err := b.lastActions(b.End(), 1)
		u.must(err)
		if got := b.beforeLastAction(b.run.Events()); got != want[0].before {
			t.Errorf("after %s: got %d events, want %d", line, got.Events(), want[0].before.Events())
		}
	}
}
