package raftscope_test

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"raftscope/sm/catalog"
)

// aboutMachines matches expressions that are the name of a kind or of a state.
var aboutMachines = regexp.MustCompile(`(?i)(\.Kind\(\)\.Name\(\)|\.StateName\(.*\)|\.Role|\bkind|\bstate)$`)

// TestNames: package catalog alone names kinds and states. Elsewhere they are compared
// with its constants, so the compiler knows them.
func TestNames(t *testing.T) {
	names := map[string]bool{}
	for _, k := range append(catalog.All(), catalog.Dqlite()...) {
		names[k.Name()] = true
		for _, s := range k.States() {
			names[s.Name] = true
		}
	}
	fset := token.NewFileSet()
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "testdata" || path == "bench" || path == filepath.Join("sm", "catalog") || path == filepath.Join("internal", "grammar")):
			return filepath.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		f, err := parser.ParseFile(fset, path, nil, 0)
		if err != nil {
			return err
		}
		check := func(about ast.Expr, all ...ast.Expr) {
			var text bytes.Buffer
			if about == nil || printer.Fprint(&text, fset, about) != nil || !aboutMachines.Match(text.Bytes()) {
				return
			}
			for _, e := range all {
				if l, ok := e.(*ast.BasicLit); ok && l.Kind == token.STRING {
					if name, _ := strconv.Unquote(l.Value); names[name] {
						t.Errorf("%s: %s is compared with %q; use package catalog's constant", fset.Position(l.Pos()), text.String(), name)
					}
				}
			}
		}
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.BinaryExpr:
				check(n.X, n.Y)
				check(n.Y, n.X)
			case *ast.SwitchStmt:
				for _, c := range n.Body.List {
					check(n.Tag, c.(*ast.CaseClause).List...)
				}
			}
			return true
		})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
