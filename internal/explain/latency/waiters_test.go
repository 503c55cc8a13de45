package latency_test

import (
	"fmt"
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func diskOperation(v replay.View, op *replay.Machine) *latency.DiskOperation {
	var d latency.DiskOperation
	d.Read(v, v.Of(op))
	return &d
}

func hasWait(all []facts.DiskWait, m *replay.Machine) bool {
	return slices.ContainsFunc(all, func(w facts.DiskWait) bool { return w.Machine == m })
}

func TestWhoWaitsForAHeldDisk(t *testing.T) {
	type reasons = []facts.WaitReason
	for _, c := range []struct {
		name   string
		nodes  int
		faults string
		want   map[string]reasons // of the writes that wait for each node's disk
	}{
		{"the leader", 3, "hold append n2", map[string]reasons{"n2": {facts.OwnEntry, facts.RaftBusy}}},
		{"a spare follower", 3, "hold append n1", map[string]reasons{"n1": nil}},
		{"the last follower", 3, "crash n3\nhold append n1", map[string]reasons{"n1": {facts.OwnEntry, facts.RaftBusy}}},
		{"both followers", 3, "hold append n1\nhold append n3", map[string]reasons{
			"n1": {facts.EitherVoter, facts.EitherVoter},
			"n3": {facts.EitherVoter, facts.EitherVoter},
		}},
		{"two spare followers", 5, "hold append n1\nhold append n3", map[string]reasons{"n1": nil, "n3": nil}},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			const story = "cluster nodes=%d seed=1\nrun until leader n2\nadvance 200ms\n%s\nwrite n2 set x 1\nadvance 10ms\nwrite n2 set y 2\nadvance 50ms"
			v := scenariotest.Lines(t, fmt.Sprintf(story, c.nodes, c.faults)).View()

			for node, want := range c.want {
				var got reasons
				for _, w := range diskOperation(v, v.Newest(catalog.Append, node).Machine).Writes {
					got = append(got, w.Reason)
					if !w.Lasts || w.To != v.Now() {
						t.Errorf("%s: the wait of %s ends at %v", node, w.Machine.Name(), w.To)
					}
				}
				if !slices.Equal(got, want) {
					t.Errorf("%s: the reasons are %v, want %v", node, got, want)
				}
			}
		})
	}
}

// Each wait reads the same from both of its ends, and lies within the lives of both.
func TestDiskWaitsAgreeWithPaths(t *testing.T) {
	names := []string{"disk-queue", "truncation-pipelined", "hold-quorum", "snapshot-install", "slow-leader-disk", "restart-replay", "disk-errors"}
	for i, name := range names {
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, i > 0)
			v := scenariotest.Run(t, name).View()

			for _, write := range v.ByKind(catalog.Exec) {
				for _, s := range latency.Path(v, write) {
					if op := s.Operation(); s.Took > 0 && facts.IsDisk(v.Of(op)) && !hasWait(diskOperation(v, op).Writes, write) {
						t.Errorf("%s %s, but %s does not list it", write.Name(), s.Sentence(), op.Name())
					}
				}
			}
			for _, op := range v.Machines() {
				if facts.IsDisk(v.Of(op)) {
					checkDiskWaits(t, v, op)
				}
			}
		})
	}
}

func checkDiskWaits(t *testing.T, v replay.View, op *replay.Machine) {
	d := diskOperation(v, op)
	for _, w := range slices.Concat(d.Writes, d.Others) {
		from := max(op.Born(), w.Machine.Born())
		to := min(facts.EndOf(v, op), facts.EndOf(v, w.Machine))
		if w.From < from || w.To > to || w.From > w.To {
			t.Errorf("%s waits for %s from %v to %v, but both only run from %v to %v", w.Machine.Name(), op.Name(), w.From, w.To, from, to)
		}
	}
	for _, w := range d.Ahead {
		if w.Reason == facts.DiskBusy && !hasWait(diskOperation(v, w.Machine).Others, op) {
			t.Errorf("%s waited behind %s, which does not list it", op.Name(), w.Machine.Name())
		}
	}

	// What is remembered from other moments must not show.
	for _, at := range []sm.Time{op.Born(), op.Born() + 1e6, op.Born() + 5e6, op.Born() + 1e9, v.Now()} {
		then := facts.ViewAt(v, at)
		d.Read(then, then.Of(op))
		if fresh := diskOperation(then, op); !slices.Equal(d.Writes, fresh.Writes) || !slices.Equal(d.Others, fresh.Others) {
			t.Errorf("%s has stale waiters at %v", op.Name(), at)
		}
	}
}

// The path of each copy of a client's entry leads to its own write, also through a batch. That of a disk write leads to any of its writes.
func TestOriginThroughBatches(t *testing.T) {
	v := scenariotest.Run(t, "follower-batch").View()
	batches := 0
	for _, op := range v.ByKind(catalog.Append) {
		entries := diskOperation(v, op).Entries
		if len(entries) > 1 {
			batches++
		}
		for _, entry := range entries {
			write := v.Writer(entry)
			if !write.Known() {
				continue
			}
			ofEntry := facts.CauseChain(v, v.Of(entry), v.LastExec().ID())[0]
			ofDisk := facts.CauseChain(v, v.Of(op), write.ID())[0]
			if ofEntry != write.Machine || ofDisk != write.Machine {
				t.Errorf("%s leads to %s and %s to %s, want %s", entry.Name(), ofEntry.Name(), op.Name(), ofDisk.Name(), write.Name())
			}
		}
	}
	if batches == 0 {
		t.Error("the run has no batch")
	}
}
