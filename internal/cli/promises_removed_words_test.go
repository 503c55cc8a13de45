package cli

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/debugger"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
	"raftscope/replay/save"
)

const removedWords = "testdata/removed-words/"

func TestRemovedWordsAreRefused(t *testing.T) {
	for _, c := range []struct{ args, scenario, want string }{
		{"run -", "cluster compat=on", `got "compat=on"`},
		{"run -", "cluster snapshot-read=off", `got "snapshot-read=off"`},
		{"run -", "run until entry@n2 durable", `got "durable"`},
		{"run -", "break state:durable", `got "durable"`},
		{"run - --with compat=on", "step", `got "compat=on"`},
		{"run - --snapshot-read=off", "step", "unknown flag --snapshot-read"},
		{"explore --compat=on", "", "unknown flag --compat"},
		{"run --random 5", "", "unknown flag --random"},
		{"events " + removedWords + "switches.rsc --filter move:durable>", "", `got "durable"`},
	} {
		status, out, errs := call(t.Context(), c.scenario, strings.Fields(c.args)...)
		first, _, _ := strings.Cut(errs, "\n")
		if status != statusInput || out != "" || !strings.Contains(first, c.want) {
			t.Errorf("%s, %s: status %d, %q, want %q", c.args, c.scenario, status, out+errs, c.want)
		}
	}
}

func TestFileWithRemovedWordsOpensWhole(t *testing.T) {
	tier.Slow(t)
	file, err := save.Open(removedWords + "switches.rsc")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := file.ReadBranches(); err != nil || file.Unreadable != nil {
		t.Fatalf("%v, %v", err, file.Unreadable)
	}

	var notes, breakpoints []string
	journals := 0
	for _, b := range file.Investigation.Branches {
		for _, note := range b.Notes {
			notes = append(notes, note.Text)
		}
		for _, s := range b.Breaks {
			breakpoints = append(breakpoints, s.Cond)
		}
		if b.Journal != nil {
			journals++
			if _, err := debugger.ParseJournal(b.Journal); err != nil || !strings.Contains(string(b.Journal), "compat=on snapshot-read=off") {
				t.Errorf("branch %d: %v in\n%s", b.Number, err, b.Journal)
			}
		}
	}
	if !slices.Contains(notes, "the entry is on disk") || !slices.Contains(notes, "a slower network") {
		t.Errorf("got the notes %q", notes)
	}
	if n := len(file.Investigation.Branches); n != 2 || journals != 1 || !slices.Contains(breakpoints, "state:stored node:n3") {
		t.Errorf("got %d branches, %d journals and the breakpoints %q", n, journals, breakpoints)
	}

	path, _ := filepath.Abs(removedWords + "switches.rsc")
	t.Chdir(t.TempDir()) // for the report's picture
	if _, out, errs := command(t, "report", path); !strings.Contains(out, "2 writes: 1 ok, 1 failed") {
		t.Errorf("the report has no summary:\n%s%s", out, errs)
	}
}

// sharedWith returns the story of a token that needs a switch.
func sharedWith(t *testing.T, option string) *scenario.SharedRun {
	t.Helper()
	text, err := os.ReadFile(removedWords + option + "-line.txt")
	if err != nil {
		t.Fatal(err)
	}
	story, err := scenario.ParseShareLine(strings.Fields(string(text))[2])
	if err != nil {
		t.Fatal(err)
	}
	return story
}

func TestTokensWithSwitchesGiveTheirRuns(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	for _, option := range []string{"compat", "snapshot-read"} {
		story := sharedWith(t, option)
		s, err := story.Play(t.Context(), engine.SessionOptions{})
		if err != nil {
			t.Fatalf("%s: %v", option, err)
		}
		defer s.Close()
		checkRunWithSwitch(t, s, option)

		story.Cluster = story.Cluster.WithoutSwitches()
		other, err := story.Play(t.Context(), engine.SessionOptions{})
		if other != nil {
			other.Close()
		}
		if err == nil {
			t.Errorf("%s: the token gives its run without the switch", option)
		}
	}
}

// checkRunWithSwitch checks that the run of a token can be shared again. A scenario cannot have the switch, so it can only be
// saved up to the fault that needs it.
func checkRunWithSwitch(t *testing.T, s *engine.Session, option string) {
	t.Helper()
	run := s.Timeline()
	whole, err := engine.JournalOf(run.View())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := scenario.ShareLine(t.Context(), whole, engine.SessionOptions{}); err != nil {
		t.Errorf("%s: it cannot be shared again: %v", option, err)
	}
	if _, _, err := scenario.Story(t.Context(), whole, nil, engine.SessionOptions{}); !errors.Is(err, engine.ErrDiverged) {
		t.Errorf("%s: saving the whole run as a scenario gives %v", option, err)
	}

	early, err := engine.JournalOf(run.At(int(run.View().Faults()[0])))
	if err != nil {
		t.Fatal(err)
	}
	if text, _, err := scenario.Story(t.Context(), early, nil, engine.SessionOptions{}); err != nil || strings.Contains(text, option) {
		t.Errorf("%s: %v in the scenario\n%s", option, err, text)
	}
}

func TestSearchWithSwitchesMerges(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "search")
	if err := os.CopyFS(folder, os.DirFS("../../testdata/released/b6274385/explore")); err != nil {
		t.Fatal(err)
	}
	specimens, _ := filepath.Glob(filepath.Join(folder, "work", "*.txt"))
	if len(specimens) == 0 {
		t.Fatal("the search has no scenarios")
	}
	if err := os.WriteFile(specimens[0], []byte("cluster compat=on snapshot-read=off\nstep\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, out, errs := command(t, "explore", "--merge", folder, "--out", filepath.Join(t.TempDir(), "all")); !strings.Contains(out, "3 known bugs") {
		t.Errorf("got\n%s%s", out, errs)
	}
}
