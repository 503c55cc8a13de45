package simnet_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/simnet"
)

// tcp is fixed with Consul's timeout. Its first RTO is 220 ms, so TCP retransmits after 220, 660, 1540, 3300 and 6820 ms.
var tcp = func() simnet.Options {
	opt := fixed
	opt.Timeout = 10 * time.Second
	opt.Retransmit = true
	return opt
}()

// cutFor cuts one direction for a time, after another.
func cutFor(net *simnet.Network, from, to string, after, lasts time.Duration) {
	if after == 0 {
		net.SetCut(from, to, true)
	} else {
		time.AfterFunc(after, func() { net.SetCut(from, to, true) })
	}
	time.AfterFunc(after+lasts, func() { net.SetCut(from, to, false) })
}

// everyKind has a function for each kind of message. It sends one from a to b, and waits for the response.
var everyKind = map[string]func(a *host) error{
	"append":   cutTrial{kind: "call"}.send,
	"pipeline": cutTrial{kind: "pipeline"}.send,
	"snapshot": cutTrial{kind: "snapshot"}.send,
	"forward":  func(a *host) error { return a.Exchange("b", func() bool { return true }) },
	"vote": func(a *host) error {
		_, err := a.vote("b")
		return err
	},
	"pre-vote": func(a *host) error {
		return a.RequestPreVote("b", "b", &raft.RequestPreVoteRequest{Term: 2}, new(raft.RequestPreVoteResponse))
	},
	"timeout-now": func(a *host) error {
		return a.TimeoutNow("b", "b", new(raft.TimeoutNowRequest), new(raft.TimeoutNowResponse))
	},
}

// connected runs f with a host a that has an idle connection to b, which grants everything.
func connected(t *testing.T, opt simnet.Options, f func(t *testing.T, net *simnet.Network, a, b *host)) {
	t.Helper()
	hosts(t, opt, func(t *testing.T, net *simnet.Network, h map[string]*host) {
		h["b"].serve(grant)
		if _, err := h["a"].vote("b"); err != nil {
			t.Fatal(err)
		}
		f(t, net, h["a"], h["b"])
	}, "a", "b")
}

func TestEveryKindWaitsOutACut(t *testing.T) {
	for _, c := range []struct {
		name, from, to     string
		after, lasts, want time.Duration
		err                error
	}{
		{"request sent during the cut", "a", "b", 0, 150 * ms, 240 * ms, nil},
		{"request in flight", "a", "b", 5 * ms, 1 * ms, 240 * ms, nil},
		{"response sent during the cut", "b", "a", 0, 150 * ms, 240 * ms, nil},
		{"response in flight", "b", "a", 15 * ms, 1 * ms, 240 * ms, nil},
		{"second try", "a", "b", 0, 230 * ms, 680 * ms, nil},
		{"last try", "a", "b", 0, 6 * time.Second, 6840 * ms, nil},
		{"heal after the last try", "a", "b", 0, 7 * time.Second, 10 * time.Second, simnet.ErrTimeout},
		{"cut outlasts the timeout", "b", "a", 0, 20 * time.Second, 10 * time.Second, simnet.ErrTimeout},
	} {
		for kind, send := range everyKind {
			connected(t, tcp, func(t *testing.T, net *simnet.Network, a, _ *host) {
				start := time.Now()
				cutFor(net, c.from, c.to, c.after, c.lasts)

				err := send(a)
				if !errors.Is(err, c.err) || !took(start, c.want, 20*us) {
					t.Errorf("%s, %s: got %v after %s, want %v after %s", kind, c.name, err, time.Since(start), c.err, c.want)
				}
			})
		}
	}
}

func TestWithoutRetransmissionACutLosesEveryKind(t *testing.T) {
	opt := tcp
	opt.Retransmit = false
	for kind, send := range everyKind {
		connected(t, opt, func(t *testing.T, net *simnet.Network, a, _ *host) {
			cutFor(net, "a", "b", 5*ms, 1*ms)
			if err := send(a); !errors.Is(err, simnet.ErrTimeout) {
				t.Errorf("%s: got %v, want a timeout", kind, err)
			}
		})
	}
}

func TestConnectingDuringACutTakesASecond(t *testing.T) {
	for name, loseConnection := range map[string]func(net *simnet.Network, a *host) *host{
		"timeout": func(net *simnet.Network, a *host) *host {
			cutFor(net, "a", "b", 0, 9*time.Second)
			a.vote("b")
			return a
		},
		"pipeline": func(_ *simnet.Network, a *host) *host {
			everyKind["pipeline"](a)
			return a
		},
		"snapshot": func(_ *simnet.Network, a *host) *host {
			everyKind["snapshot"](a)
			return a
		},
		"restart": func(net *simnet.Network, a *host) *host {
			a.kill()
			return newHost(net, "a", nil)
		},
	} {
		connected(t, tcp, func(t *testing.T, net *simnet.Network, a, _ *host) {
			a = loseConnection(net, a)
			defer a.kill()

			start := time.Now()
			cutFor(net, "a", "b", 0, 150*ms)
			if _, err := a.vote("b"); err != nil || !took(start, 1020*ms, 20*us) {
				t.Errorf("after a %s: got %v after %s", name, err, time.Since(start))
			}
		})
	}
}

