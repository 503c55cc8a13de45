// Command raftscope is a debugger for raft write paths. Its commands are in package internal/cli.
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
	"os"

	"raftscope/internal/cli"
)

func main() { os.Exit(cli.Main()) }
