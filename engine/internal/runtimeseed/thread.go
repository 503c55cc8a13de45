package runtimeseed

import "runtime"

// mainThread is the thread that initializes packages.
var mainThread = getm()

// MoveToMainThread makes the only processor of this process run on the main thread, if that is idle. It stays there while
// the monitor is held. Go cannot choose a thread, but a goroutine that blocks while locked to one makes it take the next.
func MoveToMainThread() {
	const threadsMax = 32
	for try := 0; try < threadsMax && getm() != mainThread; try++ {
		locked := make(chan struct{})
		go func() {
			runtime.LockOSThread()
			close(locked)
			select {}
		}()
		<-locked
	}
	Quiet()
}