// The deadline of this snapshot is 400 s.
func TestLargeSnapshotConnectsWithThePlainTimeout(t *testing.T) {
	opt := tcp
	opt.SnapshotSize = 40 * raft.DefaultTimeoutScale
	for _, c := range []struct {
		lasts, want time.Duration
		err         error
	}{
		{2 * time.Second, 3020 * ms, nil},
		{30 * time.Second, 10 * time.Second, simnet.ErrTimeout},
	} {
		connected(t, opt, func(t *testing.T, net *simnet.Network, a, _ *host) {
			start := time.Now()
			cutFor(net, "a", "b", 0, c.lasts)

			err := everyKind["snapshot"](a)
			if !errors.Is(err, c.err) || !took(start, c.want, 20*us) {
				t.Errorf("cut of %s: got %v after %s, want %v after %s", c.lasts, err, time.Since(start), c.err, c.want)
			}
		})
	}
}

// The later messages do not have timers of their own, which would fire after 960 and 820 ms.
func TestPipelineKeepsItsOrderAcrossACut(t *testing.T) {
	for _, way := range []string{"a b", "b a"} {
		hosts(t, tcp, func(t *testing.T, net *simnet.Network, h map[string]*host) {
			arrived := make(chan uint64, 3)
			h["b"].serve(func(rpc raft.RPC) {
				arrived <- lastIndex(rpc.Command.(*raft.AppendEntriesRequest))
				grant(rpc)
			})
			p, _ := h["a"].AppendEntriesPipeline("b", "b")
			defer p.Close()

			start := time.Now()
			from, to, _ := strings.Cut(way, " ")
			cutFor(net, from, to, 0, 650*ms)
			for index := range uint64(3) {
				p.AppendEntries(entry(index+1), new(raft.AppendEntriesResponse))
				if index < 2 {
					time.Sleep(300 * ms)
				}
			}

			var order []uint64
			for range 3 {
				f := <-p.Consumer()
				if f.Error() != nil {
					t.Fatalf("cut %s: %v", way, f.Error())
				}
				order = append(order, <-arrived, f.Response().LastLog)
			}
			if !slices.Equal(order, []uint64{1, 1, 2, 2, 3, 3}) || !took(start, 680*ms, 60*us) {
				t.Errorf("cut %s: got the requests and responses %v after %s", way, order, time.Since(start))
			}
		}, "a", "b")
	}
}

func TestWhatEndsRetransmission(t *testing.T) {
	for _, c := range []struct {
		name    string
		lasts   time.Duration
		event   func(a *host, p raft.AppendPipeline)
		arrives bool
	}{
		{"closed pipeline", 150 * ms, func(_ *host, p raft.AppendPipeline) { p.Close() }, true},
		{"crash", 150 * ms, func(a *host, _ raft.AppendPipeline) { a.kill() }, false},
		{"deadline", 11 * time.Second, func(*host, raft.AppendPipeline) {}, false},
	} {
		hosts(t, tcp, func(t *testing.T, net *simnet.Network, h map[string]*host) {
			arrived := make(chan raft.RPC, 1)
			h["b"].serve(func(rpc raft.RPC) { arrived <- rpc })
			p, _ := h["a"].AppendEntriesPipeline("b", "b")
			defer p.Close()

			cutFor(net, "a", "b", 0, c.lasts)
			p.AppendEntries(entry(1), new(raft.AppendEntriesResponse))
			time.Sleep(100 * ms)
			c.event(h["a"], p)

			time.Sleep(time.Minute)
			if got := len(arrived) > 0; got != c.arrives {
				t.Errorf("%s: the request arrives: got %t, want %t", c.name, got, c.arrives)
			}
		}, "a", "b")
	}
}

// 50 KB take 50 ms at 8 Mbit.
func TestRetransmittedBytesTakeTime(t *testing.T) {
	opt := tcp
	opt.Bandwidth = 8e6
	for _, kind := range []string{"call", "pipeline"} {
		connected(t, opt, func(t *testing.T, net *simnet.Network, a, _ *host) {
			start := time.Now()
			cutFor(net, "a", "b", 0, 150*ms)

			err := cutTrial{kind: kind, bytes: 50e3}.send(a)
			if err != nil || !took(start, 290*ms, 1*ms) {
				t.Errorf("%s: got %v after %s", kind, err, time.Since(start))
			}
		})
	}
}
