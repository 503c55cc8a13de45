package lint

import (
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// Somebody who unpacks a release has no repository. The manual's links and go commands only work
// there if the archive leaves nothing out.
func TestArchiveHasTheSource(t *testing.T) {
	script, err := os.ReadFile("scripts/release.sh")
	if err != nil {
		t.Fatal(err)
	}
	if !regexp.MustCompile(`(?m)^\s*git .* archive (.*\\\n)*.* HEAD$`).Match(script) {
		t.Error("scripts/release.sh does not archive all of HEAD")
	}
	if attributes, err := os.ReadFile(".gitattributes"); err != nil || strings.Contains(string(attributes), "export-ignore") {
		t.Errorf(".gitattributes leaves files out of the archive, or cannot be read: %v", err)
	}
}

func TestArchiveHasRaftAndTheLicenses(t *testing.T) {
	tier.Slow(t)
	if _, err := exec.LookPath("bash"); err != nil || runtime.GOOS == "windows" {
		t.Skip("a release is built with bash, on Unix")
	}
	out, err := exec.CommandContext(t.Context(), "bash", "scripts/third-party.sh").CombinedOutput()
	if strings.Contains(string(out), "found no license of go in") {
		t.Skip("some package managers move Go's license")
	} else if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for _, want := range []string{
		"go .*/LICENSE", "go.etcd.io/bbolt .*/LICENSE", "codeberg.org/go-fonts/liberation .*/LICENSE-SIL",
		"github.com/klauspost/compress/s2 .*/s2/LICENSE", "github.com/hashicorp/raft .*/raft.go", "github.com/hashicorp/raft .*/.gitignore",
	} {
		if !regexp.MustCompile("(?m)^" + want + "$").Match(out) {
			t.Errorf("no line matches %q", want)
		}
	}
}
