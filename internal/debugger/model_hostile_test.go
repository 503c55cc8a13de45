package debugger

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/sm"
)

// In this model test, two users share a directory with an enemy, who removes, replaces, damages, cuts and protects their files.
// The model is what the files have. It is read without the code that compares files, and it checks three promises:
//
//   - Whatever a user does, all that the files had is still in some file, unless that user has dropped or deleted it.
//   - After "saved", the file has the work.
//   - After a cockpit has ended without a question, some file has the work.

var hostileSeeds = flag.Int("hostile-seeds", 16, "how many directories TestHostileWorld tries")

func TestHostileWorld(t *testing.T) {
	if race.Enabled || runtime.GOOS == "windows" {
		t.Skip("it needs equal runs, and an enemy who can replace open files")
	}
	for seed := range *hostileSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			tier.SlowAfterFirst(t)
			t.Parallel()
			w := newWorld(t, uint64(seed))
			for range 60 {
				u := w.users[w.random.IntN(len(w.users))]
				move := pickOf(u.user, hostileMoves...)
				t.Logf("user %d: %s", slices.Index(w.users, u), move.name)

				for _, step := range move.steps {
					before, removed := w.contents(), u.removed
					step(u)
					if !move.byEnemy {
						w.mustHave("all that the files had", before, removed)
					}
				}
			}
			for _, u := range w.users {
				u.quit()
			}
		})
	}
}

type world struct {
	t      *testing.T
	random *rand.Rand
	dir    string
	users  []*sharer
	read   map[string]contents // by the bytes of a file
}

// sharer is a user in the world.
type sharer struct {
	*user
	world   *world
	removed contents // on purpose, in this cockpit
}

func newWorld(t *testing.T, seed uint64) *world {
	w := &world{t: t, random: rand.New(rand.NewPCG(seed, 1)), dir: t.TempDir(), read: map[string]contents{}}
	for range 2 {
		u := &sharer{user: &user{t: t, random: w.random, mayDiverge: true}, world: w}
		t.Cleanup(u.close)
		u.begin()
		w.users = append(w.users, u)
	}
	return w
}

var hostileMoves = []struct {
	name    string
	byEnemy bool
	steps   []func(*sharer)
}{
	{"write", false, steps((*sharer).write)},
	{"fork", false, steps((*sharer).fork)},
	{"fork and save", false, steps((*sharer).fork, (*sharer).save)},
	{"note", false, steps((*sharer).note)},
	{"delete a note", false, steps((*sharer).deleteNote)},
	{"switch", false, steps((*sharer).switchBranch)},
	{"drop", false, steps((*sharer).drop)},
	{"save", false, steps((*sharer).save)},
	{"note and save", false, steps((*sharer).note, (*sharer).save)},
	{"quit", false, steps((*sharer).quit, (*sharer).begin)},
	{"save and quit", false, steps((*sharer).save, (*sharer).quit, (*sharer).begin)},
	{"spoil", true, steps((*sharer).spoil)},
	{"spoil and quit", true, steps((*sharer).spoil, (*sharer).quit, (*sharer).begin)},
}

func steps(all ...func(*sharer)) []func(*sharer) { return all }

// anyPath returns one of the few names that all use.
func (u *sharer) anyPath() string {
	return filepath.Join(u.world.dir, pickOf(u.user, "a.rsc", "b.rsc"))
}

// begin opens a file, or starts a cluster that may be recorded. All have the same seed, so their runs begin alike.
func (u *sharer) begin() {
	u.removed = contents{}
	u.notes = map[notes.Note]bool{}
	path := u.anyPath()
	record := RecordTarget{Path: path, Force: true}

	err := errors.ErrUnsupported
	switch pickOf(u.user, "resume", "resume", "replay", "record", "record without payload", "new") {
	case "resume":
		err = u.resume(path)
		if err != nil {
			err = u.replay(path)
		}
		u.mustShowNotes(path, err)
	case "replay":
		err = u.replay(path)
		u.mustShowNotes(path, err)
	case "record without payload":
		record.Payload = recorder.PayloadPrefix(0)
		fallthrough
	case "record":
		err = u.start(7, record)
	}
	if err != nil {
		u.must(u.start(7, RecordTarget{}))
	}
}

