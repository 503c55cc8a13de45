package narrate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// faultStatement says in plain words what a command does or has done. The view ends before it.
func faultStatement(before replay.View, command grammar.Command, tense tense) nodeStatement {
	event := before.Events()
	is, are := tense(" is ", " was "), tense(" are ", " were ")
	was := func(node, what string) nodeStatement { return nodeDoes(event, node, is+what, are+what) }
	of := func(thing, node, what string) nodeStatement {
		return nodeStatement{event: event, nodes: []string{nodeWord(node)}, before: thing + " of ", one: what, many: what}
	}

	//raftscope:covers faultCommand
	//raftscope:except Truncate: commandWords has it
	switch c := command.(type) {
	case grammar.Fault:
		return operationStatement(before, c, tense)
	case grammar.Cut:
		return cutStatement(before, c)
	case grammar.Bandwidth:
		limited := is + "limited to " + c.Rate.String()
		if !c.OneWay {
			limited = " and back" + limited
		}
		return nodeStatement{event: event, nodes: c.Right, before: "The bandwidth from " + List(c.Left) + " to ", one: limited, many: limited}
	case grammar.Crash:
		if c.Power {
			return nodeDoes(event, c.Node, tense(" loses", " lost")+" power", tense(" lose", " lost")+" power")
		}
		return nodeDoes(event, c.Node, tense(" crashes", " crashed"), tense(" crash", " crashed"))
	case grammar.Stop:
		return was(c.Node, "shut down")
	case grammar.Freeze:
		return was(c.Node, "frozen")
	case grammar.Disk:
		if c.State == grammar.DiskNoSync {
			return nodeDoes(event, c.Node, tense(" stops", " stopped")+" syncing its disk", tense(" stop", " stopped")+" syncing their disks")
		}
		if c.State == grammar.DiskFull {
			return nodeStatement{event: event, nodes: []string{c.Node}, before: tense("The disk becomes", "The disk became") + " full on "}
		}
		return nodeStatement{event: event, nodes: []string{c.Node}, before: "Entry " + itoa(c.Index) + tense(" becomes", " became") + " unreadable on "}
	case grammar.CorruptRaft:
		return plainStatement(event, c.Node+"'s "+c.Variable.ShortName()+Around(" for ", c.Peer, "")+is+"set to "+itoa(c.Value))
	case grammar.Timeout:
		return nodeStatement{event: event, nodes: []string{c.Node}, before: "A command " + tense("makes", "made") + " the timer expire on "}
	case grammar.Timeouts:
		return of("The timeouts", c.Node, are+"multiplied by "+strconv.FormatFloat(c.Factor, 'f', -1, 64))
	case grammar.Elect:
		return was(c.Node, "told to campaign")
	case grammar.Transfer:
		target := c.Node
		if before.Suffrage(c.Node) == replay.Nonvoter {
			target = "the nonvoter " + c.Node
		}
		return plainStatement(event, "A leadership transfer"+Around(" to ", target, "")+tense(" begins", " began"))
	case grammar.Change:
		return plainStatement(event, "The leader"+is+"asked to "+string(c.Verb)+" "+c.Node)
	case grammar.Address:
		return nodeDoes(event, c.Node, tense(" gets", " got")+" another address", tense(" get", " got")+" other addresses")
	case grammar.Restore:
		return plainStatement(event, "A backup from "+c.From+is+"restored")
	case grammar.Recover:
		return plainStatement(event, listDoes(c.Nodes, is+"recovered", are+"recovered"))
	case grammar.Forge:
		if c.Empty {
			return plainStatement(event, "The files of "+List(c.Nodes)+are+"wiped")
		}
		return plainStatement(event, "The files of "+List(c.Nodes)+are+"forged")
	case grammar.DiskQueue:
		if c.Op == grammar.QueueTruncate {
			return of("The log", c.Node, is+"truncated by hand from entry "+itoa(c.Index))
		}
		return of("The log", c.Node, is+"edited by hand")
	}
	return plainStatement(event, "The command "+strconv.Quote(clipLabel(command.String()))+tense(" runs", " ran"))
}

// isToldByEffect reports whether a reason tells a command's effect instead: a crash at a disk operation, or a spoiled apply.
func isToldByEffect(before replay.View, command grammar.Command) bool {
	c, _ := command.(grammar.Fault)
	spoilsApply := facts.OpsOf(before, c).Kind == grammar.FSM && (c.Verb == grammar.Fail || c.Verb == grammar.Corrupt)
	return spoilsApply || c.Verb == grammar.CrashAt
}

