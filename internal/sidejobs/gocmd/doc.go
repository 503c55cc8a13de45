// Package gocmd is "raftscope go": it runs the go command so that each raft.NewRaft of the user's module records.
//
// It changes no file of that module, and needs no library that raft does not. Go's -overlay flag shows the compiler other files than the disk has:
//
//  1. args.go finds the packages and the flags in the command line, and build_list.go asks "go list" for their files.
//  2. rewrite.go wraps each raft.NewRaft in a call of package hook, and tells that package when a test begins. rewrite_plan.go picks the files.
//  3. recorder.go fits package hook and the recorder to the build's libraries. A //go:build line in each file selects their version
//     of the language, so the user's go line stays.
//  4. recorder_unpack.go makes them a module in raftscope's cache. Its path is the same in each run, so Go's build cache works. build_modfile.go
//     requires it in a copy of go.mod.
//  5. For tests, rewrite_raft.go inserts calls of package plug into raft itself: they see ApplyLog, raft's panics and its own
//     calls of NewRaft. rewrite_raft_copy.go puts them into the overlay, or into a copy if raft is in the module cache.
//  6. rewrite_testing.go makes Go's package testing report each failure to package hook.
//  7. run.go runs the command. report_failures.go then prints what happened in the clusters of failed tests, and checks all others.
//
// The overlay does not reach three things: Go's module cache, vendor/modules.txt (see recorder_unpack.go), and the tool for coverage
// (see build_cover.go).
//
// # What a build records
//
//   - The files are only compressed if the program links klauspost/compress's zstd, v1.15.10 or newer.
//   - Unlike a server, a test records what FSM.Apply returns, and the values of panics. It writes no dumps.
//     Under -race, a result that is a pointer is only read with RAFTSCOPE_PAYLOAD=deep.
//   - The nodes of one test process share a clock, so their times are exact.
//   - An answer is not compared if it has more than 4,096 values, 16 levels of nesting or 1 MiB of strings.
//   - Step 6 does not work in a toolchain that Go has downloaded, because that is in the module cache.
//   - A binary from "go test -c" can spread one cluster over several directories. A failed test prints the command that opens them.
//
// # Change the recorder
//
// Recorder in the root package names its directories. In those, use nothing of Go that is newer than goOldest, and import no
// new library. Use what is new in raft through engine/internal/tap/newer.go. The files in standin replace those that a user's module cannot build.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - run: running the go command, and passing signals to it
//   - args: the go command's packages and flags
//   - build: what the build needs: its packages, the overlay, a copy of go.mod, and coverage
//   - rewrite: the insertions into the user's files, into raft and into package testing
//   - recorder: the recorder's sources, as a module in the cache
//   - clusters: the recordings of the tests' clusters, and their directories
//   - report: what happened in the clusters of failed tests
package gocmd
