//go:build slow

package cluster

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// fanOut gives the events of a cluster to an appender like that of a session, and to a past that builds everything.
type fanOut struct {
	session *window.Appender
	plain   *lazyTimeline
}

func (f fanOut) Take(events []sm.Event) error {
	return errors.Join(f.session.AppendPart(events), f.plain.addInstant(events))
}

// withLender lets a new cluster skip. It returns a past with the same events that does not.
func (w *testWorld) withLender() *lazyTimeline {
	out := fanOut{window.NewAppender(window.AppenderOptions{Branches: true}), newLazyTimeline(func() {})}
	out.session.AddKinds(catalog.Specs())
	out.plain.appender.AddKinds(catalog.Specs())
	w.timeline.queue.each(0, out.Take)
	out.plain.queue.enc.Flush() // each has ended a frame, and collections follow frames

	w.opt.Out = out
	w.timeline.lender = func(request []byte) ([]byte, error) {
		return window.Lend(w.t.Context(), out.session.Timeline(), request)
	}
	return out.plain
}

// stateOf returns what decides a past's answers and its next collections.
func stateOf(t *testing.T, p *lazyTimeline, named cond.Ref) []any {
	var collections, last int
	p.collect = func() {
		collections = min(2, collections+1) // two empty the pools
		last = p.position
	}

	p.begin([]cond.Ref{named})
	defer p.begin(nil)
	pinned, err := p.read()
	if err != nil {
		t.Fatal(err)
	}

	v := pinned.View()
	newest := p.appender.Timeline()
	return []any{
		collections, last, newest.FirstEvent(), window.ExactFrom(newest), newest.Events(), v.CountBroken(""),
		v.DescribeActual(cond.Violation{}), v.DescribeActual(cond.Fate{Machine: named}), v.DescribeActual(cond.LogsEqual{}), v.LogSpan("n1"), v.LogSpan("n3"),
	}
}

func TestSkippingEqualsBuilding(t *testing.T) {
	tier.SlowSweep(t)
	faults := []string{"crash n3 ; advance 1s ; restart n3", "cut n1 | n2 n3 for=3s", "write n2 set x 1 x400 retry", "snapshot n2"}
	for seed := range uint64(4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.QuickIf(t, seed == 1)
			random := rand.New(rand.NewPCG(seed, 0))
			windowtest.Tiny(t, 1000+random.IntN(500))

			inWorld(t, fmt.Sprintf("cluster seed=%d leader=n1", seed), func(w *testWorld) {
				plain := w.withLender()
				w.do("advance 3s ; client rate=15 set=1")

				for round, seconds := range []int{20, 2, 20} {
					w.do(faults[(int(seed)+round)%len(faults)], fmt.Sprintf("advance %ds", seconds))
					named := cond.Ref{Form: cond.Nth, Kind: catalog.Exec.Name(), N: uint64(1 + random.IntN(w.ordinal))}
					if got, want := stateOf(t, w.timeline, named), stateOf(t, plain, named); !reflect.DeepEqual(got, want) {
						t.Fatalf("round %d: got\n%v, want\n%v", round, got, want)
					}
				}
				if w.Built() > w.timeline.events*2/3 {
					t.Errorf("it has built %d of %d events", w.Built(), w.timeline.events)
				}
			})
		})
	}
}

func TestFailedLenderOnlyCostsTime(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 500)
	inWorld(t, "cluster", func(w *testWorld) {
		asked := 0
		w.timeline.lender = func([]byte) ([]byte, error) {
			asked++
			return nil, window.ErrDisk
		}

		w.do("run until leader ; client rate=5 set=1 ; advance 20s ; finish exec@1")
		if asked != 1 || w.Built() != w.timeline.events {
			t.Errorf("it has asked %d times, and built %d of %d events", asked, w.Built(), w.timeline.events)
		}
	})
}

// A slow disk is as good as a heavy load: the leader always writes entries that the others lack.
func TestTruncateWithoutEqualLogs(t *testing.T) {
	tier.Slow(t)
	inWorld(t, "cluster leader=n1 disk=150ms", func(w *testWorld) {
		w.do("run until leader ; client concurrency=20 rate=10 set=1 ; advance 2s ; truncate")
		w.expect("count truncate DONE > 0")
		if w.Now() > 60e9 {
			t.Error("the plan has waited for equal logs")
		}
	})
}
