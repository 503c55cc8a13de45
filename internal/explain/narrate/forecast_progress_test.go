//go:build slow

package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestProgressForetells checks that the leader sends from the derived next index, and that its
// peers have what the derived match says.
func TestProgressForetells(t *testing.T) {
	tier.Slow(t)
	// In leader-overwrites, the new leader does not know of an entry on its own disk.
	names := []string{"hold-quorum", "truncation", "clients", "lost-write", "freeze", "one-way", "snapshot-install", "findings/leader-overwrites"}
	sent := 0
	for _, name := range names {
		tl := scenariotest.Run(t, name)
		for _, m := range tl.View().ByKind(catalog.AppendRPC) {
			leader, peer, _ := strings.Cut(m.Subject(), ">")
			v := tl.At(m.BornEvent())
			if n := v.Node(leader); n.Role != catalog.Leader || n.Term != attr(m, "term") {
				continue // the sender no longer leads
			}
			sent++
			if next := v.Progress(leader, peer).Next; len(v.LogBetween(leader, next, next)) == 0 && next <= v.Node(leader).Last {
				continue // it was compacted, so the leader sent a snapshot
			}
			if p := v.Progress(leader, peer); p.Next != attr(m, "prev-index")+1 {
				t.Errorf("%s: before %s (%s, event %d) next is %d, and it is sent behind %d", name, m.Name(), m.Label(), m.BornEvent(), p.Next, attr(m, "prev-index"))
			}
		}
		matches(t, name, tl)
	}
	if sent < 10*len(names) {
		t.Errorf("only %d requests were foretold", sent)
	}
}

// matches checks at each answer that the peer has what the leader assumes.
func matches(t *testing.T, name string, tl *replay.Timeline) {
	for i := range tl.Events() {
		e := tl.Event(i)
		m := tl.Machine(e.Machine)
		if e.Type != sm.Moved || m == nil || m.Kind().Model() != catalog.AppendRPC || m.Kind().StateName(e.State) != "DONE" {
			continue
		}
		leader, peer, _ := strings.Cut(m.Subject(), ">")
		v := tl.At(i + 1)
		p := v.Progress(leader, peer)
		if p.Match == 0 {
			continue
		}
		if p.Next <= p.Match || p.Contact != e.At {
			t.Errorf("%s: event %d: %+v", name, i, p)
		}
		own, theirs := v.LogBetween(leader, p.Match, p.Match), v.LogBetween(peer, p.Match, p.Match)
		if len(own) != 1 || len(theirs) != 1 || own[0].Subject() != theirs[0].Subject() {
			t.Errorf("%s: event %d: %s and %s do not match at %d", name, i, leader, peer, p.Match)
		}
	}
}

func attr(m *replay.Machine, key string) uint64 {
	v, _ := m.Now().Attr(key)
	return uint64(v.Num)
}
