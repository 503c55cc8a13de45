package debugger

import (
	"reflect"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// cursorAt returns a cursor after some events of a recording.
func cursorAt(run *replay.Timeline, events int) Cursor {
	return Cursor{Part: run, Run: run, Moment: Moment{Events: events}, At: run.At(events), Last: run.View(), End: run.View()}
}

func TestCursorAtTheEdges(t *testing.T) {
	run := timelinetest.Of(t, recordertest.Workload(200))
	first, last := cursorAt(run, 0), cursorAt(run, run.Events())
	reading, dead, present := last, last, last
	reading.Reading, dead.Cluster = true, true
	present.Cluster, present.Live, present.Present, present.Moment = true, true, true, Moment{End: true}
	for want, got := range map[string]Seek{
		"this is the beginning of the run":                 first.HopToStop(-1),
		"there is no earlier write or read":                first.ToWrite(-1),
		"the recording ends here":                          last.Step(),
		"later events are not loaded yet":                  reading.Step(),
		"this is the end: the cluster's process died here": dead.Step(),
	} {
		if !reflect.DeepEqual(got, Seek{Say: want}) {
			t.Errorf("%+v, expected only %q", got, want)
		}
	}
	if got := present.HopToStop(1); !reflect.DeepEqual(got, Seek{Say: "this is the present", Obstacle: AtPresent}) {
		t.Errorf("a hop in the present is %+v", got)
	}
	if got := present.Step(); got.Moves || got.Command != (grammar.Step{N: 1}) {
		t.Errorf("a step in the present is %+v", got)
	}
	if !last.MomentAfter(run.Events()).End || reading.MomentAfter(run.Events()).End {
		t.Error("only a run that is read has an end to follow")
	}
}

// In the past, the command step 3 goes as far as three presses of the key.
func TestCursorSteps(t *testing.T) {
	run := timelinetest.Of(t, recordertest.Workload(200))
	c := cursorAt(run, 0)
	all := c.replay(grammar.Step{N: 3})
	for range 3 {
		c = cursorAt(run, c.Step().To.Events)
	}
	if c.Moment.Events == 0 || all.To != c.Moment {
		t.Errorf("the command goes to %+v, the keys to %+v", all.To, c.Moment)
	}
	between := c.At.Now() + 1
	if got := c.ToTime(between).To; got != (Moment{Events: c.Moment.Events, Later: between}) {
		t.Errorf("a time without events is %+v", got)
	}
}

func TestTheTimeOfTheLastEventIsNotALaterEnd(t *testing.T) {
	run := timelinetest.Of(t, recordertest.Workload(200))
	c := cursorAt(run, 0)
	c.End = c.End.Later(run.Now() + 1e9)
	if got := c.ToTime(run.Now()).To; got != (Moment{Events: run.Events()}) {
		t.Errorf("it goes to %+v", got)
	}
}
