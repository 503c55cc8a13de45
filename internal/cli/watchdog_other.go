//go:build !unix

package cli

import "os"

func maybeWatchdog() {}

func startWatchdog(*terminal, crashFiles, *os.File) (dismiss func()) { return func() {} }
