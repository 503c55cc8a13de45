package sim

import (
	"flag"
	"regexp"
	"testing"
	"time"

	"raftscope/internal/testing/planted/service"
	"raftscope/internal/testing/tier"
)

var (
	seeds    = flag.Int("seeds", 1, "with how many seeds each planted bug of a server or an upgrade must be found")
	clusters = flag.Int("clusters", 1, "how many clusters each correct server must pass")
)

// sampleServer skips two of three servers, unless a flag asks for more seeds or clusters. .ci/long runs them all.
func sampleServer(t *testing.T, i int) {
	if i%3 != 0 && *seeds == 1 && *clusters == 1 {
		t.Skip("needs -seeds or -clusters")
	}
	tier.Sample(t, i)
}

func TestBugsOfServersAreFound(t *testing.T) {
	for i, bug := range service.Bugs() {
		t.Run(bug.App.Name, func(t *testing.T) {
			sampleServer(t, i)
			t.Parallel()
			a := register(t, public(bug.App))
			for seed := range uint64(*seeds) {
				s := &failureSearch{app: a, first: 1 + 1000*seed}
				if err := s.run(t.Context(), 10*time.Minute); err != nil || s.failure == nil {
					t.Errorf("no failure in %s: %v", s, err)
					continue
				}
				f := s.failure
				t.Logf("%s: %s", s, f.Violation)
				if f.Class.Rule != bug.Rule || !f.Class.InApp() || !regexp.MustCompile(bug.Says).MatchString(f.Violation.Sentence) {
					t.Errorf("want %s in the app, with %s", bug.Rule, bug.Says)
				}
			}
		})
	}
}

func TestCorrectServersPass(t *testing.T) {
	tier.Slow(t)
	for i, a := range service.Correct() {
		t.Run(a.Name, func(t *testing.T) {
			sampleServer(t, i)
			t.Parallel()
			s := &failureSearch{app: register(t, public(a))}
			for s.first = 1; s.clusters < *clusters; s.first++ {
				if err := s.run(t.Context(), s.virtual+min(10*time.Minute, time.Duration(*clusters-s.clusters)*5*time.Second)); err != nil {
					t.Fatal(err)
				}
				if s.failure != nil {
					s.failure.shrink(t.Context())
					t.Fatal(s.failure.report(t))
				}
			}
			t.Log(s)
		})
	}
}

// Raft answers VerifyLeader in the order of a map by address, and blocks under a lock at 64 calls.
func TestServedRunsRepeat(t *testing.T) {
	tier.SlowSweep(t)
	needRepeatableRuns(t)
	for i, name := range []string{"global-metrics", "forward", "mutex"} {
		t.Run(name, func(t *testing.T) {
			tier.Sample(t, i)
			text := "cluster leader=n1 app=" + register(t, public(service.Named(name))).Name + `
				run until leader; write n1 apply "add k0 1" x10 wait; write n1 apply "get k0" x200 wait
				write n2 apply "add k0 1" x5; write n1 apply "add k0 1" x5; advance 2ms; cut n1 > n2; advance 1s; heal; advance 3s
				write leader apply "get k0" wait`
			first, second := run(t, text), run(t, text)
			if !first.OK() || first.Broken > 0 || first.Digest != second.Digest {
				t.Errorf("got %+v\nand %+v", first, second)
			}
		})
	}
}
