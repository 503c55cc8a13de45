package source

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"

	"raftscope/internal/base/human"
)

const (
	sourceVariable = "RAFTSCOPE_SOURCE"
	shipped        = "third_party" // see scripts/release.sh
	devel          = "(devel)"     // Go's word for a module without a version
)

// Values of Release.
const (
	PinnedRelease = "v1.7.3"       // the release of the default build, for which the scenarios were written
	LocalCopy     = "(local copy)" // raft comes from a directory, so it may have any change. Recordings have this text
)

var (
	pseudoVersion = regexp.MustCompile(`\d{14}-([0-9a-f]{12})$`)
	capital       = regexp.MustCompile(`[A-Z]`) // the module cache spells A as !a
)

// raftBuild describes the raft in a program.
type raftBuild struct {
	module, version string // after any replacement
	sum             string // as in go.sum, or "" if Go has not recorded it
	replaces        string // the version that a replacement stands for, or ""
}

var thisBuild = sync.OnceValue(func() raftBuild {
	var deps []*debug.Module
	if info, ok := debug.ReadBuildInfo(); ok {
		deps = info.Deps
	}
	return buildOf(deps)
})

func buildOf(deps []*debug.Module) raftBuild {
	for _, m := range deps {
		if m.Path == RaftModule {
			used := cmp.Or(m.Replace, m)
			b := raftBuild{module: used.Path, version: used.Version, sum: used.Sum}
			if b.version == "" || b.version == devel {
				b.version = LocalCopy
			}
			if m.Replace != nil {
				b.replaces = m.Version
			}
			return b
		}
	}
	origin := raftOrigin() // a test binary may list no modules
	if _, version, ok := strings.Cut(path.Base(origin), "@"); ok {
		return raftBuild{module: RaftModule, version: version}
	}
	return raftBuild{module: RaftModule, version: LocalCopy}
}

// raftOrigin returns the directory in which the compiler saw raft, or "".
func raftOrigin() string {
	for entry := range Functions(WholeProgram) {
		fn := runtime.FuncForPC(entry)
		if !(Frame{Function: fn.Name()}).InRaft() {
			continue
		}
		if file, _ := fn.FileLine(entry); path.Base(file) == "raft.go" {
			return path.Dir(file)
		}
	}
	return ""
}

func (b raftBuild) link(f Frame) string {
	if !f.InRaft() || b.version == LocalCopy || !strings.HasPrefix(b.module, "github.com/") {
		return ""
	}
	ref := b.version
	if commit := pseudoVersion.FindStringSubmatch(ref); commit != nil {
		ref = commit[1]
	}
	return fmt.Sprintf("https://%s/blob/%s/%s#L%d", b.module, ref, path.Base(f.File), f.Line)
}

// find returns the source that the program was built from. The compiler saw it in origin, which
// is no real directory with -trimpath.
func (b raftBuild) find(origin string) (moduleFiles, error) {
	problem := "raft's source is not on this computer"
	chosen := os.Getenv(sourceVariable)
	for _, dir := range b.candidateDirs(origin) {
		t, err := readTree(dir)
		switch {
		case err == nil && b.matches(t, origin):
			return t, nil
		case err == nil && dir == b.inCache():
			problem = "raft's source has changed in the module cache, which go clean -modcache empties"
		case err == nil && b.version == LocalCopy:
			problem = human.Clean(dir) + " has changed since this program was built"
		case err == nil:
			problem = fmt.Sprintf("%s is not an exact copy of raft %s", human.Clean(dir), b.version)
		case dir == chosen:
			problem = fmt.Sprintf("%s=%s is not raft's source", sourceVariable, human.ShellWord(dir))
		}
	}
	if b.version == LocalCopy {
		return nil, fmt.Errorf("%s. Build again, or set %s to the source of this build", problem, sourceVariable)
	}
	advice := fmt.Sprintf("Run go mod download %s@%s, or set %s to a clean checkout of it", b.module, b.version, sourceVariable)
	if !filepath.IsAbs(origin) { // as in a release, whose user may not have Go
		advice += ". A release archive has it in " + shipped + ", which must be next to the program"
	}
	return nil, fmt.Errorf("%s. %s", problem, advice)
}

// candidateDirs returns the directories that may have the source.
func (b raftBuild) candidateDirs(origin string) (dirs []string) {
	elsewhere := b.inCache()
	if b.version == LocalCopy { // with -trimpath, only the replacement's path is left
		elsewhere, _ = filepath.Abs(b.module)
	}
	for _, dir := range []string{origin, b.inArchive(), elsewhere} {
		if filepath.IsAbs(dir) {
			dirs = append(dirs, dir)
		}
	}
	if chosen := os.Getenv(sourceVariable); chosen != "" {
		dirs = append(dirs, chosen)
	}
	return dirs
}

var executable = os.Executable // tests replace it

// inArchive returns the directory where an unpacked release has the module, or "".
func (b raftBuild) inArchive() string {
	program, err := executable()
	if err != nil {
		return ""
	}
	target, _ := filepath.EvalSymlinks(program) // only Linux has done that already
	return filepath.Join(filepath.Dir(cmp.Or(target, program)), shipped, b.module)
}

func (b raftBuild) matches(t moduleFiles, origin string) bool {
	if b.sum != "" {
		name := b.module + "@" + b.version
		return t.sum(name) == b.sum || t.withoutCR().sum(name) == b.sum
	}
	checked := false
	for file, declared := range compiled() {
		if path.Dir(file) == origin {
			if !fits(t[path.Base(file)], declared) {
				return false
			}
			checked = true
		}
	}
	return checked
}

// inCache returns the directory where the go command puts the module.
func (b raftBuild) inCache() string {
	name := strings.ToLower(capital.ReplaceAllString(b.module+"@"+b.version, "!$0"))
	home, _ := os.UserHomeDir()
	gopath := filepath.SplitList(cmp.Or(goEnv("GOPATH"), filepath.Join(home, "go")))[0]
	return filepath.Join(cmp.Or(goEnv("GOMODCACHE"), filepath.Join(gopath, "pkg", "mod")), name)
}

// goEnv returns a variable from the environment, or else from the file that `go env -w` writes.
func goEnv(name string) string {
	if value := os.Getenv(name); value != "" || os.Getenv("GOENV") == "off" {
		return value
	}
	config, _ := os.UserConfigDir()
	text, _ := read(cmp.Or(os.Getenv("GOENV"), filepath.Join(config, "go", "env")))
	for line := range strings.Lines(string(text)) {
		if value, ok := strings.CutPrefix(line, name+"="); ok {
			return strings.TrimSpace(value)
		}
	}
	return ""
}
