package cli

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// goWith runs the go command on a package of this module that has only one file. Nothing is written into the module.
func goWith(t *testing.T, name, source string, args ...string) string {
	t.Helper()
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	// go test caches a result until a file changes that the test has seen. It does not know what the go command reads.
	for _, folder := range []string{"engine", "recorder", "replay", "sim", "sm"} {
		filepath.WalkDir(filepath.Join(root, folder), func(string, fs.DirEntry, error) error { return nil })
	}
	dir := t.TempDir()
	file, overlay := filepath.Join(dir, name), filepath.Join(dir, "overlay.json")
	replace, _ := json.Marshal(map[string]any{"Replace": map[string]string{filepath.Join(root, "released", name): file}})
	for path, text := range map[string][]byte{file: []byte(source), overlay: replace} {
		if err := os.WriteFile(path, text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.CommandContext(t.Context(), "go", append(args, "-buildvcs=false", "-overlay", overlay, "./released")...)
	cmd.Dir = root
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("go %s: %v\n%s", args[0], err, out)
	}
	return string(out)
}

func releasedText(t *testing.T, release, name string) string {
	t.Helper()
	text, err := os.ReadFile(released(release, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestPromiseGoNames(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, release := range allReleases {
		goWith(t, "main.go", releasedText(t, release, "api.go.txt"), "list", "-export") // compiles, but does not link
	}
}

func TestPromiseGoExample(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	example := strings.Replace(releasedText(t, firstRelease, "probe_example_test.go.txt"), `"x=1": durable`, `"x=1": stored`, 1)
	program := filepath.Join(t.TempDir(), "example.exe")
	goWith(t, "example_test.go", example, "test", "-vet=off", "-c", "-o", program)
	if out, err := exec.CommandContext(t.Context(), program, "-test.v").CombinedOutput(); err != nil || !strings.Contains(string(out), "PASS: Example") {
		t.Errorf("%v\n%s", err, out)
	}
}
