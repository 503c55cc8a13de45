package join_test

import (
	"strings"
	"testing"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/payload"
	"raftscope/internal/sidejobs/join"
)

// answered returns the totals of a test in which a and b have the same answer for a write, and then b applies an older one.
func answered(t *testing.T, answer any, behind uint64) string {
	const index = 1 << 20
	s := &script{}
	a, b := s.begin("a", calls.Leader), s.begin("b", calls.Follower)
	apply := func(in *join.Stretch, index uint64) {
		in.Head.Server.InTest = true
		entries := []calls.Entry{withData(index, "add")}
		text, hash := payload.On.Answer(index, answer)
		s.call(in, calls.Store{Op: 1, Entries: entries}, calls.Done{Op: 1})
		s.call(in, calls.Commit{Index: index}, calls.Apply{Entries: entries}, calls.Return{Index: index, Text: text, Hash: hash}, calls.Applied{})
	}
	apply(a, index)
	apply(b, index-behind)
	return outcomeOf(t, s.run(t).View()).Totals()
}

func TestAnswersThatAreNotComparedAreNotAllOK(t *testing.T) {
	var nested any = 1
	for range 20 {
		nested = [1]any{nested}
	}
	for name, c := range map[string]struct {
		answer     any
		behind     uint64
		isCompared bool
	}{
		"small":       {[4000]int{}, 0, true},
		"many values": {[5000]int{}, 0, false},
		"deep":        {nested, 0, false},
		"long":        {strings.Repeat("x", 1<<20+1), 0, false},
		"behind":      {1, 99_999, true},
		"far behind":  {1, 100_000, false},
	} {
		if got := answered(t, c.answer, c.behind); strings.Contains(got, "answers were not fully read") == c.isCompared {
			t.Errorf("%s: %s", name, got)
		}
	}
}
