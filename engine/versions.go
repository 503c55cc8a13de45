package engine

import (
	"cmp"
	"runtime"
	"runtime/debug"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// shownModules are the modules whose versions are in recordings and in `raftscope version`.
var shownModules = []string{
	"github.com/hashicorp/raft", "github.com/hashicorp/raft-boltdb/v2", "go.etcd.io/bbolt",
}

// BuildKey is the name of the program's hash in Versions.
const BuildKey = "build"

// Versions returns the versions of raftscope, Go and shownModules by name, and the program's hash.
// A module that go.mod replaces has the version of its replacement.
func Versions() map[string]string {
	v := map[string]string{"go": runtime.Version()}
	if hash, err := Build(); err == nil {
		v[BuildKey] = hash
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return v
	}
	v["raftscope"] = info.Main.Version
	for _, dep := range info.Deps {
		for _, name := range shownModules {
			if dep.Path == name {
				v[name] = cmp.Or(dep.Replace, dep).Version
			}
		}
	}
	return v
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
