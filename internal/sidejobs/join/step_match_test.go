package join

import (
	"slices"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
)

// retried is a request that the leader sends more than once.
var retried = calls.Request{Term: 2, Position: calls.Position{Term: 2, Index: 9000}, Entries: 3}

// TestTwins plays equal requests at about 10 s, in a cluster whose clocks are known. Each case returns the Receives that must be
// linked, and those that must not.
func TestTwins(t *testing.T) {
	tier.Slow(t)
	type (
		ops     = []calls.Op
		send    = func(at, answered time.Duration, err string) calls.Op
		receive = func(send calls.Op, at, answered time.Duration) calls.Op
	)
	for name, play := range map[string]func(send, receive) (linked, unlinked ops){
		"the first ones never arrive": func(send send, receive receive) (_, _ ops) {
			send(0, ms, "refused")
			send(10*ms, 11*ms, "refused")
			return ops{receive(send(30*ms, 33*ms, ""), 31*ms, 32*ms)}, nil
		},
		"the first response is lost": func(send send, receive receive) (_, _ ops) {
			return ops{receive(send(0, 3*ms, "reset"), ms, 2*ms), receive(send(13*ms, 16*ms, ""), 14*ms, 15*ms)}, nil
		},
		"a slow disk makes them time out": func(send send, receive receive) (_, _ ops) {
			return ops{receive(send(0, 3*sec, "timeout"), ms, 5*sec), receive(send(3*sec+10*ms, 5*sec+2*ms, ""), 3*sec+11*ms, 5*sec+ms)}, nil
		},
		"the first arrives after the second": func(send send, receive receive) (_, _ ops) {
			return ops{receive(send(0, sec, "timeout"), 8*sec, 8*sec+ms), receive(send(2*sec, 2*sec+3*ms, ""), 2*sec+ms, 2*sec+2*ms)}, nil
		},
		"one of two arrives late": func(send send, receive receive) (_, _ ops) {
			send(2*sec, 3*sec, "timeout")
			return nil, ops{receive(send(0, sec, "timeout"), 4*sec, 4*sec+ms)}
		},
		"a stopped receiver reads all at once": func(send send, receive receive) (_, _ ops) {
			a, b, c := send(0, sec, "timeout"), send(sec+10*ms, 2*sec, "timeout"), send(2*sec+20*ms, 2*sec+510*ms, "")
			at := 2500 * ms
			return nil, ops{receive(b, at, at+ms), receive(c, at+us, at+2*ms), receive(a, at+2*us, at+3*ms)}
		},
		"one Send is in no file": func(send send, receive receive) (_, _ ops) {
			return nil, ops{receive(0, ms, 2*ms), receive(send(0, 9*ms, ""), 3*ms, 4*ms)}
		},
		"the clocks say that it arrived before it was sent": func(send send, receive receive) (_, _ ops) {
			return ops{receive(send(0, ms, ""), -150*us, 1150*us)}, nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, n1, n2, _ := three(t, 20*sec)
			w.lead(n1, 2, 20*ms, 20*sec, 50*ms, n2)
			const base = 10 * sec
			linked, unlinked := play(
				func(at, answered time.Duration, err string) calls.Op {
					return w.send(n1, n2, retried, base+at, base+answered, err)
				},
				func(send calls.Op, at, answered time.Duration) calls.Op {
					return w.receive(send, n1, n2, retried, base+at, base+answered)
				})
			r := open(t, w.files()...)
			got := w.verify(r)
			for i, op := range slices.Concat(linked, unlinked) {
				if got.linked[op] != (i < len(linked)) {
					t.Errorf("the Receive at %v: linked is %v", w.times[op]-base, got.linked[op])
				}
			}
			if n := serverOf(r, n2).Unlinked; n != uint64(len(unlinked)) {
				t.Errorf("%d are counted as unlinked, want %d", n, len(unlinked))
			}
		})
	}
}

// TestLossyNetworks loses requests, responses and batches at random. No link may be wrong, and few may be missing.
func TestLossyNetworks(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(tier.Size(18)) {
		w := newWorld(t, seed, "n1", "n2")
		n1, n2 := w.start(0, 0, 20*sec), w.start(1, 0, 20*sec)
		n2.ahead, n2.drift, w.jitter = time.Duration(w.rand.Int64N(int64(time.Hour))), 400*w.rand.Float64()-200, w.between(20*us<<(seed%6))
		for entries := range 2 { // heartbeats, and requests that are sent until they succeed
			req := calls.Request{Term: 2, Entries: entries}
			for at := ms; at < 20*sec; at += w.between(10 * ms) {
				timeout := at + 100*ms
				switch arrives := at + w.delay(w.there); w.rand.IntN(60) {
				case 0:
					arrives += w.between(200 * ms)
					fallthrough
				case 1:
					w.receive(w.send(n1, n2, req, at, timeout, "timeout"), n1, n2, req, arrives, arrives+ms)
					at = timeout
				case 2:
					w.send(n1, n2, req, at, timeout, "timeout")
					at = timeout
				default:
					at = w.request(n1, n2, req, at, 100*us)
					req.Position.Index += uint64(entries)
				}
			}
		}
		var paths []string
		for _, p := range w.procs {
			kept := slices.DeleteFunc(w.batches(p), func(*calls.Batch) bool { return seed%2 == 1 && w.rand.IntN(10) == 0 })
			paths = append(paths, write(t, "n.rsc", encode(t, kept...)))
		}
		if got := w.verify(open(t, paths...)); got.missed*10 > len(got.linked) || len(got.linked) < 1000 {
			t.Errorf("seed %d: %d links, %d missed", seed, len(got.linked), got.missed)
		}
	}
}

// Each server has received the other's request before it sends its own.
func TestLinksInCycle(t *testing.T) {
	w, n1, n2, _ := three(t, 5*sec)
	w.lead(n1, 2, 20*ms, 5*sec, 50*ms, n2)
	vote := calls.Request{RPC: calls.RequestPreVote, Term: 3}
	w.receive(w.send(n1, n2, vote, 2*sec, 3*sec, "timeout"), n1, n2, vote, 2*sec-50*us, 3*sec)
	w.receive(w.send(n2, n1, vote, 2*sec, 3*sec, "timeout"), n2, n1, vote, 2*sec-50*us, 3*sec)
	if got := w.verify(open(t, w.files()...)); got.missed != 1 {
		t.Errorf("%d requests are not linked, want 1", got.missed)
	}
}

func TestLinksResumeAfterManyFailures(t *testing.T) {
	w, n1, n2, _ := three(t, 20*sec)
	w.lead(n1, 2, 20*ms, 4*sec, 50*ms, n2)
	for at := 5 * sec; at < 15*sec; at += 3 * ms {
		w.send(n1, n2, calls.Request{Term: 2}, at, at+ms, "no route to host")
	}
	w.lead(n1, 2, 15*sec, 20*sec, 50*ms, n2)
	r := open(t, w.files()...)
	wantLinks(t, w.verify(r))
}
