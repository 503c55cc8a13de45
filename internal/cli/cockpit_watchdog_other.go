//go:build !unix

package cli

import (
	"os"
	"runtime/debug"
)

func maybeWatchdog() {}

// startWatchdog only keeps Go's crash report in details. No second process restores the terminal on this system.
func startWatchdog(_ *terminal, _ crashFiles, details *os.File) (dismiss func()) {
	debug.SetCrashOutput(details, debug.CrashOptions{})
	return func() { debug.SetCrashOutput(nil, debug.CrashOptions{}) }
}
