//go:build !linux

package debuggee

// trapExit does nothing: on this system, os.Exit leaves no stacks.
func trapExit() {}
