package hook

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/hashicorp/raft"

	"raftscope/engine/record/ledger"
)

// nameMax is the length in bytes from which a name is cut for a file. Most file systems allow 255.
const nameMax = 100

// scope is a test, or the process outside of all tests.
type scope struct {
	id       string     // in the ledger
	name     string     // of the test
	t        *testing.T // nil for the process
	parent   *scope     // the test that this is a subtest of, or nil
	subtests []*scope
	folders  []*folder
	listed   bool         // the ledger has its beginning
	result   ledger.Event // empty while the test runs
	failed   ledger.Event // Failed or SubtestFailed, as soon as that is known

	lastPass   time.Time // of a subtest, or of a top test for the process
	passBefore time.Time // the latest lastPass above it, when it began
}

// process has the nodes of a server, and those that belong to no test.
var process = &scope{id: processID(), name: "TestMain", listed: true}

// folder is a directory of recordings. Which of its nodes are one cluster only shows later, so package join decides that.
type folder struct {
	dir   string
	nodes map[raft.ServerID]*node // the latest for each ID
}

// identity is what a starting node shows of itself, without a read of its stores.
type identity struct {
	id      raft.ServerID
	address raft.ServerAddress
	store   raft.StableStore // nil unless it is a pointer, because comparing other types can panic
}

func identify(conf *raft.Config, stable raft.StableStore, trans raft.Transport) identity {
	who := identity{id: conf.LocalID}
	if trans != nil {
		who.address = trans.LocalAddr()
	}
	if reflect.ValueOf(stable).Kind() == reflect.Pointer {
		who.store = stable
	}
	return who
}

// folderFor returns the folder for a node that starts. It continues the file of a stopped node with its store, or else its address.
func (s *scope) folderFor(who identity) (*folder, error) {
	hasStore := func(_ *scope, _ *folder, n *node) bool { return who.store != nil && n.store == who.store }
	hasAddress := func(owner *scope, f *folder, n *node) bool { // a subtest can reuse the addresses of a cluster that has ended
		return n.address == who.address && (owner == s || f.isRunning())
	}
	if f := cmp.Or(s.findStopped(who.id, hasStore), s.findStopped(who.id, hasAddress)); f != nil {
		return f, nil
	}

	for _, f := range s.folders {
		if n := f.nodes[who.id]; n == nil || n.stopped.Load() {
			return f, nil
		}
	}

	dir, err := s.newDir()
	if err != nil {
		return nil, err
	}
	f := &folder{dir, map[raft.ServerID]*node{}}
	s.folders = append(s.folders, f)
	return f, nil
}

// findStopped returns the folder of a matching node that has stopped, or nil. A subtest can restart a node of its parents, or of TestMain.
func (s *scope) findStopped(id raft.ServerID, matches func(*scope, *folder, *node) bool) *folder {
	for _, f := range s.folders {
		if n := f.nodes[id]; n != nil && n.stopped.Load() && matches(s, f, n) {
			return f
		}
	}
	if s == process {
		return nil
	}
	return cmp.Or(s.parent, process).findStopped(id, matches)
}

func (f *folder) isRunning() bool {
	for _, n := range f.nodes {
		if !n.stopped.Load() {
			return true
		}
	}
	return false
}

// allFolders returns the folders of the scope and its subtests.
func (s *scope) allFolders() (all []*folder) {
	all = append(all, s.folders...)
	for _, subtest := range s.subtests {
		all = append(all, subtest.allFolders()...)
	}
	return all
}

// nodes returns the nodes of the scope and its subtests that have a recorder.
func (s *scope) nodes() []*node { return nodesIn(s.allFolders()) }

func nodesIn(folders []*folder) (all []*node) {
	for _, f := range folders {
		for _, n := range f.nodes {
			if n.recorder != nil {
				all = append(all, n)
			}
		}
	}
	return all
}

// newDir makes the directory for the scope's next folder. A server finds the same ones after a restart. A test never does.
func (s *scope) newDir() (string, error) {
	root := cmp.Or(keptDir, runDir)
	if !inTests() && keptDir != "" {
		if len(s.folders) > 0 {
			root = filepath.Join(root, fmt.Sprint("cluster-", len(s.folders)+1))
		}
		return root, os.MkdirAll(root, 0o700)
	}

	program := strings.TrimSuffix(strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe"), ".test")
	stem := filepath.Join(root, safeName(program), safeName(strings.ReplaceAll(s.name, "/", ".")))
	dir, err := ledger.NewDir(stem)
	if err == nil {
		s.list()
		s.report(ledger.Line{Event: ledger.Made, Dir: dir, Stem: stem})
	}
	return dir, err
}

// fileName returns the name of a node's recording. IDs like "a:1" and "a/1" get different ones, also in different processes.
func fileName(id raft.ServerID) string {
	name := safeName(string(id))
	if name != string(id) {
		name += fmt.Sprintf("-%08x", crc32.ChecksumIEEE([]byte(id)))
	}
	return name + ".rsc"
}

// safeName returns a name for a file that is not hidden, and that a shell needs no quotes for.
func safeName(text string) string {
	name := strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || r == '.' || r == '-' {
			return r
		}
		return '_'
	}, text)
	name = strings.ToValidUTF8(name[:min(len(name), nameMax)], "")
	return cmp.Or(strings.Trim(name, ".-"), "_")
}
