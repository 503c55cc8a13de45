package tui

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// gated is a cluster whose commands wait at a gate, so that a test can act while one is
// running. It records the commands.
type gated struct {
	debugger.Process
	shut  bool
	began chan string
	open  chan bool
	late  bool // interrupts always come too late
	fail  map[string]error
	done  []string
}

func (g *gated) Do(ctx context.Context, cmd grammar.Command) debugger.ClusterReport {
	if g.shut {
		g.began <- cmd.String()
		<-g.open
	}
	g.done = append(g.done, cmd.String())
	if err := g.fail[cmd.String()]; err != nil {
		r := g.State()
		r.Err = err
		return r
	}
	if g.late {
		ctx = context.Background()
	}
	return g.Process.Do(ctx, cmd)
}

// gatedCockpit shows a cluster with a leader.
func gatedCockpit(t *testing.T, scenario string, first ...string) (*cockpit, *gated) {
	t.Helper()
	if first == nil {
		first = []string{"run until leader"}
	}
	src := liveSource(t, "cluster seed=7", first...)
	g := &gated{Process: src.Process, began: make(chan string, 100), open: make(chan bool, 100), fail: map[string]error{}}
	src.Process, src.Pool = g, nil
	if scenario != "" {
		f, err := grammar.ParseFile("story", strings.NewReader(scenario))
		if err != nil {
			t.Fatal(err)
		}
		src.Lesson, src.Name = lesson.Of(f), "story"
	}
	return newCockpit(t, src, 120, 36), g
}

// start starts a line and waits until its first command is at the gate.
func (c *cockpit) start(g *gated, line string) {
	c.t.Helper()
	g.shut = true
	c.submit(line)
	c.next(g)
}

// startKey is start for a key.
func (c *cockpit) startKey(g *gated, key string) {
	c.t.Helper()
	g.shut = true
	c.press(key)
	c.next(g)
}

// next handles messages until the next command is at the gate.
func (c *cockpit) next(g *gated) (cmd string) {
	c.t.Helper()
	for {
		if c.waiting == 0 {
			c.one()
			continue
		}
		select {
		case <-c.deadline:
			c.t.Fatalf("no command came; the screen is\n%s", c.screen())
		case cmd := <-g.began:
			return cmd
		case msg := <-c.msgs:
			c.waiting--
			c.update(msg)
		}
	}
}

// finish opens the gate for all commands and waits for them.
func (c *cockpit) finish(g *gated) {
	c.t.Helper()
	for range 50 {
		g.open <- true
	}
	c.settle()
	g.shut, g.open = false, make(chan bool, 100)
}

func wantDone(t *testing.T, g *gated, want ...string) {
	t.Helper()
	if got := strings.Join(g.done, "; "); got != strings.Join(want, "; ") {
		t.Errorf("the cluster was told %q, expected %q", got, strings.Join(want, "; "))
	}
}

type stateOnly struct{ report debugger.ClusterReport }

func (s stateOnly) Do(context.Context, grammar.Command) debugger.ClusterReport { return s.report }

func (s stateOnly) Now() sm.Time { return s.report.At }

func (s stateOnly) State() debugger.ClusterReport { return s.report }

func reporting(run *replay.Timeline, r debugger.ClusterReport) Source {
	return Source{Timeline: run, Process: stateOnly{r}}
}

// failedSource returns a cluster whose first commands have failed.
func failedSource(run *replay.Timeline, reason string) Source {
	return reporting(run, debugger.ClusterReport{Err: errors.New(reason)})
}

// deadSource returns a cluster whose process has died during its first commands.
func deadSource(run *replay.Timeline, reason string) Source {
	return reporting(run, debugger.ClusterReport{Dead: &debugger.ProcessDeath{Reason: reason, Stacks: "goroutine 1"}})
}

// recording is a cluster that claims to be recorded.
type recording struct {
	debugger.Process
	file, stopped string
}

func (c recording) Do(ctx context.Context, cmd grammar.Command) debugger.ClusterReport {
	r := c.Process.Do(ctx, cmd)
	r.Recording, r.Unrecorded = c.file, c.stopped
	return r
}

// recordedInto makes each command report a recording. stopped says why that has ended early, or is empty.
func recordedInto(file, stopped string, src Source) Source {
	src.Process = recording{src.Process, file, stopped}
	return src
}

// crowded is a cluster that fills the memory or the disk with its first command.
type crowded struct {
	debugger.Process
	err error
}

func (c crowded) Do(ctx context.Context, cmd grammar.Command) debugger.ClusterReport {
	r := c.Process.Do(ctx, cmd)
	r.Err, r.Full = fmt.Errorf("%w: the reason", c.err), true
	return r
}

// fillingUp makes each command report that the memory or the disk is full.
func fillingUp(err error, src Source) Source {
	src.Process = crowded{src.Process, err}
	return src
}

// failingBranches returns a source and a function. After a call of that, no branch can start.
func failingBranches(t *testing.T, src Source) (_ Source, fail func(error)) {
	ctx, fail := context.WithCancelCause(t.Context())
	return withPool(t, debugger.PoolOptions{Refuse: func(replay.View) error { return context.Cause(ctx) }}, src), fail
}

// scripted is a cluster whose first command ends with a given report. It counts the commands.
type scripted struct {
	stateOnly
	first    debugger.ClusterReport
	commands int
}

func (s *scripted) Do(context.Context, grammar.Command) debugger.ClusterReport {
	if s.commands++; s.commands == 1 {
		return s.first
	}
	return debugger.ClusterReport{}
}
