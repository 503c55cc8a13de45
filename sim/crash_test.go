package sim

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/tier"
)

// witness counts commands, and knows what raft has really passed to it.
type witness struct {
	flusher
	last, restores atomic.Uint64
}

func (w *witness) self() *witness { return w }
func (w *witness) Close() error   { return nil }

func (w *witness) Apply(log *raft.Log) any {
	w.last.Store(log.Index)
	return w.add(1)
}

func (w *witness) StoreConfiguration(index uint64, _ raft.Configuration) { w.last.Store(index) }

func (w *witness) Restore(r io.ReadCloser) error {
	w.restores.Add(1)
	return w.flusher.Restore(r)
}

type batchingWitness struct{ witness }

func (w *batchingWitness) ApplyBatch(logs []*raft.Log) (answers []any) {
	for _, log := range logs {
		answers = append(answers, w.Apply(log))
	}
	return answers
}

func witnessOf(fsm raft.FSM) *witness { return fsm.(interface{ self() *witness }).self() }

// trust ends the process if raft reports a success without its effect.
func trust(err error, hasEffect func() bool) error {
	if err == nil && !hasEffect() {
		panic("a success without its effect")
	}
	return err
}

// operation calls raft, and returns a function that waits for the result.
type operation func(Node) (wait func() error)

func applying(n Node) func() error {
	f := n.Raft.Apply([]byte("count"), 0)
	return func() error { return trust(f.Error(), func() bool { return f.Response() != nil }) }
}

func barring(n Node) func() error {
	write, barrier := n.Raft.Apply([]byte("count"), 0), n.Raft.Barrier(0)
	return func() error { return trust(barrier.Error(), func() bool { return write.Response() != nil }) }
}

func configuring(n Node) func() error {
	members := n.Raft.GetConfiguration().Configuration().Servers
	f := n.Raft.AddVoter(members[0].ID, members[0].Address, 0, 0)
	return func() error {
		return trust(f.Error(), func() bool { return len(members) == 1 || witnessOf(n.FSM).last.Load() >= f.Index() })
	}
}

func snapshotting(n Node) func() error {
	f := n.Raft.Snapshot()
	return func() error {
		return trust(f.Error(), func() bool {
			_, r, err := f.Open()
			return err == nil && r.Close() == nil
		})
	}
}

func restoring(n Node) func() error {
	return func() error {
		before := witnessOf(n.FSM).restores.Load()
		err := n.Raft.Restore(&raft.SnapshotMeta{Version: 1, Size: 2}, strings.NewReader("0\n"), 0)
		return trust(err, func() bool { return witnessOf(n.FSM).restores.Load() > before })
	}
}

// caller returns a function that runs an operation on another goroutine than that of the handler.
type caller func(context.Context, Node, operation) func() error

// inBatches has one goroutine that begins up to size operations, and then waits for them.
func inBatches(size int) caller {
	return func(ctx context.Context, n Node, op operation) func() error {
		queue := make(chan chan error, 100)
		go func() {
			for {
				var batch []chan error
				select {
				case first := <-queue:
					batch = append(batch, first)
				case <-ctx.Done():
					return
				}
				time.Sleep(time.Millisecond)
				waits := []func() error{op(n)}
				for len(batch) < size && len(queue) > 0 {
					batch, waits = append(batch, <-queue), append(waits, op(n))
				}
				for i, wait := range waits {
					batch[i] <- wait()
				}
			}
		}()
		return func() error {
			done := make(chan error, 1)
			queue <- done
			return <-done
		}
	}
}

func underDeadline(_ context.Context, n Node, op operation) func() error {
	return func() error {
		done := make(chan error, 1)
		go func() { done <- op(n)() }()
		select {
		case err := <-done:
			return err
		case <-time.After(6 * time.Millisecond):
			return context.DeadlineExceeded
		}
	}
}

// inGroup relies on a call of raft to return before the deferred calls of its goroutine run.
func inGroup(ctx context.Context, n Node, op operation) func() error {
	return inBatches(1)(ctx, n, func(n Node) func() error {
		var wait func() error
		var group sync.WaitGroup
		group.Go(func() { wait = op(n) })
		group.Wait()
		return wait
	})
}

func witnessApp(call caller, op operation, batches bool) App {
	return App{
		New: func(_, _ string) (raft.FSM, error) {
			if batches {
				return new(batchingWitness), nil
			}
			return new(witness), nil
		},
		Command: func(*rand.Rand) []byte { return []byte("count") },
		State:   func(fsm raft.FSM) any { return witnessOf(fsm).add(0) },
		Serve: func(ctx context.Context, n Node) Handler {
			do := call(ctx, n, op)
			return func(request []byte) (any, error) {
				switch _, leader := n.Raft.LeaderWithID(); string(leader) {
				case "":
					return nil, errors.New("no leader")
				case n.Name:
					return "ok", do()
				default:
					return n.Forward(leader, request)
				}
			}
		},
	}
}

// Each step of a write takes a millisecond or more, and the leader crashes in each millisecond.
func TestCrashInventsNoResult(t *testing.T) {
	tier.SlowSweep(t)
	needRepeatableRuns(t)
	const backup = "restore from=leader"
	for i, c := range []struct {
		name, node string
		call       caller
	}{
		{"worker", "leader", inBatches(1)},
		{"batcher", "leader", inBatches(8)},
		{"forward", "follower", inBatches(1)},
		{"deadline", "leader", underDeadline},
		{"group", "leader", inGroup},
	} {
		for j, o := range []struct {
			name    string
			op      operation
			batches bool
			then    string // a command just before the crash
		}{
			{name: "apply", op: applying},
			{name: "batch", op: applying, batches: true},
			{name: "barrier", op: barring},
			{name: "configuration", op: configuring},
			{name: "snapshot", op: snapshotting},
			{name: "restore", op: restoring},
			{name: "batch-before-backup", op: applying, batches: true, then: backup},
			{name: "barrier-before-backup", op: barring, then: backup},
		} {
			t.Run(c.name+"-"+o.name, func(t *testing.T) {
				tier.QuickIf(t, j%5 == i)
				a := register(t, witnessApp(c.call, o.op, o.batches))
				text := "cluster net=1ms disk=1ms apply=3ms fsm-snapshot=1ms app=" + a.Name + "\nrun until leader; advance 300ms\n"
				for ms := range 12 {
					if o.then == backup {
						text += "snapshot leader wait\n"
					}
					text += fmt.Sprintf("write %s apply count x2; advance %dus\n%s\n", c.node, 1000*ms+100, o.then)
					text += "advance 500us; crash leader; advance 10ms; start all; run until leader; advance 500ms\n"
				}
				v := run(t, text)
				if v.Stopped != nil {
					t.Error(v.Stopped)
				}
				for _, d := range v.Diagnoses {
					if d.Class.New() {
						t.Error(d.Violation)
					}
				}
			})
		}
	}
}
