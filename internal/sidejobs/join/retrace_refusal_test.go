package join_test

import (
	"strings"
	"testing"

	"raftscope/engine/record/calls"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/sidejobs/join"
)

func TestRefusingServerIsOnlyDownIfItHasStopped(t *testing.T) {
	const address = "the address that a has for it refuses"
	for _, c := range []struct {
		name    string
		prepare func(*script)
		want    string
	}{
		{"stopped", func(s *script) { s.end(s.begin("b", calls.Follower), join.ShutDown) }, "b is down and refuses"},
		{"running", func(s *script) { s.begin("b", calls.Follower) }, address},
		{"not recorded", func(*script) {}, address},
	} {
		s := &script{}
		a := s.begin("a", calls.Leader)
		c.prepare(s)
		s.call(a, calls.Send{Op: 2, To: "b", Request: calls.Request{Term: 2}})
		s.call(a, calls.Answer{Op: 2, Err: "dial tcp 127.0.0.1:36545: connect: connection refused"})

		run := s.run(t)
		from, to := narrate.StepBounds(run, run.Events()-1)
		if got := narrate.TellInstant(run, from, to); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
