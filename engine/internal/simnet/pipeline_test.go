package simnet_test

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/simnet"
	"raftscope/engine/probe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// open opens a pipeline from a to b.
func open(t *testing.T, a *host) raft.AppendPipeline {
	t.Helper()
	p, err := a.AppendEntriesPipeline("b", "b")
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// send sends entries and returns how many sends have returned.
func send(p raft.AppendPipeline, first, last uint64) (sent *atomic.Uint64, failed chan error) {
	sent, failed = new(atomic.Uint64), make(chan error, 1)
	go func() {
		for i := first; i <= last; i++ {
			if _, err := p.AppendEntries(entry(i), new(raft.AppendEntriesResponse)); err != nil {
				failed <- err
				return
			}
			sent.Add(1)
		}
		failed <- nil
	}()
	return sent, failed
}

// index returns the entry of a future.
func index(f raft.AppendFuture) uint64 { return lastIndex(f.Request()) }

func TestPipelineOrder(t *testing.T) {
	hosts(t, varying, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		arrived := make(chan uint64, 100)
		h["b"].serve(func(rpc raft.RPC) {
			arrived <- lastIndex(rpc.Command.(*raft.AppendEntriesRequest))
			grant(rpc)
		})
		p := open(t, h["a"])
		defer p.Close()
		start := time.Now()
		_, failed := send(p, 1, 100)
		for i := range uint64(100) {
			f := <-p.Consumer()
			if err := f.Error(); err != nil || index(f) != i+1 || f.Response().LastLog != i+1 || f.Start().Before(start) {
				t.Fatalf("answer %d is about entry %d: %+v, %v", i+1, index(f), f.Response(), err)
			}
			if got := <-arrived; got != i+1 {
				t.Fatalf("request %d arrives as number %d", got, i+1)
			}
		}
		if err := <-failed; err != nil {
			t.Error(err)
		}
		if each := time.Since(start) / 100; each > 4*ms/2 {
			t.Errorf("each takes %v: they do not overlap", each)
		}
	}, "a", "b")
}

// At most InFlight requests are unanswered. The call that sends the last one blocks, as with raft's
// own pipelines.
func TestPipelineInFlight(t *testing.T) {
	for _, inFlight := range []int{2, 3, 4, 9} {
		t.Run(fmt.Sprint(inFlight), func(t *testing.T) {
			opt := fixed
			opt.InFlight = inFlight
			hosts(t, opt, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
				release := make(chan struct{})
				h["b"].serve(func(rpc raft.RPC) { <-release; grant(rpc) })
				p := open(t, h["a"])
				sent, failed := send(p, 1, 20)
				time.Sleep(50 * ms)
				if got := int(sent.Load()); got != inFlight-1 {
					t.Errorf("%d sends have returned, want %d", got, inFlight-1)
				}
				release <- struct{}{}
				time.Sleep(15 * ms)
				<-p.Consumer()
				time.Sleep(ms)
				if got := int(sent.Load()); got != inFlight {
					t.Errorf("after an answer %d sends have returned, want %d", got, inFlight)
				}
				close(release)
				for range 19 {
					<-p.Consumer()
				}
				if err := <-failed; err != nil {
					t.Error(err)
				}
				p.Close()
			}, "a", "b")
		})
	}
	for _, none := range []int{1, 0} {
		opt := fixed
		opt.InFlight = none
		hosts(t, opt, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
			if _, err := h["a"].AppendEntriesPipeline("b", "b"); !errors.Is(err, raft.ErrPipelineReplicationNotSupported) {
				t.Errorf("with %d in flight: %v", none, err)
			}
		}, "a", "b")
	}
}

