package knownbugs_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
)

// Every link to raft's source leads to the line that it means. Package tui tests the rest of an exhibit.
func TestSourceLines(t *testing.T) {
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Version}} {{.Dir}}", "github.com/hashicorp/raft").Output()
	if err != nil {
		t.Fatal(err)
	}
	version, dir, _ := strings.Cut(strings.TrimSpace(string(out)), " ")
	for _, f := range knownbugs.All() {
		e, ok := f.Exhibit()
		if !ok {
			t.Errorf("gallery.go lacks %s", f.Name)
			continue
		}
		if !strings.Contains(e.Source.URL(), "/"+version+"/") {
			t.Fatalf("%s: the link %s is not about raft %s", f.Name, e.Source.URL(), version)
		}
		text, err := os.ReadFile(filepath.Join(dir, e.Source.File))
		if err != nil {
			t.Fatal(err)
		}
		if line := strings.Split(string(text), "\n")[e.Source.Line-1]; !strings.Contains(line, e.Source.Code) {
			t.Errorf("%s: %s is %q, expected %q", f.Name, e.Source.URL(), line, e.Source.Code)
		}
	}
}
