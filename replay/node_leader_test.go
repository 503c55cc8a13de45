package replay_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// configured starts four nodes with the same configuration and the same log.
func configured(t *testing.T, config string) (*history, map[string]sm.ID) {
	h, nodes := newHistory(t), map[string]sm.ID{}
	for _, name := range []string{"n1", "n2", "n3", "n4"} {
		nodes[name] = h.start(name, 1, 2)
		h.AttrText(nodes[name], catalog.AttrConfig, config)
		h.entry(name, 1, "stored", 1, 1, "")
	}
	return h, nodes
}

// nodesWith names the nodes whose quorum passes a test.
func nodesWith(v replay.View, passes func(replay.Quorum) bool) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(v.Nodes()), func(name string) bool { return !passes(v.Quorum(name)) }), " ")
}

func TestQuorumReaches(t *testing.T) {
	const three, four = "1: n1 n2 n3, n4 nonvoter", "1: n1 n2 n3 n4"
	for _, c := range []struct{ config, crashed, cut, want string }{
		{three, "", "", "n1 n2 n3 n4"},
		{three, "n3", "", "n1 n2 n4"},
		{three, "n3", "cut n1 > n2", "n4"}, // a link must work both ways
		{three, "", "cut n1 n4 | n2 n3", "n2 n3"},
		{three, "n4", "", "n1 n2 n3"},
		{four, "", "cut n1 n4 | n2 n3", ""}, // half is not enough
		{four, "n4", "", "n1 n2 n3"},
	} {
		h, nodes := configured(t, c.config)
		if c.crashed != "" {
			h.Move(nodes[c.crashed], "CRASHED")
		}
		h.Add(sm.Event{Type: sm.Command, Text: c.cut})
		if got := nodesWith(h.timeline().View(), func(q replay.Quorum) bool { return q.Majority(q.Reaches) }); got != c.want {
			t.Errorf("%+v: %q reach a majority", c, got)
		}
	}
}

func TestQuorumCanWin(t *testing.T) {
	h, nodes := configured(t, "1: n1 n2 n3, n4 nonvoter")
	winners := func(after, want string) {
		t.Helper()
		if got := nodesWith(h.timeline().View(), func(q replay.Quorum) bool { return q.CanWin(q.Reaches) }); got != want {
			t.Errorf("%s: %q can win, want %q", after, got, want)
		}
	}
	winners("equal logs", "n1 n2 n3")
	h.entry("n1", 1, "stored", 1, 2, "")
	h.entry("n1", 1, "stored", 1, 3, "")
	winners("one longer log", "n1 n2 n3")
	h.entry("n2", 1, "created", 2, 2, "")
	winners("n2 writes an entry of a later term", "n1 n2")
	h.Move(nodes["n3"], "CRASHED")
	winners("n3 is down", "n2")
	h.Attr(nodes["n2"], catalog.AttrRaftLastIndex, 1)
	h.Attr(nodes["n2"], catalog.AttrRaftLastTerm, 1)
	winners("n2's raft does not know of that entry", "n1")
}
