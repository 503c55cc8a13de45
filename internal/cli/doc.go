// Package cli is the command line. It parses flags, opens files and sets the exit status. Packages
// engine, replay and tui do the work.
//
// A command asks input.Resolver what its arguments are.
//
// # Add a subcommand
//
//  1. Write a function that returns a cobra command. A short example with --at and --json is newState in logs.go. An error that
//     the command returns becomes one line and exit status 2.
//  2. Add it to a group of the help: newRoot in root.go.
//  3. Describe its JSON in docs/formats/json.md, and list the type: TestJSONIsDocumented in json_test.go.
//
// Then check the help, and update the manual:
//
//	go test ./internal/cli -run 'Docs|Help' -update
package cli
