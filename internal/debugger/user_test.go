package debugger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/internal/save/kept"
	"raftscope/internal/window"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/load"
)

// user is the smallest client of a Debugger. It runs each task at once, and remembers what it has been told.
type user struct {
	t      *testing.T
	random *rand.Rand
	d      *Debugger
	kept   *kept.Copy

	notes       map[notes.Note]bool
	breakpoints map[int]string // their labels
	mayDiverge  bool           // a recording may not repeat
	stop        *Stop          // the newest one
}

// newUser opens a cluster that has a leader.
func newUser(t *testing.T, seed uint64) *user {
	u := &user{t: t, random: rand.New(rand.NewPCG(seed, 0)), notes: map[notes.Note]bool{}, breakpoints: map[int]string{}}
	t.Cleanup(u.close)
	u.must(u.start(seed, Target{}))
	return u
}

// start opens a new cluster. It fails if that cannot be recorded.
func (u *user) start(seed uint64, record Target) error {
	options := grammar.DefaultCluster()
	options.Seed = seed
	pool := NewPool(Options{Seed: seed, Record: record})
	s, err := engine.Start(options, pool.SessionOptions())
	u.must(err)

	p, err := pool.Adopt(s)
	if err != nil {
		return errors.Join(err, pool.Close())
	}
	u.open(Config{Timeline: s.Timeline(), Process: p, Pool: pool})
	u.enter("run until leader")
	return nil
}

func (u *user) open(c Config) {
	c.Saver = &c.Pool.Saver
	c.Return = true
	u.d = New(c)
	_, err := u.d.Restore()
	u.must(err)

	u.kept = &kept.Copy{Path: filepath.Join(u.t.TempDir(), "kept.rsc"), From: c.Saver, BytesMax: kept.BytesMax}
	u.settle()
}

// close ends the investigation, if there is one.
func (u *user) close() {
	if u.d != nil {
		u.kept.Close()
		u.must(u.d.pool.Close())
		u.d = nil
	}
}

// reading is a recording with all that is intact of its investigation.
type reading struct {
	file  *save.File
	run   *replay.Timeline
	saved Restoration
}

func read(ctx context.Context, path string) (r reading, err error) {
	l, err := load.Open(path, load.Options{Kinds: engine.KindSpecs()})
	if err != nil {
		return r, err
	}
	defer l.Close()

	r.run = l.Timeline()
	r.file, err = save.Open(path)
	if err := cmp.Or(err, l.Run(ctx)); err != nil {
		return r, err
	}
	return r, r.saved.Read(ctx, r.file)
}

// resume replaces the investigation with the one in a file. It fails if the file cannot be read, or cannot continue.
func (u *user) resume(path string) error {
	ctx := u.t.Context()
	r, err := read(ctx, path)
	u.close()
	if err != nil {
		return err
	}

	j, err := Origin(r.file.Header).Journal(r.run.View().Later(r.saved.Main().End.At))
	if err != nil {
		return err
	}
	pool := NewPool(Options{Seed: j.Cluster.Seed})
	s, err := engine.Resume(ctx, j, pool.SessionOptions())
	if err != nil {
		return errors.Join(err, pool.Close())
	}

	pool.Opened.File = r.file
	r.saved.Continue(ctx, pool)
	p, err := pool.Adopt(s)
	u.must(err)
	u.open(Config{Timeline: s.Timeline(), Process: p, Pool: pool, Saved: r.saved})
	return nil
}

// replay is resume without a cluster.
func (u *user) replay(path string) error {
	r, err := read(u.t.Context(), path)
	u.close()
	if err != nil {
		return err
	}
	if r.run.Events() == 0 {
		return errors.New("there is nothing to look at")
	}

	pool := NewPool(Options{Seed: r.file.Header.Seed, Origin: Origin(r.file.Header)})
	pool.Opened = Opened{
		File: r.file, Run: window.RunOf(r.run),
		Header:  func() recorder.Header { return r.file.Header },
		Loading: func() load.Progress { return load.Progress{Complete: r.file.Complete()} },
	}
	u.open(Config{Timeline: r.run, Pool: pool, Saved: r.saved})
	return nil
}

// mayQuit reports whether a cockpit would end without a question.
func (u *user) mayQuit() bool {
	saved := u.d.CheckFiles().Run(u.t.Context())
	return !slices.ContainsFunc(u.d.branches, saved.LacksEvents) && !saved.LacksNotes(u.d.Notes())
}

// settle does what follows each change. The kept copy is written at once, and not on a timer.
func (u *user) settle() {
	u.d.window.Look()
	u.must(u.d.Keep())
	work, _ := u.d.saver.work.newest()
	u.must(u.kept.Update(u.t.Context(), work))
}

func (u *user) must(err error) {
	u.t.Helper()
	if err != nil {
		u.t.Fatal(err)
	}
}

// try runs a task, unless it is refused. It reports whether it has.
func (u *user) try(task Task, refusal error) bool {
	u.t.Helper()
	if refusal == nil {
		_, refusal = task(u.t.Context())(false)
		isExpected := refusal == nil || u.mayDiverge && errors.Is(refusal, engine.ErrDiverged) ||
			strings.Contains(refusal.Error(), "changed the cluster so far") // Undo can find that out late
		if !isExpected {
			u.t.Fatal(refusal)
		}
	}
	u.settle()
	return refusal == nil
}

func (u *user) take(t Trip) {
	for t.Far != nil {
		t = t.Far(u.t.Context())
		u.must(u.d.window.Arrive(t, false))
	}
	if t.Moves {
		u.d.Travel(t)
	}
	if u.see(t.Stop); t.Command != nil {
		u.request(Request{Command: t.Command})
	}
	u.settle()
}

// see reads the announcement of a stop, which may be nil.
func (u *user) see(stop *Stop) {
	if u.stop = stop; stop == nil {
		return
	}
	maps.DeleteFunc(u.breakpoints, func(n int, label string) bool {
		return strings.Contains(stop.String(), fmt.Sprintf("breakpoint %d (%s, now deleted)", n, label))
	})
}

// enter carries out a line, up to the first command that fails.
func (u *user) enter(line string) {
	u.t.Logf("> %s", line)
	for typed := range strings.SplitSeq(line, " ; ") {
		commands, err := grammar.Parser{Nodes: u.d.current.End().Roster(), Kinds: grammar.Kinds(), Roles: true}.Line(1, typed)
		u.must(err)
		for i, c := range commands {
			standard, _ := Request{Command: c, Typed: typed, Continues: i > 0}.Resolve(u.d.window.views.At) // a role may have no node
			for _, r := range standard {
				if !u.request(r) {
					return
				}
			}
		}
	}
}

func (u *user) request(r Request) (ok bool) {
	switch d := u.d; {
	case d.current.AtPresent():
	case grammar.Waits(r.Command):
		u.take(d.Replay(r.Command))
		return true
	case grammar.AboutBreakpoints(r.Command):
		_, err := d.AmendBreakpoints(r, d.window.views.At)
		return err == nil
	case !u.try(d.Fork(d.window.views.At)):
		return false
	}
	var result Result
	if u.try(u.d.Command(r, &result)); result.Dead != nil {
		u.t.Fatal(result.Dead.Reason)
	}
	u.see(result.Hit)
	return result.Err == nil
}

// otherRuns returns the branches of a file besides the recorded one. It runs those that only have commands.
func (r *reading) otherRuns(ctx context.Context) []replay.View {
	pool := NewPool(Options{})
	defer pool.Close()

	r.saved.Continue(ctx, pool)
	return r.saved.Runs()
}
