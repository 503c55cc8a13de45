package engine

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// outcome is what equal runs have in common.
type outcome struct {
	digest string
	draws  uint64
}

func outcomeOf(s *Session) outcome { return outcome{s.Status().Digest, s.Status().Draws} }

// keepBusy takes a processor until the test ends.
func keepBusy(t *testing.T) {
	var loop sync.WaitGroup
	loop.Go(func() {
		for ctx := t.Context(); ctx.Err() == nil; {
			continue
		}
	})
	t.Cleanup(loop.Wait)
}

// expectEqualRuns runs commands four times, and lets the controller work at other moments in each run. It returns the first run.
func expectEqualRuns(t *testing.T, cluster string, lines ...string) replay.View {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	run := func(opt SessionOptions) *Session {
		s := start(t, cluster, opt)
		do(t, s, lines...)
		return s
	}
	first := run(SessionOptions{})
	expect := func(how string, s *Session) {
		if got, want := outcomeOf(s), outcomeOf(first); got != want {
			t.Errorf("%s: got %+v, want %+v, in\n%s\n%s", how, got, want, cluster, strings.Join(lines, "\n"))
		}
	}

	expect("with pauses", run(SessionOptions{Pause: 20 * time.Millisecond}))

	// Each checkpoint forks the process and sends a report, however fast this computer is.
	checkpoints := NewCheckpoints()
	checkpoints.Every = 5 * time.Millisecond
	t.Cleanup(checkpoints.Close)
	expect("with checkpoints", run(SessionOptions{Checkpoints: checkpoints}))

	past := first.Timeline().View().Later(first.Now())
	j, err := JournalOf(past)
	if err != nil {
		t.Fatal(err)
	}
	again, err := j.try(t.Context(), SessionOptions{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer again.Close()
	expect("repeated", again)
	return past
}

func TestRunsDrawEqually(t *testing.T) {
	tier.SlowSweep(t)
	for i := range 40 {
		seed := uint64(i + 1)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.QuickIf(t, seed == 1)
			keepBusy(t)

			random := rand.New(rand.NewPCG(seed, 0))
			pick := func(from ...string) string { return from[random.IntN(len(from))] }
			cluster := fmt.Sprintf("cluster seed=%d nodes=%s SnapshotInterval=%s SnapshotThreshold=%s TrailingLogs=20",
				seed, pick("3", "3", "5"), pick("20ms", "500ms", "5s"), pick("30", "60", "100"))
			election := pick("crash n1", "stop n1", "transfer n2")

			run := expectEqualRuns(t, cluster+" leader=n1",
				"run until leader", "client rate="+pick("8", "12", "16"), "advance 50s", election, "advance 10s")
			snapshots := run.Count(catalog.Snapshot, catalog.Done)
			if leader := run.NewestLeader(); snapshots < 6 || leader == "n1" {
				t.Errorf("got %d snapshots and the leader %s, expected at least 6 and a new one", snapshots, leader)
			}
		})
	}
}

// A repetition has the commands of a plan, but does not plan. With short windows, planning collects garbage.
func TestTruncationDrawsEqually(t *testing.T) {
	tier.Slow(t)
	t.Setenv(window.SizeEnv, "2000")
	expectEqualRuns(t, "cluster SnapshotInterval=1s SnapshotThreshold=40",
		"run until leader", "client rate=10", "advance 5s", "truncate", "advance 20s")
}

// jsonMachine uses the pools and the type caches of encoding/json and fmt.
type jsonMachine struct{ Counts map[string]int }

// nested takes a second encoder while the first is in use.
type nested struct{ Count int }

func (n nested) MarshalJSON() ([]byte, error) { return json.Marshal(fmt.Sprint(n.Count)) }

func (m *jsonMachine) Apply(l *raft.Log) any {
	var key string
	if err := json.Unmarshal(l.Data, &key); err != nil {
		return err
	}
	m.Counts[key]++
	answer, _ := json.Marshal(nested{m.Counts[key]})
	return string(answer)
}

func (m *jsonMachine) Snapshot() (raft.FSMSnapshot, error) {
	return &jsonMachine{maps.Clone(m.Counts)}, nil
}

func (m *jsonMachine) Persist(sink raft.SnapshotSink) error {
	return errors.Join(json.NewEncoder(sink).Encode(m), sink.Close())
}

func (*jsonMachine) Release() {}

func (m *jsonMachine) Restore(r io.ReadCloser) error {
	clear(m.Counts)
	return json.NewDecoder(r).Decode(m)
}

func TestAppWithJSONDrawsEqually(t *testing.T) {
	tier.Slow(t)
	line := withOwnApp(t, app.App{
		New:     func(_, _ string) (raft.FSM, error) { return &jsonMachine{map[string]int{}}, nil },
		Command: func(*rand.Rand) []byte { return []byte(`"k"`) },
	})

	// Raft takes a snapshot every two to four minutes. The collections in between empty the pools.
	const write = `write leader apply "\"k\"" wait`
	expectEqualRuns(t, strings.Replace(line, "nodes=1", "nodes=3 SnapshotThreshold=1", 1),
		"run until leader", write, "advance 4m", write, "advance 4m", "crash n1", "restart n1", "advance 5s")
}
