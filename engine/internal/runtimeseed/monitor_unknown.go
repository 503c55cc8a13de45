//go:build go1.28 || !(amd64 || arm64) || goexperiment.staticlockranking

package runtimeseed

// This runtime's scheduler is not tested, so the program does not even link to it.

func knowsScheduler() bool { return false }

func lockMonitor() {}
