package join_test

import (
	"errors"
	"testing"

	"raftscope/engine/record/calls"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/tier"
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
	tier.Slow(t)
	s := &script{}
	b := s.begin("b", calls.Follower)
	for op := range calls.Op(50) {
		s.call(b, calls.Store{Op: op, Entries: commands(10+1000*uint64(op), 1000)}, calls.Done{Op: op})
	}
	var got portions
	if err := join.Retrace(t.Context(), s, &got); err != nil || got.largest > got.total/4 {
		t.Errorf("%+v, error %v", got, err)
	}
}

func TestEndlessRepetitionIsRefused(t *testing.T) {
	s := &script{}
	a := s.begin("a", calls.Leader)
	s.call(a, calls.Store{Op: 1, Entries: commands(10, 4000)}, calls.Done{Op: 1})
	for range 2000 {
		s.call(a, calls.Delete{Op: 2, First: 10, Last: 10, Cause: calls.Taken}, calls.Done{Op: 2})
	}
	if err := join.Retrace(t.Context(), s, &portions{}); !errors.Is(err, frames.ErrTooLarge) {
		t.Errorf("error %v", err)
	}
}

// A follower can install the same snapshot forever, see the scenario snapshot-loop. A user can take one backup after the other.
func TestSnapshotsNextToALongLogAreAccepted(t *testing.T) {
	s := &script{}
	b, at := s.begin("b", calls.Follower), calls.Position{Term: 2, Index: 9}
	s.call(b, calls.Store{Op: 1, Entries: commands(10, calls.EntriesMax)}, calls.Done{Op: 1})
	for range 2000 {
		s.call(b, calls.Receive{Op: 2, From: "a-id", Request: calls.Request{RPC: calls.InstallSnapshot, Term: 2, Position: at}}, calls.Take{Op: 2},
			calls.Snapshot{Op: 3, Position: at}, calls.Done{Op: 3}, calls.Restore{Op: 4, Position: at}, calls.Done{Op: 4}, calls.Answer{Op: 2})
	}
	if err := join.Retrace(t.Context(), s, &portions{}); err != nil {
		t.Error(err)
	}
}

func TestEndlessRestoresAreRefused(t *testing.T) {
	tier.Slow(t)
	s := &script{}
	b := s.begin("b", calls.Follower)
	s.call(b, calls.Store{Op: 1, Entries: commands(10, 4000)}, calls.Done{Op: 1})
	for range 2000 {
		s.call(b, calls.Restore{Op: 2, Position: calls.Position{Term: 2, Index: 5000}}, calls.Done{Op: 2})
	}
	if err := join.Retrace(t.Context(), s, &portions{}); !errors.Is(err, frames.ErrTooLarge) {
		t.Errorf("error %v", err)
	}
}

func TestUnansweredRequestsHoldFewEntries(t *testing.T) {
	tier.Slow(t)
	events := func(requests calls.Op) int {
		s := &script{}
		b := s.begin("b", calls.Follower)
		for op := range requests {
			s.call(b, calls.Receive{Op: op, From: "a-id", Request: calls.Request{Term: 2, Entries: 1024}})
		}
		var got portions
		if err := join.Retrace(t.Context(), s, &got); err != nil {
			t.Fatal(err)
		}
		return got.total
	}
	if few, many := events(1024), events(1100); few != many {
		t.Errorf("%d events for the requests that fit, but %d for more", few, many)
	}
}
