//go:build !unix

package main

import "os"

func maybeWatchdog() {}

func startWatchdog(*terminal, crashFiles, *os.File) (dismiss func()) { return func() {} }
