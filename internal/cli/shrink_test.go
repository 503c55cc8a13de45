//go:build slow

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestShrink(t *testing.T) {
	tier.Slow(t)
	const long = "cluster seed=2\nrun until leader\ncrash n1\nrestart n1\nfail append all after\nwrite leader set x 1 wait\n"
	path := filepath.Join(t.TempDir(), "short.txt")
	status, stdout, stderr := call(t.Context(), long, "shrink", "-", "-o", path)
	if status != 0 || stdout != "" || !strings.HasPrefix(stderr, "6 commands after 1 run\n") || !strings.Contains(stderr, "from 6 to 3 commands") {
		t.Fatalf("status %d, stdout %q, stderr %q", status, stdout, stderr)
	}
	if status, stdout, _ := call(t.Context(), "", "run", path); status != 0 || !strings.Contains(stdout, "as expected") {
		t.Errorf("the result ends with status %d:\n%s", status, stdout)
	}
	if status, _, stderr := call(t.Context(), long, "shrink", "-", "-o", path); status != 2 || !strings.Contains(stderr, "--force") {
		t.Errorf("an existing file: status %d, stderr %q", status, stderr)
	}
	status, _, stderr = call(t.Context(), "run until leader", "shrink", "-", "-o", path+"2")
	if _, err := os.Stat(path + "2"); status != 2 || stderr != "raftscope: nothing to shrink: stdin breaks no invariant\n" || err == nil {
		t.Errorf("no violation: status %d, stderr %q, error of the file: %v", status, stderr, err)
	}
}
