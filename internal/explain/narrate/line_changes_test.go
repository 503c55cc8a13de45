//go:build slow

package narrate_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
)

// In a hostile recording too, each change is earlier than the one before, and has a safe text.
func TestChangesOfHostileRuns(t *testing.T) {
	tier.Slow(t)
	fields := []replay.NodeField{replay.FieldRole, replay.FieldTerm, replay.FieldVote, replay.FieldLeader,
		replay.FieldLast, replay.FieldCommit, replay.FieldApplied, replay.FieldSnapshot}
	for seed := range uint64(30) {
		run := timelinetest.Hostile(t, rand.New(rand.NewPCG(seed, 0)), 3)
		walk := func(last func(replay.View) (replay.Change, bool), words func(replay.Change) string) {
			v := run.View()
			for c, ok := last(v); ok; c, ok = last(v) {
				if text := words(c); c.From > c.Event || c.Event >= v.Events() || strings.HasSuffix(text, "'s ") || strings.Contains(text, "\x1b") {
					t.Fatalf("seed %d, after %d events: %+v, %q", seed, v.Events(), c, text)
				}
				v = run.At(c.From)
			}
		}
		for _, m := range run.View().Machines() {
			walk(func(v replay.View) (replay.Change, bool) { return v.Of(m).LastChange() },
				func(c replay.Change) string { return narrate.MachineChange(run, c) })
		}
		for _, node := range run.View().Nodes() {
			for i := range fields {
				one, index := fields[i:i+1], uint64(i)
				walk(func(v replay.View) (replay.Change, bool) { return v.FieldChange(node, one) },
					func(c replay.Change) string { return narrate.FieldChange(run, c, node, one) })
				walk(func(v replay.View) (replay.Change, bool) { return v.CellChange(node, index) },
					func(c replay.Change) string { return narrate.CellChange(run, c, node, index) })
			}
		}
	}
}
