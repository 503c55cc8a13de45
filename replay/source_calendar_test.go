package replay_test

import (
	"testing"
	"time"

	"raftscope/replay"
)

func TestDayTimeNear(t *testing.T) {
	const layout = "Jan 2 15:04"
	for _, c := range []struct{ first, last, typed, want string }{
		{"Mar 1 10:00", "Mar 1 12:00", "11:00", "Mar 1 11:00"},
		{"Mar 1 10:00", "Mar 1 12:00", "09:00", "Mar 1 09:00"},
		{"Mar 1 10:00", "Mar 1 12:00", "13:00", "Mar 1 13:00"},
		{"Mar 1 23:00", "Mar 2 01:00", "23:30", "Mar 1 23:30"},
		{"Mar 1 23:00", "Mar 1 23:50", "00:10", "Mar 2 00:10"},
		{"Mar 1 10:00", "Mar 4 12:00", "11:00", "Mar 4 11:00"},
		{"Mar 1 10:00", "Mar 4 12:00", "13:00", "Mar 3 13:00"},
		{"Mar 1 10:00", "Mar 4 12:00", "0000-03-02T11:00", "Mar 2 11:00"},
	} {
		first, _ := time.Parse(layout, c.first)
		last, _ := time.Parse(layout, c.last)
		d, ok := replay.ParseDayTime(c.typed)
		if got := d.Near(first, last).Format(layout); !ok || got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
