package paper

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftscope"
)

// Package scenario runs the scenarios, and checks their expectations.
func TestEachDifferenceHasItsLineAndScenario(t *testing.T) {
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/hashicorp/raft").Output()
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range Differences {
		text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), d.Source.File))
		if err != nil {
			t.Fatal(err)
		}
		if line := strings.Split(string(text), "\n")[d.Source.Line-1]; !strings.Contains(line, d.Source.Code) {
			t.Errorf("%s: %s is %q, expected %q", d.Subject, d.Source.URL(), line, d.Source.Code)
		}
		if d.Commands == "" && !isShipped(d.Scenario) {
			t.Errorf("%s: there is no scenario %s", d.Subject, d.Scenario)
		}
	}
}

func isShipped(scenario string) bool {
	_, err := fs.Stat(raftscope.Testdata, "testdata/scenarios/"+scenario+".txt")
	_, asFinding := fs.Stat(raftscope.Testdata, "testdata/scenarios/findings/"+scenario+".txt")
	return err == nil || asFinding == nil
}
