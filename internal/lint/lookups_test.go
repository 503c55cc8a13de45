package lint

// Some code finds our own functions and files by their names. After a move it would still compile, and silently find nothing.

import (
	"os/exec"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// stackName matches a function as a stack names it: a method of a pointer, or anything after the full path of our package.
var stackName = regexp.MustCompile(`^(?:([\w/]+)\.(\(\*\w+\)\.\w+)|(raftscope/[\w/]+)\.([\w.]+))$`)

func TestFunctionsThatStacksAreSearchedFor(t *testing.T) {
	declared := declarations(t)
	isDeclared := func(pkg, name string) bool {
		for dir, names := range declared {
			if strings.HasSuffix("raftscope/"+dir, pkg) && slices.Contains(names, name) {
				return true
			}
		}
		return false
	}
	checked := 0
	for file, f := range goFiles(t) {
		if !isProduct(file) {
			continue
		}
		for _, text := range stringsIn(f) {
			m := stackName.FindStringSubmatch(text)
			if m == nil || m[1] == "raft" {
				continue
			}
			checked++
			if !isDeclared(m[1]+m[3], m[2]+m[4]) {
				t.Errorf("%s looks for %s, which does not exist", file, text)
			}
		}
	}
	if checked == 0 {
		t.Error("found no such name, although package peek has some")
	}
}

// These lookups have no common form, so they are listed.
func TestOtherLookups(t *testing.T) {
	declared := declarations(t)
	for _, c := range []struct{ file, text, pkg, name string }{
		{"engine/stop.star", `"%s".attached`, "engine/internal/debuggee", "attached"},
		{"engine/internal/debuggee/trap.go", "reflect.TypeFor[server]().PkgPath()", "engine/internal/debuggee", "server"},
		{"engine/versions.go", "reflect.TypeFor[Session]().PkgPath()", "engine", "Session"},
		{"internal/source/app.go", `rootOf(EntryOf, "internal/source")`, "internal/source", "EntryOf"},
		{".ci/overlays/sysctl.go.txt", ".kib(", "internal/base/memory", "computer.kib"},
	} {
		if !strings.Contains(read(t, c.file), c.text) {
			t.Errorf("%s no longer has %s. Update this list", c.file, c.text)
		}
		if !slices.Contains(declared[c.pkg], c.name) {
			t.Errorf("%s needs %s to be in package %s", c.file, c.name, c.pkg)
		}
	}
}

// Code in an unlisted directory would be blamed as the user's app.
func TestOurDirectoriesAreNoApp(t *testing.T) {
	listed := stringsIn(goFiles(t)["internal/source/app.go"])
	for _, dir := range layout(t)[1:] {
		if top, _, _ := strings.Cut(dir, "/"); !slices.Contains(listed, top+"/") {
			t.Errorf("add %s/ to ownFolders in internal/source/app.go", top)
		}
	}
}

var (
	overlayEdit = regexp.MustCompile(`(?m)^ *edit (\S+\.go) '([^']+)'`)
	overlayFile = regexp.MustCompile(`(?m)^ *replace (\S+\.go) "\$PWD/(\S+)"`)
)

// Only the slow checks build with the overlays.
func TestOverlaysFit(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the overlays are for Linux")
	}
	scripts := read(t, ".ci/portable") + read(t, ".ci/systems")
	edits, files := overlayEdit.FindAllStringSubmatch(scripts, -1), overlayFile.FindAllStringSubmatch(scripts, -1)
	if len(edits) == 0 || len(files) == 0 {
		t.Fatalf("found %d edits and %d added files", len(edits), len(files))
	}
	for _, m := range edits {
		file, script := m[1], m[2]
		if edited, err := exec.CommandContext(t.Context(), "sed", script, file).Output(); err != nil || string(edited) == read(t, file) {
			t.Errorf("the overlay %s changes nothing in %s (%v)", script, file, err)
		}
	}
	for _, m := range files {
		pkg, added := path.Dir(m[1]), m[2]
		if !exists(pkg+"/*.go") || !strings.HasPrefix(read(t, added), "package "+path.Base(pkg)+"\n") {
			t.Errorf("the overlay %s does not fit into %s", added, pkg)
		}
	}
}
