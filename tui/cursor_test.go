package tui

import (
	"reflect"
	"testing"

	"raftscope/internal/grammar"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/tui/internal/pane"
)

// cursorAt returns a cursor after some events of a recording.
func cursorAt(run *replay.Timeline, events int) cursor {
	return cursor{run: run, end: run, moment: moment{events: events}, scene: pane.Scene{View: run.At(events), Last: run.View(), End: run.View()}}
}

func TestCursorAtTheEdges(t *testing.T) {
	run := timelinetest.Of(t, recordertest.Workload(200))
	first, last := cursorAt(run, 0), cursorAt(run, run.Events())
	reading, dead, present := last, last, last
	reading.reading, dead.cluster = true, true
	present.cluster, present.live, present.now, present.moment = true, true, true, moment{end: true}
	for want, got := range map[string]trip{
		"this is the beginning of the run":                 first.hop(-1),
		"there is no earlier write or read":                first.toWrite(-1),
		"the recording ends here":                          last.step(),
		"later events are not loaded yet":                  reading.step(),
		"this is the end: the cluster's process died here": dead.step(),
		"this is the present: s steps":                     present.hop(1),
	} {
		if !reflect.DeepEqual(got, trip{say: want}) {
			t.Errorf("%+v, expected only %q", got, want)
		}
	}
	if got := present.step(); got.moves || got.job == nil || !isStep(got.job.cmd) {
		t.Errorf("a step in the present is %+v", got)
	}
	if !last.at(run.Events()).end || reading.at(run.Events()).end {
		t.Error("only a run that is read has an end to follow")
	}
}

// In the past, the command step 3 goes as far as three presses of the key.
func TestCursorSteps(t *testing.T) {
	run := timelinetest.Of(t, recordertest.Workload(200))
	c := cursorAt(run, 0)
	all, _ := c.command(grammar.Step{N: 3})
	for range 3 {
		c = cursorAt(run, c.step().to.events)
	}
	if c.moment.events == 0 || all.to != c.moment {
		t.Errorf("the command goes to %+v, the keys to %+v", all.to, c.moment)
	}
	between := c.scene.View.Now() + 1
	if got := c.toTime(between).to; got != (moment{events: c.moment.events, later: between}) {
		t.Errorf("a time without events is %+v", got)
	}
}
