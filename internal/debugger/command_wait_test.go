package debugger

import (
	"context"
	"path/filepath"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// press runs the command of a key's seek.
func (u *user) press(ctx context.Context, t Seek) (r CommandResult) {
	u.t.Helper()
	task, err := u.d.Command(CommandRequest{Command: t.Command, More: t.More, KeyWait: t.KeyWait}, &r)
	u.must(err)
	_, err = task(ctx)(false)
	u.must(err)
	u.look()
	return r
}

func (u *user) digestOf(v replay.View) sm.Digest {
	digest, err := window.Digest(u.t.Context(), v)
	u.must(err)
	return digest
}

// In small windows, the copy of the run moves to the disk, and the cluster borrows its past.
func TestRecordingOnlyHasWaitsThatSucceed(t *testing.T) {
	tier.Slow(t)
	t.Setenv(window.SizeEnv, "3000")
	record := func(misses bool) sm.Digest {
		path, u := filepath.Join(t.TempDir(), "run.rsc"), idleUser(t, 7)
		u.must(u.start(7, RecordTarget{Path: path}))
		for _, line := range []string{"client rate=40 set=1", "advance 8s"} {
			u.enter(line)
		}
		if misses {
			if r := u.press(t.Context(), u.d.Cursor().RunToNotable()); r.Miss == nil || !r.Miss.Stays || r.Err != nil {
				t.Fatalf("under load: %+v", r)
			}
		}

		u.enter("crash leader")
		if r := u.press(t.Context(), u.d.Cursor().RunToNotable()); r.Miss != nil || r.Err != nil {
			t.Fatalf("after a crash: %+v", r)
		}
		live := u.digestOf(u.d.current.End())
		u.close()

		r, err := read(t.Context(), path)
		u.must(err)
		if recorded := u.digestOf(r.run.View()); recorded != live {
			t.Errorf("the recording has the digest %v, and the run %v", recorded, live)
		}
		return live
	}

	if with, without := record(true), record(false); with != without {
		t.Errorf("a miss changes the digest from %v to %v", without, with)
	}
}

func TestInterruptedWaitLeavesNothing(t *testing.T) {
	u := newUser(t, 7)
	u.enter("advance 1s")
	before := u.d.current.End()

	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	seek := u.d.Cursor().RunToNotable()
	seek.found = func(replay.View) bool { interrupt(); return false }
	if r := u.press(ctx, seek); !r.Interrupted || u.d.current.End() != before {
		t.Errorf("%+v after %d events, want %d", r, u.d.current.End().Events(), before.Events())
	}
	if r := u.press(t.Context(), Seek{Command: grammar.Advance{Duration: 1e9}}); r.Err != nil || r.At != before.Now()+1e9 {
		t.Errorf("the next command: %+v", r)
	}
}
