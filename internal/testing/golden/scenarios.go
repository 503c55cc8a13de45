package golden

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/repo"
)

// root is the repository, seen from a package two folders below it.
var root = repo.Root

// Scenarios returns the paths of all scenarios. Those in findings show how raft breaks a
// rule, and those in truth are runs that are easy to describe wrongly.
func Scenarios(t testing.TB) (paths []string) {
	t.Helper()
	for _, folder := range []string{"", "findings", "lessons", "truth"} {
		some, err := filepath.Glob(filepath.Join(root, "testdata/scenarios", folder, "*.txt"))
		if err != nil || len(some) == 0 {
			t.Fatalf("no scenarios in the folder %q: %v", folder, err)
		}
		paths = append(paths, some...)
	}
	return paths
}

// Lines returns the lines of all scenarios, and of the examples in docs/reference/language.md.
func Lines(t testing.TB) (lines []string) {
	t.Helper()
	read := func(path string) string {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	for _, path := range Scenarios(t) {
		lines = append(lines, strings.Split(read(path), "\n")...)
	}
	for _, block := range strings.Split(read(filepath.Join(root, "docs/reference/language.md")), "```raftscope\n")[1:] {
		example, _, _ := strings.Cut(block, "```")
		lines = append(lines, strings.Split(example, "\n")...)
	}
	return lines
}
