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

// explainRow matches a row in the table of the packages below internal/explain.
var explainRow = regexp.MustCompile("(?m)^\\| \\w+ \\| (`[^|]+`) \\| [^|]+\\? \\|$")

func TestExplainOnlyImportsLowerRows(t *testing.T) {
	const explain = "internal/explain/"
	_, table, _ := strings.Cut(read(t, architecture), "## From events to an explanation")
	rows := map[string]int{}
	for i, row := range explainRow.FindAllStringSubmatch(table, -1) {
		for name := range strings.SplitSeq(row[1], ", ") {
			rows[explain+strings.Trim(name, "`")] = i + 1
		}
	}

	for file, imports := range importsByFile(t) {
		if !isProduct(file) || !under(file, explain) {
			continue
		}
		own := rows[path.Dir(file)]
		if own == 0 {
			t.Errorf("%s is in no row of the table in %s", file, architecture)
		}
		for _, imported := range imports {
			if pkg := strings.TrimPrefix(imported, "raftscope/"); under(pkg, explain) && rows[pkg] <= own {
				t.Errorf("%s imports %s, which is in no lower row of the table in %s", file, pkg, architecture)
			}
		}
	}
}

// siblingsOf returns the two folders that an import connects, directly below the folder that has both packages. That folder's own
// package counts as one of them. A directory called internal is no level.
func siblingsOf(from, to string) (_, _ string) {
	a, b := strings.Split(from, "/"), strings.Split(to, "/")
	shared := 0
	for shared < min(len(a), len(b)) && a[shared] == b[shared] {
		shared++
	}
	sibling := func(parts []string) string {
		depth := min(shared+1, len(parts))
		if parts[depth-1] == "internal" {
			depth++
		}
		return path.Join(parts[:depth]...)
	}
	return sibling(a), sibling(b)
}

// circleFrom returns a chain of imports that begins with some folders and returns to the first one, or nil.
func circleFrom(imports map[string][]string, chain ...string) []string {
	for _, next := range imports[chain[len(chain)-1]] {
		if next == chain[0] {
			return append(chain, next)
		}
		if isLater := next > chain[0]; isLater && !slices.Contains(chain, next) { // so each circle is found once
			if circle := circleFrom(imports, append(slices.Clip(chain), next)...); circle != nil {
				return circle
			}
		}
	}
	return nil
}

// Go refuses a circle of packages, but not one of folders: a package may import a subfolder whose own subpackages import it.
func TestFoldersFormNoCircle(t *testing.T) {
	folders := layout(t)
	within := map[int]map[string][]string{} // by the rank of a folder in the layout
	for file, imports := range importsByFile(t) {
		rank := rankIn(folders, path.Dir(file))
		for _, imported := range imports {
			pkg, ours := strings.CutPrefix(imported, "raftscope/")
			if !ours || !isProduct(file) || rankIn(folders, pkg) != rank {
				continue
			}
			if within[rank] == nil {
				within[rank] = map[string][]string{}
			}
			if from, to := siblingsOf(path.Dir(file), pkg); !slices.Contains(within[rank][from], to) {
				within[rank][from] = append(within[rank][from], to)
			}
		}
	}

	for _, imports := range within {
		for folder := range imports {
			if circle := circleFrom(imports, folder); circle != nil {
				t.Errorf("these folders import each other: %s", strings.Join(circle, " > "))
			}
		}
	}
}

func TestCircleOfFoldersIsFound(t *testing.T) {
	imports := map[string][]string{}
	for _, edge := range [][2]string{{"a", "a/b"}, {"a/c", "a"}, {"a/b/d", "a/c"}} {
		if circle := circleFrom(imports, "a"); circle != nil {
			t.Fatalf("%v is no circle", circle)
		}
		from, to := siblingsOf(edge[0], edge[1])
		imports[from] = append(imports[from], to)
	}
	if got := strings.Join(circleFrom(imports, "a"), " "); got != "a a/b a/c a" {
		t.Errorf("got %q", got)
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
