package debugger

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"weak"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// unloadSpare does what the cockpit does in the background.
func (u *user) unloadSpare() {
	for _, b := range u.d.Unloadable() {
		u.try(u.d.Unload(b), nil)
	}
}

// leave starts so many branches that the current one becomes spare.
func (u *user) leave() {
	for range RecentMax {
		u.enter("set left 1 ; advance 20ms")
		u.try(u.d.Undo(1))
		u.enter("advance 1ms")
	}
}

// reload unloads the current branch although it is not spare, and reads it again.
func (u *user) reload() {
	b := u.d.current
	_, err := u.d.Unload(b)(u.t.Context())(true)
	u.must(err)

	u.d.takeRun(b, journalText(b.End()))
	_, err = u.d.Read(b)(u.t.Context())(false)
	u.must(err)
	u.d.window = newWindow(b)
}

// inBothSizes runs a test with a run that stays whole, and with one that has many windows.
func inBothSizes(t *testing.T, test func(*testing.T)) {
	if race.Enabled {
		t.Skip("going back needs equal runs")
	}

	for _, isLong := range []bool{false, true} {
		t.Run(fmt.Sprint("long=", isLong), func(t *testing.T) {
			tier.SlowIf(t, isLong)
			t.Chdir(t.TempDir())
			if isLong {
				windowtest.Tiny(t, 1000)
			}
			test(t)
		})
	}
}

const pastOfBranches = "client rate=20 set=1 ; advance 3s ; hold append n3 ; advance 100ms"

func TestUnloadedBranchContinuesAsIfItHadStayed(t *testing.T) {
	tier.Slow(t)
	inBothSizes(t, func(t *testing.T) {
		var results []string
		for _, unloads := range []bool{false, true} {
			u := newUser(t, 7)
			u.enter(pastOfBranches)
			u.note()
			first := u.d.current
			u.leave()
			if unloads {
				u.unloadSpare()
				u.mustHaveUnread(1)
			}

			u.goTo(first)
			if first.OnlyRead() || len(first.report.Rules) != 1 {
				t.Errorf("it counts as a recording, or has the rules %v", first.report.Rules)
			}
			u.enter("crash n2 ; advance 300ms")
			u.checkInvariants()
			results = append(results, u.investigation())
		}

		if results[0] != results[1] {
			t.Errorf("got\n%s\nwant\n%s", results[1], results[0])
		}
	})
}

func TestUnloadedBranchKeepsNoRunAndNoProcess(t *testing.T) {
	tier.Slow(t)
	inBothSizes(t, func(t *testing.T) {
		u := newUser(t, 7)
		u.enter(pastOfBranches)
		run := weak.Make(u.d.current.Whole().Newest())
		u.leave()
		u.unloadSpare()

		u.d.pool.stopping.Wait()
		runtime.GC()
		isKept := run.Value() != nil && !u.d.pool.standby.Needed() // a standby keeps the one run that it has followed last
		if isKept || len(u.d.pool.all) != RecentMax {
			t.Errorf("the timeline is kept: %t, and there are %d clusters", isKept, len(u.d.pool.all))
		}
	})
}

// A task takes a while, and the user can return meanwhile.
func TestBranchThatIsShownAgainStaysRead(t *testing.T) {
	tier.Slow(t)
	inBothSizes(t, func(t *testing.T) {
		u := newUser(t, 7)
		first := u.d.current
		u.leave()

		commit := u.d.Unload(first)(t.Context())
		u.d.Switch(first)
		commit(false)
		u.mustHaveUnread()
	})
}

func TestEachUnreadBranchGetsItsOwnFile(t *testing.T) {
	tier.Slow(t)
	inBothSizes(t, func(t *testing.T) {
		u := newUser(t, 7)
		u.enter(pastOfBranches)
		u.leave()
		want := u.digest(u.d.branches[0].End())
		u.unloadSpare()

		u.try(u.d.Save(SaveRequest{File: "each.rsc", All: true}))
		u.mustHaveUnread(1)
		u.must(u.replay("each.rsc"))
		if got := u.digest(u.d.current.End()); got != want {
			t.Errorf("its file has the digest %s, want %s", got, want)
		}
	})
}

var branchSeeds = flag.Int("branch-seeds", 4, "how many investigations TestManyBranches tries")

// collector makes branches, and remembers what each one had when it was last shown.
type collector struct {
	*user
	records bool
	digests map[int]sm.Digest
}

func TestManyBranches(t *testing.T) {
	if race.Enabled {
		t.Skip("going back needs equal runs")
	}
	tier.SlowSweep(t)

	for seed := range *branchSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Sample(t, seed/2) // with and without a recording
			t.Chdir(t.TempDir())
			if seed%4 >= 2 {
				windowtest.Tiny(t, 500)
			}

			u := &collector{user: idleUser(t, uint64(seed)), records: seed%2 == 0, digests: map[int]sm.Digest{}}
			u.lazy = true
			var record RecordTarget
			if u.records {
				record.Path = "recorded.rsc"
			}
			u.must(u.start(uint64(seed), record))
			u.enter("client rate=20 set=1 ; advance 1s")
			u.remember()

			moves := []func(){u.tryFault, u.tryFault, u.tryFault, u.tryFault, u.tryFault, u.tryFault, u.revisit, u.revisit, u.note, u.dropOne, u.fillDisk}
			for i := 1; len(u.d.branches) < 50; i++ {
				pickOf(u.user, moves...)()
				u.remember()
				u.unloadSpare()
				if i%30 == 0 {
					u.kill()
				}
			}
			u.finish()
		})
	}
}

