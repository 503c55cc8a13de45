//go:build unix && !linux

package debuggee

import (
	"os"
	"os/signal"
	"runtime"
	"syscall"

	"raftscope/engine/internal/runtimeseed"
)

// reserveMainThread starts the two goroutines of os/signal, which each keep a thread forever. During initialization, neither
// can get the main thread, which prepareSignals needs. It could if the user's setup started them.
func reserveMainThread() {
	signal.Notify(make(chan os.Signal, 1), syscall.SIGWINCH)
	runtime.Gosched()
}

// prepareSignals moves a cluster to the main thread. That one gets the SIGQUIT of a session, and Go cannot print the
// stack of a goroutine that runs on another.
func prepareSignals(_ string, wall bool) {
	if !wall {
		runtimeseed.MoveToMainThread()
	}
}

// allowAttach does nothing: on this system, a process cannot name its debugger.
func allowAttach() {}
