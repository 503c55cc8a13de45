package dialog

import (
	"os"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/tier"
)

// TestMain makes the test binary a cluster if a session started it as one.
func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}
