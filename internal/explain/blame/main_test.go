package blame_test

import (
	"os"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// run returns the end of a run in which n1 leads before the commands.
func run(t testing.TB, options, commands string) replay.View {
	return scenariotest.Lines(t, "cluster leader=n1 "+options+"\nrun until leader ; advance 200ms\n"+commands).View()
}
