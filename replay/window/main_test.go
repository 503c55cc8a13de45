package window_test

import (
	"os"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/tier"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}
