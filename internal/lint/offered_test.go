//go:build slow

package lint

import (
	"go/types"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
)

// Each exported name of an offered package is a promise. The golden file makes a new one show in the diff.
func TestOfferedNames(t *testing.T) {
	tier.OneShard(t)
	var folders []string
	for _, pkg := range offered {
		folders = append(folders, "./"+pkg)
	}
	all, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes}, folders...)
	if err != nil || packages.PrintErrors(all) > 0 {
		t.Fatal("the packages do not load:", err)
	}
	var lines []string
	for _, p := range all {
		for _, name := range p.Types.Scope().Names() {
			if object := p.Types.Scope().Lookup(name); object.Exported() {
				for _, member := range append(membersOf(object), "") {
					lines = append(lines, strings.TrimPrefix(p.PkgPath, "raftscope/")+"."+name+member+"\n")
				}
			}
		}
	}
	slices.Sort(lines)
	golden.Same(t, "internal/lint/testdata/offered.golden", strings.Join(lines, ""))
}

// membersOf returns the exported fields and methods of a type, each after a dot.
func membersOf(object types.Object) (names []string) {
	if _, isType := object.(*types.TypeName); !isType {
		return nil
	}
	add := func(member types.Object) {
		if member.Exported() {
			names = append(names, "."+member.Name())
		}
	}
	for _, method := range typeutil.IntuitiveMethodSet(object.Type(), nil) {
		add(method.Obj())
	}
	if s, ok := object.Type().Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			add(field)
		}
	}
	return names
}
