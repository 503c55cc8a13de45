package cluster

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/rawio"
	"raftscope/engine/probe"
	"raftscope/internal/base/datadir"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

var span = flag.Duration("span", time.Minute, "how long each cluster of a benchmark runs, in virtual time")

// BenchmarkWorld measures a cluster of three that is idle, and one with ten writes per second.
func BenchmarkWorld(b *testing.B) {
	b.Run("idle", func(b *testing.B) {
		compare(b, func(w *World, _ *node) { w.advance(*span) })
	})
	b.Run("writes10", func(b *testing.B) {
		const writes = 10
		compare(b, func(w *World, leader *node) {
			for i := range int(*span / time.Second * writes) {
				w.request(leader, grammar.Write{Op: grammar.Set, Key: fmt.Sprintf("k%d", i%writes), Args: []string{"v"}}, false)
				w.advance(time.Second / writes)
			}
		})
	})
}

// BenchmarkClients measures a cluster of three with 200 client calls per second.
func BenchmarkClients(b *testing.B) {
	compare(b, func(w *World, leader *node) {
		c := grammar.DefaultClient()
		c.Rate, c.Mix, c.Node = 200, grammar.CallMix{Set: 80, Incr: 20}, leader.name
		if err := w.startClient(c); err != nil {
			b.Error(err)
		}
		w.advance(*span)
	})
}

// compare runs a load on new clusters, with and without probes. It reports the medians of how much
// faster than real time they run, and of the ratio. The two take turns, because a shared computer
// changes its speed within seconds, and by more than the probes cost.
func compare(b *testing.B, load func(w *World, leader *node)) {
	var probed, bare, ratios []float64
	for i := 0; b.Loop(); i++ {
		speeds := map[bool]float64{}
		for _, isBare := range []bool{i%2 == 0, i%2 != 0} {
			speeds[isBare] = speed(b, grammar.DefaultCluster(), isBare, load)
		}
		probed, bare, ratios = append(probed, speeds[false]), append(bare, speeds[true]), append(ratios, speeds[false]/speeds[true])
	}
	median := func(all []float64) float64 { return slices.Sorted(slices.Values(all))[len(all)/2] }
	b.ReportMetric(0, "ns/op") // it includes both clusters
	b.ReportMetric(median(probed), "x-real")
	b.ReportMetric(median(bare), "x-real-bare")
	b.ReportMetric(median(ratios), "of-bare")
}

// speed returns how much faster than real time a cluster with a leader runs a load. The settings are
// those of a debuggee.
func speed(b *testing.B, c grammar.Cluster, bare bool, load func(w *World, leader *node)) (factor float64) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	runtime.GC() // the garbage of the last cluster
	dir := datadir.NewName().Of(os.Getpid())
	if err := datadir.Make(dir); err != nil {
		b.Fatal(err)
	}
	defer datadir.Remove(dir)
	Bubble(func() {
		opt := Options{Dir: dir, GC: true}
		if bare {
			opt.bare = func(l *life) nodeLog { return bareStore{l.log, l.device} }
		}
		w := New(c, opt)
		defer w.Close()
		w.advance(3 * time.Second)
		leader := leading(w)
		if leader == nil {
			b.Error("no leader after 3 seconds")
			return
		}
		began, from := rawio.Now(), w.Now()
		load(w, leader)
		factor = float64(w.Now()-from) / float64(rawio.Now()-began)
	})
	return factor
}

func leading(w *World) *node {
	for _, n := range w.nodes {
		if n.life.raft != nil && n.life.raft.State() == raft.Leader {
			return n
		}
	}
	return nil
}

// bareStore is a store with a simulated disk but without a probe. It is for measuring what the
// probe costs.
type bareStore struct {
	nodeLog
	disk *disk
}

func (b bareStore) do(call func() error) error {
	return b.disk.Do(probe.Op{Main: true}, func(sm.Time) {}, call)
}

// StoreLogs implements raft.LogStore.
func (b bareStore) StoreLogs(logs []*raft.Log) error {
	return b.do(func() error { return b.nodeLog.StoreLogs(logs) })
}

// DeleteRange implements raft.LogStore.
func (b bareStore) DeleteRange(from, to uint64) error {
	return b.do(func() error { return b.nodeLog.DeleteRange(from, to) })
}

// Set implements raft.StableStore.
func (b bareStore) Set(key, val []byte) error {
	return b.do(func() error { return b.nodeLog.Set(key, val) })
}

// SetUint64 implements raft.StableStore.
func (b bareStore) SetUint64(key []byte, val uint64) error {
	return b.do(func() error { return b.nodeLog.SetUint64(key, val) })
}
