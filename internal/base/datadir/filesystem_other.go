//go:build !linux && !darwin

package datadir

// fileSystem returns "", because the type of a file system is not known here.
func fileSystem(string) string { return "" }
