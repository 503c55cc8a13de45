package debugger

import (
	"context"
	"fmt"
	"os"
	"sync"
	"testing"
	"time"

	"raftscope/internal/base/progress"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/grammar"
)

// impatient is a context that ends within a stage. It looks at the meter whenever the work looks at it, so no timer decides where.
type impatient struct {
	context.Context
	cancel context.CancelFunc
	meter  progress.Meter
	stage  string

	mu    sync.Mutex
	looks int // that it lets pass
}

func (c *impatient) look() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now, _ := c.meter.Read(); now.Doing == c.stage {
		c.looks--
	}
	if c.looks < 0 {
		c.cancel()
	}
}

func (c *impatient) Err() error {
	c.look()
	return c.Context.Err()
}

func (c *impatient) Done() <-chan struct{} {
	c.look()
	return c.Context.Done()
}

// slowTask is a task whose time can grow with the run.
type slowTask struct {
	name    string
	stage   string
	prepare func(*user)
	begin   func(*Debugger) (Task, error)
}

var slowTasks = []slowTask{
	{"undo", "re-executing the run", func(*user) {}, func(d *Debugger) (Task, error) { return d.Undo(1) }},
	{"fork", "re-executing the run", (*user).goAnywhere, func(d *Debugger) (Task, error) { return d.Fork(d.window.views.At) }},
	{"with", "re-executing the run", func(*user) {}, func(d *Debugger) (Task, error) { return d.With("disk=5ms", new(Comparison)) }},
	{"an unloaded branch", "re-executing the run", func(u *user) { u.reload() }, advances},
	{"a stored branch", "re-executing the run", func(u *user) {
		u.saveAndResume()
		u.d.Switch(u.d.branches[0])
	}, advances},
	{"a recorded branch", "recording the past", func(u *user) { u.try(u.d.Undo(1)) }, advances},
	{"save", "saving", func(*user) {}, savesAs(ownFile)},
	{"save over a file", "saving branch 1", func(u *user) {
		u.saveOver()
		u.enter("advance 200ms")
	}, savesAs(ownFile)},
	{"save a scenario", "testing the scenario", func(*user) {}, savesAs("story.txt")},
}

func advances(d *Debugger) (Task, error) {
	return d.Command(CommandRequest{Command: grammar.Advance{Duration: time.Millisecond}}, new(CommandResult))
}

func savesAs(file string) func(*Debugger) (Task, error) {
	return func(d *Debugger) (Task, error) { return d.Save(SaveRequest{File: file}) }
}

// Each slow task shows a stage. An interrupt in that stage changes no branch and no file, and the task still works afterwards.
func TestInterruptLeavesAllAsItWas(t *testing.T) {
	if race.Enabled {
		t.Skip("going back needs equal runs")
	}
	tier.SlowSweep(t)

	for seed := range 4 {
		for i, task := range slowTasks {
			t.Run(fmt.Sprint(task.name, " ", seed), func(t *testing.T) {
				tier.Sample(t, seed+i)
				t.Chdir(t.TempDir())
				if seed%2 == 1 {
					t.Setenv("RAFTSCOPE_CHECKPOINTS", "off")
				}
				if seed >= 2 {
					windowtest.Tiny(t, 500)
				}

				u := idleUser(t, uint64(seed))
				u.must(u.start(uint64(seed), RecordTarget{Path: "recorded.rsc"}))
				u.enter("client rate=20 set=1 ; advance 1s ; kill follower ; advance 100ms")
				u.try(u.d.Undo(1))
				u.enter("isolate follower ; advance 100ms")
				task.prepare(u)
				u.settle()
				u.interruptEverLater(task)
			})
		}
	}
}

// interruptEverLater repeats a task until the interrupt comes too late.
func (u *user) interruptEverLater(slow slowTask) {
	before := u.investigation() + u.files()
	for looks := 0; ; looks += 1 + u.random.IntN(1+2*looks) {
		ctx := &impatient{stage: slow.stage, looks: looks}
		ctx.Context, ctx.cancel = context.WithCancel(progress.With(u.t.Context(), &ctx.meter))
		task, err := slow.begin(u.d)
		u.must(err)

		commit := task(ctx)
		interrupted := ctx.Context.Err() != nil
		_, err = commit(interrupted)
		u.settle()
		u.checkInvariants()

		after := u.investigation() + u.files()
		switch left, isShown := ctx.meter.Read(); {
		case isShown:
			u.t.Fatalf("it still shows %+v", left)
		case interrupted && after != before:
			u.t.Fatalf("an interrupt after %d looks has changed it:%s", looks, golden.Difference(after, before))
		case interrupted:
		case looks == 0:
			u.t.Fatalf("it cannot be interrupted while it is %s", slow.stage)
		case err != nil || after == before:
			u.t.Fatalf("it no longer works: %v", err)
		default:
			return
		}
	}
}

// files describes the working directory. Recordings grow in the background, so only their names count.
func (u *user) files() (text string) {
	all, err := os.ReadDir(".")
	u.must(err)
	for _, file := range all {
		text += file.Name() + "\n"
	}

	if info, err := os.Stat(ownFile); err == nil {
		text += fmt.Sprintln(info.Size(), "bytes")
	}
	return text
}
