package gocmd

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// planFor returns a build whose one package calls raft.NewRaft, and its plan.
func planFor(t *testing.T, modulePath string, inCache bool) (*buildSetup, *rewritePlan) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "a.go"), []byte(`package a; import "`+raftPath+`"; var _ = raft.NewRaft`), 0o600); err != nil {
		t.Fatal(err)
	}
	cache := t.TempDir()
	if inCache {
		cache = dir
	}

	p := &listedPackage{ImportPath: modulePath + "/a", Dir: dir, GoFiles: []string{"a.go"}, Imports: []string{raftPath}, Module: &listedModule{Path: modulePath}}
	b := &buildSetup{line: new(commandLine), packages: packageList{p}, say: t.Logf}
	return b, newPlan(b.packages, new(overlayFile), cache)
}

func TestDependencies(t *testing.T) {
	if _, pl := planFor(t, "example.com/lib", false); !slices.Equal(pl.redirected, []string{"example.com/lib/a"}) {
		t.Errorf("of a checkout, %q are redirected", pl.redirected)
	}

	b, pl := planFor(t, "example.com/lib", true)
	_, err := b.withoutCalls(pl)
	if len(pl.redirected)+len(pl.sources) > 0 || err == nil || !strings.Contains(err.Error(), "example.com/lib/a, which is in Go's module cache") {
		t.Errorf("in the module cache, %q are redirected, and the error is: %v", pl.redirected, err)
	}
}

func TestNothingIsRecordedTwice(t *testing.T) {
	b, pl := planFor(t, "raftscope", false)
	b.packages = append(b.packages, &listedPackage{ImportPath: "shop", Imports: []string{recordPath}})
	flags, err := b.withoutCalls(pl)
	if len(pl.redirected)+len(flags) > 0 || err != nil {
		t.Errorf("%q are redirected, with the flags %q and the error %v", pl.redirected, flags, err)
	}
}
