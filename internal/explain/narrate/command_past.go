package narrate

import (
	"strings"

	"raftscope/replay"
	"raftscope/replay/grammar"
)

// CommandClauses has a command in plain words, for lists and sentences. Each clause begins in lower case, unless it begins with a name.
type CommandClauses struct {
	Does string // as in TellCommand
	Did  string // it can follow "after": "n2 was cut off"
}

// ClausesOf words the command at a position. The result does not keep the timeline's memory alive.
func ClausesOf(t *replay.Timeline, event int) CommandClauses {
	before := t.At(event)
	does := uncapitalized(before, TellCommand(t, event))

	did := "a command ran"
	if command := t.CommandAt(event).Typed; command != nil {
		did = uncapitalized(before, pastWords(before, command))
	}
	return CommandClauses{strings.Clone(does), strings.Clone(did)}
}

// uncapitalized is lower for a clause that may begin with a node.
func uncapitalized(v replay.View, clause string) string {
	for _, node := range v.Roster() {
		if strings.HasPrefix(clause, node+" ") || strings.HasPrefix(clause, node+"'") {
			return clause
		}
	}
	return lower(clause)
}

// pastWords words the commands that can lead to harm.
func pastWords(before replay.View, command grammar.Command) string {
	switch c := command.(type) {
	case grammar.Client:
		return "the cluster got a " + loadWords(c)
	case grammar.Write:
		return "a client sent a write"
	case grammar.Snapshot:
		return nodeOrLeader(c.Node) + " was asked for a snapshot"
	case grammar.Reload:
		return "the settings of " + nodeWord(c.Node) + " were reloaded"
	case grammar.Truncate:
		return "a truncation was injected"
	}

	s := faultStatement(before, command, inPast)
	return s.before + listDoes(s.nodes, s.one, s.many)
}
