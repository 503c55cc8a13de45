//go:build !(linux || darwin || freebsd || netbsd || openbsd)

package boltfile

// InUse reports whether a process has the database open for writing. On this system it cannot tell,
// and returns false. Changed still notices the writes.
func (f *File) InUse() bool { return false }
