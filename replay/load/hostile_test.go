//go:build slow

package load_test

import (
	"context"
	"math/rand/v2"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/load"
)

// TestAnythingIsSurvived loads and follows recordings with wrong, missing, repeated and inserted bytes.
func TestAnythingIsSurvived(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	events := recordertest.Workload(600)
	whole, starts := recording(t, events, 50)
	count := 0
	for seed := range uint64(tier.Size(150)) {
		r := rand.New(rand.NewPCG(seed, 2))
		b := append([]byte(nil), whole...)
		for range 1 + r.IntN(6) {
			from := starts[0] + r.IntN(len(b)-starts[0])
			piece := append([]byte(nil), b[from:min(len(b), from+1+r.IntN(3000))]...)
			switch r.IntN(4) {
			case 0:
				b[from] ^= 1 << r.IntN(8)
			case 1:
				b = append(b[:from], b[from+len(piece):]...)
			case 2:
				b = append(b[:from], append(piece, b[from:]...)...)
			case 3:
				b = append(b, piece...)
			}
		}
		l := open(t, write(t, b), load.Options{Kinds: recordertest.Kinds()})
		l.SetMemory(64 << 20)
		if err := l.Run(context.Background()); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		p := l.Progress()
		if damaged(p) != (len(p.Damage.Reasons()) > 0) || l.Timeline().Events() > len(events) {
			t.Fatalf("seed %d: %+v, reasons %q", seed, p, p.Damage.Reasons())
		}
		if damaged(p) {
			count++
		}
		path := write(t, b[:starts[0]])
		f, _, stop := following(t, path, options{kinds: recordertest.Kinds(), staleAfter: time.Nanosecond})
		for rest := b[starts[0]:]; len(rest) > 0; {
			n := min(1+r.IntN(4000), len(rest))
			add(t, path, rest[:n])
			rest = rest[n:]
		}
		until(t, f, "the end", func(p load.Progress) bool {
			return p.Complete || p.Err != nil || p.Following && p.Size == int64(len(b))
		})
		stop()
		if n := f.Timeline().Events(); n > len(events) {
			t.Fatalf("seed %d: %d events", seed, n)
		}
	}
	if count < 100 && tier.Full() {
		t.Errorf("only %d of 150 were damaged", count)
	}
}
