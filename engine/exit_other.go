//go:build !linux

package engine

// trapExit does nothing: on this system, os.Exit leaves no stacks.
func trapExit() {}
