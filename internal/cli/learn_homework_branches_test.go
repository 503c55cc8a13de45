//go:build slow

package cli

import (
	"io"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

func TestUnsolvedHomeworkNamesItsOtherBranches(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	solved, err := readRecording(t.Context(), []string{released(secondRelease, "homework/two-facts.rsc")}, readFlags{}, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	commands := solved.view.Commands()
	early := solved.timeline.At(int(commands[len(commands)-2]))
	work := save.InvestigationOf(early)
	work.Branches = append(work.Branches, save.Branch{Number: 2, End: notes.MomentOf(solved.view), Run: solved.view})
	path := filepath.Join(t.TempDir(), "ada.rsc")
	if err := save.Write(t.Context(), path, early, save.Options{Header: solved.header, Investigation: work}); err != nil {
		t.Fatal(err)
	}

	status, out, errs := command(t, "learn", "--check", "two-facts", path)
	if status != statusFailed || !strings.Contains(out, "covers branch 1, and leaves out branch 2") {
		t.Errorf("got status %d, the output %q and the errors %q", status, out, errs)
	}
}
