//go:build !darwin && !windows

package memory

// available returns none. Linux has the figure in a file.
func available() int64 { return none }
