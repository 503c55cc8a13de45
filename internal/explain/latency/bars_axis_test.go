package latency_test

import (
	"cmp"
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// An axis has no gaps, and shows the first disk write and the last truncation of a lost write. That of a quick write is linear.
func TestAxisShowsALoss(t *testing.T) {
	tier.Slow(t)
	runs := []*replay.Timeline{scenariotest.Run(t, "truncation")}
	for seed := range tier.Rounds(tier.Size(32)) {
		runs = append(runs, scenariotest.Lines(t, scenariotest.Troubled(uint64(seed))))
	}
	for _, run := range runs {
		for _, write := range run.View().ByKind(catalog.Exec) {
			checkAxis(t, run.View(), write)
		}
	}
}

// All states of a truncated entry of dqlite are final, but its bar lasts until the truncation.
func TestBarEndsWithTheRemoval(t *testing.T) {
	v := timelinetest.Recorded(t, repo.Root+"/testdata/traces/dqlite.trace").View()
	entries := v.ByKind(catalog.DqliteEntry)
	entry := v.Of(entries[slices.IndexFunc(entries, func(m *replay.Machine) bool { return v.Of(m).Removed() })])
	if _, end := latency.BarEnd(v, entry, entry.Born()); end < entry.RemovedBy().Born() {
		t.Errorf("the bar ends at %d, before the truncation at %d", end, entry.RemovedBy().Born())
	}
}

func checkAxis(t *testing.T, v replay.View, write *replay.Machine) {
	w := replay.TreeWalk{Place: func(int, replay.MachineView, int) replay.Placement { return replay.PlaceRow }}
	w.Walk(v.Of(write))
	var rows []replay.MachineView
	var stored, removed replay.MachineView
	for _, r := range w.Rows {
		rows = append(rows, r.MachineView)
		if !stored.Known() && facts.IsKind(r.MachineView, catalog.Append) {
			stored = r.MachineView
		}
		if op := r.RemovedBy(); op.Known() && (!removed.Known() || op.Born() > removed.Born()) {
			removed = op
		}
	}

	a := latency.AxisOf(v, rows)
	end := a.From
	var length sm.Time
	for _, s := range a.Sections {
		if !s.Pause {
			length = cmp.Or(length, s.To-s.From)
			if s.To-s.From != length {
				t.Errorf("%s has several scales: %+v", write.Name(), a)
			}
		}
		if s.From != end || s.To <= s.From {
			t.Errorf("%s has the axis %+v", write.Name(), a)
		}
		end = s.To
	}
	if !removed.Known() {
		if _, took := rows[0].Motion(); took < 50e6 && a.Sections != nil {
			t.Errorf("%s is quick, but has the axis %+v", write.Name(), a)
		}
		return
	}

	for _, op := range []replay.MachineView{stored, removed} {
		right := a.Place(op.Since())
		if width := right - a.Place(op.Born()); facts.IsIn(op, catalog.Done) && (right > 1 || width < 0.01) {
			t.Errorf("%s takes %.3f of the axis of %s, and ends at %.3f: %+v", op.Name(), width, write.Name(), right, a)
		}
	}
}

func TestBarOfAnAppliedCopyEndsWhenItLeaves(t *testing.T) {
	v := scenariotest.Breaking(t, `cluster leader=n1
run until leader ; advance 200ms ; disk n2 nosync ; cut n3 ; write n1 set x 1 ; advance 200ms
crash n2 power ; heal ; cut n1 for=4s ; restart n2 ; advance 12s`).View()
	for node, want := range map[string]sm.Time{"n1": v.Newest(catalog.Truncate, "n1").Since(), "n2": v.LastExec().Born() + 200e6} {
		m := v.Entry(node, 2, 3)
		if _, took := latency.BarMotion(v, m); m.Born()+took != want {
			t.Errorf("%s: it ends at %v, want %v", node, m.Born()+took, want)
		}
	}
}
