package tui_test

import (
	"os"
	"testing"

	"raftscope/engine"
	"raftscope/internal/cli"
	"raftscope/internal/testing/tier"
	"raftscope/tui"
)

// TestMain is outside of package tui, because the command line imports that.
func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	if os.Getenv(tui.ProgramEnv) != "" {
		os.Exit(cli.Main())
	}
	os.Exit(m.Run())
}
