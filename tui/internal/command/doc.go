// Package command parses what you type at the cockpit's prompt.
//
// That is any command of package grammar, or one of the cockpit's own. The cockpit's commands
// only change the screen, not the cluster, so they are never part of a scenario.
//
//	all, err := command.ParserOf(timeline).Line("filter kind:append ; run until idle")
package command
