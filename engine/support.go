package engine

import (
	"fmt"
	"go/version"
	"runtime"
	"strings"
	"sync/atomic"

	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/grammar"
)

// toolchain is the newest Go release with which everything works.
const toolchain = "go1.27.3"

// What this process has learned from the clusters that it has started in virtual time.
var (
	ranVirtual atomic.Bool
	monitorErr atomic.Pointer[error] // why the monitor thread of one kept running
)

// Support is what this program can promise on this system. Determinism depends on Go's runtime and on
// the kernel, so it can be partial.
type Support struct {
	goRelease, system string // like go1.27.3 and linux
	newerGo           bool   // than toolchain
	seeded            runtimeseed.Reach
	monitor           error // why Go's monitor thread cannot be stopped on Linux
	checkpoints       bool
	couldFork         bool // checkpoints only depend on the Go release
}

// KnownSupport returns what is known without starting a cluster. ran is false as long as none has run
// in virtual time. Until then, the system may still refuse ptrace.
func KnownSupport() (s Support, ran bool) {
	s = Support{
		goRelease: runtime.Version(), system: runtime.GOOS, newerGo: isNewer(runtime.Version()), seeded: runtimeseed.Seeded(),
		checkpoints: forkproc.Supported, couldFork: runtime.GOOS == "linux" && runtime.GOARCH == "amd64",
	}
	if err := monitorErr.Load(); err != nil {
		s.monitor = *err
	}
	return s, ranVirtual.Load()
}

// isNewer reports whether a version of Go belongs to a later release than toolchain.
func isNewer(goVersion string) bool {
	goVersion, _, _ = strings.Cut(goVersion, " ") // experiments follow
	return version.Compare(version.Lang(goVersion), version.Lang(toolchain)) > 0
}

// ProbeSupport starts a cluster's process, to see what the system allows.
func ProbeSupport() (Support, error) {
	c := grammar.DefaultCluster()
	c.Start = false
	session, err := Start(c, SessionOptions{})
	if err != nil {
		return Support{}, err
	}
	err = session.Close()
	s, _ := KnownSupport()
	return s, err
}

// Guarantee is one thing that holds or does not.
type Guarantee struct {
	Name    string
	Missing string // why it does not hold; empty if it does
}

// Guarantees returns everything that depends on the Go release or on the system.
func (s Support) Guarantees() []Guarantee {
	timeouts, selects := Guarantee{Name: "seeded election timeouts"}, Guarantee{Name: "deterministic runs"}
	busy, fast := Guarantee{Name: "deterministic on a busy machine"}, Guarantee{Name: "checkpoints, for fast time travel"}
	if s.seeded == runtimeseed.OwnTimeouts {
		timeouts.Missing = "a seed gives other timeouts than with " + toolchain
	}
	switch {
	case s.seeded != runtimeseed.Everything:
		selects.Missing = "raftscope cannot seed the selects of " + s.goRelease
		busy.Missing = "needs deterministic runs"
	case s.system != "linux":
		busy.Missing = "needs Linux"
	case s.monitor != nil:
		busy.Missing = s.monitor.Error()
	}
	switch {
	case s.checkpoints:
	case s.couldFork && s.newerGo:
		fast.Missing = "not tested with " + s.goRelease
	default:
		fast.Missing = "needs linux/amd64, without the race detector"
	}
	return []Guarantee{timeouts, selects, busy, fast}
}

// Shortfall returns one line that says what is lost here, and how to restore it. It is empty if the
// user can do nothing about what is missing, or if nothing is.
func (s Support) Shortfall() string {
	var parts []string
	lost := ""
	switch {
	case s.seeded == runtimeseed.OwnTimeouts:
		lost = "seeds give other elections, and undo can fail"
	case s.seeded == runtimeseed.Timeouts:
		lost = "equal seeds can give different runs, and undo can fail"
	case s.newerGo && s.couldFork:
		lost = "checkpoints are off, so time travel is slower"
	}
	if lost != "" {
		parts = append(parts, fmt.Sprintf("with %s, %s. To fix that, build with GOTOOLCHAIN=%s", s.goRelease, lost, toolchain))
	}
	if s.monitor != nil {
		parts = append(parts, fmt.Sprintf("runs can differ on a busy machine (%v). To fix that, allow ptrace", s.monitor))
	}
	return strings.Join(parts, ". Also, ")
}
