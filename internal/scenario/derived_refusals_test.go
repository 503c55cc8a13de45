//go:build slow

package scenario

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// The timeline must never call a command refused that ran, and it must know each refused fault.
func TestDerivedRefusals(t *testing.T) {
	tier.SlowSweep(t)
	exact := []string{
		"crash N", "restart N", "restart N", "start all", "stop N", "freeze N", "freeze N fully", "thaw N", "thaw N", "disk N full", "disk N heal",
		"cut n1 > n2", "heal n1 | n2", "heal n2 > n1", "heal", "hold append N count=1", "delay message all>all by=5ms", "clear 1", "clear 2", "clear all",
		"hold OP", "drop OP", "fail OP", "delay OP by=3ms", "duplicate OP", "reorder OP", "corrupt OP", "crash OP after", "timeouts N x0.1", "timeouts N x2",
		"write leader set x 1", "write N set x 2", "read leader get x", "transfer", "demote N", "promote N",
	}
	others := []string{
		"release all", "release OP", "snapshot N", "elect N", "restore from=N", "forge N term=9", "recover N", "address N N", "disk N unreadable 2",
		"advance 2ms", "advance 2ms", "step 3", "advance 3s", "advance 3s",
	}
	for seed := range 24 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SampleFew(t, seed)
			s, err := engine.Start(enginetest.Cluster(t, fmt.Sprint("cluster disk-mode=pipelined seed=", seed)), engine.SessionOptions{})
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			random, run, all := rand.New(rand.NewPCG(uint64(seed), 0)), s.Timeline(), slices.Concat(exact, others)
			hidden := seed%3 == 2 // no event shows the states that these commands lead to
			if hidden {
				all = append(all, "stop N abruptly", "stop N abruptly", "disk-queue N append 1", "disk-queue N close")
			}
			do := func(form string) (alive bool) {
				op := "append#99999"
				if pending := run.View().Pending(); len(pending) > 0 {
					op = pending[random.IntN(len(pending))].Machine.Name()
				}
				cmd := grammar.Recorded(strings.NewReplacer("N", fmt.Sprint("n", 1+random.IntN(3)), "OP", op).Replace(form))
				if cmd == nil { // the fault does not fit the operation
					return true
				}
				at := run.Events()
				err := s.Do(cmd)
				failure, failed := errors.AsType[*engine.CommandError](err)
				if err != nil && !failed { // some faults make raft panic
					return false
				}
				got := run.CommandAt(at)
				missed := failed && !failure.TimedOut() && run.Events() == at+1 && !got.Refused
				if got.Refused && !failed || missed && !hidden && slices.Contains(exact, form) {
					t.Errorf("%s: derived refusal %v, but the cluster says: %v", cmd, got.Refused, err)
				}
				if listed := slices.Contains(run.View().Faults(), uint32(at)); listed != (got.Class == grammar.FaultClass && !got.Refused) {
					t.Errorf("%s: listed as a fault: %v, refused: %v", cmd, listed, got.Refused)
				}
				return true
			}
			for i := range 200 {
				forms := []string{all[random.IntN(len(all))]}
				if i%20 == 0 {
					forms = []string{"heal", "clear all", "start all", "advance 3s", "write leader set x 3", "advance 3ms"}
				}
				for _, form := range forms {
					if !do(form) {
						return
					}
				}
			}
		})
	}
}

// Without trailing logs, n3 never catches up. Refused commands must not put that violation off.
func TestRefusalsDisturbNothing(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	s, err := engine.Start(enginetest.Cluster(t, "cluster seed=7 start=off TrailingLogs=0"), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	story := "forge n1 n2 terms=1x4,3x4 ; forge n3 terms=1x4,2x3 snapshot=4 from-index=5 ; timeouts n3 x3 ; start all"
	refusals := 0
	for _, cmd := range enginetest.Commands(t, story+strings.Repeat(" ; advance 5s ; restart n1 ; thaw n2 ; clear all", 12)) {
		if s.Do(cmd) != nil {
			refusals++
		}
	}
	if refusals != 3*12 {
		t.Errorf("%d commands were refused", refusals)
	}
	enginetest.Expect(t, s.Timeline(), "violation follower-catches-up")
}
