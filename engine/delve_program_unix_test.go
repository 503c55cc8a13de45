//go:build unix

package engine

import (
	"fmt"
	"io"
	"os"
	"sync"
	"syscall"
	"testing"
)

// endEnv makes the test's program stand in for Delve, and says how it ends.
const endEnv = "RAFTSCOPE_TEST_DELVE"

func init() {
	end := os.Getenv(endEnv)
	if end == "" {
		return
	}
	syscall.Setrlimit(syscall.RLIMIT_CORE, new(syscall.Rlimit))
	fmt.Print("(dlv) \"panic: only a variable\"\n(dlv) ")
	switch end {
	case "panic":
		panic("a bug")
	case "fatal":
		new(sync.Mutex).Unlock()
	}
	os.Exit(unanswered)
}

func TestCrashOfDelveFails(t *testing.T) {
	device, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer device.Close()
	for end, fails := range map[string]bool{"unanswered": false, "panic": true, "fatal": true} {
		t.Setenv(endEnv, end)
		for _, out := range []io.Writer{device, io.Discard} {
			if err := delveProgram(os.Args[0]).Attach(t.Context(), delveTarget{Dir: t.TempDir()}, nil, out); (err != nil) != fails {
				t.Errorf("%s, with output to %T: got %v", end, out, err)
			}
		}
	}
}
