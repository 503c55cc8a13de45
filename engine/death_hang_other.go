//go:build !linux

package engine

// activityOf knows nothing on this system, so only real time shows that a debuggee is stuck.
func activityOf(int) threadActivity { return threadActivity{} }
