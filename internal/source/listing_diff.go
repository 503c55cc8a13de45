package source

import (
	"bytes"
	"cmp"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Diff says how a local copy of raft differs from a release.
type Diff struct {
	Release string // like v1.7.3
	Edits   []Edit // by file and line; at least one
}

// Edit is a place where adjacent lines differ.
type Edit struct {
	Frame          // the first new line, or the one after those that were removed. Its Name is "" outside of a function
	Lines   int    // how many are new
	Was     []Line // what the release has instead
	Unbuilt bool   // the file is newer than the program, which may run other code
}

// Has reports whether a line is new. d may be nil.
func (d *Diff) Has(file string, line int) bool {
	return d != nil && slices.ContainsFunc(d.Edits, func(e Edit) bool { return e.File == file && e.Line <= line && line < e.Line+e.Lines })
}

// RaftChanges compares this program's raft with its release in the module cache. It returns nil unless raft is a local
// copy, both are on this machine, and they differ. Only the first call reads from the disk.
var RaftChanges = sync.OnceValue(func() *Diff {
	b := thisBuild()
	if b.version != LocalCopy {
		return nil
	}
	release := raftBuild{module: RaftModule, version: cmp.Or(b.replaces, PinnedRelease)}
	old, err := readTree(release.inCache())
	origin := raftOrigin()
	dir := DirOf(Frame{File: path.Join(origin, "raft.go")})
	if err != nil || dir == "" {
		return nil
	}
	own, _ := readTree(dir) // Dir has just read it
	edits := compare(origin, old, own)
	if len(edits) == 0 {
		return nil
	}
	for i, e := range edits {
		edits[i].Unbuilt = newerThanProgram(filepath.Join(dir, path.Base(e.File)))
	}
	return &Diff{release.version, edits}
})

func newerThanProgram(file string) bool {
	program, _ := executable()
	built, err := os.Stat(program)
	edited, errFile := os.Stat(file)
	return err == nil && errFile == nil && edited.ModTime().After(built.ModTime())
}

// compare returns the edits in the files of raft's package, which the compiler saw in origin.
func compare(origin string, old, own moduleFiles) (all []Edit) {
	for _, name := range slices.Sorted(maps.Keys(own)) {
		compiled := path.Ext(name) == ".go" && path.Dir(name) == "." && !strings.HasSuffix(name, "_test.go")
		if !compiled || len(own[name]) == 0 || bytes.Equal(old[name], own[name]) {
			continue
		}
		was, is := split(old[name]).Lines, split(own[name]).Lines
		a, b := texts(was), texts(is)
		for i, j := 0, 0; i < len(a) || j < len(b); i, j = i+1, j+1 {
			removed, added := untilEqual(a[i:], b[j:])
			if removed+added > 0 {
				line := min(j+1, len(b))
				at := Frame{Function: RaftModule + "." + functionAt(b[:line]), File: path.Join(origin, name), Line: line}
				all = append(all, Edit{Frame: at, Lines: added, Was: was[i : i+removed]})
			}
			i, j = i+removed, j+added
		}
	}
	return all
}

func texts(lines []Line) (all []string) {
	for _, l := range lines {
		all = append(all, l.String())
	}
	return all
}

// untilEqual returns the fewest lines to skip in a and b, so that both continue alike or end.
func untilEqual(a, b []string) (i, j int) {
	const alike = 3 // a single brace or blank line proves nothing
	if len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		return 0, 0
	}
	for skipped := 1; ; skipped++ {
		for i := max(0, skipped-len(b)); i <= min(skipped, len(a)); i++ {
			if j := skipped - i; slices.Equal(a[i:min(len(a), i+alike)], b[j:min(len(b), j+alike)]) {
				return i, j
			}
		}
	}
}

var declaration = regexp.MustCompile(`^func (?:\(.*?\) )?(\w+)`)

// functionAt returns the name of the function that has the last of these lines, or "".
func functionAt(lines []string) string {
	for _, line := range slices.Backward(lines) {
		if m := declaration.FindStringSubmatch(line); m != nil {
			return m[1]
		} else if line == "}" {
			break
		}
	}
	return ""
}
