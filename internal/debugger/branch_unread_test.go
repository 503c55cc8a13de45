package debugger

import (
	"os"
	"slices"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/grammar"
)

// savedTree returns a lazy user who has saved a long run as ownFile. Branch 2 forks late from branch 1, and branch 3 early.
func savedTree(t *testing.T) *user {
	if race.Enabled {
		t.Skip("going back needs equal runs")
	}
	t.Chdir(t.TempDir())
	windowtest.Tiny(t, 1000)

	u := newUser(t, 7)
	u.enter("client rate=20 set=1 ; advance 5s")
	early := u.d.current.End()
	u.enter("set a 1 ; advance 1s ; set b 1 ; advance 200ms")
	u.note()
	u.try(u.d.Undo(1))
	u.enter("set b 2 ; advance 200ms")
	u.d.Switch(u.d.branches[0])
	u.try(u.d.Fork(early))
	u.enter("break kind:truncate ; hold append n3 ; set a 3 ; advance 200ms")

	u.saveOver()
	u.lazy = true
	return u
}

func (u *user) mustHaveUnread(want ...int) {
	u.t.Helper()
	var got []int
	for _, b := range u.d.BranchesWhere((*Branch).Unread) {
		got = append(got, b.number)
	}
	if !slices.Equal(got, want) {
		u.t.Fatalf("the branches %v are unread, want %v", got, want)
	}
}

func (u *user) mustHave(want string) {
	u.t.Helper()
	u.readAll()
	u.checkInvariants()
	if got := u.investigation(); got != want {
		u.t.Fatalf("it is another investigation:%s", golden.Difference(got, want))
	}
}

func (u *user) goTo(b *Branch) {
	if b.Unread() {
		u.try(u.d.Read(b), nil)
	}
	u.d.Switch(b)
}

// Each change gives the same investigation as in the cockpit that has made the branches.
func TestUnreadBranchIsSavedWhole(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*user)
		unread []int
	}{
		"its base is dropped": {func(u *user) { u.d.Drop(u.d.branches[0]) }, []int{2}},
		"the recorded one is dropped": {func(u *user) {
			u.goTo(u.d.branches[1])
			u.d.Drop(u.d.branches[2])
		}, []int{1}},
		"the file is overwritten": {func(u *user) { u.must(os.WriteFile(ownFile, []byte("gone"), 0o600)) }, []int{1, 2}},
		"notes": {func(u *user) {
			u.d.AddNote(grammar.Place{}, "only here", u.d.current.End())
			u.take(u.d.Cursor().Jump(500))
			u.d.AddNote(grammar.Place{}, "everywhere", u.d.window.views.At)
		}, []int{1, 2}},
		"undo": {func(u *user) { u.try(u.d.Undo(1)) }, []int{1, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if name != "its base is dropped" {
				tier.Slow(t)
			}
			maker := savedTree(t)
			u := idleUser(t, 1)
			u.lazy = true
			u.must(u.resume(ownFile))
			u.d.ResumeCluster()

			c.change(u)
			u.settle()
			killed, err := os.ReadFile(u.kept.Path)
			u.must(err)
			u.must(os.WriteFile("killed.rsc", killed, 0o600))
			u.saveAs("saved.rsc")
			u.mustHaveUnread(c.unread...)

			c.change(maker)
			for _, path := range []string{"killed.rsc", "saved.rsc"} {
				u.must(u.resume(path))
				if read := len(u.d.branches) - len(u.d.BranchesWhere((*Branch).Unread)); read != 1 {
					t.Errorf("%s lacks events, so %d branches are read or repeated", path, read)
				}
				u.mustHave(maker.investigation())
			}
		})
	}
}

func TestUnreadBranchSharesTheLongestPast(t *testing.T) {
	tier.Slow(t)
	u := savedTree(t)
	u.must(u.replay(ownFile))
	u.mustHaveUnread(1, 2)
	all := u.d.branches

	if got := u.d.longestPast(all[1]).Events(); got != all[2].shared {
		t.Errorf("it shares %d events with branch 3, want %d", got, all[2].shared)
	}
	u.goTo(all[0])
	if got := u.d.longestPast(all[1]).Events(); got != all[1].shared {
		t.Errorf("it shares %d events with branch 1, want %d", got, all[1].shared)
	}

	u.d.Keep()
	if removed := u.d.saver.work.removals(); !removed.Empty() || !u.d.SavesInPlace() {
		t.Errorf("reading a branch counts as a change, and has removed %v", removed)
	}
}

func TestForkSurvivesAnOverwrittenRecording(t *testing.T) {
	tier.Slow(t)
	u := savedTree(t)
	u.try(u.d.Save(SaveRequest{File: "one.rsc", All: true}))
	u.must(u.replay("one.rsc"))
	u.take(u.d.Cursor().Jump(2000))
	u.enter("set c 1")
	want := u.investigation()

	u.must(os.WriteFile("one.rsc", []byte("gone"), 0o600))
	u.saveAs("both.rsc")
	u.must(u.resume("both.rsc"))
	u.mustHave(want)
}
