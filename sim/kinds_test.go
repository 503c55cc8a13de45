package sim

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// kinds are the planted state machines of each kind that the manual describes.
var kinds = []string{"bbolt", "file", "memory", "batching"}

// withHandler returns a planted app whose handler reads with "get KEY". Only a barrier makes that read right.
func withHandler(kind string, barrier bool) App {
	a := public(planted.Named(kind))
	a.Once = false
	a.Command = func(r *rand.Rand) []byte {
		return fmt.Appendf(nil, "%s k%d 1 r%d", []string{"add", "get"}[r.IntN(2)], r.IntN(2), r.Uint32())
	}
	a.Serve = func(_ context.Context, n Node) Handler {
		return func(request []byte) (any, error) {
			words := strings.Fields(string(request))
			if words[0] != "get" {
				return "ok", n.Raft.Apply(request, 0).Error()
			}

			if barrier {
				if err := n.Raft.Barrier(0).Error(); err != nil {
					return nil, err
				}
			}
			return planted.Count(n.FSM, words[1]), nil
		}
	}
	return a
}

func TestHandlersOfEveryKindOfStateMachine(t *testing.T) {
	tier.Slow(t)
	const calls = `write n1 apply "add k0 1 r1" wait; write n1 apply "get k0" wait
		write n1 apply "add k0 2 r2"; write n1 apply "add k1 3 r3"; write n1 apply "get k1"; advance 100ms
		crash n3; restart n3; advance 500ms; write n1 apply "get k0" wait
		`
	for _, kind := range kinds {
		t.Run(kind+"-correct", func(t *testing.T) {
			wantTranscript(t, withHandler(kind, true), "", calls, "Checked: 6 calls. Not checked: none", "violat|your")
		})
		t.Run(kind+"-stale", func(t *testing.T) {
			wantTranscript(t, withHandler(kind, false), "", staleRead, "one-server.* state from before entry", "fails on a single server")
		})
	}
}

func TestHandlerWithItsOwnSnapshotStore(t *testing.T) {
	a := withHandler("bbolt", true)
	a.Snapshots = func(dir string) (raft.SnapshotStore, error) { return raft.NewFileSnapshotStore(dir, 1, io.Discard) }
	wantTranscript(t, a, "", add+get+add+get, "Checked: 4 calls", "violat|your")
}

func TestSearchOfEveryKindOfStateMachine(t *testing.T) {
	tier.FullOnly(t)
	for _, kind := range kinds {
		t.Run(kind+"-correct", func(t *testing.T) { Test(t, withHandler(kind, true), *length) })
		t.Run(kind+"-stale", func(t *testing.T) {
			if f := find(t, withHandler(kind, false)); f.Class.Rule != catalog.RuleOneServer {
				t.Errorf("got %s", f.Violation)
			}
		})
	}
}

func TestSingleServerThatCannotStart(t *testing.T) {
	isSingle := func(name string) bool { return len(name) > len("n1001") }
	for name, c := range map[string]struct {
		change func(*App)
		want   string
	}{
		"New": {func(a *App) {
			create := a.New
			a.New = func(node, dir string) (raft.FSM, error) {
				if isSingle(node) {
					return nil, errors.New("no license")
				}
				return create(node, dir)
			}
		}, "fsm-returns.* cannot start.* App.New fails: no license"},
		"Serve": {func(a *App) {
			serve := a.Serve
			a.Serve = func(ctx context.Context, n Node) Handler {
				if isSingle(n.Name) {
					panic("no address")
				}
				return serve(ctx, n)
			}
		}, "handler-returns.* cannot start.* App.Serve panics: no address"},
	} {
		t.Run(name, func(t *testing.T) {
			a := served("barrier")
			c.change(&a)
			wantTranscript(t, a, "", add+get, c.want, "the handler fails")
		})
	}
}

func TestFirstErrorOfASingleServerIsQuoted(t *testing.T) {
	a := served("barrier")
	serve := a.Serve
	a.Serve = func(ctx context.Context, n Node) Handler {
		if n.Name == "n1" {
			return serve(ctx, n)
		}
		return func(request []byte) (any, error) { return nil, fmt.Errorf("no peer for %s", request) }
	}
	wantTranscript(t, a, "", get+`write n1 apply "get k1" wait`, `2 because the handler fails on a single server, first with "no peer for get k0"`, "violat")
}

// readingAtAppliedIndex reads on followers. It takes raft's AppliedIndex for that of the state machine.
func readingAtAppliedIndex() App {
	a := withHandler("memory", false)
	serve := a.Serve
	a.Serve = func(ctx context.Context, n Node) Handler {
		local := serve(ctx, n)
		return func(request []byte) (any, error) {
			if string(request) == "index" {
				index := n.Raft.LastIndex()
				return index, n.Raft.Barrier(0).Error()
			}
			if !strings.HasPrefix(string(request), "get") {
				return local(request)
			}

			_, leader := n.Raft.LeaderWithID()
			if string(leader) == n.Name {
				if err := n.Raft.Barrier(0).Error(); err != nil {
					return nil, err
				}
				return local(request)
			}

			index, err := n.Forward(leader, []byte("index"))
			if err != nil {
				return nil, err
			}
			for range 100 {
				if n.Raft.AppliedIndex() >= index.(uint64) {
					return local(request)
				}
				time.Sleep(10 * time.Millisecond)
			}
			return nil, context.DeadlineExceeded
		}
	}
	return a
}

func TestSearchLetsAConnectedFollowerLag(t *testing.T) {
	tier.Slow(t)
	needRepeatableRuns(t)
	s := &failureSearch{app: register(t, readingAtAppliedIndex()), first: 1}
	if err := s.run(t.Context(), time.Minute); s.failure == nil || s.failure.Class.Rule != catalog.RuleOneServer {
		t.Errorf("no stale read in %s: %v", s, err)
	}
}
