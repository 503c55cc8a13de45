//go:build slow

package lint

import (
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"raftscope/internal/testing/repo"
)

var systems = flag.String("systems", "", "check that the code and its tests compile for these systems, like darwin/arm64,windows/amd64")

// TestOtherSystems only checks the types, which takes a tenth of the time of a build. scripts/release.sh links the programs.
func TestOtherSystems(t *testing.T) {
	if *systems == "" {
		t.Skip("it needs -systems")
	}
	for system := range strings.SplitSeq(*systems, ",") {
		checkTypes(t, ".", system)
		checkTypes(t, "examples/kv", system)
	}
}

func checkTypes(t *testing.T, module, system string) {
	goos, goarch, _ := strings.Cut(system, "/")
	all, err := packages.Load(&packages.Config{
		Mode:       packages.LoadAllSyntax,
		Dir:        module,
		Env:        append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0"),
		BuildFlags: []string{"-tags=slow"},
		Tests:      true,
		ParseFile:  parseDeclarations,
	}, "./...")
	if err != nil || len(all) == 0 {
		t.Fatalf("%s: got %d packages in %s: %v", system, len(all), module, err)
	}
	for _, p := range all {
		for _, err := range p.Errors {
			t.Errorf("%s: %v", system, err)
		}
	}
}

// parseDeclarations leaves out the bodies of functions in dependencies, whose errors do not count.
func parseDeclarations(files *token.FileSet, path string, source []byte) (*ast.File, error) {
	f, err := parser.ParseFile(files, path, source, parser.ParseComments|parser.SkipObjectResolution)
	isTestMain := filepath.Ext(path) != ".go"
	if root, _ := filepath.Abs(repo.Root); err != nil || isTestMain || strings.HasPrefix(path, root) {
		return f, err
	}
	for _, d := range f.Decls {
		if function, ok := d.(*ast.FuncDecl); ok {
			function.Body = nil
		}
	}
	return f, nil
}
