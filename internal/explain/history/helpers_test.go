package history

import (
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
)

// script writes events of client calls.
type script struct {
	*recordertest.Script
	calls int
}

func newScript() *script { return &script{Script: recordertest.New()} }

// begin starts a call on n1, such as "get x" or "set x 1".
func (s *script) begin(command string) sm.ID {
	s.calls++
	s.Wait(1_000_000)
	kind := "exec"
	if len(command) > 4 && command[:4] == "get " {
		kind = "read"
	}
	return s.Born(kind, "n1", 1, "", itoa(s.calls), command)
}

// end answers a call with ok, and with a result if it is not empty.
func (s *script) end(id sm.ID, result string) {
	s.Wait(1_000_000)
	if result != "" {
		s.AttrText(id, "result", result)
	}
	s.AttrText(id, "told", "ok")
	s.AttrText(id, "stored", "yes")
	s.Move(id, "DONE")
}

// fail answers a call with an error.
func (s *script) fail(id sm.ID, told, stored string) {
	s.Wait(1_000_000)
	s.AttrText(id, "told", told)
	s.AttrText(id, "stored", stored)
	s.Fail(id, "FAILED", 0, told)
}

// do makes a call and answers it.
func (s *script) do(command, result string) sm.ID {
	id := s.begin(command)
	s.end(id, result)
	return id
}

func (s *script) view(t testing.TB) replay.View {
	t.Helper()
	tl := timelinetest.Of(t, s.Events)
	return tl.View()
}

// History has all calls of a short run, so that a test can change them before the check.
type History struct {
	Calls []Call
	runSetting
}

func Of(v replay.View) History {
	h := History{Calls: callsSince(v, 0)}
	h.update(v, h.Calls)
	return h
}

func (h *History) Check() CheckVerdict { return (&orderChecker{left: budget}).check(h) }

// check checks a history with the steps that c has left.
func (c *orderChecker) check(h *History) CheckVerdict {
	l := LongChecker{runSetting: h.runSetting}
	for _, call := range h.Calls {
		l.add(call)
	}
	return l.check(c)
}
