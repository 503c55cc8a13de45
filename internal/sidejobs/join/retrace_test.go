package join_test

import (
	"context"
	"iter"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record/calls"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/unjoined"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/servertest"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// script is a source whose steps the test lists. A server's name is the beginning of its ID.
type script struct {
	steps []join.Step
	now   sm.Time
}

func (*script) Start() time.Time              { return time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC) }
func (*script) Servers() []join.Server        { return []join.Server{{Node: "a"}, {Node: "b"}} }
func (*script) Unjoined() unjoined.Nodes      { return unjoined.Nodes{} }
func (*script) Warnings() []string            { return nil }
func (*script) Node(id calls.ServerID) string { return string(id[:1]) }

func (s *script) Steps(context.Context) iter.Seq2[join.Step, error] {
	return func(yield func(join.Step, error) bool) {
		for _, step := range s.steps {
			if !yield(step, nil) {
				return
			}
		}
	}
}

func (s *script) add(step join.Step) {
	s.now += sm.Time(time.Millisecond)
	step.At = s.now
	s.steps = append(s.steps, step)
}

// begin begins a stretch of a server that runs already, with 9 entries in its log.
func (s *script) begin(node string, role calls.Role) *join.Stretch {
	members := calls.Configuration{Index: 1, Members: []calls.Member{{ID: "a-id"}, {ID: "b-id"}}}
	in := &join.Stretch{Node: node, Head: calls.Head{Life: 1, Server: calls.Server{HeartbeatTimeout: time.Second},
		State: calls.State{Role: role, Term: 2, Leader: "a-id", First: 1, End: 9, Last: command(9), Commit: 9, Applied: 9, Configuration: members}}}
	s.add(join.Step{Stretch: in, Phase: join.Begins})
	return in
}

func (s *script) call(in *join.Stretch, all ...calls.Call) {
	for _, c := range all {
		s.add(join.Step{Stretch: in, Phase: join.Calls, Call: c})
	}
}

// deliver sends a request from a to b. Both give it the same number.
func (s *script) deliver(a, b *join.Stretch, op calls.Op, r calls.Request) {
	s.call(a, calls.Send{Op: op, To: "b-id", Request: r})
	s.add(join.Step{Stretch: b, Phase: join.Calls, Call: calls.Receive{Op: op, From: "a-id", Request: r, Fast: r.IsHeartbeat()},
		Sender: join.Sender{Stretch: a, Op: op}})
}

func (s *script) end(in *join.Stretch, why join.Ending) {
	in.Ending = why
	s.add(join.Step{Stretch: in, Phase: join.Ends})
}

func command(index uint64) calls.Entry {
	return calls.Entry{Term: 2, Index: index, Size: 64}
}

type appender struct{ *replay.Timeline }

func (a appender) Take(events []sm.Event) error { return a.Append(events) }

func (s *script) run(t *testing.T) *replay.Timeline {
	run := replay.NewTimeline()
	if err := run.AddKinds(catalog.JoinedSpecs()); err != nil {
		t.Fatal(err)
	}
	if err := join.Retrace(t.Context(), s, appender{run}); err != nil {
		t.Fatal(err)
	}
	return run
}

func TestRestartedServerOnlyHasWhatItFinds(t *testing.T) {
	for _, ending := range []join.Ending{join.ShutDown, join.Died} {
		for _, found := range []calls.State{{}, {Term: 2, Snapshot: calls.Position{Term: 2, Index: 3}}} {
			s := &script{}
			before := s.begin("b", calls.Follower)
			before.Head.State.Snapshot = calls.Position{Term: 2, Index: 5}
			s.end(before, ending)

			after := s.begin("b", calls.Follower)
			after.Head.Life = 2
			after.Head.After = calls.AfterStart
			after.Head.State = found
			s.end(after, join.ShutDown)

			run := s.run(t)
			if got := run.At(run.Events()).Node("b"); got.Term != found.Term || got.Snapshot != found.Snapshot.Index {
				t.Errorf("after %v: got term %d and snapshot %d, want %d and %d", ending, got.Term, got.Snapshot, found.Term, found.Snapshot.Index)
			}
		}
	}
}

