package debugger

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
)

// A repeated run has its own cluster line, which its recording and its journal must keep.
func TestRepeatIsRecordedAndRestored(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector runs are not equal")
	}
	dir := t.TempDir()
	run, p := eventful(t), NewPool(PoolOptions{Seed: 7, Record: RecordTarget{Path: filepath.Join(dir, "run.rsc")}})
	defer p.Close()
	r, err := p.repeat(t.Context(), run, grammar.Recorded("cluster seed=8 nodes=4").(grammar.Cluster), 2)
	if err != nil {
		t.Fatal(err)
	}
	end := r.End()
	j, err := ParseJournal(journalText(end))
	if err != nil {
		t.Fatal(err)
	}
	if got, _, err := p.Restore(t.Context(), j, 3); err != nil || got.Events() != end.Events() || len(got.Roster()) != 4 {
		t.Errorf("restored %d of %d events: %v", got.Events(), end.Events(), err)
	}
	if seed := p.Origin(save.Branch{Run: end}).Header.Seed; seed != 8 {
		t.Errorf("a saved file has the seed %d", seed)
	}
	if err := p.Close(); err != nil {
		t.Fatal(err)
	}
	if file, err := save.Open(filepath.Join(dir, "run-2.rsc")); err != nil || file.Header.Seed != 8 {
		t.Errorf("its recording: %+v, %v", file, err)
	}
}

func TestRepeatNeedsPermission(t *testing.T) {
	p := NewPool(PoolOptions{Refuse: func(replay.View) error { return context.Canceled }})
	defer p.Close()
	if _, err := p.repeat(t.Context(), eventful(t), grammar.DefaultCluster(), 2); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}
