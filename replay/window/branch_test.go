package window_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"
	"weak"

	"raftscope/internal/explain/health"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// family makes branches with windows of one size.
type family struct {
	*testing.T
	size int
}

func (f family) check(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

// fork returns a branch at a position, and the time of the first events that it had to read.
func (f family) fork(parent *window.Run, position int) (_ *window.Appender, readFrom sm.Time) {
	f.Helper()
	at, err := parent.At(f.Context(), position)
	f.check(err)

	readFrom = at.Now()
	r, err := window.Branch(f.Context(), at, window.BranchOptions{
		Size: f.size, Branches: true,
		Kinds:   save.KindsOf(at.Timeline()),
		Reached: func(at sm.Time) error { readFrom = min(readFrom, at); return nil },
	})
	f.check(err)
	return r, readFrom
}

// finish gives a branch the rest of a run.
func (f family) finish(r *window.Appender, whole *replay.Timeline) *window.Run {
	f.Helper()
	for events := range whole.View().BatchesFrom(r.Timeline().Events()) {
		f.check(r.AppendPart(events))
	}
	r.EndInstant()
	r.Timeline().AdvanceTo(whole.Now())
	r.Timeline().SetEnd(whole.Now())
	return r.Run()
}

func (f family) root(whole *replay.Timeline) *window.Run {
	return windowtest.RollWith(f, whole, window.AppenderOptions{Size: f.size, Branches: true})
}

// hashAll reads every event, unlike window.Digest.
func (f family) hashAll(v replay.View) (d sm.Digest) {
	f.check(window.Events(f.Context(), v, 0, func(events []sm.Event) error {
		for i := range events {
			d.Add(&events[i])
		}
		return nil
	}))
	return d
}

// contents returns what a run says about all of its events.
func (f family) contents(run *window.Run) map[string]any {
	f.Helper()
	end, err := run.End(f.Context())
	f.check(err)
	digest, err := window.Digest(f.Context(), end)
	f.check(err)

	all := ofMoment(end)
	all["events"] = f.hashAll(end)
	all["digest"] = digest
	all["findings"] = asJSON(end.Timeline().Findings())
	all["summaries"] = asJSON(run.Windows())
	return all
}

// saved is contents for a recording of a run, with its outcome.
func (f family) saved(run *window.Run) map[string]any {
	f.Helper()
	r, err := window.Open(windowtest.Save(f, run.Newest()), window.Options{Size: f.size})
	f.check(err)
	defer r.Close()

	var survey health.Survey
	f.check(r.Scan(f.Context(), func(p window.Part) error { return survey.Add(f.Context(), p) }))
	all := f.contents(r.Run())
	all["outcome"] = asJSON(survey.Outcome)
	return all
}

// checkBranches forks a run at some positions, each time from the branch before, and compares them with one from event 0.
func checkBranches(t *testing.T, whole *replay.Timeline, positions []int) {
	f := family{t, max(20, whole.Events()/16)}
	d := differences{t, map[string]int{}}
	plain := windowtest.Roll(t, whole, f.size, nil)
	want := f.contents(plain)

	check := func(what string, parent *window.Run, position int) *window.Run {
		branch, _ := f.fork(parent, whole.EndOfInstant(position))
		run := f.finish(branch, whole)
		d.compare(fmt.Sprint("the end of the ", what, " from ", position), want, f.contents(run))
		if !reflect.DeepEqual(run.Newest().Watcher(), plain.Newest().Watcher()) {
			t.Errorf("the rules of the %s from %d end in another state", what, position)
		}
		return run
	}

	// Like a recording, a plain run has no savepoints. It learns them from its first branch.
	for _, position := range [...]int{slices.Max(positions), positions[0]} {
		check("first branch", windowtest.Roll(t, whole, f.size, nil), position)
	}

	run := f.root(whole)
	for _, position := range positions {
		run = check("branch", run, position)
	}
	d.compare("the end of the saved branch", f.saved(plain), f.saved(run))
}

// forksIn returns some random positions, and those just before and after the first findings.
func forksIn(whole *replay.Timeline, seed uint64) (positions []int) {
	r := rand.New(rand.NewPCG(seed, 0))
	for range 1 + tier.Size(6) {
		positions = append(positions, r.IntN(whole.Events()))
	}

	found := whole.Findings()
	for _, f := range found[:min(len(found), 3)] {
		at := min(f.Event, whole.Events()-1)
		before := whole.AtTime(whole.Event(at).At - 1).Events()
		positions = append(positions, max(0, before-1), at)
	}
	return positions
}

func TestBranchFindsAViolationThatBeganInItsParent(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const loaded = "cluster leader=n1\nrun until leader\nclient rate=5 set=1\nadvance 1s\n"
	for name, whole := range map[string]*replay.Timeline{
		"safety":     scenariotest.Run(t, "findings/torn-vote"),
		"liveness":   scenariotest.Run(t, "findings/stuck-follower"),
		"divergence": scenariotest.Lines(t, loaded+"corrupt fsm n2 count=1\nadvance 4s\nrestart n2\nadvance 4s"),
	} {
		t.Run(name, func(t *testing.T) {
			if len(whole.Findings()) < 2 {
				t.Fatal("the rules find too little")
			}
			checkBranches(t, whole, forksIn(whole, 1))
		})
	}
}

func TestBranchesAreAsFromTheStartUnderRandomFaults(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}

	length := 20 * time.Second
	if tier.Full() {
		length = 8 * time.Minute
	}
	err := random.Run(t.Context(), 2, length, random.Options{Runs: true}, func(trial random.Trial) {
		t.Run(fmt.Sprint(trial.Number), func(t *testing.T) { checkBranches(t, trial.Run, forksIn(trial.Run, uint64(trial.Number))) })
	})
	if err != nil {
		t.Fatal(err)
	}
}

