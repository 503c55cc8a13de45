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
// # Support another release of Go
//
//  1. In the runtime's proc.go, check that sysmon still takes sched.sysmonlock before it preempts anything.
//  2. Raise the build constraints that "git grep go1.28" finds, and the supported releases: toolchain in engine/support.go.
//  3. Run the commands below. The first checks the scheduler's offsets, the generators, the stacks and all scenarios. The second
//     checks the checkpoints and the other systems.
//
// VERSION is a name like go1.27.3:
//
//	.ci/toolchain VERSION
//	GOTOOLCHAIN=VERSION .ci/long full random macos windows arm64
package runtimeseed
