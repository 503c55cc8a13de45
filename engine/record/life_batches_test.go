package record_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

func TestWhenBatchesAreCut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{})
		s.start()
		for i := range 30 {
			time.Sleep(50 * time.Millisecond)
			p.beat(1)
			p.ask(appendEntries(1, 1, 1, 0))
			if i == 24 {
				p.ask(appendEntries(1, 1, 1, 0, command("x")))
			}
			time.Sleep(50 * time.Millisecond)
		}
		var ends []time.Duration
		for _, b := range s.inMemory() {
			ends = append(ends, b.Until)
			if want := time.Now().Add(b.At - 3*time.Second); !b.Wall.Equal(want) {
				t.Errorf("batch %d begins at %v, want %v", b.Number, b.Wall, want)
			}
		}
		if got, want := fmt.Sprint(ends), "[200ms 1.2s 2.2s 2.6s 3s]"; got != want {
			t.Errorf("batches end at %s, want %s", got, want)
		}
	})
}

// discarding is a log that stores nothing.
type discarding struct{ raft.LogStore }

func (discarding) StoreLogs([]*raft.Log) error { return nil }

// Decode refuses a batch that exceeds a limit.
func TestHugeCallsFitInABatch(t *testing.T) {
	tier.Slow(t)
	s := newServer(t, "n1", record.Options{Describe: func([]byte) string { return strings.Repeat("x", 1000) }})
	logs := s.rec.Wrap(s.conf, s.fsm, discarding{s.store}, s.store, s.snapshots, s.transport).Logs
	var entries []*raft.Log
	for i := range 30 {
		var ids []raft.ServerID
		for j := range 300 {
			ids = append(ids, raft.ServerID(fmt.Sprintf("%-600d", i*300+j)))
		}
		entries = append(entries, &raft.Log{Type: raft.LogConfiguration, Data: members(ids...)})
	}
	entries = append(entries, &raft.Log{Type: raft.LogConfiguration, Data: []byte("damaged")})
	for range 50_000 {
		entries = append(entries, command("x"))
	}
	appendEntries(1, 0, 0, 0, entries...)
	must(t, logs.StoreLogs(entries))
	must(t, s.rec.Close())
	file, err := os.ReadFile(s.path)
	must(t, err)
	if got := decodeRecording(t, file).lastState().End; got != uint64(len(entries)) {
		t.Errorf("the log ends at %d, want %d", got, len(entries))
	}
}

// idle is a state machine and a transport that do nothing.
type idle struct {
	raft.FSM
	*puppet
}

func (idle) Apply(*raft.Log) any { return nil }

func (idle) AppendEntries(raft.ServerID, raft.ServerAddress, *raft.AppendEntriesRequest, *raft.AppendEntriesResponse) error {
	return nil
}

// oneWrite returns a function that makes the calls of a write and a heartbeat, without raft.
func oneWrite(t testing.TB, o record.Options) func() {
	conf, store, snapshots, transport := singleServer()
	rec, err := record.Open("", o)
	must(t, err)
	t.Cleanup(func() { rec.Close() })
	parts := idle{puppet: &puppet{Transport: transport}}
	w := rec.Wrap(conf, parts, discarding{store}, store, snapshots, parts)
	request, response := appendEntries(1, 1, 1, 0, command("x")), &raft.AppendEntriesResponse{Success: true}
	w.Transport.SetHeartbeatHandler(func(rpc raft.RPC) { rpc.Respond(response, nil) })
	back, heartbeat := make(chan raft.RPCResponse, 1), appendEntries(1, 0, 0, 0)
	return func() {
		request.Entries[0].Index++
		w.Logs.StoreLogs(request.Entries)
		w.Transport.AppendEntries("n2", "n2:1", request, response)
		w.FSM.Apply(request.Entries[0])
		parts.heartbeat(raft.RPC{Command: heartbeat, RespChan: back})
		<-back
	}
}

func TestHotPathDoesNotAllocate(t *testing.T) {
	if n := testing.AllocsPerRun(5000, oneWrite(t, record.Options{SlowWrite: time.Hour})); n > 0 && !race.Enabled {
		t.Errorf("%v allocations per write", n)
	}
}

func BenchmarkWrite(b *testing.B) {
	for _, off := range []bool{false, true} {
		b.Run(fmt.Sprint("off=", off), func(b *testing.B) {
			write := oneWrite(b, record.Options{Off: off})
			b.ReportAllocs()
			for b.Loop() {
				write()
			}
		})
	}
}

// slowSnapshot is a state machine whose snapshots wait for the test.
type slowSnapshot struct {
	register
	gate chan struct{}
}

func (s *slowSnapshot) Snapshot() (raft.FSMSnapshot, error) { return s, nil }

func (s *slowSnapshot) Persist(sink raft.SnapshotSink) error {
	<-s.gate
	return sink.Close()
}

func TestOnDuringASnapshot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{Off: true})
		gate := make(chan struct{})
		s.fsm, s.conf.TrailingLogs = &slowSnapshot{gate: gate}, 1
		s.lead().write(2)
		future := s.Snapshot()
		synctest.Wait()
		s.rec.Mark("not recorded")
		s.rec.On()
		close(gate)
		must(t, future.Error())
		s.rec.Off()
		const want = `-- after off: {Role:2 Term:2 Leader:n1 First:1 Last:{Position:2/5 Size:1} End:5 Commit:5 Applied:5 Configuration:{Index:1 Members:[n1]}}
Snapshot{Op:1 Position:2/5 Configuration:{Index:1 Members:[n1]} Cause:5}
Done{Op:1}
Line{Level:3 Message:compacting logs Args:[from=1 to=4]}
Delete{Op:2 First:1 Last:4 Cause:3}
Done{Op:2}
Line{Level:3 Message:snapshot complete up to Args:[index=5]}
`
		if got := s.recorded().String(); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	})
}
