package debugger

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/replay/load"
)

// user is the smallest client of a Debugger. It runs each task at once, and remembers what it has been told.
type user struct {
	t      *testing.T
	random *rand.Rand
	d      *Debugger
	kept   *autosave

	notes       map[notes.Note]bool
	breakpoints map[int]string // their labels
	stop        *Stop          // the newest one
}

// newUser opens a cluster that has a leader.
func newUser(t *testing.T, seed uint64) *user {
	u := &user{t: t, random: rand.New(rand.NewPCG(seed, 0)), notes: map[notes.Note]bool{}, breakpoints: map[int]string{}}
	options := grammar.DefaultCluster()
	options.Seed = seed
	pool := NewPool(Options{Seed: seed})
	s, err := engine.Start(options, pool.SessionOptions())
	u.must(err)
	u.open(pool, s, Restoration{})
	t.Cleanup(u.close)
	u.enter("run until leader")
	return u
}

func (u *user) open(pool *Pool, s *engine.Session, saved Restoration) {
	p, err := pool.Adopt(s)
	u.must(err)
	u.d = New(Config{Timeline: s.Timeline(), Process: p, Pool: pool, Saver: &pool.Saver, Saved: saved, Return: true})
	_, err = u.d.Restore()
	u.must(err)
	u.kept = &autosave{path: filepath.Join(u.t.TempDir(), "kept.rsc"), from: &pool.Saver, bytesMax: KeptBytesMax}
	u.settle()
}

func (u *user) close() {
	u.kept.close()
	u.must(u.d.pool.Close())
}

// resume replaces the investigation with the one in a file.
func (u *user) resume(path string) {
	ctx := u.t.Context()
	l, err := load.Open(path, load.Options{})
	u.must(err)
	defer l.Close()
	u.must(l.Run(ctx))
	file, err := save.Open(path)
	u.must(err)
	saved := Restoration{Investigation: file.Investigation}
	saved.ReadJournals(file)
	u.close()

	j, err := engine.JournalOf(l.Timeline().View().Later(saved.Main().End.At))
	u.must(err)
	pool := NewPool(Options{Seed: j.Cluster.Seed})
	s, err := engine.Resume(ctx, j, pool.SessionOptions())
	u.must(err)
	saved.RunJournals(ctx, pool)
	if u.open(pool, s, saved); len(saved.Problems) > 0 {
		u.t.Fatal(saved.Problems)
	}
}

// settle does what follows each change. The kept copy is written at once, and not on a timer.
func (u *user) settle() {
	u.d.window.Look()
	u.must(u.d.Keep())
	work, _ := u.d.saver.work.newest()
	u.must(u.kept.update(u.t.Context(), work))
	u.must(u.kept.file.Flush())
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
		if refusal != nil && !strings.Contains(refusal.Error(), "changed the cluster so far") { // Undo can find that out late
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
