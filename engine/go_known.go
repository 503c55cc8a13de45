//go:build !go1.28

package engine

// newerGo reports whether this Go release is newer than toolchain.
const newerGo = false
