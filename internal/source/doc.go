// Package source describes a cluster as a debugger sees it: call stacks, goroutines and raft's own variables.
//
// The values are plain data, and a [Target] supplies them. Their names and lines come from the running
// program, so they are right for each release of raft. Package engine has the Target.
// stack.go and goroutine.go have the types, and app.go tells a user's code from ours.
//
// # Listings
//
// listing*.go read the source that a [Frame] points at, and split it for syntax colors.
//
// raft's source is not in the binary. [FileOf] looks at the path that the compiler saw, in the module
// cache, and in the directory RAFTSCOPE_SOURCE. It takes the first one that has the checksum in the
// build information. A clean git checkout of the release's tag has it too.
//
// Go records no checksum for vendored modules, for replacements by a directory, and for the main
// module. There, each function must begin on the same line as in the running program. An edit that
// moves no function goes unnoticed. [RaftChanges] compares such a copy with the release.
package source
