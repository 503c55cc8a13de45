package timelinetest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/replay"
	"raftscope/sm"
)

// Hostile returns a run in which anything can happen to machines of all kinds, in any order and at any time.
func Hostile(t testing.TB, r *rand.Rand, nodes int) *replay.Timeline {
	s := recordertest.New()
	texts := []string{"", "set x 1", "1/2", "4..6", "n1", "vote for n2", "vote in term 3", "\x1b[31m", "節点 ノード", strings.Repeat("x", 1<<16)}
	kinds := recordertest.Kinds()
	prefix := []string{"n", "consul-server-eu-west-1a-0000000000"}[r.IntN(2)]
	node := func() string { return fmt.Sprintf("%s%d", prefix, 1+r.IntN(nodes)) }
	var born []sm.ID
	for range 600 {
		kind := kinds[r.IntN(len(kinds))]
		subject := texts[r.IntN(len(texts))]
		if r.IntN(2) == 0 {
			subject = node() + ">" + node()
		}
		born = append(born, s.Born(kind.Name, node(), 1, kind.States[r.IntN(len(kind.States))].Name, subject, texts[r.IntN(len(texts))]))
		id := born[r.IntN(len(born))]
		for _, k := range kinds {
			if k.Name == s.Kind(id) {
				s.MoveDue(id, k.States[r.IntN(len(k.States))].Name, time.Duration(r.Int64N(1e7)))
			}
		}
		for _, key := range []string{"copy", "held", "entries", "prev-index", "commit", "sent-before", "pipelined", "term"} {
			if r.IntN(4) == 0 {
				s.Attr(id, key, []int64{0, 1, -1, math.MaxInt64, math.MinInt64}[r.IntN(5)])
			}
		}
		s.Link(born[r.IntN(len(born))], id, "arrives as")
		s.Wait(time.Duration(r.Int64N(200_000)))
	}
	return Of(t, s.Take())
}
