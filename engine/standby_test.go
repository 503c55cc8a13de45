package engine

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
)

const testLag = 300

// trailed is a user without checkpoints, on a run under load.
type trailed struct {
	*testing.T
	standby *Standby
	branch  *Session
	action  Moment
}

func newTestStandby(opt SessionOptions) *Standby {
	standby := NewStandby(opt)
	standby.lag = testLag
	standby.room = func() int64 { return math.MaxInt64 }
	return standby
}

// startTrailed returns a user whose standby has not started. At the end, no process may have left its files.
func startTrailed(t *testing.T, seed int) *trailed {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	dir, err := os.MkdirTemp(datadir.Base(), "trailer")
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv(datadir.Env, dir)

	u := &trailed{T: t, standby: newTestStandby(SessionOptions{})}
	t.Cleanup(func() {
		u.standby.Close()
		if err := os.Remove(dir); err != nil {
			t.Error(err)
		}
	})
	u.branch = start(t, fmt.Sprint("cluster leader=n1 seed=", seed), u.standby.opt)
	do(t, u.branch, "run until leader ; client rate=20 set=1 ; advance 2s")
	return u
}

func (u *trailed) follow() { u.standby.Follow(presentOf(u.branch), u.beforeAction()) }

func (u *trailed) beforeAction() replay.View {
	return u.branch.Timeline().At(u.action.Events).Later(u.action.At)
}

func (u *trailed) act(line string) {
	u.action = endOf(presentOf(u.branch))
	do(u.T, u.branch, line)
	u.follow()
}

// rest returns the follower once it has caught up, or nil if there is none.
func (u *trailed) rest() *standbyProcess {
	u.follow()
	return settled(u.standby)
}

func settled(t *Standby) *standbyProcess {
	t.awaitTurn(context.Background())
	defer t.endTurn()
	for arrived := t.serveRequest(); arrived != nil; arrived = t.serveRequest() {
		<-arrived
	}
	return t.process
}

func (u *trailed) journal(at replay.View) *Journal {
	j, err := JournalOf(at)
	if err != nil {
		u.Fatal(err)
	}
	return j
}

// fork switches to a new branch, and returns how many events that had to repeat. It must continue like one from the beginning.
func (u *trailed) fork(at replay.View) (repeated int) {
	u.Helper()
	resume := func(opt SessionOptions) *Session {
		s, err := Resume(u.Context(), u.journal(at), opt)
		if err != nil {
			u.Fatal(err)
		}
		u.Cleanup(func() { s.Close() })
		do(u.T, s, "advance 300ms")
		return s
	}

	u.branch = resume(u.standby.opt)
	u.action = Moment{}
	if got, want := outcomeOf(u.branch), outcomeOf(resume(SessionOptions{})); got != want {
		u.Fatalf("from %+v: got %+v, want %+v", endOf(at), got, want)
	}
	return at.Events() - u.branch.Skipped()
}

func (u *trailed) forkQuickly(at replay.View) {
	u.Helper()
	if repeated := u.fork(at); repeated > 2*testLag {
		u.Fatalf("it has repeated %d of %d events", repeated, at.Events())
	}
}

func TestStandbyServesEachUndo(t *testing.T) {
	tier.SlowSweep(t)
	waits := []string{
		"advance 40ms", "advance 40ms ; advance 40ms", "advance 700ms", "step 40", "write leader set x 1 wait",
		"advance 100ms ; snapshot n1", // the one before must have finished
	}
	actions := []string{"crash n1", "cut n1 | n2 ; advance 200ms", "write leader set y 2 ; step 9"}

	for seed := range 12 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.QuickIf(t, seed == 1)
			if seed%2 == 1 {
				windowtest.Tiny(t, 1000)
			}
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			u := startTrailed(t, seed)

			for range 2 {
				first := u.rest()
				for range 8 {
					do(t, u.branch, waits[random.IntN(len(waits))])
					u.follow()
				}
				u.act(actions[random.IntN(len(actions))])
				if u.rest() != first {
					t.Fatalf("the process was replaced: %v", first.err)
				}
				u.forkQuickly(u.beforeAction())
			}
		})
	}
}

func TestStandbyPausesInsideAnyCommand(t *testing.T) {
	tier.Slow(t)
	u := startTrailed(t, 1)
	from := u.branch.Timeline().Events()
	first := u.rest()
	do(t, u.branch, "step 200 ; write leader set x 1 wait ; crash n1 ; run until leader ; advance 300ms")

	for run := u.branch.Timeline(); from < run.Events(); from += testLag / 2 {
		u.standby.Follow(run.At(from), run.At(0))
		if settled(u.standby) != first {
			t.Fatalf("the process was replaced: %v", first.err)
		}
	}
	u.forkQuickly(presentOf(u.branch))
}

func TestStandbyLeavesAnOldAction(t *testing.T) {
	tier.Slow(t)
	u := startTrailed(t, 1)
	u.act("cut n2 | n3 ; advance 400ms")
	if f := u.rest(); !f.isBefore(u.action) {
		t.Errorf("it is at %+v, after the action at %+v", f.goal, u.action)
	}

	do(t, u.branch, "advance 1s")
	u.rest()
	u.forkQuickly(presentOf(u.branch))
}

