package background_test

import (
	"testing"

	"raftscope/tui/internal/background"
)

type place struct{ moment, dialog int }

func (p place) HasScreenOf(other place) bool { return p.dialog == other.dialog }

func TestOnlyAMoveEndsWhenTheUserLeaves(t *testing.T) {
	for name, c := range map[string]struct {
		to          place
		input, ends bool
	}{
		"a key that stays":         {place{1, 0}, true, false},
		"a key that moves":         {place{2, 0}, true, true},
		"a recording that loads":   {place{2, 0}, false, false},
		"a dialog without any key": {place{1, 1}, false, true},
	} {
		var o background.Owner[place]
		left := false
		move := o.Start(t.Context(), background.Rules{Left: func() { left = true }})
		upkeep := o.Start(t.Context(), background.Rules{})
		o.Input()
		o.Follow(place{1, 0})

		if c.input {
			o.Input()
		}
		o.Follow(c.to)
		if left != c.ends || move.Runs() == c.ends || !upkeep.Runs() {
			t.Errorf("%s: the move runs: %t, the upkeep runs: %t", name, move.Runs(), upkeep.Runs())
		}
	}
}

func TestStoppedTaskHoldsKeysUntilItEnds(t *testing.T) {
	var o background.Owner[place]
	upkeep := o.Start(t.Context(), background.Rules{})
	job := o.Start(t.Context(), background.Rules{Hold: func() background.InputHold { return background.Brief }, Stopped: func() {}})

	if !o.Stop() || job.Context().Err() == nil || upkeep.Context().Err() != nil || o.Hold() != background.Brief {
		t.Error("Stop must cancel the job and nothing else, and keys must wait for its result")
	}
	job.End()
	if o.Stop() || o.Hold() != background.Free {
		t.Error("a task that has ended still counts")
	}
}