// watched is a network whose sender has a probe.
func watched(t *testing.T, f func(t *testing.T, net *simnet.Network, h map[string]*host), want ...string) {
	t.Helper()
	hosts(t, fixed, func(t *testing.T, net *simnet.Network, h map[string]*host) {
		calls := &calls{}
		tracker := sm.NewTracker(sm.Options{Clock: zero{}, Sink: calls, Strict: true})
		h["a"].kill()
		h["a"] = newHost(net, "a", probe.New(probe.Options{Buffer: tracker.Buffer("a", 1), Node: "a", Peers: []string{"a", "b"}}))
		f(t, net, h)
		synctest.Wait()
		tracker.Flush()
		if !slices.Equal(calls.all, want) {
			t.Errorf("the calls end as %q, want %q", calls.all, want)
		}
	}, "a", "b")
}

type zero struct{}

func (zero) Now() (sm.Time, int64) { return 0, 0 }

// calls records how each append-rpc ended.
type calls struct {
	all []string
	at  map[sm.ID]int
}

func (c *calls) Take(events []sm.Event) error {
	for _, e := range events {
		if e.Type == sm.Born && e.Kind == catalog.AppendRPC.Name() {
			if c.at == nil {
				c.at = map[sm.ID]int{}
			}
			c.at[e.Machine] = len(c.all)
			c.all = append(c.all, "sent")
		}
		if i, ours := c.at[e.Machine]; ours && (e.Type == sm.Moved || e.Type == sm.Failed) {
			c.all[i] = catalog.AppendRPC.StateName(e.State)
		}
	}
	return nil
}

// Responses and errors come out unchanged. After a refusal, the connection still works, and raft
// decides whether to close it.
func TestPipelineAnswers(t *testing.T) {
	second := func(resp raft.AppendEntriesResponse, err error) func(rpc raft.RPC) {
		return func(rpc raft.RPC) {
			if lastIndex(rpc.Command.(*raft.AppendEntriesRequest)) == 2 {
				rpc.Respond(&resp, err)
				return
			}
			grant(rpc)
		}
	}
	for _, c := range []struct {
		name   string
		answer func(rpc raft.RPC)
		err    error // the error of the second request
		want   []string
	}{
		{"refused", second(raft.AppendEntriesResponse{Term: 2}, nil), nil, []string{"DONE", "REJECTED", "DONE"}},
		{"newer term", second(raft.AppendEntriesResponse{Term: 3, Success: true}, nil), nil, []string{"DONE", "DONE", "DONE"}},
		{"error", second(raft.AppendEntriesResponse{}, errDisk), errDisk, []string{"DONE", "FAILED", "DONE"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			watched(t, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
				h["b"].serve(c.answer)
				p := open(t, h["a"])
				_, failed := send(p, 1, 3)
				for i := range uint64(3) {
					f := <-p.Consumer()
					if err := f.Error(); i == 1 && !errors.Is(err, c.err) && (err == nil || err.Error() != c.err.Error()) {
						t.Errorf("the second answer is %v, want %v", err, c.err)
					}
					if index(f) != i+1 {
						t.Errorf("answer %d is about entry %d", i+1, index(f))
					}
				}
				if err := <-failed; err != nil {
					t.Errorf("a send failed: %v", err)
				}
				p.Close()
			}, c.want...)
		})
	}
}

var errDisk = errors.New("disk full")

// A request without a response closes the connection, as in raft's own transport. The requests
// after it fail at once.
func TestPipelineBreaks(t *testing.T) {
	for _, c := range []struct {
		name   string
		answer func(raft.RPC) // nil if the peer is down
		err    error
		after  time.Duration
	}{
		{"no answer", func(raft.RPC) {}, simnet.ErrTimeout, 100 * ms},
		{"down", nil, simnet.DisconnectError{Cause: catalog.PeerDown, Peer: "b"}, 20 * ms},
	} {
		t.Run(c.name, func(t *testing.T) {
			watched(t, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
				if c.answer == nil {
					h["b"].Close()
				} else {
					h["b"].serve(c.answer)
				}
				p := open(t, h["a"])
				start := time.Now()
				_, failed := send(p, 1, 20)
				if err := (<-p.Consumer()).Error(); !errors.Is(err, c.err) {
					t.Errorf("the first answer is %v, want %v", err, c.err)
				}
				for range fixed.InFlight - 1 {
					if err := (<-p.Consumer()).Error(); !errors.Is(err, simnet.ErrClosed) {
						t.Errorf("a later answer is %v", err)
					}
				}
				if err := <-failed; !errors.Is(err, simnet.ErrClosed) {
					t.Errorf("the next send: %v", err)
				}
				if !took(start, c.after, ms) {
					t.Errorf("this takes %v, want %v", time.Since(start), c.after)
				}
				p.Close()
			}, slices.Repeat([]string{"FAILED"}, fixed.InFlight)...)
		})
	}
}

