package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

func TestNotesBelongToTheBranchesThatHaveTheirMoment(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := threeBranches(t, 120, 36)
	c.command("note late")
	c.command("goto 1s ; note early")
	c.command("branch 1")
	c.keys(")").shows("no later note on this branch")
	c.keys("(").shows("¶ early", "1.000000 s", "branch 1 of 3")
	c.command("notes 1 edit very early ; notes 2")
	c.shows("branch 3 of 3")
	c.keys("(").shows("¶ very early")
	c.command("branch 3 drop ; notes")
	c.shows("very early")
	c.hides("  late")
}

func TestNoteWithoutCluster(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := derivedCockpit(t, splitLogs(t))
	c.keys("M", "here", "enter", "home", ")").shows("¶ here")
	c.keys("q").shows("Your notes are not saved", "notes.rsc")
}

func TestTooManyNotes(t *testing.T) {
	t.Parallel()
	c := seven(t, 80, 24)
	for _, letter := range "abcde" {
		c.command("note " + strings.Repeat(string(letter), 60_000))
	}
	if c.shows("at most 1000 notes"); len(c.scene().Notes) != 4 {
		t.Errorf("got %d notes, want the 4 that fit", len(c.scene().Notes))
	}
}

func TestSavedPositionsOutsideTheRun(t *testing.T) {
	t.Parallel()
	src, far := liveSource(t, "cluster seed=7", "run until leader", "break kind:truncate"), notes.Moment{Seq: 1 << 60, At: 1 << 60}
	saved := save.Investigation{Recorded: 2, Current: 9, View: 99, Branches: []save.Branch{
		{Number: 1, Run: src.Timeline.View()},
		{Number: 2, Parent: 1, Undone: true, Fork: far, Cursor: &far, Subject: 1 << 30, Selected: 1 << 30, Node: "nobody", Notes: notes.List{{Moment: far, Text: "far"}}},
	}}
	saved.Branches[1].Breaks = src.Process.State().Breaks
	c := newCockpit(t, returningTo(saved, src), 120, 36)
	c.keys(")", "U", "|", "esc", "B").shows("branch 2 of 2", "stops  condition")
}

func TestDeletingANoteAsksFirst(t *testing.T) {
	t.Parallel()
	c := seven(t, 80, 24)
	c.keys("M", "first", "enter", "M", "second", "enter").command("notes")
	c.keys("d").shows("press d again to delete: second")
	c.keys("up", "d").shows("press d again to delete: first")
	if c.keys("d"); len(c.scene().Notes) != 1 || c.scene().Notes[0].Text != "second" {
		t.Errorf("got %v, want the second note", c.scene().Notes)
	}
}
