//go:build slow

package dialog

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func TestNeedSnapshot(t *testing.T) {
	tier.Slow(t)
	for lines, possible := range map[string]bool{
		"run until idle":                true,
		"client rate=300; advance 1s":   true,
		"crash n3; advance 30s":         true,
		"add voter n4 new wait":         true,
		"crash n2":                      false,
		"cut n3 | n1":                   false,
		"remove n3 wait; advance 100ms": false,
	} {
		s := startCluster(t, "cluster leader=n1")
		carryOut(t, s, "run until leader", lines)
		b := &menuBuilder{View: s.Timeline().View()}
		it := b.needSnapshot(b.group("n3"))
		if possible != (it.Refused == "") {
			t.Fatalf("after %s: %+v", lines, it)
		} else if !possible {
			continue
		}
		carryOut(t, s, it.Command, "run until install@n3 DONE")
		v := s.Timeline().View()
		then := s.Timeline().At(v.Newest(catalog.InstallRPC, "n1").BornEvent())
		gap, _ := facts.GapBefore(then, "n1", then.Progress("n1", "n3").Next)
		if now := facts.TrailingLogs(v, "n1"); gap.Setting != "TrailingLogs=2" || now != "TrailingLogs=10240" {
			t.Errorf("after %s, n1 compacted with %q and now has %s", lines, gap.Setting, now)
		}
	}
}
