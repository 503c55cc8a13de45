//go:build slow

package tui

import (
	"testing"
	"time"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func TestWaitersOnRealServersStateTheirLimit(t *testing.T) {
	tier.Slow(t)
	v := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Servers[1].SlowDisk(5 * time.Millisecond)
		c.Servers[2].SlowDisk(7 * time.Millisecond)
		c.Write(4, 10)
		c.Sleep(time.Second)
	})...).View()

	for _, op := range v.ByKind(catalog.Append) {
		var d latency.DiskOperation
		d.Read(v, v.Of(op))
		if !d.OnlyCritical {
			continue
		}

		if got := narrate.DiskWaits(&d)[0].Missing; got != "only critical paths are checked" || d.HasAllWrites() {
			t.Errorf("the list of %s says %q", op.Name(), got)
		}
		return
	}
	t.Error("every list claims to be complete")
}
