//go:build slow

package sim

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/planted/service"
	"raftscope/internal/testing/tier"
)

func TestStuckServersAreFound(t *testing.T) {
	tier.Slow(t)
	for i, bug := range service.Stuck() {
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
				if f.Class.Rule != bug.Rule || !strings.Contains(f.Class.Blame(), "your code that calls raft") || !regexp.MustCompile(bug.Says).MatchString(f.Violation.Sentence) {
					t.Errorf("got %v, want %s in the server, with %s", f.Class, bug.Rule, bug.Says)
				}
			}
		})
	}
}

func TestDeadLeaderLoopIsShrunk(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	f := find(t, public(service.Stuck()[0].App))
	if f.shrink(t.Context()); f.Class.Rule != "serves-again" || !strings.HasPrefix(f.shrunk, "shrunk to") {
		t.Errorf("got %s, %s", f.Class.Rule, f.shrunk)
	}
	t.Log(f.scenario)
}

func TestPatientServersPass(t *testing.T) {
	tier.Slow(t)
	for i, a := range service.Patient() {
		t.Run(a.Name, func(t *testing.T) {
			sampleServer(t, i)
			t.Parallel()
			Test(t, public(a), time.Duration(*clusters)*5*time.Second)
		})
	}
}

// A handler may wait for as long as a fault lasts: in raft, behind a lock, or in a raft that has crashed.
func TestWaitingDuringAFaultIsNoHang(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	v := run(t, "cluster app="+register(t, public(service.Named("mutex"))).Name+` leader=n1
run until leader n1
write n1 apply "set k0 1" wait
hold fsm n1
write n1 apply "set k0 2"
write n1 apply "set k0 3"
advance 70s
clear all
run until answered
hold fsm n1
write n1 apply "set k0 4"
write n1 apply "set k0 5"
advance 1s
crash n1
clear all
restart n1
advance 70s
`)
	if len(v.Diagnoses) > 0 {
		t.Errorf("got %v", v.Diagnoses)
	}
}
