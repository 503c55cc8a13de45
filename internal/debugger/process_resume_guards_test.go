package debugger

import (
	"context"
	"errors"
	"strings"
	"testing"

	"raftscope/internal/base/progress"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/save"
)

// These tests are about rules that only matter while a cluster resumes, or for an unread branch.

// resumedTree returns a user whose cluster has not begun to wake.
func resumedTree(t *testing.T) (*user, *unstartedProcess) {
	tier.Slow(t)
	u := savedTree(t)
	u.must(u.resume(ownFile))
	return u, u.d.current.process.(*unstartedProcess)
}

// heldResuming makes a resuming that only ends when it is canceled.
func heldResuming(p *Pool, of *unstartedProcess) *backgroundResume {
	w := &backgroundResume{of: of, done: make(chan struct{})}
	w.cancel = func() {
		if !w.isOver() {
			close(w.done)
		}
	}
	p.resuming.Store(w)
	return w
}

func TestCloseEndsTheResuming(t *testing.T) {
	pool := NewPool(PoolOptions{})
	w := heldResuming(pool, &unstartedProcess{})
	if err := pool.Close(); err != nil || !w.isOver() {
		t.Errorf("got %v, and it is over: %t", err, w.isOver())
	}
}

// The exit status is about the cluster that the user has used last.
func TestResumedClusterIsNotTheLastUsed(t *testing.T) {
	u, _ := resumedTree(t)
	u.take(u.d.Cursor().Jump(500))
	u.enter("crash n1")

	u.resumeCluster()
	if all := u.d.pool.all; len(all) != 2 || all[1] != clusterIn(u.d.current.process) {
		t.Errorf("the current branch does not have the last of %d clusters", len(all))
	}
}

// waitSpy is a context that has ended, and notes the stages in which somebody has waited for it.
type waitSpy struct {
	context.Context
	meter  *progress.Meter
	stages chan string
}

func (s waitSpy) Done() <-chan struct{} {
	stage, _ := s.meter.Read()
	select {
	case s.stages <- stage.Doing:
	default:
	}
	return s.Context.Done()
}

func TestOnlyALateBranchWaitsForTheResuming(t *testing.T) {
	u, p := resumedTree(t)
	if u.d.pool.standby.Needed() {
		t.Skip("there are no checkpoints to wait for")
	}
	heldResuming(u.d.pool, p)

	end := u.d.current.End()
	for at, want := range map[replay.View]bool{end: true, end.Timeline().At(1): false} {
		var meter progress.Meter
		ctx, cancel := context.WithCancel(progress.With(t.Context(), &meter))
		cancel()
		spy := waitSpy{ctx, &meter, make(chan string, 1)}

		_, started, err := u.d.pool.Branch(spy, at, 4)
		if err == nil {
			u.d.pool.Drop(started)
		}
		if waited := len(spy.stages) > 0 && <-spy.stages == "re-executing the branch"; waited != want {
			t.Errorf("a branch after %d events has waited: %t", at.Events(), waited)
		}
	}
}

func TestCommandTriesAgainAfterAFailedResuming(t *testing.T) {
	u, p := resumedTree(t)
	w := heldResuming(u.d.pool, p)
	w.err = errors.New("the disk was full")
	w.cancel()

	before := u.d.current.Events()
	u.enter("set c 1")
	if b := u.d.current; b.report.Err != nil || b.Events() == before {
		t.Errorf("the write has not run: %v", b.report.Err)
	}
}

// A short run is one timeline, and a resumed cluster brings another one. The past must come from that too.
func TestWindowFollowsAResumedCluster(t *testing.T) {
	tier.Slow(t)
	u := savedTree(t)
	windowtest.Tiny(t, 20_000)
	short := newUser(t, 7)
	short.enter("client rate=20 set=1 ; advance 3s")
	short.saveAs("short.rsc")

	u.must(u.resume("short.rsc"))
	u.take(u.d.Cursor().Jump(500))
	old := u.d.window.Part()
	u.resumeCluster()
	if b := u.d.current; b.Whole().Long() || b.run == old || u.d.window.Part() != b.run {
		t.Errorf("long: %t, the same timeline: %t, the part is the newest: %t", b.Whole().Long(), b.run == old, u.d.window.Part() == b.run)
	}
}

// The user is asked about the files in a journal. Events that name others must not get past that question.
func TestUnreadBranchMayNotReadOtherFiles(t *testing.T) {
	u, _ := resumedTree(t)
	u.readAll()
	forged := u.withOtherCommand(u.d.branches[1].End(), "advance 200ms", "forge n1 from=secret")
	stored := save.InvestigationOf(forged).Main()

	_, err := readAfter(t.Context(), forged.Timeline().At(0), stored)
	if err == nil || !strings.Contains(err.Error(), "reads files") {
		t.Errorf("got %v", err)
	}
}
