package replay_test

import (
	"slices"
	"strconv"
	"testing"

	"raftscope/replay"
	"raftscope/sm"
)

// restore has a node restore a snapshot from a leader.
func (h *history) restore(node, from, subject string) {
	h.Move(h.Born("restore", node, 1, "", subject, "from "+from), "writing", "DONE")
}

// applied is an entry that a node has applied.
func (h *history) apply(node string, term, index uint64, label string) sm.ID {
	e := h.entry(node, 1, "stored", term, index, label)
	h.Move(e, "committed", "applying", "APPLIED")
	return e
}

// TestFateFollowsTheEntry checks that the fate of an entry depends on the copies that still exist,
// not on those that once did.
func TestFateFollowsTheEntry(t *testing.T) {
	for _, c := range []struct {
		name string
		tell func(h *history, entry sm.ID) // entry 2/4 is applied on n1, which took the write
		want string
	}{
		{"nothing happens to it", func(*history, sm.ID) {}, replay.FateApplied},
		{"truncated", func(h *history, entry sm.ID) { h.Move(entry, "TRUNCATED") }, replay.FateTruncated},
		{"truncated, and stored elsewhere", func(h *history, entry sm.ID) {
			h.entry("n2", 1, "stored", 2, 4, "set x 1")
			h.Move(entry, "TRUNCATED")
		}, replay.FateUndecided},
		{"truncated, and committed elsewhere", func(h *history, entry sm.ID) {
			h.Move(h.entry("n2", 1, "stored", 2, 4, "set x 1"), "committed")
			h.Move(entry, "TRUNCATED")
		}, replay.FateCommitted},
		{"truncated, and brought again", func(h *history, entry sm.ID) {
			h.Move(entry, "TRUNCATED")
			h.entry("n1", 1, "stored", 2, 4, "set x 1")
		}, replay.FateUndecided},
		{"overwritten", func(h *history, entry sm.ID) {
			h.Move(entry, "OVERWRITTEN")
			h.apply("n1", 3, 4, "set x 2")
		}, replay.FateOverwritten},
		{"compacted", func(h *history, entry sm.ID) { h.Move(entry, "COMPACTED") }, replay.FateApplied},
		{"replaced by a snapshot without it", func(h *history, entry sm.ID) {
			h.apply("n2", 3, 4, "set x 2")
			h.restore("n1", "n2", "3/4")
			h.Move(entry, "REPLACED", "COMPACTED")
		}, replay.FateReplaced},
		{"replaced by a snapshot with another entry of its term", func(h *history, entry sm.ID) {
			h.apply("n2", 2, 4, "set x 2")
			h.restore("n1", "n2", "2/4")
			h.Move(entry, "REPLACED")
		}, replay.FateReplaced},
		{"left in a snapshot that others were sent", func(h *history, entry sm.ID) {
			h.restore("n2", "n1", "2/4")
			h.restore("n3", "n2", "2/4")
			h.Move(entry, "TRUNCATED")
		}, replay.FateApplied},
		{"found again after a restart", func(h *history, entry sm.ID) {
			h.start("n1", 2, 2)
			h.entry("n1", 2, "stored", 2, 4, "set x 1")
		}, replay.FateApplied},
		{"about to be found again", func(h *history, entry sm.ID) { h.start("n1", 2, 2) }, replay.FateApplied},
		{"not found again", func(h *history, entry sm.ID) {
			h.start("n1", 2, 2)
			h.entry("n1", 2, "stored", 2, 3, "set a 1")
		}, replay.FateOverwritten},
		{"its node's files were written by hand", func(h *history, entry sm.ID) {
			h.Attr(h.start("n1", 2, 2), "forged-entries", 0)
		}, replay.FateOverwritten},
	} {
		h := newHistory(t)
		for _, n := range []string{"n1", "n2", "n3"} {
			h.start(n, 1, 2)
		}
		exec, apply, entry := h.write("n1", 1, 2, 4, "set x 1")
		h.Move(entry, "stored", "committed", "applying", "APPLIED")
		h.answer(exec, apply, "ok", "", "yes")
		c.tell(h, entry)
		tl := h.timeline()
		if got := tl.View().Outcome(tl.View().Exec(1).Machine).Fate; got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

// Another entry of the same term and index belongs to another write.
func TestFateOfItsOwnEntry(t *testing.T) {
	h := newHistory(t)
	h.start("n1", 1, 2)
	h.start("n2", 1, 2)
	_, _, entry := h.write("n1", 1, 2, 4, "set x 1")
	h.Move(entry, "stored")
	h.apply("n2", 2, 4, "set x 2")
	tl := h.timeline()
	if got := tl.View().Outcome(tl.View().Exec(1).Machine).Fate; got != replay.FateLost {
		t.Errorf("%s, though another entry was applied in its place", got)
	}
}

// TestFateLost checks that an entry is lost as soon as another one is committed at its index, and
// for as long as a node still has it.
func TestFateLost(t *testing.T) {
	h := newHistory(t)
	for _, n := range []string{"n1", "n2", "n3"} {
		h.start(n, 1, 2)
	}
	_, _, entry := h.write("n1", 1, 2, 4, "set x 1")
	h.Move(entry, "stored")
	var got []string
	look := func() {
		tl := h.timeline()
		got = append(got, tl.View().Outcome(tl.View().Exec(1).Machine).Fate)
	}
	look()
	other := h.entry("n2", 1, "stored", 3, 4, "set x 2")
	look()
	h.Move(other, "committed", "applying", "APPLIED")
	look()
	h.Move(other, "COMPACTED")
	n2 := h.start("n2", 2, 2)
	look() // n2 has not read its files yet
	h.AttrText(n2, "snapshot", "3/4")
	look()
	h.Move(entry, "TRUNCATED")
	look()
	if want := []string{"undecided", "undecided", "lost", "lost", "lost", "truncated"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestFateBehindAnotherEntry checks when a committed entry at a lower index decides the fate of one
// that no node has committed.
func TestFateBehindAnotherEntry(t *testing.T) {
	for _, c := range []struct {
		name string
		tell func(h *history) // n1 has entries 2/4, 2/5 and 2/6, the last one is the write's
		want string
	}{
		{"another one is committed", func(h *history) { h.apply("n2", 3, 4, "set y 1") }, replay.FateLost},
		{"another one is stored, but not committed", func(h *history) { h.entry("n2", 1, "stored", 3, 4, "set y 1") }, replay.FateUndecided},
		{"the same one is committed", func(h *history) { h.apply("n2", 2, 4, "set a 4") }, replay.FateUndecided},
		{"one from before it is committed", func(h *history) { h.apply("n2", 1, 3, "set y 1") }, replay.FateUndecided},
		{"the other one was compacted, and its node restarted", func(h *history) {
			h.Move(h.apply("n2", 3, 4, "set y 1"), "COMPACTED")
			h.AttrText(h.start("n2", 2, 3), "snapshot", "3/4")
		}, replay.FateLost},
		{"the other one is gone: a user rewrote the files", func(h *history) {
			h.apply("n2", 3, 4, "set y 1")
			h.Attr(h.start("n2", 2, 3), "forged-entries", 0)
		}, replay.FateUndecided},
		{"a user took the other one from most voters", func(h *history) {
			h.apply("n2", 3, 4, "set y 1")
			h.apply("n3", 3, 4, "set y 1")
			h.Attr(h.start("n3", 2, 3), "forged-entries", 0)
			h.AttrText(h.start("n1", 1, 3), "config", "1: n1 n2 n3")
		}, replay.FateUndecided},
		{"a later leader has both", func(h *history) {
			h.apply("n2", 2, 4, "set a 4")
			for index := uint64(5); index <= 6; index++ {
				h.entry("n2", 1, "stored", 2, index, "set a "+strconv.FormatUint(index, 10))
			}
			h.entry("n2", 1, "stored", 3, 7, "no-op")
		}, replay.FateUndecided},
	} {
		h := newHistory(t)
		for _, n := range []string{"n1", "n2", "n3"} {
			h.start(n, 1, 2)
		}
		h.entry("n1", 1, "stored", 2, 4, "set a 4")
		h.entry("n1", 1, "stored", 2, 5, "set a 5")
		_, _, entry := h.write("n1", 1, 2, 6, "set a 6")
		h.Move(entry, "stored")
		c.tell(h)
		tl := h.timeline()
		if got := tl.View().Outcome(tl.View().Exec(1).Machine).Fate; got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

// TestForgedSnapshotDecidesNothing checks that a snapshot written by a user does not make an entry
// committed.
func TestForgedSnapshotDecidesNothing(t *testing.T) {
	h := newHistory(t)
	h.start("n1", 1, 2)
	_, _, entry := h.write("n1", 1, 2, 4, "set x 1")
	h.Move(entry, "stored")
	for life := uint32(1); life < 3; life++ { // also after a restart
		h.AttrText(h.start("n2", life, 2), "snapshot", "3/4")
		tl := h.timeline()
		if got := tl.View().Outcome(tl.View().Exec(1).Machine).Fate; got != replay.FateUndecided {
			t.Errorf("life %d: %s", life, got)
		}
	}
}

// TestWriter checks entries from the files of another run, whose ordinals mean other writes.
func TestWriter(t *testing.T) {
	h := newHistory(t)
	h.start("n1", 1, 2)
	exec, _, own := h.write("n1", 1, 2, 4, "set x 1")
	copied := h.entry("n2", 1, "stored", 2, 4, "set x 1")
	other := h.entry("n3", 1, "stored", 2, 4, "set y 7")
	for _, e := range []sm.ID{own, copied, other} {
		h.Attr(e, "exec", 1)
	}
	tl := h.timeline()
	for e, want := range map[sm.ID]sm.ID{own: exec, copied: exec, other: 0} {
		got := tl.View().Writer(tl.Machine(e))
		if got.Known() != (want != 0) || want != 0 && got.ID() != want {
			t.Errorf("entry#%d is of %v, want exec#%d", e, got, want)
		}
	}
}

// TestConfigurationsOfOneIndex checks a configuration that was never stored, and another one that
// got its index.
func TestConfigurationsOfOneIndex(t *testing.T) {
	h := newHistory(t)
	n1 := h.start("n1", 1, 2)
	h.AttrText(n1, "config", "4: n1 n2")
	h.AttrText(n1, "config-committed", "4: n1 n2 n3")
	if c := h.timeline().View().Configuration(); c.IsCommitted() || !c.Pending() {
		t.Errorf("%v is taken for committed: %v is", c.Newest, c.Committed)
	}
	h.AttrText(n1, "config-committed", "4: n1 n2")
	if c := h.timeline().View().Configuration(); !c.IsCommitted() || c.Pending() {
		t.Error("a committed configuration is pending")
	}
}
