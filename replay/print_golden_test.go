package replay_test

import (
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestTreeText(t *testing.T) {
	done := truncated(t, false).timeline()
	write := build(t, [][]sm.Event{workload()})
	tests := []struct {
		name    string
		t       *replay.Timeline
		root    *replay.Machine
		options replay.Options
		style   replay.TreeStyle
	}{
		{"write", write, write.View().Exec(1).Machine, replay.Options{}, replay.TreeStyle{}},
		{"write-moves", write, write.View().Exec(1).Machine, replay.Options{}, replay.TreeStyle{Moves: true}},
		{"write-kinds", write, write.View().Exec(1).Machine, replay.Options{Kinds: []string{"append-follower"}}, replay.TreeStyle{}},
		{"write-depth", write, write.View().Exec(1).Machine, replay.Options{Depth: 2}, replay.TreeStyle{}},
		{"truncation", done, done.View().Nth(catalog.AppendFollower, 1).Machine, replay.Options{}, replay.TreeStyle{}},
		{"truncation-real", done, done.View().Nth(catalog.AppendFollower, 1).Machine, replay.Options{}, replay.TreeStyle{Real: true, Moves: true}},
		{"rejected", done, done.View().Nth(catalog.AppendRPC, 1).Machine, replay.Options{}, replay.TreeStyle{}},
		{"failed", done, done.View().Exec(2).Machine, replay.Options{}, replay.TreeStyle{Moves: true}},
		{"running", done, done.View().Exec(1).Machine, replay.Options{}, replay.TreeStyle{Moves: true}},
		{"node", done, done.View().Nth(catalog.Node, 1).Machine, replay.Options{}, replay.TreeStyle{Moves: true}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			var b strings.Builder
			if err := test.t.View().Tree(test.root, test.options).Text(&b, test.style); err != nil {
				t.Fatal(err)
			}
			golden.Same(t, "testdata/tree-"+test.name+".txt", b.String())
		})
	}
}

func TestTreeJSON(t *testing.T) {
	done := truncated(t, false).timeline()
	for name, style := range map[string]replay.TreeStyle{"": {}, "-real": {Moves: true, Real: true}} {
		var b strings.Builder
		if err := done.View().Tree(done.View().Nth(catalog.AppendFollower, 1).Machine, replay.Options{}).JSON(&b, style); err != nil {
			t.Fatal(err)
		}
		golden.Same(t, "testdata/tree-truncation"+name+".json", b.String())
	}
}

func TestLogsAndNodesText(t *testing.T) {
	for name, h := range map[string]*history{
		"empty": newHistory(t), "conflict": truncated(t, true), "healed": truncated(t, false), "crashed": crashed(t),
	} {
		tl := h.timeline()
		var b strings.Builder
		for _, width := range []int{120, 48} {
			if err := tl.View().LogsText(&b, width); err != nil {
				t.Fatal(err)
			}
		}
		if err := tl.View().NodesText(&b); err != nil {
			t.Fatal(err)
		}
		golden.Same(t, "testdata/logs-"+name+".txt", b.String())
	}
}

// crashed returns a run with a node that compacts its log and crashes during an append, and
// another one that restarts with what is on its disk.
func crashed(t *testing.T) *history {
	h := newHistory(t)
	n1, n2 := h.start("n1", 1, 1), h.start("n2", 1, 1)
	h.Move(n1, "candidate", "leader")
	for index := uint64(8); index <= 12; index++ {
		e := h.entry("n1", 1, "stored", 1, index, "set a 1")
		if index < 12 {
			h.Move(e, "committed", "applying", "APPLIED")
			h.AttrText(e, "hash", "c0ffee")
		}
		if index < 10 {
			h.Move(e, "COMPACTED")
		}
	}
	h.entry("n1", 1, "created", 1, 13, "set a 2")
	for index := uint64(8); index <= 11; index++ {
		h.entry("n2", 1, "stored", 1, index, "set a 1")
	}
	writing := h.entry("n2", 1, "created", 1, 12, "set a 1")
	h.Move(n2, "CRASHED")
	h.End(writing, sm.Abandoned)
	return h
}
