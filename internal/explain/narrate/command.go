package narrate

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// TellCommand says in a clause what the command at a position does, and when that ends: "n2 is cut off from n1 and n3, for 2 s".
// It quotes a command that it does not know.
func TellCommand(t *replay.Timeline, event int) string {
	text := t.Event(event).Text
	command := t.CommandAt(event).Typed
	if command == nil {
		return "the command " + strconv.Quote(clipLabel(text)) + " runs"
	}

	before := t.At(event)
	return commandWords(before, command) + endingWords(before, text)
}

func commandWords(before replay.View, command grammar.Command) string {
	//raftscope:covers repairCommand
	switch c := command.(type) {
	case grammar.Cut, grammar.Heal, grammar.Bandwidth:
		return briefNetwork(c)
	case grammar.Cluster:
		return "a cluster of " + human.Count(c.Nodes, "node") + " is set up"
	case grammar.Start:
		if len(c.Nodes) == 0 {
			return "the nodes start"
		}
		return listDoes(c.Nodes, " starts", " start")
	case grammar.Restart:
		return c.Node + " restarts"
	case grammar.Thaw:
		return freezes(c.Node, false)
	case grammar.Disk:
		if c.State == grammar.DiskHeal {
			return diskHeals(c)
		}
	case grammar.Release:
		if c.All {
			return "all held operations are released"
		}
		return refWords(before, c.Machine) + " is released"
	case grammar.Clear:
		return oneOrAll("fault rule", c.Rule) + " cleared"
	case grammar.Client:
		return "the cluster gets a " + loadWords(c)
	case grammar.ClientStop:
		return oneOrAll("background client", c.N) + " stopped"
	case grammar.Snapshot:
		return nodeOrLeader(c.Node) + " is asked for a snapshot"
	case grammar.Reload:
		return reloadWords(c)
	case grammar.Truncate:
		return "a truncation is planned"
	case grammar.Note:
		return "note: " + clipReason(c.Text)
	case grammar.Break:
		return "a breakpoint waits until " + conditionWords(before, c.Cond)
	case grammar.Enable:
		return oneOrAll("breakpoint", c.N) + " enabled"
	case grammar.Disable:
		return oneOrAll("breakpoint", c.N) + " disabled"
	case grammar.Delete:
		return oneOrAll("breakpoint", c.N) + " deleted"
	}

	s := faultStatement(before, command, inPresent)
	return s.before + listDoes(s.nodes, s.one, s.many) + ruleLimits(command)
}

// ruleLimits says which operations a fault rule spares. The statement already tells a count of 1, by its singular.
func ruleLimits(command grammar.Command) (text string) {
	rule, _ := command.(grammar.Fault)
	if rule.Count > 1 {
		text = ", " + itoa(rule.Count) + " in all"
	}
	if rule.Skip > 0 {
		text += ", after the next " + itoa(rule.Skip)
	}
	return text
}

// endingWords words for= and until= of a recorded command, or that it ends another one whose time is up.
func endingWords(before replay.View, line string) string {
	if grammar.IsExpiry(line) && strings.HasSuffix(line, grammar.ExpiryMark) {
		return ", because the time is up"
	}

	var timed grammar.Timed
	if all, _ := grammar.ParseRecorded(line); len(all) == 1 {
		timed, _ = all[0].(grammar.Timed)
	}
	switch {
	case timed.Until != nil && timed.For > 0:
		return " until " + conditionWords(before, timed.Until) + ", for at most " + lengthWords(timed.For)
	case timed.Until != nil:
		return " until " + conditionWords(before, timed.Until)
	case timed.For > 0:
		return ", for " + lengthWords(timed.For)
	}
	return ""
}

func lengthWords(d time.Duration) string {
	if d%time.Second == 0 {
		return human.Span(d)
	}
	return human.Duration(sm.Time(d))
}

// oneOrAll is "breakpoint 2 is", or for 0 "all breakpoints are".
func oneOrAll(noun string, number int) string {
	if number == 0 {
		return "all " + noun + "s are"
	}
	return noun + " " + strconv.Itoa(number) + " is"
}

func nodeOrLeader(node string) string {
	if node == grammar.LeaderNode {
		return "the leader"
	}
	return node
}

func diskHeals(c grammar.Disk) string {
	//raftscope:covers diskState
	//raftscope:except DiskHeal: it is no fault
	switch c.Only {
	case grammar.DiskFull:
		return diskFull(c.Node, false)
	case grammar.DiskNoSync:
		return syncsAgain(c.Node)
	case grammar.DiskUnreadable:
		return unreadable(c.Node, "")
	}
	return c.Node + "'s disk works again"
}

func reloadWords(c grammar.Reload) string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(c.Values)) {
		all = append(all, name+" becomes "+c.Values[name])
	}
	return "on " + nodeWord(c.Node) + ", " + List(all)
}

// loadWords describes a client in the background.
func loadWords(c grammar.Client) string {
	call := "request"
	switch c.Mix.Get {
	case 0:
		call = "write"
	case c.Mix.Sum():
		call = "read"
	}
	text := "load of " + human.Count(c.Rate, call) + " a second"
	if c.Concurrency > 0 {
		text = "load of " + call + "s from " + human.Count(c.Concurrency, "caller")
	}
	if c.Concurrency > 0 && c.Rate > 0 {
		text += ", at most " + human.Thousands(c.Rate) + " a second"
	}
	if c.Node != grammar.LeaderNode {
		text += " on " + c.Node
	}
	if c.Calls > 0 {
		text += ", " + human.Thousands(c.Calls) + " in all"
	}
	if c.Retry {
		text += ", with retries"
	}
	return text
}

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
