package hook

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"os"
	"slices"

	"raftscope/engine/record/ledger"
)

var (
	// isFuzzWorker says that the process may run millions of tests. They must leave nothing behind if they pass.
	isFuzzWorker = slices.Contains(os.Args, "-test.fuzzworker")
	// isChild says that another process of the run has started this one.
	isChild = os.Getenv(ledger.ParentEnv) != "" && !isFuzzWorker
)

func init() {
	if runDir == "" {
		return
	}
	if isChild {
		process.report(ledger.Line{Event: ledger.Spawned, Parent: os.Getenv(ledger.ParentEnv)})
	}
	os.Setenv(ledger.ParentEnv, process.id)
}

// processID is unique among the processes of a run. The system's IDs are not, because it reuses them.
func processID() string {
	var id [8]byte
	rand.Read(id[:])
	return hex.EncodeToString(id[:])
}

// list adds a test and its parents to the ledger. Most subtests never need that.
func (s *scope) list() {
	if s.listed {
		return
	}

	parent := cmp.Or(s.parent, process)
	parent.list()
	s.listed = true
	s.report(ledger.Line{Event: ledger.Began, Parent: parent.id, Name: s.name})
	s.reportResult() // a goroutine can outlive its subtest
}

func (s *scope) reportResult() {
	if s.listed && s.result != "" {
		s.report(ledger.Line{Event: s.result})
	}
}

func (s *scope) report(line ledger.Line) {
	if runDir == "" {
		return
	}

	line.Scope = s.id
	if err := ledger.Append(runDir, line); err != nil {
		warn("cannot list the recordings: %q", err)
	}
}
