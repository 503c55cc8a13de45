package simnet_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/simnet"
	"raftscope/internal/base/quantity"
)

// cutTrial sends one request from a to b, and cuts the link meanwhile.
type cutTrial struct {
	opt           simnet.Options
	kind          string
	bytes         int
	cut, event    time.Duration // each after the step before
	behind, front string
}

func (c cutTrial) send(a *host) error {
	request, response := entry(1), new(raft.AppendEntriesResponse)
	request.Entries[0].Data = make([]byte, c.bytes)
	switch c.kind {
	case "call":
		return a.AppendEntries("b", "b", request, response)
	case "snapshot":
		return a.InstallSnapshot("b", "b", &raft.InstallSnapshotRequest{Size: 4}, new(raft.InstallSnapshotResponse), strings.NewReader("data"))
	}
	p, _ := a.AppendEntriesPipeline("b", "b")
	defer p.Close()
	if _, err := p.AppendEntries(request, response); err != nil {
		return err
	}
	select {
	case f := <-p.Consumer():
		return f.Error()
	case <-a.dead:
		return nil
	}
}

// seen returns what the host in front of the cut sees, and when.
func (c cutTrial) seen(t *testing.T, event string) (all string) {
	hosts(t, c.opt, func(t *testing.T, net *simnet.Network, h map[string]*host) {
		start, seen := time.Now(), make(chan string, 2)
		see := func(host string, what any) {
			if host == c.front {
				seen <- fmt.Sprintf("%v at %s. ", what, time.Since(start))
			}
		}
		a, b := h["a"], h["b"]
		b.serve(func(rpc raft.RPC) {
			if see("b", "a request"); rpc.Reader != nil {
				_, err := io.ReadAll(rpc.Reader)
				see("b", err)
			}
			grant(rpc)
		})
		go func() { see("a", c.send(a)) }()
		setCut := func(cut bool) {
			net.SetCut("a", "b", cut)
			net.SetCut("b", "a", cut)
		}
		time.Sleep(c.cut)
		setCut(true)
		defer setCut(false)
		if time.Sleep(c.event); event != "nothing" {
			h[c.behind].kill()
		}
		if event == "restart" {
			h[c.behind] = newHost(net, c.behind, nil)
		}
		for time.Sleep(time.Hour); len(seen) > 0; {
			all += <-seen
		}
	}, "a", "b")
	return all
}

// A host sees the same at the same times, no matter what happens behind a cut.
func TestNothingCrossesACut(t *testing.T) {
	for seed := range 120 {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		c := cutTrial{
			opt: fixed, kind: []string{"call", "pipeline", "snapshot"}[seed%3], bytes: []int{200, 20e3, 200e3}[random.IntN(3)],
			cut: time.Duration(random.Int64N(int64(30 * ms))), event: time.Duration(random.Int64N(int64(100 * ms))),
			behind: []string{"a", "b"}[seed%2], front: []string{"b", "a"}[seed%2],
		}
		c.opt.Bandwidth, c.opt.SnapshotSize = quantity.Rate(random.IntN(4)*1e6), quantity.Size(random.IntN(3)*1e6)
		want := c.seen(t, "nothing")
		for _, event := range []string{"crash", "restart"} {
			if got := c.seen(t, event); got != want {
				t.Errorf("seed %d, %s, %s of %s: got %q, want %q", seed, c.kind, event, c.behind, got, want)
				break
			}
		}
	}
}
