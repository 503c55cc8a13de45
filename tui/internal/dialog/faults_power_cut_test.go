package dialog

import (
	"strings"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// choice returns the item with a key in a node's menu, or the zero Item.
func choice(v replay.View, node, key string) MenuItem {
	menu := (&menuBuilder{View: v}).nodeMenu(node, 0)
	if i := menu.find(key); i >= 0 {
		return menu.items()[i]
	}
	return MenuItem{}
}

func TestMenuSaysWhatAPowerCutLoses(t *testing.T) {
	tier.Slow(t)
	s := startCluster(t, "cluster leader=n1")
	for _, c := range []struct{ line, want string }{
		{"run until leader ; run until logs equal and idle", ""},
		{"disk n1 nosync", "n1 crashes, and loses nothing that it has stored: its cache is empty."},
		{"write n1 set x 1 wait", "n1 crashes, and loses entry 3."},
		{"transfer n2 wait ; advance 200ms", "n1 crashes, and loses entries 3–4, its term 3 and its vote in term 3."},
		{"crash n1", "n1 stays down, and loses entries 3–4, its term 3 and its vote in term 3."},
		{"advance 30s", "n1 stays down, and loses nothing that it has stored: its cache is empty."},
		{"restart n1 ; advance 20ms", "n1 crashes, and loses no stored entry, term or vote."},
		{"disk n1 heal ; advance 15s ; transfer n1 wait ; advance 200ms ; cut n1 | n2 n3 ; write n1 set x 2 ; advance 5s", ""},
		{"disk n1 nosync ; heal ; run until logs equal", "n1 crashes, and loses its term 5. It gets its old entry 6 back."},
		{"advance 10ms", "n1 crashes, and loses entry 6 and its term 5. It gets its old entry 6 back."},
		{"transfer n1 wait ; advance 200ms ; crash n1 power ; cut n1 | n2 n3 ; restart n1 ; advance 20ms", "n1 crashes, and loses no stored entry, term or vote."},
	} {
		carryOut(t, s, c.line)
		if got := choice(s.Timeline().View(), "n1", powerCutKey).Effect; got != c.want {
			t.Errorf("after %s: got %q, want %q", c.line, got, c.want)
		}
	}
}

func TestMenuStopsAndResumesSyncs(t *testing.T) {
	s := startCluster(t, "cluster leader=n1")
	carryOut(t, s, "run until leader ; disk n2 full")
	for _, c := range []struct{ key, want string }{
		{noSyncKey, "disk n2 nosync"},
		{"1", "disk n2 heal full"},
		{powerCutKey, "crash n2 power"},
		{"1", "disk n2 heal nosync"},
		{noSyncKey, "disk n2 nosync"},
	} {
		it := choice(s.Timeline().View(), "n2", c.key)
		if it.Command != c.want || it.Refused != "" {
			t.Fatalf("%s: got %q %s, want %q", c.key, it.Command, it.Refused, c.want)
		}
		carryOut(t, s, it.Command)
	}
}

func TestTruncationPointsToThePowerCut(t *testing.T) {
	tier.Slow(t)
	s := startCluster(t, "cluster leader=n1")
	carryOut(t, s, "run until leader ; run until logs equal and idle ; disk n2 nosync ; cut n3 | n1 n2 ; write n1 set x 1")

	const hint = "only a power cut can take entry 3 now, and no plan cuts the power"
	var stake facts.EntryAtRisk
	for _, line := range []string{"run until entry n2:2/3 stored", "run until answered"} {
		carryOut(t, s, line)
		v := s.Timeline().View()
		write := v.Newest(catalog.Exec, "n1")
		stake, _ = facts.StakeOf(v, write)

		if it := (&menuBuilder{View: v}).loss(LossTarget{stake, write}, TruncationOptions{}); !strings.Contains(strings.ToLower(it.Refused), strings.ToLower(hint)) {
			t.Errorf("after %s, the menu says %q", line, it.Refused+it.Effect)
		}
		if err := s.Do(parsed(t, "truncate exec@1")[0]); err == nil || !strings.Contains(err.Error(), hint) {
			t.Errorf("after %s, the cluster says %v", line, err)
		}
	}

	// Many steps lie between its commit and the flush that makes it safe.
	carryOut(t, s, "heal ; client rate=100 for=1s ; advance 31s")
	v := s.Timeline().View()
	if chance, err := truncation.LastChance(t.Context(), v, stake.Entry); err != nil || !stake.IsSafe(v) || chance.At.Node("n2").Last != 2 {
		t.Errorf("after the flush, the last chance is after %d events: %v", chance.At.Events(), err)
	}
}
