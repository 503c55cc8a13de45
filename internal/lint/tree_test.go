package lint

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// goFiles returns the Go files of this module for all systems, by their paths.
func goFiles(t *testing.T) map[string]*ast.File {
	t.Helper()
	all, err := parseModule()
	if err != nil || len(all) < 50 {
		t.Fatalf("read %d files: %v", len(all), err)
	}
	return all
}

var parseModule = sync.OnceValues(func() (map[string]*ast.File, error) {
	all := map[string]*ast.File{}
	return all, fs.WalkDir(os.DirFS("."), ".", func(file string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || file == ".":
		case d.IsDir() && (exists(file+"/go.mod") || strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata" || file == "third_party"):
			return fs.SkipDir
		case path.Ext(file) == ".go":
			all[file], err = parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments|parser.SkipObjectResolution)
		}
		return err
	})
})

// isProduct reports whether a Go file is neither a test nor a helper of tests.
func isProduct(file string) bool {
	return !strings.HasSuffix(file, "_test.go") && !under(file, "internal/testing")
}

// exists reports whether a path or a pattern matches a file or a directory.
func exists(pattern string) bool {
	found, _ := filepath.Glob(pattern) // a bad pattern matches nothing
	return len(found) > 0
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// declarations returns the names that each file and each directory declares.
func declarations(t *testing.T) map[string][]string {
	all := map[string][]string{}
	for file, f := range goFiles(t) {
		all[file] = namesIn(f)
		all[path.Dir(file)] = append(all[path.Dir(file)], all[file]...)
	}
	return all
}

// namesIn returns the names at the top level of a file. A method has two: World.Do as in a text, and (*World).Do as in a stack.
func namesIn(f *ast.File) (names []string) {
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.TypeSpec:
			names = append(names, n.Name.Name)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				names = append(names, name.Name)
			}
		case *ast.FuncDecl:
			if n.Recv == nil {
				names = append(names, n.Name.Name)
				break
			}
			receiver := types.ExprString(n.Recv.List[0].Type)
			names = append(names, strings.TrimPrefix(receiver, "*")+"."+n.Name.Name, "("+receiver+")."+n.Name.Name)
		}
		return false
	})
	return names
}

// stringsIn returns the string literals of a file, except for its imports.
func stringsIn(f *ast.File) (all []string) {
	ast.Inspect(f, func(n ast.Node) bool {
		if l, ok := n.(*ast.BasicLit); ok && l.Kind == token.STRING {
			all = append(all, literal(l))
		}
		_, isImport := n.(*ast.ImportSpec)
		return !isImport
	})
	return all
}

// offered are the packages whose import paths docs/reference/compatibility.md promises.
var offered = []string{
	"engine/probe", "engine/record", "engine/store", "recorder", "replay", "replay/cond", "replay/cond/words",
	"replay/frames", "replay/load", "replay/rules", "sim", "sim/cli", "sm", "sm/catalog",
}
