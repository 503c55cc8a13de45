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

	"raftscope/internal/base/files/datadir"
	"raftscope/internal/base/rawio"
	"raftscope/internal/grammar"
)

var span = flag.Duration("span", time.Minute, "how long each cluster of a benchmark runs, in virtual time")

// BenchmarkWorld measures a cluster of three that is idle, and one with ten writes per second.
func BenchmarkWorld(b *testing.B) {
	b.Run("idle", func(b *testing.B) {
		measure(b, func(w *World, _ *node) { w.advance(*span) })
	})
	b.Run("writes10", func(b *testing.B) {
		const writes = 10
		measure(b, func(w *World, leader *node) {
			for i := range int(*span / time.Second * writes) {
				w.request(leader, grammar.Write{Op: grammar.Set, Key: fmt.Sprintf("k%d", i%writes), Args: []string{"v"}}, false)
				w.advance(time.Second / writes)
			}
		})
	})
}

// BenchmarkClients measures a cluster of three with 200 client calls per second.
func BenchmarkClients(b *testing.B) {
	measure(b, func(w *World, leader *node) {
		c := grammar.DefaultClient()
		c.Rate, c.Mix, c.Node = 200, grammar.Mix{Set: 80, Incr: 20}, leader.name
		if err := w.startClient(c); err != nil {
			b.Error(err)
		}
		w.advance(*span)
	})
}

// measure runs a load on new clusters, and reports the median of how much faster than real time they run.
func measure(b *testing.B, load func(w *World, leader *node)) {
	var speeds []float64
	for b.Loop() {
		speeds = append(speeds, speed(b, grammar.DefaultCluster(), load))
	}
	slices.Sort(speeds)
	b.ReportMetric(0, "ns/op") // it includes the election
	b.ReportMetric(speeds[len(speeds)/2], "x-real")
}

// speed returns how much faster than real time a cluster with a leader runs a load. The settings are
// those of a debuggee.
func speed(b *testing.B, c grammar.Cluster, load func(w *World, leader *node)) (factor float64) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	runtime.GC() // the garbage of the last cluster
	dir := datadir.NewName().Of(os.Getpid())
	if err := datadir.Make(dir); err != nil {
		b.Fatal(err)
	}
	defer datadir.Remove(dir)
	Bubble(func() {
		w := New(c, Options{Dir: dir, GC: true})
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
