package latency_test

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// snapshotLoop returns a run in which dozens of writes wait, while three followers install the same snapshot again and again.
// That is the known bug stuck-install.
func snapshotLoop(t testing.TB, lasts time.Duration) *replay.Timeline {
	return scenariotest.Breaking(t, fmt.Sprintf(`cluster seed=46 nodes=5 SnapshotInterval=1s SnapshotThreshold=10 TrailingLogs=5
run until leader ; advance 200ms ; client rate=15 set=1 retry=on ; advance 1s
advance 1ms ; write leader set x 1 ; step 1 ; disk n3 unreadable 18 ; advance 3701ms ; disk n3 heal ; advance 3s
advance 1ms ; write leader set x 1 ; step 7
drop append-rpc n3>n1 answers ; drop append-rpc n3>n2 answers ; drop append-rpc n3>n4 answers ; advance 3303ms
clear all ; advance 3001ms ; client stop ; advance %v`, lasts-3*time.Second))
}

// A memo has the answers for other writes and other moments too. None of these may show in a path.
func TestMemoChangesNoPath(t *testing.T) {
	tier.Slow(t)
	run := snapshotLoop(t, 3001*time.Millisecond)
	if installs := len(run.View().ByKind(catalog.Install)); installs < 100 {
		t.Fatalf("the run has only %d installs", installs)
	}

	var memo latency.PathCache
	for _, v := range []replay.View{run.At(run.Events() / 2), run.View()} {
		open := v.Unfinished(catalog.Exec)
		for i := 0; i < len(open); i += 12 {
			write := open[i].Machine
			if !reflect.DeepEqual(memo.Path(v, write), latency.Path(v, write)) {
				t.Errorf("after %d events, a memo changes the path of %s", v.Events(), write.Name())
			}
		}
	}
}

// The time for each event must not grow with the length of the loop.
func BenchmarkSnapshotLoop(b *testing.B) {
	for _, lasts := range []time.Duration{7500 * time.Millisecond, 15 * time.Second, 30 * time.Second} {
		b.Run(lasts.String(), func(b *testing.B) {
			run := snapshotLoop(b, lasts)
			for b.Loop() {
				surveyOf(run.View(), 10)
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*run.Events()), "ns/event")
		})
	}
}
