package gocmd

import (
	"bytes"
	"maps"
	"slices"
	"strings"
)

// recordPath is the package with which a program records itself.
const recordPath = "raftscope/engine/record"

// rewritePlan is the changes to the files of a build.
type rewritePlan struct {
	overlay *overlayFile
	sources map[string]*sourceFile // by path

	redirected  []string // the packages whose raft.NewRaft records
	unreachable []string // those that have one in the module cache, where the go command accepts no overlay
	fault       error    // of a file that stays as it is, for the compiler to refuse. The other packages can still be tested
}

// newPlan redirects raft.NewRaft in all packages that allow it, and prepares the tests and programs that import one of those.
func newPlan(all packageList, o *overlayFile, moduleCache string) *rewritePlan {
	pl := &rewritePlan{overlay: o, sources: map[string]*sourceFile{}}
	calls := map[string]bool{}   // by the path of a file
	records := map[string]bool{} // by ImportPath: the package or one of its dependencies is redirected

	for _, p := range all {
		if isRaftWithTests := p.path() == raftPath && p.ForTest == raftPath; isRaftWithTests {
			pl.redirected = append(pl.redirected, raftPath)
		}
		if p.Standard || isRaftOrRaftscope(p) {
			continue
		}

		hasCall := pl.redirect(p, calls)
		switch {
		case hasCall && isBelow(moduleCache, p.Dir):
			pl.unreachable = append(pl.unreachable, p.path())
			hasCall = false
		case hasCall:
			pl.redirected = append(pl.redirected, p.path())
		}
		if !hasCall && pl.makesCluster(p) {
			pl.redirected = append(pl.redirected, p.path())
			hasCall = true
		}
		records[p.ImportPath] = hasCall || slices.ContainsFunc(p.Imports, func(path string) bool { return records[path] })
	}

	prepared := map[string]bool{}
	for _, p := range all {
		// An internal test can get a node from a helper that an external one has set up, so the whole program counts.
		if isRecorded := records[p.ImportPath] || records[p.ForTest+".test"]; isRecorded && p.path() != raftPath {
			pl.prepare(p, prepared)
		}
	}

	maps.DeleteFunc(pl.sources, func(path string, s *sourceFile) bool { return len(s.insertions) == 0 || isBelow(moduleCache, path) })
	return pl
}

// isRaftOrRaftscope reports whether a plan leaves a package alone. The recorder's own raft.NewRaft would record a node twice, and the
// simulation's has probes. For raft, see rewrite_raft_copy.go.
func isRaftOrRaftscope(p *listedPackage) bool {
	return p.path() == raftPath || p.Module != nil && p.Module.Path == "raftscope"
}

// redirect reports whether a package has a raft.NewRaft. calls remembers that for each file, because tests list files again.
func (pl *rewritePlan) redirect(p *listedPackage, calls map[string]bool) (found bool) {
	if !p.imports(raftPath) {
		return false
	}

	for _, path := range p.files() {
		if _, done := calls[path]; !done {
			s := pl.sourceWith(path, "NewRaft")
			calls[path] = s != nil && s.redirect()
		}
		found = found || calls[path]
	}
	return found
}

// makesCluster reports whether a package lets raft start its nodes.
func (pl *rewritePlan) makesCluster(p *listedPackage) bool {
	return p.imports(raftPath) && slices.ContainsFunc(p.files(), func(path string) bool {
		s := pl.sourceWith(path, "MakeCluster")
		return s != nil && s.makesCluster()
	})
}

// prepare changes the tests and function main of a package. done has the files that are changed already.
func (pl *rewritePlan) prepare(p *listedPackage, done map[string]bool) {
	if p.isGenerated() {
		return
	}

	for _, path := range p.files() {
		isTest := strings.HasSuffix(path, "_test.go")
		if done[path] || !isTest && p.Name != "main" {
			continue
		}
		done[path] = true

		switch s := pl.sourceWith(path, "func"); {
		case s == nil:
		case isTest:
			s.enterTests()
		default:
			s.flushInMain()
		}
	}
}

// sourceWith parses a file once. It returns nil if the file lacks a word, or has a fault.
func (pl *rewritePlan) sourceWith(path, word string) *sourceFile {
	if s := pl.sources[path]; s != nil {
		return s
	}

	text, err := pl.overlay.read(path)
	if err != nil {
		pl.fault = &goError{err.Error()}
	}
	if !bytes.Contains(text, []byte(word)) {
		return nil
	}

	s, err := parseSource(path, text)
	if err != nil {
		pl.fault = &goError{err.Error()}
		return nil
	}
	pl.sources[path] = s
	return s
}

// apply puts the changed files into the overlay.
func (pl *rewritePlan) apply(hookPath string) error {
	for path, s := range pl.sources {
		if err := pl.overlay.put(path, s.rewritten(hookPath)); err != nil {
			return err
		}
	}
	return nil
}
