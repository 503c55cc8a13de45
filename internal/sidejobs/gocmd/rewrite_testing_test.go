package gocmd

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestToolchains(t *testing.T) {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "src/testing/testing.go"))
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		renamed, moduleCache string
		want                 error
	}{
		{"no such name", "elsewhere", nil},
		{"no such name", ".", errCachedToolchain},
		{"frameSkip", "elsewhere", errOtherTesting},
		{"FailNow", "elsewhere", errOtherTesting},
		{"package", "elsewhere", errOtherTesting},
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "testing.go"), bytes.ReplaceAll(text, []byte(c.renamed), []byte("other")), 0o600); err != nil {
			t.Fatal(err)
		}

		b := buildSetup{env: goEnv{GOMODCACHE: filepath.Join(dir, c.moduleCache)}, packages: packageList{{ImportPath: "testing", Dir: dir}}}
		b.overlay = &overlayFile{Replace: map[string]string{}, scratch: dir}
		if err := b.watchFailures(); err != nil || b.unwatched != c.want || (len(b.overlay.Replace) > 0) != (c.want == nil) {
			t.Errorf("%+v: got %v and %v, with the overlay %v", c, err, b.unwatched, b.overlay.Replace)
		}
	}
}
