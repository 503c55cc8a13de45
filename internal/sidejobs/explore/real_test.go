package explore

import (
	"os"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/datadir"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Setenv("TMPDIR", datadir.Base()) // in memory, the tests do not wait for thousands of fsyncs
	tier.RelaxGC()
	os.Exit(m.Run())
}

// With real clusters and short seeds, two shards give what one job gives.
func TestRealClusters(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	with := searchTools{seedLength: 10 * time.Second, run: random.Run, shrink: unshrinkable}
	options := func(shard Shard, jobs int) Options {
		return Options{Dir: t.TempDir(), Spec: Spec{Seed: 1, Faults: []string{"crash", "net"}}, Length: 4 * with.seedLength, Shard: shard, Jobs: jobs}
	}
	whole := finish(t, options(Shard{}, 1), with)
	merged := merge(t, finish(t, options(Shard{0, 2}, 2), with).Dir, finish(t, options(Shard{1, 2}, 2), with).Dir)
	if set(merged) != set(whole) || whole.Seeds != 4 || whole.Events == 0 || whole.Covered == 0 {
		t.Errorf("%s\n%s", golden.Difference(set(merged), set(whole)), set(whole))
	}
}
