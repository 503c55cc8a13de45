package engine

import (
	"errors"
	"slices"
	"testing"

	"raftscope/engine/internal/runtimeseed"
)

func TestSupport(t *testing.T) {
	const rebuild = ". To fix that, build with GOTOOLCHAIN=" + toolchain
	const maps = "runs differ if the app depends on the order of a map above 8 keys. To fix that, allow ptrace"
	newer := func(s *Support) { s.newerGo, s.holdsMonitor, s.checkpoints = true, false, false }
	macOS := func(s *Support) { s.checkpoints, s.couldFork, s.hashKey = false, false, errors.New("needs Linux") }
	for _, c := range []struct {
		name      string
		change    func(*Support)
		holds     []bool // timeouts, runs, on a busy machine, checkpoints, mutexes, their waiters, maps
		shortfall string
	}{
		{"everything", func(*Support) {}, []bool{true, true, true, true, true, true, true}, ""},
		{"macOS", macOS, []bool{true, true, true, false, true, true, false}, ""},
		{"an app without ptrace", func(s *Support) { s.hashKey = errNoPtrace }, []bool{true, true, true, true, true, true, false}, maps},
		{"unknown mutexes", func(s *Support) { s.mutexOrder = errUnknownMutexes }, []bool{true, true, true, true, false, false, true}, ""},
		{"an app without mprotect", func(s *Support) { s.mutexOrder = runtimeseed.ErrNoMprotect }, []bool{true, true, true, true, true, false, true},
			"runs can differ if the app has a contended mutex. To fix that, allow mprotect to make code writable"},
		{"a newer Go that obeys", newer, []bool{true, true, false, false, true, true, true},
			"with go1.99, runs can differ on a busy machine, and time travel is slower" + rebuild},
		{"a newer Go on macOS", func(s *Support) { newer(s); macOS(s) }, []bool{true, true, false, false, true, true, false},
			"with go1.99, runs can differ on a busy machine" + rebuild},
		{"a newer Go with other selects", func(s *Support) { newer(s); s.seeded = runtimeseed.Timeouts }, []bool{true, false, false, false, true, true, true},
			"with go1.99, equal seeds can give different runs, and undo can fail" + rebuild},
		{"nothing", func(s *Support) { newer(s); s.seeded, s.hashKey = runtimeseed.OwnTimeouts, errNoPtrace }, []bool{false, false, false, false, true, true, false},
			"with go1.99, seeds give other elections, and undo can fail" + rebuild + ". Also, " + maps},
	} {
		s := Support{goRelease: "go1.99", arch: "amd64", seeded: runtimeseed.Everything, holdsMonitor: true, checkpoints: true, couldFork: true}
		c.change(&s)
		var holds []bool
		for _, g := range s.Guarantees() {
			holds = append(holds, g.Missing == "")
		}
		if !slices.Equal(holds, c.holds) || s.Shortfall() != c.shortfall {
			t.Errorf("%s: got %v and %q, want %v and %q", c.name, holds, s.Shortfall(), c.holds, c.shortfall)
		}
	}
}

func TestIsNewer(t *testing.T) {
	for v, want := range map[string]bool{"go1.27.9": false, "go1.28rc1": true, "go1.28.0 X:simd": true, "go1.29-devel_abc123": true} {
		if isNewer(v) != want {
			t.Errorf("%s: want %v", v, want)
		}
	}
}
