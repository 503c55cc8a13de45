package tui

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/grammar"
	"raftscope/internal/save"
	"raftscope/internal/script/lesson"
	"raftscope/replay"
	"raftscope/sm"
)

// gated is a cluster whose commands wait at a gate, so that a test can act while one is
// running. It records the commands.
type gated struct {
	session
	shut  bool
	began chan string
	open  chan bool
	late  bool // interrupts always come too late
	fail  map[string]error
	done  []string
}

func (g *gated) Do(ctx context.Context, cmd grammar.Command) Report {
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
	return g.session.Do(ctx, cmd)
}

// gatedCockpit shows a cluster with a leader.
func gatedCockpit(t *testing.T, scenario string, first ...string) (*cockpit, *gated) {
	t.Helper()
	if first == nil {
		first = []string{"run until leader"}
	}
	s := startSession(t, "cluster seed=7", first...)
	g := &gated{session: session{s}, began: make(chan string, 100), open: make(chan bool, 100), fail: map[string]error{}}
	src := Source{Timeline: s.Timeline(), Controller: g, Seed: 7, Save: func(context.Context, save.Investigation, string, bool) error { return nil }}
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

type stateOnly struct{ report Report }

func (s stateOnly) Do(context.Context, grammar.Command) Report { return s.report }

func (s stateOnly) Now() sm.Time { return s.report.At }

func (s stateOnly) State() Report { return s.report }

// failedSource returns a cluster whose first commands have failed.
func failedSource(run *replay.Timeline, reason string) Source {
	return Source{Timeline: run, Controller: stateOnly{Report{Err: errors.New(reason)}}}
}

// deadSource returns a cluster whose process has died during its first commands.
func deadSource(run *replay.Timeline, reason string) Source {
	return Source{Timeline: run, Controller: stateOnly{Report{Dead: &Death{Reason: reason, Stacks: "goroutine 1"}}}}
}

// recording is a cluster that claims to be recorded.
type recording struct {
	Controller
	file, stopped string
}

func (c recording) Do(ctx context.Context, cmd grammar.Command) Report {
	r := c.Controller.Do(ctx, cmd)
	r.Recording, r.Unrecorded = c.file, c.stopped
	return r
}

// recordedInto makes each command report a recording. stopped says why that has ended early, or is empty.
func recordedInto(file, stopped string, src Source) Source {
	src.Controller = recording{src.Controller, file, stopped}
	return src
}

// crowded is a cluster that fills the memory or the disk with its first command.
type crowded struct {
	Controller
	err error
}

func (c crowded) Do(ctx context.Context, cmd grammar.Command) Report {
	r := c.Controller.Do(ctx, cmd)
	r.Err, r.Full = fmt.Errorf("%w: the reason", c.err), true
	return r
}

// fillingUp makes each command report that the memory or the disk is full.
func fillingUp(err error, src Source) Source {
	src.Controller = crowded{src.Controller, err}
	return src
}

// stuckBrancher waits for its context, or fails.
type stuckBrancher struct {
	brancher
	err error
}

func (b stuckBrancher) Branch(ctx context.Context, _ replay.View, _ int) (*replay.Timeline, Controller, error) {
	if b.err == nil {
		<-ctx.Done()
	}
	return nil, nil, errors.Join(b.err, ctx.Err())
}

func (b stuckBrancher) Repeat(ctx context.Context, run replay.View, _ grammar.Cluster, number int) (Repeated, error) {
	_, _, err := b.Branch(ctx, run, number)
	return Repeated{}, err
}

// neverBranching makes each new branch fail with err. If that is nil, it waits until the user stops it.
func neverBranching(err error, src Source) Source {
	src.Brancher = stuckBrancher{err: err}
	return src
}

// dropper counts the clusters that are stopped.
type dropper struct {
	brancher
	dropped int
}

func (d *dropper) Drop(Controller) { d.dropped++ }

// savingWith calls write in place of writing a recording.
func savingWith(write func() error, src Source) Source {
	src.Save = func(context.Context, save.Investigation, string, bool) error { return write() }
	return src
}

// savingIn keeps the files that random keys save in one directory.
func savingIn(dir string, src Source) Source {
	if write := src.Save; write != nil {
		src.Save = func(ctx context.Context, work save.Investigation, path string, force bool) error {
			return write(ctx, work, filepath.Join(dir, filepath.Base(path)), force)
		}
	}
	return src
}

// savingMarks stores the marks in place of writing a scenario.
func savingMarks(saved *[]grammar.ExpectAt, src Source) Source {
	src.Story = func(_ context.Context, _ replay.View, marks []Mark, _ string, _ bool) ([]Mark, error) {
		*saved = marks
		return nil, nil
	}
	return src
}
