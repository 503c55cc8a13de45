//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// A limit on the size of files makes writes fail, as a full disk does.
func TestExportToAFullDisk(t *testing.T) {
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
