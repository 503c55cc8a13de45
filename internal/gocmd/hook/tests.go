package hook

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"os"
	"runtime"
	"runtime/pprof"
	"slices"
	"strings"
	"sync"
	"testing"
	"unsafe"

	"raftscope/internal/gocmd/ledger"
)

// A goroutine inherits the pprof labels of the one that starts it. So each test sets a label, and its address identifies the test.
//
//go:linkname goroutineLabels runtime/pprof.runtime_getProfLabel
func goroutineLabels() unsafe.Pointer

var (
	entered  = map[*testing.T]bool{}
	byLabels = map[unsafe.Pointer]*scope{} // the tests that run
	unpassed []*scope                      // the tests that run or have failed, in the order of their starts
)

// ledgerName is unique among the processes of a run. Their IDs are not, because the system reuses them.
var ledgerName = sync.OnceValue(func() string {
	var name [8]byte
	rand.Read(name[:])
	return hex.EncodeToString(name[:])
})

// Enter gives t the nodes that this goroutine starts from now on, and those of its new goroutines. Each function of a test file
// that looks like a test or a subtest begins with it. Helpers can look the same, so only the first call for t counts.
func Enter(t *testing.T) {
	isRealTest := t != nil && t.Name() != "" // a helper can get a T that package testing has not made
	if !recording() || !isRealTest {
		return
	}

	mu.Lock()
	defer mu.Unlock()
	if entered[t] {
		return
	}
	entered[t] = true

	s := &scope{name: t.Name(), parent: byLabels[goroutineLabels()]}
	pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels("test", s.name)))
	labels := goroutineLabels()
	byLabels[labels] = s
	unpassed = append(unpassed, s)
	if len(process.clusters) > 0 {
		writeLedger()
	}

	t.Cleanup(func() { s.leave(t, labels) }) // the first cleanup runs last, after those that stop the nodes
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
	for _, s := range unpassed {
		if s.ended {
			continue
		}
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

// leave ends the recordings of a test, and deletes them if nobody wants them.
func (s *scope) leave(t *testing.T, labels unsafe.Pointer) {
	failed := t.Failed() || panicking()

	mu.Lock()
	delete(byLabels, labels)
	s.ended = true
	s.failed = failed
	nodes := s.nodes()
	mu.Unlock()

	for _, n := range nodes {
		n.close()
	}
	Flush()

	mu.Lock()
	defer mu.Unlock()
	if !failed {
		unpassed = slices.DeleteFunc(unpassed, func(other *scope) bool { return other == s })
	}
	if len(s.clusters)+len(process.clusters) > 0 {
		writeLedger()
	}

	for _, c := range s.clusters {
		switch {
		case !failed && keptDir == "":
			os.RemoveAll(c.dir)
		case failed && runDir == "": // the program is from "go test -c", so nobody reads a ledger
			t.Logf("To open its cluster, type: raftscope replay %q", c.dir)
		}
	}
}

// panicking reports whether a panic has called this cleanup. Package testing only marks the test as failed after its cleanups.
func panicking() bool {
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for {
		frame, more := frames.Next()
		if strings.HasPrefix(frame.Function, "runtime.gopanic") {
			return true
		}
		if !more {
			return false
		}
	}
}

// writeLedger lists the clusters of all tests that have not passed. Any of them may use the clusters of the process.
func writeLedger() {
	if runDir == "" {
		return
	}

	var entries []ledger.Entry
	for _, s := range unpassed {
		for _, c := range slices.Concat(s.clusters, process.clusters) {
			entries = append(entries, ledger.Entry{Test: s.name, Dir: c.dir, Failed: s.failed})
		}
	}
	if err := ledger.Write(runDir, ledgerName(), entries); err != nil {
		warn("cannot list the recordings: %q", err)
	}
}
