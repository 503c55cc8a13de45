//go:build slow

package lint

import (
	"os"
	"sync"
	"testing"

	"golang.org/x/tools/go/packages"
)

// typedPackages returns the packages of this module for this system, with their syntax and types, but without their tests.
func typedPackages(t *testing.T) []*packages.Package {
	t.Helper()
	all, err := loadModule()
	if err != nil || len(all) < 50 {
		t.Fatalf("loaded %d packages: %v", len(all), err)
	}
	for _, p := range all {
		if len(p.Errors) > 0 {
			t.Fatal(p.Errors[0])
		}
	}
	return all
}

var loadModule = sync.OnceValues(func() ([]*packages.Package, error) {
	config := &packages.Config{Mode: packages.LoadAllSyntax, Env: append(os.Environ(), "CGO_ENABLED=0"), ParseFile: parseDeclarations}
	return packages.Load(config, "./...")
})
