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
	"raftscope/internal/testing/runtest"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/load"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/save/kept"
	"raftscope/replay/window"
)

// user is the smallest client of a Debugger. It runs each task at once, and remembers what it has been told.
type user struct {
	t      *testing.T
	random *rand.Rand
	d      *Debugger
	kept   *kept.Copy

	notes       map[notes.Note]bool
	breakpoints map[int]string // their labels
	lazy        bool           // it neither reads unread branches nor waits for a resuming cluster
	mayDiverge  bool           // a recording may not repeat
	stop        *Stop          // the newest one

	beforeCommand func(*user) // may cause an accident, after which the user repeats the command; may be nil
}

// newUser opens a cluster that has a leader.
func newUser(t *testing.T, seed uint64) *user {
	u := idleUser(t, seed)
	u.must(u.start(seed, RecordTarget{}))
	return u
}

// idleUser has opened nothing yet.
func idleUser(t *testing.T, seed uint64) *user {
	u := &user{t: t, random: rand.New(rand.NewPCG(seed, 0)), notes: map[notes.Note]bool{}, breakpoints: map[int]string{}}
	t.Cleanup(u.close)
	return u
}

// userOf opens a run of some kind that has a past. source is that of the kind.
func userOf(t *testing.T, kind runtest.Kind, source load.Source, seed uint64) *user {
	u := idleUser(t, seed*uint64(len(runtest.Kinds))+uint64(slices.Index(runtest.Kinds, kind)))
	if source != nil {
		r := reading{reader: window.OpenSource(source, window.Options{})}
		u.must(r.readRun(t.Context()))
		u.show(r)
		return u
	}

	u.must(u.start(seed, RecordTarget{}))
	u.enter(strings.Join(runtest.Past, " ; "))
	switch kind {
	case runtest.Replayed:
		u.saveOver()
		u.must(u.replay(ownFile))
	case runtest.Resumed:
		u.saveOver()
		u.must(u.resume(ownFile))
	}
	return u
}

func (u *user) canAct() bool { return u.d.CanFork(u.d.current.End()) == nil }

// start opens a new cluster. It fails if that cannot be recorded.
func (u *user) start(seed uint64, record RecordTarget) error {
	options := grammar.DefaultCluster()
	options.Seed = seed
	pool := NewPool(PoolOptions{Seed: seed, Record: record})
	s, err := engine.Start(options, pool.SessionOptions())
	u.must(err)

	p, err := pool.Adopt(u.t.Context(), s)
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
	if !u.lazy {
		u.resumeCluster()
		u.readAll()
	}
}

// resumeCluster waits for the cluster of a resumed run.
func (u *user) resumeCluster() {
	if task := u.d.ResumeCluster(); task != nil {
		u.try(task, nil)
	}
}

func (u *user) readAll() {
	for _, b := range u.d.BranchesWhere((*Branch).Unread) {
		u.try(u.d.Read(b), nil)
	}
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
	reader *window.Reader
	file   *save.File       // nil for a source
	run    *replay.Timeline // has its end
	saved  Restoration
}

func read(ctx context.Context, path string) (r reading, err error) {
	r.reader, err = window.Open(path, window.Options{Kinds: engine.KindSpecs()}) // as the commands do
	if err != nil {
		return r, err
	}

	r.file, err = save.Of(r.reader.File())
	if err := cmp.Or(err, r.readRun(ctx)); err != nil {
		return r, err
	}
	err = r.saved.Read(ctx, r.file)
	r.saved.Require(ctx, r.saved.Current)
	return r, err
}

func (r *reading) readRun(ctx context.Context) (err error) {
	if err := r.reader.Read(ctx); err != nil {
		return err
	}
	r.run, err = r.reader.Run().Tail(ctx)
	return err
}

