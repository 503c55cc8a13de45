//go:build unix

package debugger

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/grammar"
)

// pidOf returns the process of a cluster. Its number is in the name of its folder.
func pidOf(c *liveCluster) (pid int) {
	fmt.Sscanf(filepath.Base(c.session.Status().Dir), "raftscope-%d-", &pid)
	if pid <= 0 {
		panic("no process number in " + c.session.Status().Dir)
	}
	return pid
}

func skipWithoutEqualRuns(t *testing.T) {
	if race.Enabled {
		t.Skip("continuing needs equal runs")
	}
}

// mustRepeat runs all commands of the current branch again, without checkpoints. They must give all its events.
func (u *user) mustRepeat() {
	u.t.Helper()
	end := u.d.current.End()
	j, err := engine.JournalOf(end)
	u.must(err)
	_, err = j.Rerun(u.t.Context(), engine.SessionOptions{})
	u.must(err)
	if j.Past().Events() != end.Events() {
		u.t.Fatalf("the journal has %d of %d events", j.Past().Events(), end.Events())
	}
}

// mustHaveAccident runs a command that must fail with a line, and leave its branch alive.
func (u *user) mustHaveAccident(c grammar.Command, says string) {
	u.t.Helper()
	var result CommandResult
	u.try(u.d.Command(CommandRequest{Command: c}, &result))
	if !isAccident(result.Err) || !strings.Contains(result.Err.Error(), says) || strings.Contains(result.Err.Error(), "cannot continue") {
		u.t.Fatalf("got %v, expected an accident that says %q", result.Err, says)
	}
	if !u.d.current.AtPresent() || u.d.pool.Death() != nil || clusterIn(u.d.current.process) != nil {
		u.t.Fatalf("the branch has the report %+v, expected it to be dormant", u.d.current.report)
	}
}

func TestKillsChangeNoInvestigation(t *testing.T) {
	skipWithoutEqualRuns(t)
	for seed := range *modelSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Slow(t)
			tier.Sample(t, seed)
			if seed%8 >= 4 {
				windowtest.Tiny(t, 300)
			}

			investigate := func(beforeCommand func(*user)) (seen []string) {
				t.Chdir(t.TempDir())
				u := newUser(t, uint64(seed))
				defer u.close()
				u.beforeCommand = beforeCommand
				u.investigate(60, func(facts string) { seen = append(seen, facts) })
				return seen
			}

			kills := 0
			moments := rand.New(rand.NewPCG(uint64(seed), 1))
			want := investigate(nil)
			got := investigate(func(u *user) {
				if c := clusterIn(u.d.current.process); c != nil && moments.IntN(3) == 0 {
					syscall.Kill(pidOf(c), syscall.SIGKILL)
					kills++
				}
			})

			for i := range want {
				if got[i] != want[i] {
					t.Fatalf("move %d has another result:%s", i+1, golden.Difference(got[i], want[i]))
				}
			}
			if kills == 0 {
				t.Error("nothing was killed")
			}
		})
	}
}

func TestKillDuringACommand(t *testing.T) {
	skipWithoutEqualRuns(t)
	tier.Slow(t)
	t.Chdir(t.TempDir())
	u := idleUser(t, 1)
	u.must(u.start(1, RecordTarget{Path: "run.rsc"}))
	u.enter("break kind:truncate ; delay append n2 5ms ; client rate=200")

	for range 3 {
		c, from := clusterIn(u.d.current.process), u.d.current.Events()
		pid := pidOf(c)
		go func() {
			for c.session.Timeline().Events() == from {
				time.Sleep(time.Millisecond)
			}
			syscall.Kill(pid, syscall.SIGKILL)
		}()
		u.mustHaveAccident(grammar.Advance{Duration: grammar.DurationMax}, "signal: killed. The next command starts a new one")

		u.enter("set x 1 wait")
		if r := u.d.current.report; len(r.Rules) != 1 || len(r.Breaks) != 1 || r.Err != nil {
			t.Fatalf("the next command gives %+v, expected the rule and the breakpoint", r)
		}
	}
	u.mustRepeat()

	syscall.Kill(pidOf(clusterIn(u.d.current.process)), syscall.SIGKILL)
	u.mustHaveAccident(grammar.Step{N: 1}, "signal: killed")
	want := u.runs()
	u.close()
	u.must(u.resume("run.rsc"))
	if got := u.runs(); got != want {
		t.Errorf("the recording has %s, expected %s", got, want)
	}
}

func TestPromiseKilledRunsContinue(t *testing.T) {
	skipWithoutEqualRuns(t)
	for name, want := range map[string]struct{ events, branches, notes int }{
		"killed.rsc":          {498, 1, 0},
		"killed-branches.rsc": {600, 2, 1},
		"noted.rsc":           {4192, 2, 2},
	} {
		t.Run(name, func(t *testing.T) {
			u := idleUser(t, 1)
			u.must(u.resume(filepath.Join("../../testdata/released/cbb8d1f6/killed", name)))
			b := u.d.current
			if b.Events() != want.events || len(u.d.branches) != want.branches || len(u.d.Notes()) != want.notes || !u.mayQuit() {
				t.Fatalf("got %s with the notes %v, expected %+v and nothing unsaved", u.runs(), u.d.Notes(), want)
			}

			u.enter("set x 7 wait")
			if u.d.current != b || b.End().LastExec().Open() || b.Events() == want.events {
				t.Errorf("got %s, expected a finished write on branch %d", u.runs(), b.number)
			}
			u.mustRepeat()
		})
	}
}
