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
package grammar
