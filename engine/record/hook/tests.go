package hook

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"runtime/pprof"
	"slices"
	"strings"
	"testing"
	"time"
	"unsafe"

	"github.com/hashicorp/raft"

	"raftscope/engine/record/ledger"
)

// A goroutine inherits the pprof labels of the one that starts it. So each test sets a label, and its address identifies the test.
//
//go:linkname goroutineLabels runtime/pprof.runtime_getProfLabel
func goroutineLabels() unsafe.Pointer

var (
	entered  = map[*testing.T]bool{}
	byLabels = map[unsafe.Pointer]*scope{} // the tests whose top test runs
	running  []*scope                      // the tests that run, in the order of their starts
)

// Enter gives t the nodes that this goroutine starts from now on, and those of its new goroutines. Each function of a test file
// that looks like a test or a subtest begins with it, and defers exit. Helpers can look the same, so only the first call for t counts.
func Enter(t *testing.T) (exit func()) {
	isRealTest := t != nil && t.Name() != "" // a helper can get a T that package testing has not made
	if !recording() || !isRealTest {
		return func() {}
	}

	mu.Lock()
	defer mu.Unlock()
	if entered[t] {
		return func() {}
	}
	entered[t] = true

	s := &scope{id: fmt.Sprint(process.id, "/", len(entered)), name: t.Name(), t: t, parent: parentOf(t.Name())}
	above := cmp.Or(s.parent, process)
	s.passBefore = cmp.Or(above.lastPass, above.passBefore)
	pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels("test", s.name)))
	byLabels[goroutineLabels()] = s
	running = append(running, s)

	if s.parent != nil {
		s.parent.subtests = append(s.parent.subtests, s)
	} else if !isFuzzWorker {
		s.list() // it may use the nodes of the process, or start a child
	}
	t.Cleanup(func() { s.leave(t) }) // the first cleanup runs last, after those that stop the nodes
	return s.onExit
}

// parentOf returns the parent of a test that begins on this goroutine, or nil. The name helps if that has set its own labels.
func parentOf(name string) *scope {
	if s := byLabels[goroutineLabels()]; s != nil {
		return s
	}
	return runningAbove(name)
}

// runningAbove returns the innermost test that runs, and can have a subtest with a name. It returns nil if there is none.
func runningAbove(name string) *scope {
	for _, s := range slices.Backward(running) {
		if strings.HasPrefix(name, s.name+"/") {
			return s
		}
	}
	return nil
}

// top returns the top test of a test.
func (s *scope) top() *scope {
	for s.parent != nil {
		s = s.parent
	}
	return s
}

// EnterSuite is Enter for a method of a suite like testify's, whose library starts the subtests.
func EnterSuite(suite any) {
	defer func() { _ = recover() }() // T can be promoted from a nil pointer
	if s, ok := suite.(interface{ T() *testing.T }); ok {
		Enter(s.T())
	}
}

func inTests() bool { return testing.Testing() }

// currentScope returns the scope of the calling goroutine. That has no test's labels if it is older than the test, or has set its own.
// Then the node belongs to the only test that runs, if there is just one with its parents.
func currentScope() *scope {
	if s := byLabels[goroutineLabels()]; s != nil {
		return s
	}

	var innermost *scope
	for _, s := range running {
		if s.parent != innermost {
			return process
		}
		innermost = s
	}
	if innermost == nil {
		return process
	}
	return innermost
}

// leave ends a test. The nodes that a subtest leaves running continue to record, because later subtests may use them.
func (s *scope) leave(t *testing.T) {
	s.onExit() // a cleanup can fail too
	isTop := s.parent == nil

	mu.Lock()
	running = slices.DeleteFunc(running, func(other *scope) bool { return other == s })
	if isTop {
		maps.DeleteFunc(byLabels, func(_ unsafe.Pointer, other *scope) bool { return other.top() == s })
	}
	ending := slices.DeleteFunc(s.nodes(), func(n *node) bool { return !isTop && !n.stopped.Load() })
	mu.Unlock()

	for _, n := range ending {
		n.close()
	}
	Flush()

	mu.Lock()
	defer mu.Unlock()
	for _, f := range s.allFolders() { // this frees their stores and recorders
		maps.DeleteFunc(f.nodes, func(_ raft.ServerID, n *node) bool { return slices.Contains(ending, n) })
	}

	s.result = cmp.Or(s.failed, ledger.Passed)
	isBubble := !isTop && s.name == s.parent.name
	if s.result == ledger.Passed && !isBubble && !t.Skipped() {
		cmp.Or(s.parent, process).lastPass = time.Now()
	}
	s.reportResult()
	if isTop {
		s.dispose(t, s.result != ledger.Passed)
	}
}

// dispose deletes the recordings of a top test if nobody will read them.
func (s *scope) dispose(t *testing.T, failed bool) {
	var dirs string
	for _, f := range s.allFolders() {
		dirs += fmt.Sprintf(" %q", f.dir)
		if !failed && keptDir == "" && isFuzzWorker {
			os.RemoveAll(f.dir)
		}
	}

	if failed && runDir == "" && dirs != "" { // the program is from "go test -c", so nobody reads a ledger
		t.Logf("To open its cluster, type: raftscope replay --worst%s", dirs)
	}
}
