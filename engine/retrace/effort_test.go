package retrace_test

import (
	"errors"
	"testing"

	"raftscope/engine/retrace"
	"raftscope/recorder/calls"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// portions is a sink that only measures what it gets.
type portions struct{ largest, total int }

func (p *portions) Take(events []sm.Event) error {
	p.largest, p.total = max(p.largest, len(events)), p.total+len(events)
	return nil
}

func commands(first uint64, n int) (all []calls.Entry) {
	for i := range uint64(n) {
		all = append(all, command(first+i))
	}
	return all
}

func TestLargeBatchesReachTheSinkInSmallPortions(t *testing.T) {
	s := &script{}
	b := s.begin("b", calls.Follower)
	for op := range calls.Op(50) {
		s.call(b, calls.Store{Op: op, Entries: commands(10+1000*uint64(op), 1000)}, calls.Done{Op: op})
	}
	var got portions
	if err := retrace.Events(t.Context(), s, &got); err != nil || got.largest > got.total/4 {
		t.Errorf("%+v, error %v", got, err)
	}
}

func TestEndlessRepetitionIsRefused(t *testing.T) {
	s := &script{}
	a := s.begin("a", calls.Leader)
	for i := range uint64(4) {
		s.call(a, calls.Store{Op: 1, Entries: commands(10+1000*i, 1000)}, calls.Done{Op: 1})
	}
	for range 2000 {
		s.call(a, calls.Delete{Op: 2, First: 10, Last: 10, Cause: calls.Taken}, calls.Done{Op: 2})
	}
	if err := retrace.Events(t.Context(), s, &portions{}); !errors.Is(err, frames.ErrTooLarge) {
		t.Errorf("error %v", err)
	}
}

func TestUnansweredRequestsHoldFewEntries(t *testing.T) {
	events := func(requests calls.Op) int {
		s := &script{}
		b := s.begin("b", calls.Follower)
		for op := range requests {
			s.call(b, calls.Receive{Op: op, From: "a-id", Request: calls.Request{Term: 2, Entries: 1024}})
		}
		var got portions
		if err := retrace.Events(t.Context(), s, &got); err != nil {
			t.Fatal(err)
		}
		return got.total
	}
	if few, many := events(1024), events(1100); few != many {
		t.Errorf("%d events for the requests that fit, but %d for more", few, many)
	}
}
