package cli

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
)

// checkCommandLine checks the command, the flags and the number of arguments.
func checkCommandLine(words []string) error {
	root := newRoot(streams{})
	root.InitDefaultHelpCmd()
	c, args, err := root.Find(words)
	if err != nil {
		return err
	}
	if err := c.ParseFlags(args); err != nil {
		return err
	}
	return c.ValidateArgs(c.Flags().Args())
}

// Each line that the cockpit names for a shell is valid. Those that need no terminal run.
func TestCockpitsHintsForAShell(t *testing.T) {
	tier.Slow(t)
	texts := repo.Strings(t, "tui", "engine", "internal/debugger", "replay")
	t.Chdir(t.TempDir())
	succeeds(t, "run", "--record", "run.rsc", "truncation")
	for text, path := range texts {
		_, line, found := strings.Cut(text, "ype: raftscope ")
		if isOfGoTest := strings.Contains(filepath.ToSlash(path), "engine/record/hook/"); !found || isOfGoTest {
			continue
		}
		if strings.HasSuffix(line, " ") { // the code appends a file
			line += "%s"
		}
		line = strings.NewReplacer("run %s", "run truncation", "FILE SCENARIO", "new.rsc truncation", "FILE", "run.rsc", "%s", "run.rsc").Replace(line)
		words := strings.Fields(line)
		opensCockpit := strings.HasPrefix(line, "--") || slices.Contains([]string{"learn", "open", "replay", "resume"}, words[0])
		if err := checkCommandLine(words); err != nil {
			t.Errorf("%s: raftscope %s: %v", path, line, err)
		} else if !opensCockpit {
			succeeds(t, words...)
		}
	}
}
