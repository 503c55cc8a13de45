package record_test

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
)

// gated is a state machine that applies a command only when the test says so.
type gated struct {
	register
	gate chan struct{}
}

func (g *gated) Apply(log *raft.Log) any {
	<-g.gate
	return g.register.Apply(log)
}

// wantMarks ends s and compares its marks. The flight recorder adds one for each trouble that it hears of.
func (s *server) wantMarks(want ...string) {
	s.t.Helper()
	synctest.Wait()
	var got []string
	for _, m := range callsOf[calls.Mark](s.recorded()) {
		got = append(got, m.Text)
	}
	if !slices.Equal(got, want) {
		s.t.Errorf("marks %q, want %q", got, want)
	}
}

func TestSlowWrite(t *testing.T) {
	for name, c := range map[string]struct {
		options record.Options
		takes   time.Duration
		want    []string
	}{
		"in time":  {record.Options{SlowWrite: 50 * time.Millisecond}, 50 * time.Millisecond, nil},
		"slow":     {record.Options{SlowWrite: 50 * time.Millisecond}, 51 * time.Millisecond, []string{"dump: slow write: n1 has needed 51ms for entry 4"}},
		"hangs":    {record.Options{SlowWrite: time.Second, Name: "db-1"}, time.Minute, []string{"dump: slow write: db-1 has needed 1.2s for entry 4"}},
		"no limit": {record.Options{}, time.Minute, nil},
		"off":      {record.Options{SlowWrite: time.Second, Off: true}, time.Minute, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				start := time.Now()
				s := newServer(t, "n1", c.options)
				gate := make(chan struct{})
				s.fsm = &gated{gate: gate}
				s.lead()
				time.Sleep(time.Until(start.Add(3 * time.Second))) // the life ticks at this instant
				future := s.Apply([]byte("x"), 0)
				time.Sleep(c.takes)
				close(gate)
				must(t, future.Error())
				s.wantMarks(c.want...)
			})
		})
	}
}

func TestTruncatedWriteIsNotSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{SlowWrite: time.Second})
		s.start()
		p.ask(appendEntries(2, 1, 1, 0, command("lost")))
		replaced := appendEntries(2, 1, 1, 2, &raft.Log{Type: raft.LogNoop})
		replaced.Entries[0].Term = 1
		p.ask(replaced)
		time.Sleep(time.Minute)
		s.wantMarks()
	})
}

func TestLostLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{})
		s.start()
		synctest.Wait()
		p.beat(2)
		p.ask(&raft.RequestVoteRequest{RPCHeader: fromN1(), Term: 3})
		s.wantMarks("dump: lost leader: n2 no longer follows n1")
	})
}

// Shutdown and the main goroutine both clear the leader. Usually, Shutdown is first.
func TestShutdownIsNoTrouble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{})
		for range 300 {
			s.start()
			p.ask(appendEntries(1, 0, 0, 0))
			must(t, s.Shutdown().Error())
		}
		s.wantMarks()
	})
}

func TestStorageError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{})
		s.store = &failing{s.store, errors.New("disk full")}
		s.start()
		p.ask(appendEntries(2, 1, 1, 0, command("x")))
		if done := callsOf[calls.Done](readRecording(t, s.path)); len(done) == 0 || done[len(done)-1].Err != "disk full" {
			t.Errorf("the file has %v, want the error at once", done)
		}
		s.wantMarks("dump: storage error: n2 cannot store entries: disk full")
	})
}
