package tui

import (
	"errors"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/tui/internal/keys"
)

// queueWith returns a queue whose job has started.
func queueWith(t *testing.T, j job) *queue {
	q := &queue{clock: &fakeClock{}}
	q.start(t.Context(), j, nil)
	return q
}

func TestQueueKeepsOrder(t *testing.T) {
	q := queueWith(t, job{cmd: grammar.Step{N: 99}})
	for n := range queueMax {
		if err := q.add(job{cmd: grammar.Step{N: n}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := q.add(job{}); err == nil || !strings.HasPrefix(err.Error(), "step 99 is still running") {
		t.Errorf("a full queue says: %v", err)
	}
	if _, ok := q.next(); ok {
		t.Error("a job overtakes the running one")
	}
	q.end(Report{})
	for n := range queueMax {
		if j, ok := q.next(); !ok || j.cmd != (grammar.Step{N: n}) {
			t.Fatalf("job %d is %v", n, j.cmd)
		}
	}
}

func TestQueueOutcomes(t *testing.T) {
	step, other, failure := grammar.Step{N: 1}, grammar.Step{N: 2}, errors.New("no")
	late := Report{Err: failure, TimedOut: true}
	for name, test := range map[string]struct {
		job        job
		report     Report
		halt, next bool
		text       string
	}{
		"success":     {job{cmd: other}, Report{}, false, true, ""},
		"error":       {job{cmd: other}, Report{Err: failure}, true, false, "no. What you typed meanwhile did not run"},
		"death":       {job{cmd: other}, Report{Err: failure, Dead: &Death{}}, true, false, ""},
		"interrupted": {job{cmd: other}, Report{Interrupted: true}, true, false, "interrupted"},
		"breakpoint":  {job{cmd: other}, Report{Stop: &breaks.Stop{Break: 1}}, true, true, ""},
		"late":        {job{cmd: other, late: "too late"}, late, false, false, "too late"},
		"idle step":   {job{cmd: step}, late, false, false, "nothing happened for a while, except heartbeats and timers"},
		"idle run":    {job{cmd: step, pace: true}, late, false, false, ""},
		"quiet step":  {job{cmd: step, quiet: true}, late, false, true, ""},
	} {
		test.job.after = func(Report) tea.Cmd { return nil }
		q := queueWith(t, test.job)
		q.add(job{cmd: other})
		o := q.end(test.report)
		if o.err != nil {
			o.say = o.err.Error()
		}
		if o.halt != test.halt || (o.next != nil) != test.next || o.say != test.text {
			t.Errorf("%s: %+v", name, o)
		}
	}
}

// A key that is about a request waits for the whole line that starts it.
func TestQueuePostpones(t *testing.T) {
	q := queueWith(t, job{cmd: grammar.Write{}})
	if !q.postpone(verbFinish) || q.postpone(verbBack) {
		t.Fatal("only finish needs the request")
	}
	if got := q.settle(); got != nil {
		t.Errorf("%v runs too early", got)
	}
	q.end(Report{})
	if got := q.settle(); !slices.Equal(got, []keys.Verb{verbFinish}) || q.postpone(verbFinish) {
		t.Errorf("after the write: %v", got)
	}
}

func TestQueueTypesAhead(t *testing.T) {
	q := queueWith(t, job{forks: true})
	if !q.typeAhead(pressOf("s")) || !q.typeAhead(tea.MouseClickMsg{}) || q.typeAhead(pressOf("esc")) {
		t.Error("all input but esc must wait")
	}
	q.interrupt()
	if typed, stopped := q.endTask(); len(typed) != 1 || !stopped || q.typeAhead(pressOf("s")) {
		t.Errorf("typed %v, stopped %v", typed, stopped)
	}
}
