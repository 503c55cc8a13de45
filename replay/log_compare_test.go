package replay_test

import (
	"strings"
	"testing"

	"raftscope/replay/cond"
)

// TestContentsTellEntriesApart checks that entries of the same index and term differ if their
// contents do.
func TestContentsTellEntriesApart(t *testing.T) {
	h := newHistory(t)
	h.Move(h.start("n1", 1, 2), "candidate", "leader")
	h.start("n2", 1, 2)
	for _, n := range []string{"n1", "n2"} {
		h.entry(n, 1, "stored", 2, 1, "no-op")
		h.entry(n, 1, "stored", 2, 2, "set x="+n)
		h.entry(n, 1, "stored", 2, 3, "set y=1")
	}
	h.rpc(2, "n1>n2", 2, 1)
	v := h.timeline().View()
	if equal, why := v.LogsEqual(); equal || v.Holds(cond.LogsEqual{}) || why != "entry 2/2 is set x=n1 on n1, and set x=n2 on n2" {
		t.Errorf("equal %t: %s", equal, why)
	}
	log := v.Log("n2")
	if v.Contradicts(log[0], "n1") || !v.Contradicts(log[1], "n1") || v.Contradicts(log[2], "n1") {
		t.Error("the wrong entries contradict the leader's")
	}
	if _, differ := v.Divergence("n1", "n2"); differ {
		t.Error("raft would truncate an entry whose term is the leader's")
	}
	var b strings.Builder
	if err := v.LogsText(&b, 80); err != nil || !strings.Contains(b.String(), "2   2!  2 ") {
		t.Errorf("the entry is not marked: %v\n%s", err, &b)
	}
	b.Reset()
	if err := v.ViewsText(&b); err != nil || !strings.Contains(b.String(), "n1 believes that entry 2 of term 2 (set x=n1) is stored on n2, which has another one of that term there (set x=n2)") {
		t.Errorf("the views agree: %v\n%s", err, &b)
	}
}

// TestKeptEntries checks entries that stay on the disk after a snapshot was installed. They do not
// make logs differ, except for the entry at the snapshot's last index: the node uses that one.
func TestKeptEntries(t *testing.T) {
	for _, c := range []struct {
		last uint64 // index of the old log's last entry
		log  string // what is left of it
		want string // why the logs are not equal
		says string // of the views
	}{
		{2, "1/2", "", "the four views agree"},
		{3, "1/2 1/3", "at index 3 n1 has term 2, n2 has term 1", "n2's store still holds entry 3 of term 1, though its snapshot ends there with one of term 2"},
	} {
		h := newHistory(t)
		h.start("n1", 1, 2)
		n2 := h.start("n2", 1, 2)
		var kept []id
		for i := uint64(1); i <= 3; i++ {
			h.entry("n1", 1, "committed", 2, i, "a")
			if i <= c.last {
				kept = append(kept, h.entry("n2", 1, "stored", 1, i, "b"))
			}
		}
		h.restore("n2", "n1", "2/3")
		h.AttrText(n2, "snapshot", "2/3")
		h.Move(kept[0], "REPLACED", "COMPACTED")
		for _, e := range kept[1:] {
			h.Move(e, "REPLACED")
		}
		v := h.timeline().View()
		if got := subjects(v.Log("n2")); got != c.log {
			t.Errorf("the store holds %s", got)
		}
		if equal, why := v.LogsEqual(); equal != (c.want == "") || why != c.want {
			t.Errorf("equal %t: %s, want %s", equal, why, c.want)
		}
		var b strings.Builder
		if err := v.ViewsText(&b); err != nil || !strings.Contains(b.String(), c.says) {
			t.Errorf("%v, want %s:\n%s", err, c.says, &b)
		}
	}
}

// TestSnapshotBeyondALog checks that a log that ends before another node's snapshot differs from
// it, although there is no entry to compare.
func TestSnapshotBeyondALog(t *testing.T) {
	h := newHistory(t)
	h.AttrText(h.start("n1", 1, 2), "snapshot", "2/8")
	h.start("n2", 1, 2)
	h.entry("n2", 1, "committed", 2, 1, "a")
	if equal, why := h.timeline().View().LogsEqual(); equal || why != "n1 has a snapshot up to entry 8, the log of n2 ends at 1" {
		t.Errorf("equal %t: %s", equal, why)
	}
}

// TestSnapshotGoesBack checks a snapshot that arrives late and takes a node back. The entries that
// were compacted after it are gone.
func TestSnapshotGoesBack(t *testing.T) {
	h := newHistory(t)
	h.start("n1", 1, 2)
	n2 := h.start("n2", 1, 2)
	for i := uint64(1); i <= 9; i++ {
		h.entry("n1", 1, "committed", 2, i, "a")
		e := h.entry("n2", 1, "committed", 2, i, "a")
		if i <= 8 {
			h.Move(e, "COMPACTED")
		}
	}
	h.AttrText(n2, "snapshot", "2/8")
	if equal, why := h.timeline().View().LogsEqual(); !equal {
		t.Errorf("with its own snapshot: %s", why)
	}
	h.restore("n2", "n1", "2/3")
	h.AttrText(n2, "snapshot", "2/3")
	v := h.timeline().View()
	if equal, why := v.LogsEqual(); equal || why != "n1 has entry 2/4, n2 has none at that index" {
		t.Errorf("with an old one: equal %t, %s", equal, why)
	}
	var b strings.Builder
	if err := v.ViewsText(&b); err != nil || !strings.Contains(b.String(), "snapshot to 3, 9..9") ||
		!strings.Contains(b.String(), "n2's snapshot ends with entry 3, but its log begins with entry 9: the entries in between are missing") {
		t.Errorf("%v\n%s", err, &b)
	}
}
