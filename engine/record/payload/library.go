package payload

import (
	"reflect"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
)

// standardRoots are the first elements of the import paths in the standard library. A path without a dot is not enough, because
// a user's module can be called kv.
var standardRoots = strings.Fields(`archive bufio bytes cmp compress container context crypto database debug embed encoding errors
	expvar flag fmt go hash html image index internal io iter log maps math mime net os path plugin reflect regexp runtime slices sort
	strconv strings structs sync syscall testing text time unicode unique unsafe uuid vendor weak`)

// modules returns the paths of the program's modules.
var modules = sync.OnceValue(func() (paths []string) {
	if info, ok := debug.ReadBuildInfo(); ok {
		paths = append(paths, info.Main.Path)
		for _, m := range info.Deps {
			paths = append(paths, m.Path)
		}
	}
	return paths
})

// isStandard reports whether a package is in the standard library. One of the modules can have a name like database too.
func isStandard(path string, modules []string) bool {
	root, _, _ := strings.Cut(path, "/")
	has := func(module string) bool { return path == module || strings.HasPrefix(path, module+"/") }
	return slices.Contains(standardRoots, root) && !slices.ContainsFunc(modules, has)
}

// isLibraryType reports whether a type, or the one that it points to, is from a library that never changes an error after it has
// returned it.
func isLibraryType(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.PkgPath() == "github.com/pkg/errors" || isStandard(t.PkgPath(), modules())
}