// Raft keeps the trailing entries of its log when it installs a snapshot, even if the cluster has others (raft.go, installSnapshot).
func TestEntryBelowAnInstalledSnapshotIsNotCommitted(t *testing.T) {
	s := &script{}
	a, b := s.begin("a", calls.Leader), s.begin("b", calls.Follower)
	a.Head.State.Term, a.Head.State.Last.Term = 3, 3
	b.Head.State.Term, b.Head.State.Snapshot, b.Head.State.Applied = 3, calls.Position{Term: 3, Index: 9}, 9
	s.end(a, join.Off)
	s.end(b, join.Off)
	if found := s.run(t).BrokenRules(); len(found) > 0 {
		t.Errorf("violations: %+v", found)
	}
}

func story() *script {
	s := &script{}
	a, b := s.begin("a", calls.Leader), s.begin("b", calls.Follower)
	ok := calls.Response{Term: 2, Success: true}

	// The end of an operation from before the recording, and a heartbeat, leave no trace.
	s.call(a, calls.Done{Op: 1}, calls.Applied{})
	s.deliver(a, b, 2, calls.Request{Term: 2})
	s.call(b, calls.Answer{Op: 2, Response: ok})
	s.call(a, calls.Answer{Op: 2, Response: ok})

	// Two writes share a batch. The application reports the first one.
	reported := command(10)
	reported.Proposal = 3
	s.call(a, calls.Propose{Op: 3, Size: 64}, calls.Store{Op: 4, Entries: []calls.Entry{reported, command(11)}}, calls.Done{Op: 4})
	s.deliver(a, b, 5, calls.Request{Term: 2, Position: command(9).Position, Entries: 2, Commit: 9})
	s.call(b, calls.Take{Op: 5}, calls.Store{Op: 6, Entries: []calls.Entry{command(10), command(11)}}, calls.Done{Op: 6}, calls.Answer{Op: 5, Response: ok})
	s.call(a, calls.Answer{Op: 5, Response: ok}, calls.Commit{Index: 11}, calls.Apply{Entries: commands(10, 2)}, calls.Applied{}, calls.Done{Op: 3})

	// The follower dies. The leader loses its quorum with a write in flight, and refuses the next one.
	s.end(b, join.Died)
	s.call(a, calls.Store{Op: 7, Entries: []calls.Entry{command(12)}}, calls.Done{Op: 7},
		calls.Send{Op: 8, To: "b-id", Request: calls.Request{Term: 2}}, calls.Answer{Op: 8, Err: "connection refused"},
		calls.Line{Level: 4, Message: "failed to contact", Args: []calls.Arg{{Key: "server-id", Value: "b-id", Server: true}}},
		calls.Become{Role: calls.Follower}, calls.Propose{Op: 9, Size: 3, Label: "late"}, calls.Done{Op: 9, Err: raft.ErrNotLeader.Error()},
		calls.Mark{Text: "dump"})
	s.end(a, join.Off)
	return s
}

func TestStory(t *testing.T) {
	run := story().run(t)
	var got strings.Builder
	for i := range run.Events() {
		if e := run.Event(i); e.Node != "" {
			got.WriteString(human.Seconds(e.At) + "  " + run.Describe(i, false) + "\n")
		}
	}
	golden.Same(t, "testdata/story.golden", got.String())
}

