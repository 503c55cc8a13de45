package debugger

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// The model test does what a user might do, in a random order and without a terminal. Its model is what that user knows: the notes
// and breakpoints that were set, and have not been named as gone.

var modelSeeds = flag.Int("model-seeds", 9, "how many investigations TestModel tries on each kind of run")

func TestModel(t *testing.T) {
	if race.Enabled {
		t.Skip("going back needs equal runs")
	}

	for _, kind := range runtest.Kinds {
		source := kind.Source(t)
		for seed := range *modelSeeds {
			t.Run(kind.Name(seed), func(t *testing.T) {
				tier.SampleFew(t, seed)
				tier.SlowAfterFirst(t)
				runtest.Compare(t, func(s *runtest.Session) {
					u := userOf(s.T, kind, source, uint64(seed))
					if long := u.d.current.Whole().Long(); long != (s.InWindows && kind.Splits()) {
						s.Fatalf("the run is long: %t", long)
					}
					u.investigate(tier.Rounds(60), s.Sees)
				})
			})
		}
	}
}

// TestModelFromTheStart forks and undoes around the first election, which is only a small part of the runs of TestModel.
func TestModelFromTheStart(t *testing.T) {
	if race.Enabled {
		t.Skip("going back needs equal runs")
	}

	for seed := range *modelSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Slow(t)
			tier.Sample(t, seed)
			t.Chdir(t.TempDir())
			newUser(t, uint64(seed)).investigate(60, func(string) {})
		})
	}
}

// investigate makes random moves, checks the model after each, and passes on what the user sees then.
func (u *user) investigate(steps int, sees func(facts string)) {
	moves := readingMoves
	if u.canAct() {
		moves = slices.Concat(readingMoves, actingMoves)
	}

	for range steps {
		move := pickOf(u, moves...)
		u.t.Logf("%s, on branch %d at %+v", move.name, u.d.current.number, u.d.current.moment)
		onlyLooks := move.looks == always || move.looks == inThePast && !u.d.current.AtPresent()
		before := u.runs()

		move.do(u)
		u.settle()

		if move.looks == upToThePresent {
			onlyLooks = !u.d.current.AtPresent()
		}
		if after := u.runs(); onlyLooks && after != before {
			u.t.Fatalf("looking has changed a run:%s", golden.Difference(after, before))
		}
		u.checkInvariants()
		u.checkKnowledge()
		sees(u.investigation() + runtest.Moment(u.d.window.views.At))
	}
}

// when says where a move only looks.
type when int

const (
	never          when = iota
	upToThePresent      // if it also ends in the past
	inThePast
	always
)

type move struct {
	name  string
	looks when
	do    func(*user)
}

// readingMoves need no cluster.
var readingMoves = []move{
	{"wait", upToThePresent, types("advance 50ms", "advance 2s", "step 3")},
	{"step", inThePast, func(u *user) { u.take(u.d.Cursor().Step()) }},
	{"step back", always, func(u *user) { u.take(u.d.Cursor().HopToStop(-1)) }},
	{"goto", always, (*user).goAnywhere},
	{"goto end", always, func(u *user) { u.take(Seek{Moves: true, To: Moment{End: true}}) }},
	{"another write", always, func(u *user) { u.take(u.d.Cursor().ToWrite(pickOf(u, -1, 1))) }},
	{"break", inThePast, (*user).setBreakpoint},
	{"amend", inThePast, (*user).amendBreakpoint},
	{"continue", inThePast, (*user).continueRun},
	{"reverse-continue", always, (*user).continueBack},
	{"rewind, break, continue", always, func(u *user) {
		if u.goAnywhere(); !u.d.current.AtPresent() {
			u.setBreakpoint()
			u.continueRun()
		}
	}},
	{"note", always, (*user).note},
	{"goto a note", always, (*user).goToNote},
	{"save over the file", always, (*user).saveOver},
	{"save and replay", always, (*user).saveAndReplay},
	{"rename the file", always, (*user).renameFile},
	{"replace the file", always, (*user).replaceFile},
}

var actingMoves = []move{
	{"write", never, types("set x 1", "write leader set y 2 wait")},
	{"write and wait", never, types("set x 3 ; advance 100ms")},
	{"fault", never, types("kill leader", "kill n1 n2", "restart n1", "isolate follower", "heal", "add n4")},
	{"rewind, break, write, continue", never, func(u *user) { // the new branch's process has never heard of the breakpoint
		u.goAnywhere()
		u.setBreakpoint()
		u.enter("set x 4")
		u.continueRun()
	}},
	{"undo", never, func(u *user) { u.try(u.d.Undo(1 + u.random.IntN(2))) }},
	{"redo", never, func(u *user) { u.try(u.d.Redo()) }},
	{"with", never, func(u *user) { u.try(u.d.With(pickOf(u, "disk=5ms", "HeartbeatTimeout=800ms"), new(Comparison))) }},
	{"switch", never, func(u *user) { u.d.Switch(pickOf(u, u.d.branches...)) }},
	{"drop", never, (*user).drop},
	{"save and resume", always, (*user).saveAndResume},
	{"kill and resume", always, (*user).killAndResume},
}