// mustShowNotes checks that a cockpit lists all notes of the file that it has opened, also those of branches that do not repeat.
func (u *sharer) mustShowNotes(path string, notOpened error) {
	if notOpened != nil {
		return
	}
	if hidden := u.world.contentsOf(path).notes.Without(u.d.Notes()...); len(hidden) > 0 {
		u.t.Fatalf("the cockpit lacks the notes %v", hidden)
	}
}

func (u *sharer) write() {
	u.take(Seek{Moves: true, To: Moment{End: true}})
	u.enter(pickOf(u.user, "set x 1 wait", "set x 2 wait", "crash n3 ; advance 20ms"))
}

func (u *sharer) fork() {
	u.goAnywhere()
	u.enter(pickOf(u.user, "set y 1", "set y 2", "crash n2"))
}

func (u *sharer) switchBranch() {
	u.d.Switch(pickOf(u.user, u.d.branches...))
	u.settle()
}

func (u *sharer) deleteNote() {
	if all := u.d.Notes(); len(all) > 0 {
		note := pickOf(u.user, all...)
		u.must(u.d.EditNote(note, ""))
		u.removed.notes = u.removed.notes.With(note)
		u.settle()
	}
}

func (u *sharer) drop() {
	b := pickOf(u.user, u.d.branches...)
	if gone, err := u.d.Drop(b); err == nil {
		u.removed.runs = append(u.removed.runs, chainOf(b.End(), false))
		u.removed.notes = u.removed.notes.With(gone.Notes...)
	}
	u.settle()
}

// work returns what the user has in some branches. A cockpit with --payload only promises what is left of their events.
func (u *sharer) work(branches ...*Branch) (all contents) {
	for _, b := range branches {
		all.runs = append(all.runs, chainOf(b.End(), u.d.saver.Redacts()))
		all.notes = all.notes.With(b.notes...)
	}
	return all
}

func (u *sharer) save() {
	c := SaveRequest{File: u.anyPath(), Force: u.random.IntN(4) > 0, All: u.random.IntN(5) == 0}
	before, _ := os.Stat(c.File)
	isProtected := before != nil && before.Mode().Perm()&0o222 == 0

	task, err := u.d.Save(c)
	if err == nil {
		_, err = task(u.t.Context())(false)
	}
	u.t.Logf("%s: %v", c, err)
	u.settle()

	if after, _ := os.Stat(c.File); isProtected && !os.SameFile(before, after) {
		u.t.Fatal("a read-only file is replaced")
	}
	if err != nil || c.All {
		return
	}

	saved := u.work(u.d.branches...)
	if u.d.saver.Redacts() {
		saved = u.work(u.d.current)
	}
	if lacks := u.world.contentsOf(c.File).lacks(saved); lacks != "" {
		u.t.Fatalf("it is called saved, but the file lacks %s", lacks)
	}
}

func (u *sharer) quit() {
	pool := u.d.pool
	isSilent := u.mayQuit()
	work := u.work(u.d.BranchesWhere(func(b *Branch) bool { return !b.empty() })...)
	work.notes = u.d.Notes()

	u.close()
	if err := pool.Settle(io.Discard, false); err == nil && isSilent {
		u.world.mustHave("the work of a cockpit that has ended without a question", work, contents{})
	}
}

// spoil does something to any file.
func (u *sharer) spoil() {
	files, _ := filepath.Glob(filepath.Join(u.world.dir, "*.rsc"))
	if len(files) == 0 {
		return
	}
	path := pickOf(u.user, files...)
	data, _ := os.ReadFile(path)
	at := u.random.IntN(1 + len(data))

	how := pickOf(u.user, "remove", "replace", "damage", "cut", "protect", "change an event")
	u.t.Logf("%s %s at byte %d of %d", how, filepath.Base(path), at, len(data))
	switch how {
	case "remove":
		os.Remove(path)
	case "replace":
		other, _ := os.ReadFile(pickOf(u.user, files...))
		u.putInPlace(path, func(draft string) error { return os.WriteFile(draft, other, 0o600) })
	case "damage":
		if file, err := os.OpenFile(path, os.O_WRONLY, 0); err == nil && at < len(data) {
			file.WriteAt([]byte{^data[at]}, int64(at))
			file.Close()
		}
	case "cut":
		os.Truncate(path, int64(at))
	case "protect":
		os.Chmod(path, 0o444)
	case "change an event":
		u.changeAnEvent(path)
	}
}