func TestStandbyFollowsAnIdleCluster(t *testing.T) {
	tier.Slow(t)
	u := startTrailed(t, 1)
	do(t, u.branch, "client stop ; advance 20s")
	if f := u.rest(); f.goal.At != u.branch.Now() {
		t.Errorf("it is at %d, want %d", f.goal.At, u.branch.Now())
	}
	u.forkQuickly(presentOf(u.branch))
}

func TestStandbyChangesBranches(t *testing.T) {
	tier.Slow(t)
	u := startTrailed(t, 1)
	parent := u.branch
	u.fork(presentOf(parent))
	child := u.branch

	u.branch = parent
	first := u.rest()
	u.branch = child
	do(t, child, "advance 1s")
	if u.rest() != first {
		t.Error("a process in the common past was replaced")
	}

	u.branch = parent
	do(t, parent, "crash n3 ; advance 3s")
	if u.standby.serves(t.Context(), presentOf(parent)) {
		t.Error("it offers the process of another branch")
	}
	u.rest()
	if alive(first.rerun.session.process.Pid) {
		t.Error("there are two trailing processes")
	}

	parent.Close()
	reopened, err := parent.Stored().Continue(t.Context(), parent.Now(), parent.opt)
	if err != nil {
		t.Fatal(err)
	}
	defer reopened.Close()
	if reopened.Skipped() == 0 || outcomeOf(reopened) != outcomeOf(parent) {
		t.Errorf("it has skipped %d events, and has %+v, want %+v", reopened.Skipped(), outcomeOf(reopened), outcomeOf(parent))
	}
}

func TestStandbyIsOnlyUsedUpByABranch(t *testing.T) {
	tier.Slow(t)
	u := startTrailed(t, 1)
	parent := u.branch
	u.rest()

	l := NewStackReader(u.standby.opt)
	defer l.Close()
	nodeAt(t, l, presentOf(parent), "n1")

	guess := u.journal(presentOf(parent))
	guess.isGuess = true
	if u.standby.take(t.Context(), guess) != nil {
		t.Fatal("a guess has taken it")
	}

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Resume(ctx, u.journal(presentOf(parent)), u.standby.opt); !errors.Is(err, context.Canceled) {
		t.Errorf("when canceled: %v", err)
	}

	u.fork(parent.Timeline().At(500)) // it is past that
	u.forkQuickly(presentOf(parent))
}

// The brake holds for longer than the test may take, so this hangs if it still affects the process.
func TestStandbyHurriesForABranch(t *testing.T) {
	tier.Slow(t)
	u := startTrailed(t, 1)
	f := u.rest()
	u.standby.brake.until.Store(new(time.Now().Add(24 * time.Hour)))

	do(t, u.branch, "advance 1s")
	u.follow()
	u.standby.awaitTurn(t.Context())
	u.standby.serveRequest()
	u.standby.endTurn()

	u.fork(presentOf(u.branch))
	if u.branch != f.rerun.session {
		t.Error("the branch has another process")
	}
}

func TestStandbyDies(t *testing.T) {
	tier.Slow(t)
	u := startTrailed(t, 1)
	u.rest().rerun.session.Kill()
	u.fork(presentOf(u.branch))

	for range failuresMax {
		u.rest().rerun.session.Kill()
		do(t, u.branch, "advance 200ms")
	}
	if u.rest() != nil {
		t.Error("it keeps starting processes")
	}

	u.fork(presentOf(u.branch))
	u.rest()
	u.forkQuickly(presentOf(u.branch))
}

func TestStandbyLeavesMemoryToTheRun(t *testing.T) {
	tier.Slow(t)
	u := startTrailed(t, 1)
	for _, room := range []int64{standbyRoom, standbyRoom - 1, standbyRoom} {
		u.standby.awaitTurn(t.Context())
		u.standby.room = func() int64 { return room }
		u.standby.endTurn()

		do(t, u.branch, "advance 200ms")
		if runs := u.rest() != nil; runs != (room == standbyRoom) {
			t.Errorf("with %d bytes, it runs: %t", room, runs)
		}
	}
}

func TestStandbyOnlyRunsWithoutCheckpoints(t *testing.T) {
	u := startTrailed(t, 1)
	for setting, want := range map[string]bool{"": !CanCheckpoint, "off": true} {
		t.Setenv("RAFTSCOPE_CHECKPOINTS", setting)
		u.standby.Close()
		u.standby = newTestStandby(SessionOptions{Checkpoints: NewCheckpoints()})
		if runs := u.rest() != nil; runs != want {
			t.Errorf("with %q, it runs: %t", setting, runs)
		}
	}
}

func TestBrakeHoldsUntilTheLastKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, began := newBrake(), time.Now()
		b.wait(t.Context())
		b.press()
		time.AfterFunc(brakeFor/2, b.press)
		b.wait(t.Context())

		if got, want := time.Since(began), brakeFor*3/2; got != want {
			t.Errorf("it has held for %s, want %s", got, want)
		}
	})
}
