package shrink

import (
	"os"
	"testing"

	"raftscope/engine"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}
