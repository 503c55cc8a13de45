package main

import (
	"fmt"
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// packages returns a table of all packages, except for test helpers, which are in the folder internal.
func packages() string {
	var rows strings.Builder
	rows.WriteString("| package | what it does |\n|---|---|\n")
	root := os.DirFS("../..")
	fs.WalkDir(root, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() || path == "." {
			return err
		}
		if slices.Contains([]string{"bench", "compat", "docs", "examples", "internal", "testdata"}, d.Name()) || strings.HasPrefix(d.Name(), ".") {
			return fs.SkipDir
		}
		files, _ := fs.Glob(root, path+"/*.go")
		for _, file := range files {
			text, _ := fs.ReadFile(root, file)
			f, err := parser.ParseFile(token.NewFileSet(), file, text, parser.PackageClauseOnly|parser.ParseComments)
			if err == nil && f.Doc != nil {
				_, what, _ := strings.Cut(new(doc.Package).Synopsis(f.Doc.Text()), d.Name()+" ")
				what, _, _ = strings.Cut(what, ":") // details follow
				fmt.Fprintf(&rows, "| [%s](../%[1]s) | %s |\n", path, strings.TrimSuffix(what, "."))
				break
			}
		}
		return nil
	})
	return rows.String()
}

// TestDocsNames checks that what a page names, like "`World.Do` in [engine/cluster/do.go](...)", is declared in
// that file.
func TestDocsNames(t *testing.T) {
	place := regexp.MustCompile("`([\\w.]+)` in\\s+\\[([\\w/]+\\.go)\\]")
	for _, page := range docs(t) {
		for _, m := range place.FindAllStringSubmatch(readDoc(t, page), -1) {
			file, err := parser.ParseFile(token.NewFileSet(), "../../"+m[2], nil, parser.SkipObjectResolution)
			if err != nil {
				t.Errorf("%s: %v", page, err)
			} else if !slices.Contains(declared(file), m[1]) {
				t.Errorf("%s: %s does not declare %s", page, m[2], m[1])
			}
		}
	}
}

// declared returns the names of functions, types, variables and constants in a file. A method has the name of
// its type too: World.Do.
func declared(file *ast.File) (names []string) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			name := n.Name.Name
			if n.Recv != nil {
				of := n.Recv.List[0].Type
				if star, ok := of.(*ast.StarExpr); ok {
					of = star.X
				}
				name = fmt.Sprintf("%s.%s", of, name)
			}
			names = append(names, name)
		case *ast.TypeSpec:
			names = append(names, n.Name.Name)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				names = append(names, name.Name)
			}
		}
		return true
	})
	return names
}