func types(lines ...string) func(*user) { return func(u *user) { u.enter(pickOf(u, lines...)) } }

func pickOf[T any](u *user, all ...T) T { return all[u.random.IntN(len(all))] }

func (u *user) goAnywhere() {
	if c := u.d.Cursor(); u.random.IntN(2) == 0 {
		u.take(c.ToTime(sm.Time(u.random.Int64N(1 + int64(c.End.Now())))))
	} else {
		u.take(c.Jump(1 + u.random.IntN(c.End.Events())))
	}
}

func (u *user) setBreakpoint() {
	newest := slices.Max(u.d.current.End().Roster()) // other branches may lack it
	condition := pickOf(u, "commit", "election", "leader", "kind:append node:"+newest)
	u.enter("break " + condition + pickOf(u, "", "", " once", " ignore=2"))
	all := u.d.breakpoints.List()
	if len(all) != len(u.breakpoints)+1 {
		u.t.Fatalf("it has added none to %v", u.breakpoints)
	}
	u.breakpoints[all[len(all)-1].N] = condition
}

func (u *user) amendBreakpoint() {
	if all := u.d.breakpoints.List(); len(all) > 0 {
		verb, n := pickOf(u, "enable", "disable", "delete"), pickOf(u, all...).N
		if u.enter(fmt.Sprint(verb, " ", n)); verb == "delete" {
			delete(u.breakpoints, n)
		}
	}
}

// continueRun must stop at the first hit, both in the recorded events and in new ones.
func (u *user) continueRun() {
	b, list, from := u.d.current, u.d.breakpoints.List(), u.d.window.views.At.Events()
	past := !b.AtPresent()
	u.stop = nil
	u.enter("run timeout=1s")
	got, want := -1, firstHit(u.whole(b), from, list)
	if u.stop != nil {
		got = u.stop.Event
	}
	if got != want {
		u.t.Fatalf("from event %d, it stops at %d, want %d, with %+v", from, got, want, list)
	}
	if !past || want < 0 {
		return
	}

	if at, end := u.d.window.views.At.Events(), stepEnd(u.whole(b), want); at != end {
		u.t.Fatalf("the moment has %d events, want %d", at, end)
	}
}

// continueBack never stays before the first event, where no branch can begin.
func (u *user) continueBack() {
	u.take(u.d.ReverseContinue())
	if u.d.window.views.At.Events() == 0 {
		u.take(u.d.Cursor().Jump(1))
	}
}

// firstHit returns the position of the first event at which a breakpoint must stop, or -1.
func firstHit(run *replay.Timeline, from int, list []breaks.Break) int {
	hits := map[int]int{}
	for i := from; i < run.Events(); i++ {
		for _, b := range list {
			isNews := !run.At(i).Holds(b.Cond)
			if cond.AboutEvent(b.Cond) {
				isNews = run.Event(i).Type != sm.Command
			}
			if !b.Disabled && isNews && run.At(i+1).Holds(b.Cond) {
				if hits[b.N]++; hits[b.N] > b.Ignore {
					return i
				}
			}
		}
	}
	return -1
}

func (u *user) note() {
	note, err := u.d.AddNote(grammar.Place{}, fmt.Sprint("note ", u.random.Uint32()), u.d.window.views.At)
	u.must(err)
	u.notes[note] = true
}

func (u *user) goToNote() {
	if len(u.d.current.notes) == 0 {
		return
	}

	note := pickOf(u, u.d.current.notes...)
	u.take(u.d.Cursor().ToNote(note))
	if at := notes.MomentOf(u.d.window.views.At); at != note.Moment {
		u.t.Fatalf("it is at %v, want %v", at, note.Moment)
	}
}

// ownFile is the file that a user opens first, and saves over.
const ownFile = "run.rsc"

func (u *user) saveOver() {
	task, err := u.d.Save(SaveRequest{File: ownFile, Force: true})
	u.must(err)
	u.try(task, nil)
	if !u.mayQuit() {
		u.t.Fatal("quitting still needs a question")
	}
}

func (u *user) saveAndReplay() {
	u.saveOver()
	before := u.investigation()
	u.must(u.replay(ownFile))
	if after := u.investigation(); after != before {
		u.t.Fatalf("it is another investigation:%s", golden.Difference(after, before))
	}
}

func (u *user) renameFile() {
	if exists(ownFile) {
		u.must(os.Rename(ownFile, UnusedName("renamed.rsc", nil)))
	}
}

// replaceFile puts another run in its place, as run --record --force does.
func (u *user) replaceFile() {
	u.renameFile()
	u.must(save.Write(u.t.Context(), ownFile, timelinetest.Large(u.t, 10).View(), save.Options{}))
}

