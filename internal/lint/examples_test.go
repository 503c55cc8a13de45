//go:build slow

package lint

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// These packages are only offered because others expose their types. No user starts with them.
var onlyExposed = []string{"replay/cond/words", "replay/frames"}

// An offered package has hundreds of names. Its comment and its example show the few that a user needs.
func TestOfferedPackagesShowAWayIn(t *testing.T) {
	tier.Slow(t)
	declared, dirs := declarations(t), map[string]bool{}
	for _, dir := range offered {
		dirs[dir] = true
	}
	for dir := range dirs {
		if slices.Contains(onlyExposed, dir) {
			continue
		}
		t.Run(dir, func(t *testing.T) {
			checkExample(t, dir, dirs)
			links := regexp.MustCompile(`\s\[([\w./]+)\]`).FindAllStringSubmatch(commentOfOffered(t, dir), -1)
			if len(links) == 0 {
				t.Error("the package's comment links to no name")
			}
			for _, link := range links {
				target, qualified := strings.CutPrefix(link[1], "raftscope/")
				pkg, name := dir, target
				if qualified {
					pkg, name, _ = strings.Cut(target, ".")
				}
				if !dirs[pkg] || name != "" && !slices.Contains(declared[pkg], name) {
					t.Errorf("[%s] is no name of this package, and no full path of an offered name", link[1])
				}
			}
		})
	}
}

func checkExample(t *testing.T, dir string, offered map[string]bool) {
	file := parseWithComments(t, path.Join(dir, "example_test.go"))
	if !slices.ContainsFunc(doc.Examples(file), func(e *doc.Example) bool { return e.Output != "" }) {
		t.Error("no example has an Output comment, so go test runs none")
	}
	if !strings.HasSuffix(file.Name.Name, "_test") {
		t.Error("the example is inside the package, so it can use private names")
	}
	for _, spec := range file.Imports {
		if imported, own := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "raftscope/"); own && !offered[imported] {
			t.Errorf("the example imports %s, which is not offered", imported)
		}
	}
}

func commentOfOffered(t *testing.T, dir string) string {
	files, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	for _, name := range files {
		if comment := parseWithComments(t, name).Doc; comment != nil {
			return comment.Text()
		}
	}
	return ""
}

func parseWithComments(t *testing.T, name string) *ast.File {
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	return file
}
