package debugger

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/save/kept"
)

// replayingLong returns a user who has put a note on the long recording long.rsc, which has no private copy.
func replayingLong(t *testing.T) *user {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	windowtest.Tiny(t, 500)
	u := newUser(t, 7)
	u.enter("client rate=20 set=1 ; advance 2s ; crash n3 ; advance 1s")
	u.saveAs("long.rsc")
	u.must(u.replay("long.rsc"))
	u.note()
	u.settle()
	return u
}

func (u *user) mustBeOutline(path string) {
	u.t.Helper()
	text, err := os.ReadFile(path)
	for _, want := range []string{": " + u.d.Notes()[0].Text + "\n", "long.rsc\n", "\ncluster ", "\ncrash n3\nadvance 1s\n"} {
		if !strings.Contains(string(text), want) {
			u.t.Errorf("%s lacks %q: %v\n%s", path, want, err, text)
		}
	}
}

func TestNotesAndCommandsOutlastTheEvents(t *testing.T) {
	u := replayingLong(t)
	u.must(os.Truncate("long.rsc", 0))

	for file, outline := range map[string]string{"a.rsc": "a-notes.txt", "b.txt": "b-notes.txt"} {
		task, err := u.d.Save(SaveRequest{File: file})
		u.must(err)
		if _, err := task(t.Context())(false); err == nil || !strings.HasSuffix(err.Error(), "Only your notes and commands are saved, in "+outline) {
			t.Errorf("saving %s gives %v", file, err)
		}
		u.mustBeOutline(outline)
	}

	runs := kept.Dir(t.TempDir())
	left := u.d.saver.Autosave(runs.NewSlot).Stop(kept.Interrupted)
	if outlines := runs.Outlines(); left.Err == nil || left.Copy != kept.Missing || len(outlines) != 1 || outlines[0] != left.Outline {
		t.Fatalf("got %+v and the outlines %q", left, outlines)
	}
	u.mustBeOutline(left.Outline)
}

func TestFirstCopyOfALongRunHasAnOutlineUntilItIsComplete(t *testing.T) {
	u := replayingLong(t)
	runs := kept.Dir(t.TempDir())
	a := &Autosaver{saver: u.d.saver, reserve: runs.NewSlot, cancel: func() {}, copy: kept.Copy{From: u.d.saver, BytesMax: kept.BytesMax}}
	u.must(a.claimSlot())

	a.outlineMeanwhile()()
	u.mustBeOutline(kept.OutlineOf(a.copy.Path))

	work, _ := a.newest()
	u.must(a.update(t.Context(), work, a.copy.Update))
	if left := a.Stop(kept.Interrupted); left.Copy != kept.Current || left.Outline != "" {
		t.Errorf("got %+v, want a copy and no outline", left)
	}
}