// A lost message breaks the connection. Later messages do not arrive, even if the link heals.
func TestPipelineLosesMessage(t *testing.T) {
	watched(t, func(t *testing.T, net *simnet.Network, h map[string]*host) {
		arrived := 0
		h["b"].serve(func(rpc raft.RPC) { arrived++; grant(rpc) })
		p := open(t, h["a"])
		send(p, 1, 1)
		time.Sleep(5 * ms)
		net.SetCut("a", "b", true)
		time.Sleep(ms)
		net.SetCut("a", "b", false)
		send(p, 2, 2)
		if f := <-p.Consumer(); !errors.Is(f.Error(), simnet.ErrTimeout) || index(f) != 1 {
			t.Errorf("entry %d: %v", index(f), f.Error())
		}
		p.Close()
		synctest.Wait()
		if arrived != 0 {
			t.Errorf("%d messages arrived", arrived)
		}
	}, "FAILED", "FAILED")
}

// Close can come while requests wait, are in flight, or are answered.
func TestPipelineClose(t *testing.T) {
	for _, c := range []struct {
		name  string
		after time.Duration
		want  []string
	}{
		{"under way", 5 * ms, []string{"FAILED", "FAILED"}},
		{"at the peer", 15 * ms, []string{"FAILED", "FAILED"}},
		{"one answered, unread", 25 * ms, []string{"DONE", "FAILED"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			watched(t, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
				arrived := 0
				h["b"].serve(func(rpc raft.RPC) {
					if arrived++; arrived == 1 {
						grant(rpc)
					}
				})
				p := open(t, h["a"])
				send(p, 1, 2)
				time.Sleep(c.after)
				p.Close()
				p.Close()
			}, c.want...)
		})
	}
}

// What was sent before Close still reaches the peer, as over TCP.
func TestPipelineDeliversAfterClose(t *testing.T) {
	hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		arrived := make(chan uint64, 2)
		h["b"].serve(func(rpc raft.RPC) {
			time.Sleep(50 * ms)
			arrived <- lastIndex(rpc.Command.(*raft.AppendEntriesRequest))
			grant(rpc)
		})
		p := open(t, h["a"])
		send(p, 1, 2)
		time.Sleep(30 * ms) // the peer is handling the first request
		p.Close()
		time.Sleep(100 * ms)
		if n := len(arrived); n != 2 {
			t.Errorf("%d requests reached the peer, want 2", n)
		}
	}, "a", "b")
}

// When its node dies, a send fails wherever it is, so that raft stops the pipeline.
func TestPipelineDeath(t *testing.T) {
	for _, after := range []time.Duration{5 * us, 5 * ms, 50 * ms} {
		hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
			h["b"].serve(func(raft.RPC) {})
			p := open(t, h["a"])
			sender := outcome(func() { // like raft's pipelineReplicate
				defer p.Close()
				for i := range uint64(20) {
					if _, err := p.AppendEntries(entry(i+1), new(raft.AppendEntriesResponse)); err != nil {
						return
					}
				}
			})
			time.Sleep(after)
			h["a"].kill()
			if got := <-sender; got != "returned" {
				t.Errorf("dead after %v: the sender %s", after, got)
			}
		}, "a", "b")
	}
}