// twoFutures returns runs that are equal for 10 s, and how many events that is.
func twoFutures(t *testing.T) (a, b *replay.Timeline, common int) {
	const past = "cluster leader=n1\nrun until leader\nclient rate=10 set=1\nadvance 10s\n"
	a = scenariotest.Lines(t, past+"crash n1\nadvance 8s")
	b = scenariotest.Lines(t, past+"crash n2\nadvance 8s")
	return a, b, int(a.View().Faults()[0])
}

const recently = sm.Time(5 * time.Second)

func TestParentAndBranchLeaveEachOtherAlone(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	a, b, common := twoFutures(t)
	f := family{t, 1000}
	parent := f.root(a)
	r, readFrom := f.fork(parent, common)
	if a.At(common).Now()-readFrom > recently {
		t.Errorf("the branch has read its past from %s on", time.Duration(readFrom))
	}

	branch := f.finish(r, b)
	if n := window.CommonEvents(parent, branch); n > common || n < common/2 {
		t.Errorf("they have %d events in common, want nearly %d", n, common)
	}
	if f.saved(parent)["events"] != f.hashAll(a.View()) {
		t.Error("the branch has changed its parent")
	}

	dropped := weak.Make(parent)
	runtime.GC()
	runtime.GC()
	if dropped.Value() != nil {
		t.Error("the branch keeps its parent in memory")
	}
	want := windowtest.Roll(t, b, f.size, nil)
	differences{t, map[string]int{}}.compare("the end", f.saved(want), f.saved(branch))
}

func TestBranchesOutliveTheirRecording(t *testing.T) {
	tier.Slow(t)
	f := family{t, 1000}
	windowtest.Tiny(t, f.size)
	a, b, common := twoFutures(t)
	want := f.contents(windowtest.Roll(t, b, f.size, nil))

	for hasIndex, run := range map[bool]*replay.Timeline{false: a, true: f.root(a).Newest()} {
		path := windowtest.Save(t, run)
		file, indexed := open(t, path)
		first, _ := f.fork(file.Run(), common)
		second, readFrom := f.fork(file.Run(), common)
		if indexed != hasIndex || a.At(common).Now()-readFrom > recently {
			t.Errorf("index %v, want %v: the second branch has read from %s on", indexed, hasIndex, time.Duration(readFrom))
		}

		f.check(file.Close())
		f.check(os.Truncate(path, 0))
		for _, r := range []*window.Appender{first, second} {
			differences{t, map[string]int{}}.compare("the end", want, f.contents(f.finish(r, b)))
		}
	}
}

func TestFirstBranchTakesTheWindowsOfItsRecording(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 1000)
	a, b, common := twoFutures(t)
	path := windowtest.Save(t, family{t, 1000}.root(a).Newest())

	for size, fits := range map[int]bool{1000: true, 700: false, 1500: false} {
		f := family{t, size}
		file, _ := open(t, path)
		branch, _ := f.fork(file.Run(), common)
		if isTaken := &branch.Run().Windows()[0].Commands[0] == &file.Run().Windows()[0].Commands[0]; isTaken != fits {
			t.Errorf("windows of %d events: the branch has taken the first one: %v, want %v", size, isTaken, fits)
		}

		want := f.contents(windowtest.Roll(t, b, f.size, nil))
		differences{t, map[string]int{}}.compare(fmt.Sprint("windows of ", size), want, f.contents(f.finish(branch, b)))
	}
}

// This is for the race detector, so it runs no cluster.
func TestBranchesWhileTheParentGrows(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	whole := timelinetest.Recorded(t, filepath.Join(repo.Root, "testdata/released/b9ca0549/recordings/truncation.rsc"))
	f := family{t, 20}
	opt := window.BranchOptions{Size: f.size, Branches: true, Kinds: save.KindsOf(whole)}
	var events []sm.Event
	for i := range whole.Events() {
		e := whole.Event(i)
		e.At *= 1000 // so that timelines get their run-ups
		events = append(events, e)
	}

	parent := window.NewAppender(opt.AppenderOptions)
	f.check(parent.AddKinds(opt.Kinds))
	parts := slices.Collect(slices.Chunk(events, len(events)/8))
	branches := make([]*window.Appender, len(parts))
	errs := make([]error, len(parts))
	var growing sync.WaitGroup
	for i, part := range parts {
		f.check(parent.AppendPart(part))
		growing.Go(func() {
			at := parent.Timeline().View()
			branches[i], errs[i] = window.Branch(t.Context(), at, opt)
			if errs[i] == nil {
				_, err := window.Digest(t.Context(), at)
				errs[i] = errors.Join(err, branches[i].AppendPart(events[at.Events():]))
			}
		})
	}
	growing.Wait()
	f.check(errors.Join(errs...))

	parent.EndInstant()
	for i, r := range branches {
		r.EndInstant()
		if !r.Run().Long() || f.hashAll(r.Timeline().View()) != f.hashAll(parent.Timeline().View()) {
			t.Errorf("branch %d is short, or has other events", i)
		}
	}
}
