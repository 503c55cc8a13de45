package lint

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestOfferedPackagesHaveNoBackDoors(t *testing.T) {
	tier.Slow(t)
	byDir := map[string][]*ast.File{}
	for file, f := range goFiles(t) {
		if isProduct(file) {
			byDir[path.Dir(file)] = append(byDir[path.Dir(file)], f)
		}
	}

	for _, dir := range offered {
		for _, door := range backDoors(byDir[dir]) {
			t.Errorf("%s %s. Export a name, or use an Internal method: see docs/dev/architecture.md", dir, door)
		}
	}
}

func TestBackDoorsAreFound(t *testing.T) {
	const source = `package p
		import bridge "raftscope/internal/keyframe"
		type T struct { holder; named holder; own }
		type holder = bridge.Holder[T]
		type own struct{ N int }
		func init() { var o own; o.N = bridge.N; bridge.Open = open }`
	f, err := parser.ParseFile(token.NewFileSet(), "", source, 0)
	if err != nil {
		t.Fatal(err)
	}

	want := []string{"sets bridge.Open", "embeds holder"}
	if got := backDoors([]*ast.File{f}); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// backDoors returns how the files of a package let an internal package in without an exported name.
func backDoors(files []*ast.File) (doors []string) {
	var aliases, embedded []string
	for _, f := range files {
		for n := range ast.Preorder(f) {
			switch n := n.(type) {
			case *ast.AssignStmt:
				for _, target := range n.Lhs {
					if isOfInternalPackage(f, target) {
						doors = append(doors, "sets "+types.ExprString(target))
					}
				}
			case *ast.TypeSpec:
				if n.Assign.IsValid() && !n.Name.IsExported() && isOfInternalPackage(f, n.Type) {
					aliases = append(aliases, n.Name.Name)
				}
			case *ast.StructType:
				embedded = append(embedded, embeddedIn(n)...)
			}
		}
	}

	for _, alias := range aliases {
		if slices.Contains(embedded, alias) {
			doors = append(doors, "embeds "+alias)
		}
	}
	return doors
}

func embeddedIn(s *ast.StructType) (names []string) {
	for _, field := range s.Fields.List {
		if field.Names == nil {
			names = append(names, strings.TrimPrefix(types.ExprString(field.Type), "*"))
		}
	}
	return names
}

// isOfInternalPackage reports whether an expression begins with an internal package that the file imports.
func isOfInternalPackage(f *ast.File, e ast.Expr) bool {
	return slices.ContainsFunc(f.Imports, func(spec *ast.ImportSpec) bool {
		imported := literal(spec.Path)
		name := path.Base(imported)
		if spec.Name != nil {
			name = spec.Name.Name
		}
		return strings.Contains(imported, "/internal/") && strings.HasPrefix(types.ExprString(e), name+".")
	})
}
