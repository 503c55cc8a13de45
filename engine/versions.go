package engine

import (
	"cmp"
	"path"
	"reflect"
	"runtime"
	"runtime/debug"

	"raftscope/internal/app"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// shownModules are the modules whose versions are in recordings and in `raftscope version`.
var shownModules = []string{
	"github.com/hashicorp/raft", "github.com/hashicorp/raft-boltdb/v2", "go.etcd.io/bbolt",
}

// BuildKey is the name of the program's hash in Versions.
const BuildKey = "build"

// SystemKey is the name of the system in Versions. Its value is like linux/amd64.
const SystemKey = "system"

// Versions returns the versions of raftscope, Go and shownModules by name, the system, and the program's hash.
// A module that go.mod replaces has the version of its replacement. A user's program also has the
// version of its own module, and the name of its app.
func Versions() map[string]string {
	v := map[string]string{"go": runtime.Version(), SystemKey: runtime.GOOS + "/" + runtime.GOARCH}
	if hash, err := Build(); err == nil {
		v[BuildKey] = hash
	}
	if a := app.Default(); a != nil {
		v["app"] = a.Name
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		addModules(v, info)
	}
	return v
}

func addModules(v map[string]string, info *debug.BuildInfo) {
	own := path.Dir(reflect.TypeFor[Session]().PkgPath())
	if info.Main.Path == own {
		v["raftscope"] = info.Main.Version
	} else if info.Main.Path != "" {
		v[info.Main.Path] = info.Main.Version
	}
	for _, dep := range info.Deps {
		if dep.Path == own {
			v["raftscope"] = cmp.Or(cmp.Or(dep.Replace, dep).Version, "(devel)")
		}
		for _, name := range shownModules {
			if dep.Path == name {
				v[name] = cmp.Or(dep.Replace, dep).Version
			}
		}
	}
}

// KindSpecs returns the kinds of all machines that the engine reports.
func KindSpecs() []sm.KindSpec { return catalog.Specs() }

// KindSpecsOn is KindSpecs, with docs that fit the clock.
func KindSpecsOn(wall bool) []sm.KindSpec {
	if wall {
		return catalog.WallSpecs()
	}
	return KindSpecs()
}
