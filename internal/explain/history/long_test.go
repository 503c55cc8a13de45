package history

import (
	"errors"
	"math/rand/v2"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
)

func limit(t *testing.T, at *int, to int) {
	was := *at
	*at = to
	t.Cleanup(func() { *at = was })
}

// inPieces gives a history to a Long, as if a window ended at every tenth event. It returns the verdict, and the most calls it held.
func inPieces(h *History) (v CheckVerdict, most int) {
	var l LongChecker
	added := map[int]bool{}
	for end := 10; end < h.view.Events()+10; end += 10 {
		l.pending = nil
		for i, c := range h.Calls {
			switch {
			case c.from >= end || added[i]:
			case c.to < end:
				added[i] = true
				l.add(c)
			default:
				if c.Effect, c.to = MayTake, open; c.op == opGet {
					c.Effect = None
				}
				l.pending = append(l.pending, c)
			}
		}
		l.makeRoom()
		most = max(most, l.held)
	}
	return l.check(&orderChecker{left: budget}), most
}

// Forgetting may leave a key undecided, but it never turns a verdict around.
func TestForgettingNeverGivesAWrongVerdict(t *testing.T) {
	tier.FullOnly(t)
	limit(t, &callsMax, 20)
	rnd := rand.New(rand.NewPCG(58, 1))
	mixes := []string{"Sg", "sdgc", "ig", "Iigd", "Aagd", "SiAgd", "SsAcg"}
	same, histories := map[CheckResult]int{}, tier.Size(400)
	for n := range histories {
		all := simulate(rnd, 50, 1+rnd.IntN(3), "x", mixes[n%len(mixes)], 0.03)
		mutated := n%3 > 0 && mutate(rnd, all)
		h := historyOf(t, all)
		if n%5 == 0 { // the log is wrong
			h.Calls[rnd.IntN(len(h.Calls))].index = rnd.Uint64N(50)
		}
		want := h.Check()
		got, most := inPieces(h)
		if got.Result != want.Result && got.Result != NotDecided && want.Result != NotDecided || got.Calls != want.Calls || most > callsMax {
			t.Fatalf("history %d, mutated %t, %d calls held: %q, want %q", n, mutated, most, got.Lines(), want.Lines())
		}
		if got.Result == want.Result {
			same[got.Result]++
		}
	}
	if same[Linearizable] < histories/5 || same[NotLinearizable] < histories/3 {
		t.Errorf("too few are decided: %v", same)
	}
}

func TestKeysThatDoNotFitGetMorePasses(t *testing.T) {
	limit(t, &keysMax, 2)
	for last, want := range map[string]CheckResult{noValue: Linearizable, "7": NotLinearizable} {
		s := newScript()
		for _, key := range []string{"a", "b", "c", "a", "d", "c", "e"} {
			s.do("get "+key, noValue)
		}
		s.do("get e", last)

		v := CheckRun(t.Context(), s.view(t))
		if v.Result != want || v.Calls != 8 || len(v.Keys) != 5 || v.Keys[2].Calls != 2 || v.Keys[4].Result != want {
			t.Errorf("got %q, want 8 calls on 5 keys that are %s", v.Lines(), want)
		}

		var l LongChecker
		l.Take(window.OnlyPart(s.view(t)))
		gone := errors.New("the file is gone")
		if _, err := l.Check(func(func(window.Part) error) error { return gone }); err != gone {
			t.Errorf("without a second pass: %v", err)
		}
	}
}
