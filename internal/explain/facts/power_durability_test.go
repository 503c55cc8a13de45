//go:build slow

package facts_test

import (
	"slices"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const cachedOnN2 = "cluster leader=n1\nrun until leader ; run until logs equal and idle\n" +
	"disk n2 nosync flush=2s ; hold append n3 ; write n1 set x 1 wait ; advance 100ms\n"

func TestCachedWriteIsSafeOnceSynced(t *testing.T) {
	tier.Slow(t)
	for then, want := range map[string]struct {
		write   facts.Durability // n2's
		synced  []string
		flusher string
	}{
		"":                                 {write: facts.InCache},
		"crash n2":                         {write: facts.InCache},
		"crash n2 power":                   {write: facts.Forgotten},
		"advance 3s":                       {facts.Flushed, []string{"n1", "n2"}, "n2"},
		"clear all ; advance 100ms":        {facts.InCache, []string{"n1", "n3"}, ""},
		"clear all ; advance 3s":           {facts.Flushed, []string{"n1", "n3"}, ""},
		"snapshot n2 wait ; advance 100ms": {facts.InCache, []string{"n1", "n2"}, ""},
	} {
		v := scenariotest.Breaking(t, cachedOnN2+then).View()
		write := v.Newest(catalog.Append, "n2")
		if got := facts.DurabilityOf(v, write); got != want.write {
			t.Errorf("%q: the durability is %d, want %d", then, got, want.write)
		}

		p, _ := facts.ProgressOf(v, v.LastExec())
		if p.Safe.Reached != (want.synced != nil) || !slices.Equal(p.Synced, want.synced) || p.Flusher != want.flusher {
			t.Errorf("%q: got %+v, want %+v", then, p, want)
		}
		if p.HasLostMajority != (want.write == facts.Forgotten) {
			t.Errorf("%q: HasLostMajority is %v", then, p.HasLostMajority)
		}
		if flush := write.Since() + sm.Time(2*time.Second); want.flusher != "" && p.Safe.At != flush {
			t.Errorf("%q: safe at %v, want %v", then, p.Safe.At, flush)
		}
	}
}
