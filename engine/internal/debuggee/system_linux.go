package debuggee

import (
	"os"
	"os/signal"
	"runtime"
	"syscall"

	"golang.org/x/sys/unix"

	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/base/datadir"
)

// ParentDied is the signal that a debuggee gets when its parent dies. It handles no other one: a handler needs the
// debuggee's only processor, and the wait for a command blocks that. So SIGTERM kills it, and its session removes the folder.
const ParentDied = syscall.SIGUSR1

// reserveMainThread does nothing: on Linux, a session can send a signal to any thread.
func reserveMainThread() {}

// prepareSignals makes a debuggee remove its folder and exit when the parent dies. The goroutine for that is outside the bubble.
func prepareSignals(dir string, wall bool) {
	c := make(chan os.Signal, 1)
	signal.Notify(c, ParentDied)
	// Go moves the running goroutines to a new thread when it first waits for signals. The random
	// generators of that thread are not seeded, so this must happen before raft starts.
	if !wall {
		runtime.Gosched()
		runtimeseed.Quiet()
	}
	go func() {
		<-c
		datadir.Remove(dir)
		os.Exit(128 + int(syscall.SIGTERM))
	}()
}

// allowAttach lets the parent's other children, like Delve, trace this process. With Yama's ptrace_scope 1, only
// ancestors may. Without Yama, the call fails and is not needed.
func allowAttach() { unix.Prctl(unix.PR_SET_PTRACER, uintptr(os.Getppid()), 0, 0, 0) }
