package lint

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const architecture = "docs/dev/architecture.md"

// layoutRow matches a folder of the layout. The folders inside it are indented.
var layoutRow = regexp.MustCompile(`(?m)^([a-z][\w/]*)/ `)

// layout returns the folders of the product in the order of the page about the architecture. The root comes first.
func layout(t *testing.T) []string {
	_, block, _ := strings.Cut(read(t, architecture), "```text\n")
	block, _, _ = strings.Cut(block, "```")

	folders := []string{"."}
	for _, row := range layoutRow.FindAllStringSubmatch(block, -1) {
		folders = append(folders, row[1])
	}
	return folders
}

// rankIn returns the position of the innermost folder that has a package, or -1.
func rankIn(folders []string, pkg string) int {
	for dir := pkg; ; dir = path.Dir(dir) {
		if i := slices.Index(folders, dir); i >= 0 || path.Dir(dir) == "." {
			return i
		}
	}
}

func TestFoldersOnlyImportThoseAbove(t *testing.T) {
	folders := layout(t)
	for file, imports := range importsByFile(t) {
		if !isProduct(file) {
			continue
		}
		from := rankIn(folders, path.Dir(file))
		if from < 0 {
			t.Errorf("%s is in no folder of the layout in %s", file, architecture)
			continue
		}

		for _, imported := range imports {
			pkg, ours := strings.CutPrefix(imported, "raftscope/")
			if to := rankIn(folders, pkg); ours && (to > from || to < 0) {
				t.Errorf("%s imports %s, which is not above %s in %s", file, pkg, folders[from], architecture)
			}
		}
	}
}

func TestRankIn(t *testing.T) {
	folders := []string{".", "sm", "sim", "internal/cli", "sim/cli"}
	for pkg, want := range map[string]int{".": 0, "sm/catalog": 1, "sim": 2, "sim/cli": 4, "internal/cli/input": 3, "internal/lint": -1, "new": -1} {
		if got := rankIn(folders, pkg); got != want {
			t.Errorf("%s has the rank %d, want %d", pkg, got, want)
		}
	}
}
