//go:build slow

package lint

import (
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"iter"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// Go compiles the methods of a generic type again in every package that can reach the type, even
// through unexported fields. Half of all packages import replay, so one such field slows the whole build.
func TestImportersCompileNoGenericMethods(t *testing.T) {
	tier.OneShard(t)
	for _, path := range []string{"raftscope/replay", "raftscope/recorder/wire"} {
		scope := compiledPackage(t, path).Scope()
		seen := map[types.Type]bool{}
		var visit func(typ types.Type, owner string)
		visit = func(typ types.Type, owner string) {
			if seen[typ] {
				return
			}
			seen[typ] = true
			if named, ok := typ.(*types.Named); ok {
				if hasCostlyMethods(named) {
					t.Errorf("importers of %s compile the methods of %s, which %s mentions. "+
						"Make them functions, or hide the type behind an interface.", path, named, owner)
					return
				}
				owner = named.String()
			}
			for _, next := range mentionedTypes(typ) {
				visit(next, owner)
			}
		}
		for _, name := range scope.Names() {
			if token.IsExported(name) {
				visit(scope.Lookup(name).Type(), name)
			}
		}
	}
}

// hasCostlyMethods reports whether a type is generic and has methods. Those of atomic.Pointer are
// one line each, so they do not count.
func hasCostlyMethods(typ *types.Named) bool {
	return typ.TypeArgs().Len() > 0 && typ.NumMethods() > 0 && typ.Obj().Pkg().Path() != "sync/atomic"
}

// mentionedTypes returns the types that the compiler loads together with typ.
func mentionedTypes(typ types.Type) (all []types.Type) {
	switch typ := typ.(type) {
	case *types.Alias:
		all = append(all, typ.Rhs())
	case *types.Named:
		all = slices.AppendSeq(all, typ.TypeArgs().Types())
		all = append(all, typ.Underlying())
		all = append(all, typesOf(typ.Methods())...)
	case *types.Struct:
		all = typesOf(typ.Fields())
	case *types.Interface:
		all = typesOf(typ.Methods())
	case *types.Signature:
		all = append(typesOf(typ.Params().Variables()), typesOf(typ.Results().Variables())...)
	case *types.Map:
		all = append(all, typ.Key(), typ.Elem())
	case interface{ Elem() types.Type }: // pointers, slices, arrays and channels
		all = append(all, typ.Elem())
	}
	return all
}

func typesOf[T types.Object](objects iter.Seq[T]) (all []types.Type) {
	for object := range objects {
		all = append(all, object.Type())
	}
	return all
}

// compiledPackage returns a package as the compiler shows it to importers.
func compiledPackage(t *testing.T, path string) *types.Package {
	t.Helper()
	open := func(path string) (io.ReadCloser, error) {
		list := exec.CommandContext(t.Context(), "go", "list", "-export", "-f", "{{.Export}}", path)
		list.Stderr = t.Output()
		file, err := list.Output()
		if err != nil {
			return nil, err
		}
		return os.Open(strings.TrimSpace(string(file)))
	}
	pkg, err := importer.ForCompiler(token.NewFileSet(), "gc", open).Import(path)
	if err != nil {
		t.Fatal(err)
	}
	return pkg
}