func nodeWord(node string) string {
	if node == cond.AllNodes {
		return "all nodes"
	}
	return node
}

func cutStatement(before replay.View, c grammar.Cut) nodeStatement {
	event := before.Events()
	if c.OneWay {
		links := human.Pick(len(c.Left)*len(c.Right), "The link from %s to %s was cut", "The links from %s to %s were cut")
		return plainStatement(event, fmt.Sprintf(links, List(c.Left), List(c.Right)))
	}

	few, others := c.Left, c.Right
	if len(others) < len(few) {
		few, others = others, few
	}
	if isAlone := len(few) == 1 && len(others) == len(before.Roster())-1; isAlone {
		return nodeDoes(event, few[0], " was cut off", " were each cut off")
	}
	return nodeStatement{event: event, nodes: others, before: listDoes(slices.Sorted(slices.Values(few)), " was", " were") + " cut off from "}
}

// operationNouns has the words for all that a rule can select.
//
//raftscope:covers diskKind messageKind
var operationNouns = map[string]struct{ one, many string }{
	grammar.AnyMessage:        {"a message", "messages"},
	catalog.AppendRPC.Name():  {"an AppendEntries", "AppendEntries"},
	catalog.Heartbeat.Name():  {"a heartbeat", "heartbeats"},
	catalog.VoteRPC.Name():    {"a request for a vote", "requests for votes"},
	catalog.PreVoteRPC.Name(): {"a request for a pre-vote", "requests for pre-votes"},
	catalog.InstallRPC.Name(): {"a snapshot", "snapshots"},
	catalog.TimeoutNow.Name(): {"a TimeoutNow", "TimeoutNow requests"},
	grammar.AnyDisk:           {"a disk operation", "disk operations"},
	catalog.Append.Name():     {"a disk write", "disk writes"},
	catalog.Meta.Name():       {"a write of the term or vote", "writes of the term or vote"},
	catalog.Truncate.Name():   {"a truncation", "truncations"},
	catalog.Compact.Name():    {"a compaction", "compactions"},
	catalog.Snapshot.Name():   {"a snapshot", "snapshots"},
	catalog.Restore.Name():    {"a restore", "restores"},
	grammar.FSM:               {"an apply", "applies"},
}

// operationStatement words a rule, or a fault of one operation: "Disk writes on n1 were delayed by 2 s".
func operationStatement(before replay.View, c grammar.Fault, tense tense) nodeStatement {
	ops := facts.OpsOf(before, c)
	nouns := operationNouns[ops.Kind]
	noun := cmp.Or(nouns.many, "operations")
	be := tense(" will be ", " were ")
	answer := "The responses to "
	isSingle := c.Machine.Form != 0 || c.Count == 1
	if isSingle {
		noun = cmp.Or(nouns.one, "an operation")
		be = tense(" will be ", " was ")
		answer = "The response to "
	} else if c.Chance < 1 {
		noun = "some " + noun
	}
	if ops.Answers {
		noun = answer + noun
	}

	what := faultPredicate(c, be, tense)
	all := nodeStatement{event: before.Events(), before: human.Capital(noun), one: what, many: what, isEach: isSingle}
	switch {
	case ops.From != "":
		all.before += " from " + nodeWord(ops.From) + " to "
		all.nodes = []string{nodeWord(ops.To)}
	case ops.Node != "":
		all.before += " on "
		all.nodes = []string{nodeWord(ops.Node)}
	}
	return all
}

// faultPredicate says what a fault does to operations. be is " was ", " were " or " will be ".
func faultPredicate(c grammar.Fault, be string, tense tense) string {
	//raftscope:covers faultVerb
	//raftscope:except Fail: it is the default
	switch c.Verb {
	case grammar.Hold:
		return be + "held"
	case grammar.Drop:
		return be + "dropped"
	case grammar.Duplicate:
		return be + "duplicated"
	case grammar.Corrupt:
		return be + "given a wrong result"
	case grammar.CrashAt:
		if c.After {
			return be + "followed by a crash"
		}
		return be + "cut short by a crash"
	case grammar.Reorder:
		return be + "reordered"
	case grammar.Delay:
		if c.By.Lo < c.By.Hi {
			return be + "delayed by up to " + human.Duration(sm.Time(c.By.Hi))
		}
		return be + "delayed by " + human.Duration(sm.Time(c.By.Hi))
	}

	failed := tense(" will fail", " failed")
	if c.After {
		failed = be + "done, but reported as failed"
	}
	for _, err := range grammar.Errors() {
		if err.Name == c.With {
			return failed + " (" + err.Text + ")"
		}
	}
	return failed
}