// tryFault tries a fault, and takes it back.
func (u *collector) tryFault() {
	u.enter(pickOf(u.user, "set x 1", "crash n3", "isolate n2", "delay append n1 5ms") + " ; advance 30ms")
	u.remember()
	u.try(u.d.Undo(1))
	u.enter("advance 1ms")
}

func (u *collector) revisit() {
	b := pickOf(u.user, u.d.branches...)
	u.goTo(b)
	u.mustBeAsLeft(u.user, b)
	u.take(Seek{Moves: true, To: Moment{End: true}})
	u.enter("advance 10ms")
}

func (u *collector) dropOne() {
	b := pickOf(u.user, u.d.branches...)
	if b == u.d.current || b.number == 1 { // the recording of the first one brings back the others
		return
	}

	gone, err := u.d.Drop(b)
	u.must(err)
	delete(u.digests, b.number)
	for _, note := range gone.Notes {
		delete(u.notes, note)
	}
}

// fillDisk leaves the current branch, and lets no temporary file be made when it is due to be unloaded.
func (u *collector) fillDisk() {
	u.enter("advance 5ms")
	left := u.d.current
	for range RecentMax {
		u.tryFault()
	}

	for _, name := range []string{"XDG_CACHE_HOME", "TMPDIR", "TMP", "HOME", "LocalAppData"} {
		was := os.Getenv(name)
		u.t.Setenv(name, filepath.Join(os.DevNull, "full"))
		defer os.Setenv(name, was)
	}
	_, err := u.d.Unload(left)(u.t.Context())(false)
	if !errors.Is(err, window.ErrDisk) || left.Unread() || len(u.d.Unloadable()) > 0 {
		u.t.Fatalf("got %v. It is unread: %t, and %d branches are spare", err, left.Unread(), len(u.d.Unloadable()))
	}
}

func (u *collector) remember() { u.digests[u.d.current.number] = u.digest(u.d.current.End()) }

func (u *collector) mustBeAsLeft(in *user, b *Branch) {
	u.t.Helper()
	if got := in.digest(b.End()); got != u.digests[b.number] {
		u.t.Fatalf("branch %d has the digest %s, want %s", b.number, got, u.digests[b.number])
	}
}

// kill opens the kept copy, which nothing has closed. Without a recording, the work continues in that.
func (u *collector) kill() {
	u.settle()
	killed, err := os.ReadFile(u.kept.Path)
	u.must(err)
	path := UnusedName("killed.rsc", nil)
	u.must(os.WriteFile(path, killed, 0o600))

	u.mustBeIn(path)
	if !u.records {
		u.must(u.resume(path))
		u.resumeCluster()
	}
}

// mustBeIn checks that a file has every note and every branch, and that each one can continue.
func (u *collector) mustBeIn(path string) {
	other := idleUser(u.t, 0)
	other.lazy = true
	u.must(other.resume(path))
	defer other.close()

	noted := map[notes.Note]bool{}
	for _, note := range other.d.Notes() {
		noted[note] = true
	}
	if !maps.Equal(noted, u.notes) || len(other.d.branches) != len(u.digests) {
		u.t.Fatalf("%s has %d of %d branches, and the notes %v, want %v", path, len(other.d.branches), len(u.digests), noted, u.notes)
	}

	for _, b := range other.d.branches {
		if b.Unread() {
			_, err := other.d.Read(b)(u.t.Context())(false)
			u.must(err)
		}
		u.mustBeAsLeft(other, b)
		if !b.Live() {
			u.t.Fatalf("branch %d of %s cannot continue", b.number, path)
		}
	}
}

// finish quits, and checks the files.
func (u *collector) finish() {
	u.enter("advance 1ms")
	u.remember()
	u.unloadSpare()
	if read := len(u.d.branches) - len(u.d.BranchesWhere((*Branch).Unread)); read > RecentMax+3 {
		u.t.Errorf("%d branches are read", read)
	}
	if !u.records {
		u.saveAs("saved.rsc")
		u.mustBeIn("saved.rsc")
		return
	}

	files := map[int]string{}
	for _, b := range u.d.branches {
		files[b.number] = b.report.Recording
	}
	if !u.mayQuit() {
		u.t.Error("quitting needs a question")
	}
	u.close()

	u.mustBeIn("recorded.rsc")
	for number, path := range files {
		r, err := read(u.t.Context(), path)
		u.must(err)
		if got := u.digest(r.run.View()); got != u.digests[number] || !r.file.Complete() {
			u.t.Errorf("%s is incomplete, or has the digest %s, want %s", path, got, u.digests[number])
		}
	}
}

func TestFileHasAnUnloadedBranchOnlyIfItsEventsAreEqual(t *testing.T) {
	tier.Slow(t)
	inBothSizes(t, func(t *testing.T) {
		u := newUser(t, 7)
		u.enter(pastOfBranches)
		first := u.d.current
		u.leave()
		u.must(save.Write(t.Context(), "same.rsc", first.End(), save.Options{}))

		other := newUser(t, 8)
		other.enter(pastOfBranches + " ; advance 1s")
		u.must(save.Write(t.Context(), "other.rsc", other.d.current.End(), save.Options{}))

		u.unloadSpare()
		u.mustHaveUnread(1)
		for path, want := range map[string]uint64{"same.rsc": uint64(first.Events()), "other.rsc": 0} {
			file, err := save.Open(path)
			u.must(err)
			defer file.Close()

			got, err := file.Has(t.Context(), []save.Branch{first.snapshot()}, "")
			if err != nil || got[0] != want {
				t.Errorf("%s has %v of the events, want %d: %v", path, got, want, err)
			}
		}
	})
}
