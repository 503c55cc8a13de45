package engine

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"raftscope/engine/internal/runtimeseed"
)

func TestSupport(t *testing.T) {
	denied := fmt.Errorf("ptrace: %w", os.ErrPermission)
	for _, c := range []struct {
		name      string
		change    func(*Support)
		holds     []bool // timeouts, runs, on a busy machine, checkpoints
		shortfall string
	}{
		{"everything", func(*Support) {}, []bool{true, true, true, true}, ""},
		{"macOS", func(s *Support) { s.system, s.checkpoints, s.couldFork = "darwin", false, false }, []bool{true, true, false, false}, ""},
		{"no ptrace", func(s *Support) { s.monitor = denied }, []bool{true, true, false, true},
			"runs can differ on a busy machine (ptrace: permission denied). To fix that, allow ptrace"},
		{"a newer Go that obeys", func(s *Support) { s.newerGo, s.checkpoints = true, false }, []bool{true, true, true, false},
			"with go1.99, checkpoints are off, so time travel is slower. To fix that, build with GOTOOLCHAIN=" + toolchain},
		{"a newer Go with other selects", func(s *Support) { s.newerGo, s.checkpoints, s.seeded = true, false, runtimeseed.Timeouts }, []bool{true, false, false, false},
			"with go1.99, equal seeds can give different runs, and undo can fail. To fix that, build with GOTOOLCHAIN=" + toolchain},
		{"nothing", func(s *Support) { s.checkpoints, s.seeded, s.monitor = false, runtimeseed.OwnTimeouts, denied }, []bool{false, false, false, false},
			"with go1.99, seeds give other elections, and undo can fail. To fix that, build with GOTOOLCHAIN=" + toolchain +
				". Also, runs can differ on a busy machine (ptrace: permission denied). To fix that, allow ptrace"},
	} {
		s := Support{goRelease: "go1.99", system: "linux", seeded: runtimeseed.Everything, checkpoints: true, couldFork: true}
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
	for v, want := range map[string]bool{"go1.26.8": false, "go1.27.9": false, "go1.28rc1": true, "go1.28.0 X:simd": true, "go1.29-devel_abc123": true} {
		if isNewer(v) != want {
			t.Errorf("%s: want %v", v, want)
		}
	}
}
