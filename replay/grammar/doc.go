// Package grammar parses and prints the commands of scenarios and of the prompt.
//
// Recordings hold the same commands. A command is a plain value. If its text is wrong, the error
// says where. It prints as text that parses to the same value. The package also has the options
// of a cluster, with their defaults and limits. Package cluster carries the commands out.
//
//	commands, err := grammar.ParseLine(1, "write leader set x 1 ; run until answered")
//
// Package cond has the conditions and the names of machines. docs/reference/language.md explains the
// language to its users.
//
// # Add a command to the language
//
//  1. Add its row, with its class, reader, traits, help and an example: verbs in replay/grammar/verbs.go. The parser, completion, the
//     help, for=, the wall clock and the shrinker all read that table.
//  2. Add its type, with Pos and a String method, like this one: Snapshot in replay/grammar/snapshot.go. Call a field with a node
//     Node, one with several Nodes, and the option wait Wait.
//  3. Carry it out: World.do in engine/internal/cluster/do.go.
//  4. Give it short forms, so that it takes roles like leader: rules in replay/grammar/synonym/synonym.go. Give it other names:
//     synonyms in replay/grammar/synonym/synonyms.go. If its own name is already a synonym there, remove that.
//  5. Give it a sentence: commandWords in internal/explain/narrate/command.go. A command that injects a fault, edits files or is an
//     administrator's gets it elsewhere: faultStatement in internal/explain/narrate/reason_faults.go. That also needs a label:
//     phraseOf in internal/explain/injected/label.go.
//  6. If it always has an event unless it is refused, say so: View.showsAtOnce in replay/command.go.
//  7. If it starts an operation, let the screen follow that: causedKind in tui/subject.go.
//
// A fault, or a command that ends one, has further steps. engine/internal/fault/doc.go lists them.
//
// Then run the tests that walk the table, with your verb as NAME. They try your example, and say what is missing and where it goes:
//
//	RAFTSCOPE_TESTS=full go test -tags slow -run EveryVerb/NAME \
//		./replay/grammar ./recorder/strip ./internal/{scenario,sidejobs/explore/random,sidejobs/explore/shrink} ./tui/internal/{prompt,dialog}
//	go test -tags slow -run 'EveryVerbHasASentence|EveryFaultHasALabel' ./internal/explain/{narrate,injected}
//
// They ask for these things:
//
//   - Every command needs an example in docs/reference/language.md.
//   - One without users' keys and values must be listed, or --payload cuts it: plainVerbs in recorder/strip/command.go.
//   - A fault needs an item in the menu of the key x and an action of explore, or the reasons NotInMenu and NotInSearch in its row.
//     Measure the yield of a new action: TestYield in internal/sidejobs/explore/random/run_yield_unix_test.go.
//   - One with the trait Lasts needs the command that ends it: World.effectsOf in engine/internal/cluster/effects.go.
//   - One with the trait onNode must say when a node cannot do it: NodeStatus.Refuses in replay/grammar/node.go.
//
// Finally, update the golden files, which list the commands. CONTRIBUTING.md says how.
//
// # Add an option of the cluster
//
//  1. Add a field: Cluster in replay/grammar/cluster.go.
//  2. Add its row to worldOptions in replay/grammar/option.go, with a syntax from replay/grammar/option_types.go. If it cannot work
//     on the wall clock, end the row with simulated. The flag, its help and completion follow from the row.
//  3. Use it in the engine. For an option of raft, that is configOf in engine/internal/cluster/raft_config.go.
//
// The default must keep today's behavior. Recordings only name options that differ from their defaults, so old runs keep their
// digests. An option of a client has the same kind of row: clientOptions in replay/grammar/client.go.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - verbs: the table that declares each command, and the classes of commands
//   - command: the types of the basic commands, and how they are read and printed
//   - cluster: the command that sets up a cluster, and the one that reloads its options
//   - option: the table of a cluster's options, and the values that they accept
//   - client: writes, reads and background clients
//   - fault: fault rules, bad disks, forged logs, limited bandwidth, and faults that end by themselves
//   - membership: configuration changes, leadership transfers and recovery
//   - snapshot: the commands that take and restore a snapshot
//   - node: which commands a node refuses, and the commands for its address and its timer
//   - print: the subjects of print, and the place in the cockpit that a slide shows
//   - app: which commands work with a user's FSM
//   - kinds: the kinds of operations that commands can name
//   - effect: what a command does to a run, and the text that the run records for it
//   - recorded: how to read the commands in a recording, also those of other releases
//   - scenario: files of commands, and the marks in their comments
//   - parse: how a line is split into commands, and how quotes are understood
//   - reader: how arguments and options are read and completed
//   - reword: how short forms and roles like leader become standard commands
//   - hint: the advice in an error, and the common mistakes that it explains
package grammar
