// Package service has servers for App.Serve: some that call raft wrongly, and correct ones. All keep counters, and take the
// requests "get KEY", "set KEY N", "add KEY N" and "create KEY N".
package service

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	metrics "github.com/hashicorp/go-metrics/compat"
	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

// style is how a server calls raft.
type style struct {
	name  string
	read  func(*server, request) (any, error) // the default is readAfterBarrier
	write func(*server, request) (any, error) // the default is apply
	loop  func(*server)                       // runs on each node; may be nil
	edit  func(*app.App)                      // may be nil
}

// Bug is a server with a bug, and what its report must say.
type Bug struct {
	App        app.App
	Rule, Says string // Says is a regular expression
}

// Bugs returns the servers with a bug.
func Bugs() []Bug {
	const rule, stale = "one-server", `"get k\d" on n\d answers \d+, but a single server answers \d+\. The handler has read the state from before entry`
	return []Bug{
		{appOf(style{name: "local-read", read: (*server).readLocally}), rule, stale},
		{appOf(style{name: "verify-only", read: (*server).readAfterVerify}), rule, stale},
		{appOf(style{name: "lease-read", read: (*server).readOnLease}), rule, stale},
		{appOf(style{name: "batched-verify-only", read: (*server).readAfterVerify, write: (*server).enqueue, loop: (*server).applyQueue}), rule, stale},
		{appOf(style{name: "check-then-apply", write: inTurn((*server).checkThenApply)}), rule, "before entry|old state"},
		{appOf(style{name: "silent-check-then-apply", write: silently(inTurn((*server).checkThenApply))}), rule, "before entry|old state"},
		{appOf(style{name: "blind-retry", write: retrying((*server).apply)}), rule, `applied \d+ times|repeated a request`},
		{appOf(style{name: "retry-with-new-id", write: retrying(withID((*server).apply))}), rule, `applied \d+ times|repeated a request`},
		{appOf(style{name: "forward-twice", write: retrying(forwarding((*server).apply))}), rule, `applied \d+ times|repeated a request`},
		{appOf(style{name: "no-wait", write: (*server).applyWithoutWaiting}), rule, "its write is not applied"},
		{appOf(style{name: "new-command", write: (*server).applyNewCommand, edit: withOld}), "fsm-returns", "unknown command"},
	}
}

// Correct returns the servers without a bug.
func Correct() (all []app.App) {
	for _, s := range []style{
		{name: "barrier"},
		{name: "log-read", read: (*server).apply},
		{name: "verify-and-barrier", read: (*server).readLinearizably},
		{name: "leader-loop", read: (*server).readIfReady, loop: (*server).followLeadership},
		{name: "mutex", write: inTurn(afterBarrier((*server).checkThenApply))},
		{name: "swap-loop", write: (*server).swapUntilDone},
		{name: "retry-with-id", write: withID(retrying((*server).apply))},
		{name: "forward", read: forwarding((*server).readLinearizably), write: withID(retrying(forwarding((*server).apply)))},
		{name: "batched", write: (*server).enqueue, loop: (*server).applyQueue},
		{name: "with-timeout", write: (*server).applyWithTimeout},
		{name: "two-entries", write: (*server).applyTwo},
		{name: "stamped-command", write: (*server).applyStamped},
		{name: "stamped-answer", read: stamping((*server).readAfterBarrier), write: stamping((*server).apply)},
		{name: "index-in-answer", write: afterBarrier((*server).applyForIndex)},
		{name: "stale-on-purpose", read: (*server).readLocally, edit: withStaleReads},
		{name: "global-metrics", read: (*server).readLinearizably, edit: withGlobalMetrics},
		{name: "upgrade", edit: withOld},
	} {
		all = append(all, appOf(s))
	}
	return all
}

// Named returns one of the apps above. It panics if there is none of that name.
func Named(name string) app.App {
	all := append(Correct(), tricky()...)
	for _, bug := range Bugs() {
		all = append(all, bug.App)
	}
	for _, a := range all {
		if a.Name == name {
			return a
		}
	}
	panic("service: no app " + name)
}

func appOf(s style) app.App {
	a := app.App{
		Name:  s.name,
		New:   func(_, _ string) (raft.FSM, error) { return newCounters(false), nil },
		State: func(f raft.FSM) any { return f.(*counters).data },
		Command: func(r *rand.Rand) []byte {
			if r.IntN(2) == 0 {
				return fmt.Appendf(nil, "get k%d", r.IntN(3))
			}
			return fmt.Appendf(nil, "%s k%d %d", []string{"set", "add", "add", "create"}[r.IntN(4)], r.IntN(3), r.IntN(50))
		},
		Serve: func(ctx context.Context, n app.Node) app.Handler { return newServer(ctx, n, s).handle },
	}
	if s.edit != nil {
		s.edit(&a)
	}
	return a
}

func withOld(a *app.App) {
	a.Old = func(_, _ string) (raft.FSM, error) { return newCounters(true), nil }
}

func withStaleReads(a *app.App) {
	a.Stale = func(request []byte) bool { return bytes.HasPrefix(request, []byte("get")) }
}

func withGlobalMetrics(a *app.App) {
	create := a.New
	a.New = func(node, dir string) (raft.FSM, error) {
		if _, err := metrics.NewGlobal(metrics.DefaultConfig(node), metrics.NewInmemSink(time.Second, time.Minute)); err != nil {
			return nil, err
		}
		return create(node, dir)
	}
}
