// Package source describes a cluster as a debugger sees it: call stacks, goroutines and raft's own variables.
//
// The values are plain data, and a [Target] supplies them. Their names and lines come from the running
// program, so they are right for each release of raft. Package engine has the Target, and package
// listing reads the lines that a [Frame] points at.
package source
