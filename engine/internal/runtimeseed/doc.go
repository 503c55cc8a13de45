// Package runtimeseed seeds the random choices that Go's runtime makes.
//
// These choices are: which ready case a select takes, which of two timers of the same instant
// fires first, where the iteration of a map begins, and what the global functions of
// math/rand return. Raft depends on all four. With a [Source], they follow from a seed, so a
// run can be repeated, and another seed gives other choices. Goroutines switch only where
// they block, so no seed shows a data race or preemption between two statements.
//
// The runtime draws all of them from two generators that each thread owns (runtime2.go:
// m.chacha8 and m.cheaprand). The package finds them by their names, so it does not
// depend on their offsets in a Go release, and checks that they obey. [Seeded] reports
// how much of that worked.
//
// A Source controls the thread that calls it. It makes a whole program repeatable
// only if that program runs one goroutine at a time: GOMAXPROCS=1, no preemption
// ([HoldMonitor]), no garbage collection at moments of its own, and no heap profile,
// whose samples draw random numbers too.
//
// For code that blocks under a mutex, [IdleMutexes] and [SetMutexClock] bring mutexes into virtual time.
//
// # What raftscope needs from the runtime
//
// All of these depend on more than Go promises. Files without a directory are in this package.
// docs/reference/limits.md says on which systems each guarantee holds.
//
// Without these linknames, the program does not link:
//
//   - getm, cheaprand and typesByString find the thread's generators (generators.go). If writing to these fails, equal seeds
//     can give different runs.
//   - nanotime gives the real time inside a bubble (engine/internal/rawio/doc.go).
//   - poolCleanup and runtime_registerPoolCleanup let extra collections leave each sync.Pool alone (pools.go).
//   - pprof's labels give the node of a goroutine (engine/app/labels.go). In a user's program, they give its test
//     (engine/record/hook/tests.go).
//
// Without these, runs can differ:
//
//   - GOMAXPROCS, GODEBUG and GOGC allow one goroutine at a time, and collections only at fixed points (engine/child.go).
//   - An init that runs before package sync makes the type caches equal at the start (early/early.go). Otherwise a few
//     processes select differently.
//   - The linkname sched holds the lock of the monitor thread, which would preempt goroutines on a busy machine (monitor.go).
//   - A jump in the mutex's clock fixes the order of its waiters. That needs writable code (mutexclock_linux_amd64.go).
//   - ptrace sets the bytes behind the hash key, and so the order of an app's large maps (engine/child_hashkey_linux.go).
//   - Equal pools and caches of encoding/json give equal draws in runs with snapshots (engine/internal/cluster/determinism.go).
//
// Without these, a feature is lost:
//
//   - Virtual time uses testing/synctest outside of a test (engine/internal/cluster/world_bubble.go).
//   - A checkpoint is a raw clone of a process with one processor (engine/internal/forkproc/fork_linux.go). The fallback is
//     engine/standby.go.
//   - An app can block under a mutex because the linkname lastmoduledatap leads to the table of idle waits (idle.go).
//     Otherwise the run ends, and names the lock.
//   - The line at which an app exits comes from a seccomp filter on runtime.exit (engine/internal/debuggee/exit_linux.go).
//   - The line at which an app hangs needs the main thread on macOS (thread.go), which has never run on a Mac. On Windows, the
//     thread is made to call runtime.abort (engine/child_windows.go).
//   - What goroutines wait for comes from the text of tracebacks and the fields of hchan (engine/internal/peek/goroutine.go,
//     engine/internal/peek/goroutine_channels.go). Otherwise the source view shows less, and an app's hang has no line.
//   - The first line of runtime.Stack names the bubble, and so the recorders that a panic may flush (engine/record/panics.go).
//     Otherwise a panic next to another bubble becomes a fatal error.
//   - That line also names the goroutine (engine/probe/runtime.go). Otherwise a probe can take a heartbeat for another request.
//
// # Support another release of Go
//
//  1. In the runtime's proc.go, check that sysmon still takes sched.sysmonlock before it preempts anything.
//  2. Raise the build constraints that "git grep go1.28" finds, and the supported releases: toolchain in engine/support.go.
//  3. Run the commands below. The first checks the scheduler's offsets, the generators, the stacks and all scenarios. The second
//     checks the checkpoints and the other systems.
//
// VERSION is a name like go1.28.0:
//
//	.ci/toolchain VERSION
//	GOTOOLCHAIN=VERSION .ci/long full random macos windows arm64
package runtimeseed
