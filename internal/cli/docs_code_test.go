package cli

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"testing"
)

// TestDocsNames checks that what a page names, like "`World.Do` in [engine/internal/cluster/do.go](...)", is declared in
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
