package hook

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"github.com/hashicorp/raft"
)

// nameMax is the length in bytes from which a name is cut for a file. Most file systems allow 255.
const nameMax = 100

// scope is a test, or the process outside of all tests.
type scope struct {
	name     string // of the test
	parent   *scope // the test that this is a subtest of, or nil
	clusters []*cluster
	ended    bool
	failed   bool
}

// process has the nodes of a server, and those that belong to no test.
var process = &scope{name: "TestMain"}

// cluster is a directory of recordings.
type cluster struct {
	dir   string
	nodes map[raft.ServerID]*node // the latest for each ID
}

// clusterFor returns the cluster of a node that starts. IDs are unique in a cluster, so an ID that is in use begins another one.
func (s *scope) clusterFor(id raft.ServerID, hasRun bool) (*cluster, error) {
	if hasRun {
		if c := s.restarting(id); c != nil {
			return c, nil
		}
	}
	for _, c := range s.clusters {
		if n := c.nodes[id]; n == nil || n.stopped.Load() {
			return c, nil
		}
	}

	dir, err := s.newDir()
	if err != nil {
		return nil, err
	}
	c := &cluster{dir, map[raft.ServerID]*node{}}
	s.clusters = append(s.clusters, c)
	return c, nil
}

// restarting returns the cluster in which a node has stopped, or nil. A subtest can restart a node of its parents, or of TestMain.
func (s *scope) restarting(id raft.ServerID) *cluster {
	for _, c := range s.clusters {
		if n := c.nodes[id]; n != nil && n.stopped.Load() {
			return c
		}
	}
	if s == process {
		return nil
	}
	return cmp.Or(s.parent, process).restarting(id)
}

// nodes returns the nodes that have a recorder.
func (s *scope) nodes() (all []*node) {
	for _, c := range s.clusters {
		for _, n := range c.nodes {
			if n.recorder != nil {
				all = append(all, n)
			}
		}
	}
	return all
}

// newDir makes the directory for the scope's next cluster. A server finds the same ones after a restart. A test never does.
func (s *scope) newDir() (string, error) {
	root := cmp.Or(keptDir, runDir)
	if !inTests() {
		if len(s.clusters) > 0 {
			root = filepath.Join(root, fmt.Sprint("cluster-", len(s.clusters)+1))
		}
		return root, os.MkdirAll(root, 0o700)
	}

	program := strings.TrimSuffix(strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe"), ".test")
	root = filepath.Join(root, safeName(program))
	if err := os.MkdirAll(root, 0o700); err != nil {
		return "", err
	}

	first := filepath.Join(root, safeName(strings.ReplaceAll(s.name, "/", ".")))
	dir := first
	for number := 2; ; number++ {
		if err := os.Mkdir(dir, 0o700); !errors.Is(err, fs.ErrExist) {
			return dir, err
		}
		dir = fmt.Sprint(first, "-", number)
	}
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
