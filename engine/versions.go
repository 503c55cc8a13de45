package engine

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"os"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"raftscope/engine/app"
	"raftscope/internal/base/self"
	"raftscope/internal/source"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// release is the newest number in CHANGELOG.md, written as its tag. It is in the source, because Go gives many builds no version.
const release = "v2.1.0"

// shownModules are the modules whose versions are in recordings and in `raftscope version`.
var shownModules = []string{
	source.RaftModule, "github.com/hashicorp/raft-boltdb/v2", "go.etcd.io/bbolt",
}

// BuildKey is the name of the program's hash in Versions.
const BuildKey = "build"

// CommitKey is the name of raftscope's full commit in Versions. Only a build from a checkout has it.
const CommitKey = "commit"

// SystemKey is the name of the system in Versions. Its value is like linux/amd64.
const SystemKey = "system"

// Versions returns the versions of raftscope, Go and shownModules by name, the system, and the program's hash.
// A module that go.mod replaces has the version of its replacement, and a raft from a directory has source.LocalCopy.
// A user's program also has the version of its own module, and the name of its app.
func Versions() map[string]string {
	v := map[string]string{"raftscope": release, "go": runtime.Version(), SystemKey: runtime.GOOS + "/" + runtime.GOARCH}
	if hash, err := Build(); err == nil {
		v[BuildKey] = hash
	}
	if a := app.Default(); a != nil {
		v["app"] = a.Name
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		addModules(v, info)
	}
	if raft := source.RaftRelease(); raft == source.LocalCopy {
		v[source.RaftModule] = raft
	}
	return v
}

// versionsIdentify reports whether no other source gives a program with the same versions.
func versionsIdentify(info *debug.BuildInfo) bool {
	// Go has no checksum for a module from a directory: a replacement, a workspace or vendor.
	editable := func(m *debug.Module) bool { return cmp.Or(m.Replace, m).Sum == "" }
	committed := strings.HasPrefix(info.Main.Version, "v") && !strings.HasSuffix(info.Main.Version, "+dirty")
	return committed && !slices.ContainsFunc(info.Deps, editable)
}

// Editable reports whether somebody can change this program's source without changing its versions. Then only Build
// tells it from other programs.
func Editable() bool {
	info, ok := debug.ReadBuildInfo()
	return !ok || !versionsIdentify(info)
}

func addModules(v map[string]string, info *debug.BuildInfo) {
	own := path.Dir(reflect.TypeFor[Session]().PkgPath())
	if info.Main.Path == own {
		v["raftscope"] = ownVersion(info.Main.Version)
		for _, s := range info.Settings {
			// A copy inside another repository gets that repository's revision, but no version.
			if s.Key == "vcs.revision" && strings.HasPrefix(info.Main.Version, "v") {
				v[CommitKey] = s.Value
			}
		}
	} else if info.Main.Path != "" {
		v[info.Main.Path] = info.Main.Version
	}
	for _, dep := range info.Deps {
		if dep.Path == own {
			v["raftscope"] = ownVersion(cmp.Or(dep.Replace, dep).Version)
		}
		if slices.Contains(shownModules, dep.Path) {
			v[dep.Path] = cmp.Or(dep.Replace, dep).Version
		}
	}
}

// ownVersion returns the release, and after a plus what else Go's version of our module says: a commit or another tag,
// and whether files were changed. An example is v0.6.0+0123456789ab.dirty.
func ownVersion(module string) string {
	if !strings.HasPrefix(module, "v") {
		return release
	}
	if strings.TrimSuffix(module, "+dirty") == release {
		return module
	}
	beforeCommit := regexp.MustCompile(`^.*[-.]\d{14}-`) // of a pseudo-version
	return release + "+" + strings.ReplaceAll(beforeCommit.ReplaceAllString(module, ""), "+", ".")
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

// Build returns a short hash of this program. It tells builds apart that have the same version.
func Build() (string, error) { return build() }

var build = sync.OnceValues(func() (string, error) {
	path, err := self.Path()
	if err != nil {
		return "", err
	}
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	return hashProgram(f)
})

// hashProgram hashes Go's build ID, which is itself a hash of the program and its sources. So it usually reads a few
// kilobytes instead of 50 MB. Without a build ID, it hashes everything.
func hashProgram(program io.Reader) (string, error) {
	const headSize = 32 << 10 // the linker puts the ID there
	head, err := io.ReadAll(io.LimitReader(program, headSize))
	if err != nil {
		return "", err
	}
	// What precedes the ID is the name of an ELF note, or the label in other formats.
	if id := regexp.MustCompile(`Go(?:\x00\x00| build ID: ")[\w-]+(?:/[\w-]+){3}`).Find(head); id != nil {
		head, program = id, bytes.NewReader(nil)
	}
	h := sha256.New()
	if _, err := io.Copy(h, io.MultiReader(bytes.NewReader(head), program)); err != nil {
		return "", err
	}
	return hex.EncodeToString(h.Sum(nil)[:8]), nil
}