func (u *user) drop() {
	gone, _ := u.d.Drop(pickOf(u, u.d.branches...)) // the only one stays
	for _, note := range gone.Notes {
		delete(u.notes, note)
	}
}

func (u *user) saveAndResume() {
	path := filepath.Join(u.t.TempDir(), "saved.rsc")
	for range 2 { // its own file needs no force
		task, err := u.d.Save(SaveRequest{File: path})
		u.must(err)
		u.try(task, nil)
	}
	if files, _ := os.ReadDir(filepath.Dir(path)); len(files) != 1 || !u.mayQuit() {
		u.t.Fatalf("there are the files %v, and quitting needs a question: %t", files, !u.mayQuit())
	}
	u.resumeSame(path)
}

// killAndResume opens the kept copy as it is on disk. Nothing has closed it.
func (u *user) killAndResume() { u.resumeSame(u.kept.Path) }

func (u *user) resumeSame(path string) {
	before := u.investigation()
	u.must(u.resume(path))
	if started := len(u.d.pool.all); started != 1 {
		u.t.Fatalf("it has started %d clusters, want only that of the recorded branch", started)
	}
	if after := u.investigation(); after != before {
		u.t.Fatalf("it is another investigation:%s", golden.Difference(after, before))
	}
}

// runs describes all events of all branches.
func (u *user) runs() (text string) {
	for _, b := range u.d.branches {
		text += fmt.Sprintf("branch %d: %d events up to %d, digest %s\n", b.number, b.run.Events(), b.End().Now(), u.digest(b.End()))
	}
	return text
}

// whole returns all of a branch in one timeline.
func (u *user) whole(b *Branch) *replay.Timeline {
	run, err := b.Whole().Load(u.t.Context(), 0, b.run.Events())
	u.must(err)
	return run
}

// momentOf is notes.MomentOf for a view whose time may not be loaded.
func (u *user) momentOf(v replay.View) notes.Moment {
	v, err := loadedView(u.t.Context(), v)
	u.must(err)
	return notes.MomentOf(v)
}

func (u *user) digest(v replay.View) sm.Digest {
	digest, err := window.Digest(u.t.Context(), v)
	u.must(err)
	return digest
}

// investigation describes what the user can see of it. It does not use Snapshot, which could forget the same thing twice.
func (u *user) investigation() string {
	text := u.runs() + fmt.Sprintf("on branch %d\n", u.d.current.number)
	for _, b := range u.d.breakpoints.List() {
		text += fmt.Sprintf("%+v\n", b)
	}
	for _, b := range u.d.branches {
		at := notes.MomentOf(b.End())
		if !b.moment.End {
			at = u.momentOf(b.moment.In(b.run))
		}
		text += fmt.Sprintf("branch %d is at %v (end: %t), with the notes %v and the words %v\n", b.number, at, b.moment.End, b.notes, b.typed)
		if b.parent != nil {
			text += fmt.Sprintf("it left %d at %v (undone: %t)\n", b.parent.number, notes.MomentOf(b.ForkPoint()), b.undone)
		}
	}
	return text
}

// checkInvariants checks what the fields of Debugger and Branch promise.
func (u *user) checkInvariants() {
	d := u.d
	if !slices.Contains(d.branches, d.current) {
		u.t.Fatal("the current branch is not listed")
	}
	for i, b := range d.branches {
		switch parent := b.parent; {
		case i > 0 && b.number <= d.branches[i-1].number:
			u.t.Fatalf("branch %d is out of order", b.number)
		case parent == nil:
		case !slices.Contains(d.branches[:i], parent):
			u.t.Fatalf("the parent of branch %d is not listed before it", b.number)
		case b.empty() && b != d.current:
			u.t.Fatalf("branch %d is empty", b.number)
		case u.digest(b.run.At(b.shared)) != u.digest(parent.run.At(b.shared)):
			u.t.Fatalf("branch %d does not share %d events with its parent", b.number, b.shared)
		case b.undone && len(parent.actionsAfter(b.shared, 1)) == 0:
			u.t.Fatalf("branch %d has undone nothing", b.number)
		}
	}
}

// checkKnowledge checks that no note or breakpoint has come or gone unannounced.
func (u *user) checkKnowledge() {
	noted, breakpoints := map[notes.Note]bool{}, map[int]string{}
	for _, note := range u.d.Notes() {
		noted[note] = true
	}
	for _, b := range u.d.breakpoints.List() {
		breakpoints[b.N] = b.Label()
	}
	if !maps.Equal(noted, u.notes) {
		u.t.Fatalf("the notes are %v, want %v", noted, u.notes)
	}
	if !maps.Equal(breakpoints, u.breakpoints) {
		u.t.Fatalf("the breakpoints are %v, want %v", breakpoints, u.breakpoints)
	}
}