// resume replaces the investigation with the one in a file. It fails if the file cannot be read, or cannot continue.
func (u *user) resume(path string) error {
	ctx := u.t.Context()
	r, err := read(ctx, path)
	u.close()
	if err != nil {
		return err
	}

	end, err := r.reader.Run().End(ctx)
	if err != nil {
		return err
	}
	j, err := RunOrigin(r.file.Header).Journal(end.Later(max(r.saved.Main().End.At, end.Now())))
	if err != nil {
		return err
	}
	pool := NewPool(PoolOptions{Seed: j.Cluster.Seed})
	pool.Opened.File = r.file
	if p := r.saved.Unstarted(pool, j); p != nil {
		r.saved.Continue(ctx, pool)
		u.open(Config{Timeline: end.Timeline(), Process: p, Pool: pool, Saved: r.saved})
		return nil
	}

	s, err := engine.Resume(ctx, j, pool.SessionOptions())
	if err != nil {
		return errors.Join(err, pool.Close())
	}

	r.saved.Continue(ctx, pool)
	p, err := pool.Adopt(u.t.Context(), s)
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

	u.show(r)
	return nil
}

func (u *user) show(r reading) {
	header := r.reader.Header()
	pool := NewPool(PoolOptions{Seed: header.Seed, Origin: RunOrigin(header)})
	pool.Opened = OpenedFile{File: r.file, Run: r.reader.Run(), Header: r.reader.Header, Loading: r.reader.Progress}
	u.open(Config{Timeline: r.run, Pool: pool, Saved: r.saved})
}

// mayQuit reports whether a cockpit would end without a question.
func (u *user) mayQuit() bool {
	saved := u.d.CheckFiles().Run(u.t.Context())
	return !slices.ContainsFunc(u.d.branches, saved.LacksEvents) && !saved.LacksNotes(u.d.Notes())
}

// settle does what follows each change. The kept copy is written at once, and not on a timer.
func (u *user) settle() {
	u.look()
	u.d.UpdateStandby()
	u.d.Keep()
	u.must(u.d.TakeAutosaveError())
	work, _ := u.d.saver.work.newest()
	u.must(u.kept.Update(u.t.Context(), work))
}

// look loads the moment. A client draws frames meanwhile, so the window must always have a part.
func (u *user) look() {
	w := u.d.Window()
	if w.Look() {
		return
	}

	if w.Part() == nil {
		u.t.Error("the window has no part")
	}
	u.must(w.Arrive(w.Around(0, false)(u.t.Context()), false))
	if !w.Look() {
		u.t.Fatalf("a load has not brought the moment %+v", u.d.current.moment)
	}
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

func (u *user) take(t Seek) {
	for t.Far != nil {
		t = t.Far(u.t.Context())
		u.must(u.d.window.Arrive(t, false))
	}
	if t.Moves {
		u.d.Travel(t)
	}
	if u.see(t.Stop); t.Command != nil {
		u.request(CommandRequest{Command: t.Command})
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
			standard, _ := CommandRequest{Command: c, Typed: typed, Continues: i > 0}.Resolve(u.d.window.views.At) // a role may have no node
			for _, r := range standard {
				if !u.request(r) {
					return
				}
			}
		}
	}
}

func (u *user) request(r CommandRequest) (ok bool) {
	switch d := u.d; {
	case d.current.AtPresent():
	case grammar.Waits(r.Command):
		var rest grammar.Command
		u.take(d.Replay(r.Command, &rest))
		return rest == nil || u.request(CommandRequest{Command: rest})
	case grammar.AboutBreakpoints(r.Command):
		_, err := d.AmendBreakpoints(r, d.window.views.At)
		return err == nil
	case !u.try(d.Fork(d.window.views.At)):
		return false
	}
	if u.beforeCommand != nil {
		u.beforeCommand(u)
	}
	var result CommandResult
	if u.try(u.d.Command(r, &result)); result.Dead != nil {
		u.t.Fatal(result.Dead.Reason)
	}
	if u.beforeCommand != nil && isAccident(result.Err) {
		return u.request(r)
	}
	u.see(result.Hit)
	return result.Err == nil
}

// otherRuns returns the branches of a file besides the recorded one. It runs those that only have commands.
func (r *reading) otherRuns(ctx context.Context) []replay.View {
	pool := NewPool(PoolOptions{})
	defer pool.Close()

	for _, b := range r.saved.Branches {
		r.saved.Require(ctx, b.Number)
	}
	r.saved.Continue(ctx, pool)
	return r.saved.Runs()
}