// TestBackup: Raft.Restore is found without the application's help, and the followers get the backup as a snapshot.
func TestBackup(t *testing.T) {
	run := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Write(2, 2)
		c.Sleep(time.Second)
		if err := c.Leader().Raft().Restore(&raft.SnapshotMeta{Version: raft.SnapshotVersionMax, Index: 100}, strings.NewReader(""), 0); err != nil {
			t.Error(err)
		}
		c.Sleep(time.Second)
	})...)
	v := run.View()
	if m := v.Nth(catalog.UserRestore, 1); !m.Known() || m.StateName() != catalog.Done {
		t.Error("no user-restore is done")
	}
	for _, name := range []string{"n1", "n2", "n3"} {
		if n := v.Node(name); n.Snapshot != 101 || n.Commit != 102 {
			t.Errorf("%s: %+v", name, n)
		}
	}
	for _, broken := range run.BrokenRules() {
		t.Error(broken)
	}
}

// TestSlowCapture: a snapshot begins with FSM.Snapshot, because no entry is applied during that call.
func TestSlowCapture(t *testing.T) {
	v := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Write(1, 2)
		c.Leader().SlowSnapshot(time.Second)
		c.Leader().Snapshot()
	})...).View()
	all := v.ByKind(catalog.Snapshot)
	if len(all) != 1 {
		t.Fatalf("%d snapshots", len(all))
	}
	if m := v.Of(all[0]); m.StateName() != catalog.Done || time.Duration(m.Number(catalog.AttrCaptured)).Round(time.Millisecond) != time.Second {
		t.Error(m.StateName(), m.Attrs())
	}
}

// FuzzEvents: calls in any order cause no panic, neither here nor in the timeline.
func FuzzEvents(f *testing.F) {
	var e calls.Encoder
	steps := story().steps
	e.Begin(nil, &steps[0].Stretch.Head)
	at := calls.Position{Term: 3, Index: 20}
	rare := []calls.Call{calls.Receive{Op: 20, From: "b", Request: calls.Request{RPC: calls.InstallSnapshot}}, calls.Take{Op: 20},
		calls.Snapshot{Op: 21, Position: at, Cause: calls.Installed}, calls.Done{Op: 21}, calls.Restore{Op: 22, Position: at}, calls.Done{Op: 22},
		calls.Delete{Op: 23, First: 1, Last: 11, Cause: calls.Conflict}, calls.Done{Op: 23}, calls.Answer{Op: 20}, calls.Vote{Address: "b"},
		calls.Line{Message: "entering candidate state"}, calls.Set{Op: 24, Key: "CurrentTerm", Number: 3}, calls.Done{Op: 24},
		calls.Line{Message: "failed to get previous log", Args: []calls.Arg{{Key: "error", Value: "log not found"}, {Key: "index", Value: "3"}}},
		calls.Snapshot{Op: 25, Position: at, Cause: calls.Backup}, calls.Find{}, calls.Capture{Op: 26}, calls.Done{Op: 26}}
	for _, step := range steps {
		if step.Call != nil {
			calls.Add(&e, 0, step.Call)
		}
	}
	for _, c := range rare {
		calls.Add(&e, 0, c)
	}
	f.Add(uint32(e.Records()), uint64(0x5a5a5a5a5a5a), e.Finish(0)[wire.FrameHeaderLen:])

	f.Fuzz(func(t *testing.T, count uint32, turns uint64, payload []byte) {
		batch, err := calls.Decode(wire.FrameHeader{Count: count, To: 1e12}, payload, nil)
		if err != nil {
			return
		}
		s := &script{}
		both := []*join.Stretch{{Node: "a", Head: batch.Head}, {Node: "b", Head: batch.Head}}
		for _, in := range both {
			s.add(join.Step{Stretch: in, Phase: join.Begins})
		}
		for i, r := range batch.Records {
			first := turns >> (i % 64) & 1
			for _, n := range []uint64{first, 1 - first} {
				step := join.Step{Stretch: both[n], Phase: join.Calls, Call: r.Call}
				if c, ok := r.Call.(calls.Receive); ok {
					step.Sender = join.Sender{Stretch: both[1-n], Op: c.Op}
				}
				s.add(step)
			}
		}
		s.end(both[0], join.Died)
		run := replay.NewTimeline()
		run.AddKinds(catalog.JoinedSpecs())
		join.Retrace(t.Context(), s, appender{run})
	})
}
