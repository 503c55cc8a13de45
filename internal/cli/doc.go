// Package cli is the command line. It parses flags, opens files and sets the exit status. Packages
// engine, replay and tui do the work.
//
// A command asks input.Resolver what its arguments are.
//
// # Add a subcommand
//
//  1. Write a function that returns a cobra command. A short example with --at and --json is newState in logs.go. An error that
//     the command returns becomes one line and exit status 2.
//  2. Add it to a group of the help: newRoot in main.go.
//  3. Describe its JSON in docs/formats/json.md, and list the type: TestJSONIsDocumented in output_json_test.go.
//
// Then check the help, and update the manual:
//
//	go test ./internal/cli -run 'Docs|Help' -update
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - main: the root command, exit statuses, signals, and what differs in a user's own program
//   - flags: the flags that several subcommands share, and errors about flags
//   - environment: the list of environment variables
//   - input: which run the arguments stand for, and how it is read
//   - recording: a loaded run, its moment, and the notes and branches that it has saved
//   - output: output files, JSON, progress, and what a result does not cover
//   - cockpit: starting the terminal UI, its autosaved runs, and restoring the terminal after a crash
//   - incident: the data directories and logs of real servers, for the subcommands that read them
//   - bug: the subcommand that shows the known bugs of raft
//   - check: the subcommand that checks a run's invariants
//   - debug: the subcommand that stops a run in Delve
//   - diff: the subcommand that compares two runs
//   - draw: the subcommand that makes pictures
//   - events: the subcommand that prints events
//   - explore: the subcommand that searches for bugs
//   - export: the subcommand that writes other formats
//   - go: the subcommand that runs the go command with the recorder
//   - help: the subcommands help and completion, the usage text, and the manual page
//   - history: the subcommand that prints the clients' calls
//   - import: the subcommand that converts traces and NDJSON to recordings
//   - info: the subcommand that describes a recording
//   - kinds: the subcommand that lists the kinds of operations
//   - learn: the subcommand for lessons, courses, handouts and homework
//   - logs: the subcommands logs and nodes
//   - merge: the subcommand that joins the recordings of servers
//   - open: the subcommand that opens any input
//   - recover: the subcommand that predicts a recovery from a lost quorum
//   - replay: the subcommand that shows a recording, or follows running servers
//   - report: the subcommand that writes a report in Markdown
//   - resume: the subcommand that continues a recorded run
//   - run: the subcommand that runs a scenario, once or with many seeds
//   - share: the subcommand that prints a share token, and the run of such a token
//   - shrink: the subcommand that shortens a scenario
//   - slow: the subcommand that says where the time of writes went
//   - tree: the subcommand that prints an operation's tree
//   - version: the subcommand that prints the version and the guarantees of this system
package cli
