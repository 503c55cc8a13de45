package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/internal/grammar"
)

// queueWith returns a queue whose job has started.
func queueWith(t *testing.T, j job) *queue {
	q := &queue{clock: &fakeClock{}}
	q.start(t.Context(), j, nil)
	return q
}

func TestQueueKeepsOrder(t *testing.T) {
	q := queueWith(t, job{Request: debugger.Request{Command: grammar.Step{N: 99}}})
	for n := range queueMax {
		if err := q.add(job{Request: debugger.Request{Command: grammar.Step{N: n}}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := q.add(job{}); err == nil || !strings.HasPrefix(err.Error(), "step 99 is still running") {
		t.Errorf("a full queue says: %v", err)
	}
	if _, ok := q.next(); ok {
		t.Error("a job overtakes the running one")
	}
	q.endTask()
	for n := range queueMax {
		if j, ok := q.next(); !ok || j.Command != (grammar.Step{N: n}) {
			t.Fatalf("job %d is %v", n, j.Command)
		}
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
