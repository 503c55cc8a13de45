// Command raftscope is a debugger for raft write paths.
//
// This package parses the command line, opens files and sets the exit status. Packages
// engine, replay and tui do the work.
//
// Exit status:
//
//   - 0: success
//   - 1: an expectation failed, a rule is broken, runs differ, or the cluster died
//   - 2: wrong usage or input, a command that was refused or timed out, or output that
//     cannot be written
//   - 128+N: signal N ended the program, so 130 after an interrupt
package main

import (
	"context"
	"os"

	"raftscope/engine"
)

func main() {
	engine.MaybeDebuggee()
	maybeWatchdog()
	s := streams{in: os.Stdin, out: os.Stdout, err: os.Stderr, signals: untilSignal, shortfall: shortfall, watched: true}
	os.Exit(execute(context.Background(), os.Args[1:], s))
}
