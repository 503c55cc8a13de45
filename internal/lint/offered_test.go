//go:build slow

package lint

import (
	"go/types"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"
)

// offeredNames returns the exported names of the offered packages, like replay.View.Now.
func offeredNames(t *testing.T) map[string]bool {
	var folders []string
	for _, pkg := range offered {
		folders = append(folders, "./"+pkg)
	}
	all, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes}, folders...)
	if err != nil || packages.PrintErrors(all) > 0 {
		t.Fatal("the packages do not load:", err)
	}
	names := map[string]bool{}
	for _, p := range all {
		for _, name := range p.Types.Scope().Names() {
			if object := p.Types.Scope().Lookup(name); object.Exported() {
				for _, member := range append(membersOf(object), "") {
					names[strings.TrimPrefix(p.PkgPath, "raftscope/")+"."+name+member] = true
				}
			}
		}
	}
	return names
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
