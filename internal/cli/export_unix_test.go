//go:build unix

package cli

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// A limit on the size of files makes writes fail, as a full disk does.
func TestExportToAFullDisk(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // it mostly waits for the disk
	in := newExportInputs(t)
	for _, f := range exportFormats() {
		dir := t.TempDir()
		out := filepath.Join(dir, f.example)
		cmd := exec.Command("sh", "-c", `ulimit -f 0 && exec "$@"`, "sh", os.Args[0], "export", in.path("trace"), "--to", f.name, "-o", out)
		cmd.Env = append(os.Environ(), cockpitEnv+"="+scriptedCockpit)
		says, _ := cmd.CombinedOutput()
		if want := "raftscope: write " + out + ": file too large\n"; cmd.ProcessState.ExitCode() != statusInput || !strings.HasPrefix(string(says), want) || len(filesIn(dir)) > 0 {
			t.Errorf("%s: %v, output %q, files %v", f.name, cmd.ProcessState, says, filesIn(dir))
		}
	}
}

// If standard output goes to a file, /dev/stdout is a link to a regular file. In a container, you may even replace it.
func TestExportKeepsALink(t *testing.T) {
	dir := t.TempDir()
	file, link := filepath.Join(dir, "file"), filepath.Join(dir, "stdout")
	if err := errors.Join(os.WriteFile(file, nil, 0o600), os.Symlink(file, link)); err != nil {
		t.Fatal(err)
	}
	status, _, errs := command(t, "export", keptRecording, "--to", "ndjson", "-o", link, "--force")
	if _, err := os.Readlink(link); err != nil || status != statusInput || !strings.Contains(errs, "use -o -") {
		t.Errorf("status %d, errors %q, link: %v", status, errs, err)
	}
}
