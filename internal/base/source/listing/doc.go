// Package listing reads the source that a frame points at, and splits it for syntax colors.
//
// raft's source is not in the binary. [Of] looks at the path that the compiler saw, in the module
// cache, and in the directory RAFTSCOPE_SOURCE. It takes the first one that has the checksum in the
// build information. A clean git checkout of the release's tag has it too.
//
// Go records no checksum for vendored modules, for replacements by a directory, and for the main
// module. There, each function must begin on the same line as in the running program. An edit that
// moves no function goes unnoticed. [Changes] compares such a copy with the release.
package listing
