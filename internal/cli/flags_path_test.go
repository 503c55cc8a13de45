package cli

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"raftscope/internal/testing/tier"
)

// otherValues are what the help calls the values that are no paths. A new name must go here, or into pathValues.
var otherValues = []string{
	"", "CONDITIONS", "DURATION", "EVENT|TIME", "FAULTS", "FIRST..LAST", "FORMAT", "I/N", "KEEP", "KINDS", "LEVEL", "N", "NAME", "NODES",
	"OPTIONS", "SERVER...", "TEXT", "THEME", "TIME", "VIEW",
}

func TestNoPathFlagTakesAnotherFlag(t *testing.T) {
	t.Chdir(t.TempDir())
	root := newRoot(streams{})
	checked := 0
	for _, c := range append(root.Commands(), root) {
		c.Flags().VisitAll(func(f *pflag.Flag) {
			value, _ := pflag.UnquoteUsage(f)
			if !slices.Contains(pathValues, value) {
				if _, isOption := f.Value.(*clusterFlag); !isOption && !slices.Contains(otherValues, value) {
					t.Errorf("%s --%s takes %q. Add that to pathValues or otherValues", c.Name(), f.Name, value)
				}
				return
			}

			checked++
			forms := []string{"--" + f.Name + " --force", "--" + f.Name + "=--force", "--" + f.Name + " -h", "--" + f.Name + " --"}
			if f.Shorthand != "" {
				forms = append(forms, "-"+f.Shorthand+" --force")
			}
			if value != pathOrStdout {
				forms = append(forms, "--"+f.Name+" -")
			}
			refusal := regexp.MustCompile(`^raftscope: --` + f.Name + `: got "-.*", expected a \w+\. If that is its name, type \./-.*\n$`)
			for _, form := range forms {
				line := strings.TrimPrefix(c.CommandPath(), root.Name()) + " " + form
				if status, _, errs := call(t.Context(), "", strings.Fields(line)...); status != statusInput || !refusal.MatchString(errs) {
					t.Errorf("%s: got status %d and %q", line, status, errs)
				}
			}
		})
	}

	if files, _ := os.ReadDir("."); checked == 0 || len(files) > 0 {
		t.Errorf("checked %d flags, and got the files %v", checked, files)
	}
}

func TestPathCanBeginWithADashOnPurpose(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	if status, _, errs := call(t.Context(), "run until leader", "run", "--record", "./--force", "-"); status != statusOK {
		t.Fatal(errs)
	}
	if out := succeeds(t, strings.Fields("export ./--force --to ndjson -o - --from -1ms")...); !strings.HasPrefix(out, `{"type":"header"`) {
		t.Errorf("got %.100q", out)
	}
}
