package engine

import (
	"flag"
	"testing"
	"time"

	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

const heavyLoad = "run until leader ; client rate=2000 set=1"

// Delve's process writes each append to raft.db at once, and all others write batches. Their runs must be equal. This needs
// new processes, in which raft-boltdb still draws random numbers.
func TestBatchedWritesKeepTheRun(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	const unreached = `{"Events":-1}`
	for _, seed := range []string{"1", "2"} {
		cluster := "cluster SnapshotThreshold=500 SnapshotInterval=300ms TrailingLogs=300 leader=n1 seed=" + seed
		batched, direct := start(t, cluster, SessionOptions{}), start(t, cluster, SessionOptions{trap: unreached})
		for _, line := range []string{
			heavyLoad + " ; advance 1s",
			"crash n3 ; advance 200ms ; restart n3 ; advance 300ms",
			"cut n1 | n2 n3 ; advance 20ms ; elect n2 ; advance 200ms ; heal ; advance 300ms",
		} {
			do(t, batched, line)
			if do(t, direct, line); batched.Digest() != direct.Digest() {
				t.Fatalf("seed %s: the runs differ after %q", seed, line)
			}
		}
	}
}

var loadSpan = flag.Duration("load", 9*time.Second, "how long BenchmarkLoadedCluster writes, in virtual time")

// BenchmarkLoadedCluster measures the virtual time per CPU second of the cluster's process, at 2,000 writes a second.
func BenchmarkLoadedCluster(b *testing.B) {
	var processor time.Duration
	for b.Loop() {
		s, err := Start(enginetest.Cluster(b, "cluster"), SessionOptions{})
		if err != nil {
			b.Fatal(err)
		}
		benchDo(b, s, heavyLoad+" ; advance "+grammar.FormatDuration(*loadSpan))
		s.Close()
		processor += s.ProcessorTime()
	}
	b.ReportMetric(0, "ns/op") // it includes the main process
	b.ReportMetric(float64(b.N)*loadSpan.Seconds()/processor.Seconds(), "s/cpu-s")
}

// ProcessorTime returns how much processor time the debuggee used. It is zero before Close.
func (s *Session) ProcessorTime() time.Duration {
	if st := s.exit; st != nil {
		return st.UserTime() + st.SystemTime()
	}
	return 0
}
