//go:build go1.28 || !(amd64 || arm64)

package runtimeseed

// This runtime's tables are not tested, so the program does not look for them.

func lookForIdleFlags() []*byte { return nil }