func (u *sharer) putInPlace(path string, write func(draft string) error) {
	draft := path + ".draft"
	u.must(write(draft))
	u.must(os.Rename(draft, path))
}

// changeAnEvent makes a file look like one from another release of Go: its commands give other events from some moment on.
func (u *sharer) changeAnEvent(path string) {
	r, err := read(u.t.Context(), path)
	if err != nil || r.run.Events() == 0 || r.run.View().Missing() > 0 || r.file.Header.Payload != "" {
		return
	}

	var events []sm.Event
	for batch := range r.run.View().Batches() {
		events = append(events, batch...)
	}
	for i := len(events) - 1; i > 0; i-- {
		if events[i].Type == sm.Log {
			events[i].Text += ", said otherwise"
			break
		}
	}

	changed := replay.NewTimeline()
	u.must(errors.Join(changed.AddKinds(engine.KindSpecs()), changed.Append(events)))
	opt := save.Options{Header: recorder.Header{Seed: 7, Versions: map[string]string{"go": "go1.99"}}}
	opt.Investigation = save.InvestigationOf(changed.View())
	opt.Investigation.Branches[0].Notes = r.saved.Main().Notes
	u.putInPlace(path, func(draft string) error { return save.Write(u.t.Context(), draft, changed.View(), opt) })
}

// contents is the work in some files, or in a cockpit.
type contents struct {
	runs  []chain
	notes notes.List
}

// chain has a digest for each event of a run, of all events up to there.
type chain struct {
	whole []sm.Digest // nil if the payload is cut
	shape []sm.Digest // without any text or number
}

// chainOf returns the chain of a run, up to its first lost event.
func chainOf(run replay.View, isCut bool) (c chain) {
	var whole, shape sm.Digest
	for i := 0; i < run.Events() && run.Timeline().Event(i).Seq == uint64(i+1); i++ {
		e := run.Timeline().Event(i)
		whole.Add(&e)
		shape.Add(&sm.Event{Seq: e.Seq, At: e.At, Type: e.Type, Machine: e.Machine, State: e.State, Node: e.Node})

		c.shape = append(c.shape, shape)
		if !isCut {
			c.whole = append(c.whole, whole)
		}
	}
	return c
}

// has reports whether a run begins with another one.
func (c chain) has(other chain) bool {
	ours, theirs := c.whole, other.whole
	if theirs == nil {
		ours, theirs = c.shape, other.shape
	}
	n := len(theirs)
	return n == 0 || len(ours) >= n && ours[n-1] == theirs[n-1]
}

// lacks names something of the wanted contents that is not among these, or returns "".
func (c contents) lacks(wanted contents) string {
	for _, run := range wanted.runs {
		if !slices.ContainsFunc(append(c.runs, chain{}), func(ours chain) bool { return ours.has(run) }) {
			return fmt.Sprintf("a run of %d events", len(run.shape))
		}
	}
	if gone := wanted.notes.Without(c.notes...); len(gone) > 0 {
		return fmt.Sprint("the notes ", gone)
	}
	return ""
}

func (c contents) with(other contents) contents {
	return contents{slices.Concat(c.runs, other.runs), c.notes.With(other.notes...)}
}

// contentsOf returns what a reader gets out of a file.
func (w *world) contentsOf(path string) (c contents) {
	data, _ := os.ReadFile(path)
	if known, ok := w.read[string(data)]; ok {
		return known
	}

	if r, err := read(w.t.Context(), path); err == nil {
		c.notes = r.saved.Notes()
		for _, run := range append(r.otherRuns(w.t.Context()), r.run.View()) {
			c.runs = append(c.runs, chainOf(run, r.file.Header.Payload != ""))
		}
	}
	w.read[string(data)] = c
	return c
}

// contents returns what all files have.
func (w *world) contents() (all contents) {
	files, _ := filepath.Glob(filepath.Join(w.dir, "*.rsc"))
	for _, path := range files {
		all = all.with(w.contentsOf(path))
	}
	return all
}

func (w *world) mustHave(what string, wanted, excused contents) {
	w.t.Helper()
	if lacks := w.contents().with(excused).lacks(wanted); lacks != "" {
		w.t.Fatalf("of %s, no file has %s", what, lacks)
	}
}
