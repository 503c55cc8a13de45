package grammar

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"raftscope/replay/cond"
)

// Verb describes a command for help, completion and documentation.
type Verb struct {
	Name  string // the command's first word
	Usage string // the whole command
	Doc   string // one sentence

	Read func(*Reader) Command // reads the arguments
}

// label returns the prefix that a quoted word of the command can have, as in text:"a b".
func (v Verb) label() string {
	switch {
	case strings.Contains(v.Usage, "CONDITION"):
		return cond.TextLabel
	case strings.Contains(v.Usage, fromPrefix+"PATH"):
		return fromPrefix
	}
	return ""
}

// Verbs lists all commands, in the order in which a scenario usually needs them.
func Verbs() []Verb { return slices.Clone(verbs()) }

// verbs is built once, because every parsed command needs it.
var verbs = sync.OnceValue(func() []Verb {
	all := []Verb{
		{"cluster", "cluster [NAME=VALUE ...]", "set the cluster's options, as the first command", (*Reader).cluster},
		{"run", "run [until CONDITION] [timeout=DURATION]", "run until the condition holds or a breakpoint is met", (*Reader).run},
		{"write", "write leader|NODE set KEY VALUE | del KEY | incr KEY [N] | add KEY [N] | cas KEY OLD NEW | append KEY TEXT | apply COMMAND [xN] [size=SIZE] [timeout=DURATION] [retry] [wait]", "send a write, or the same write from N clients at once", (*Reader).write},
		{"read", "read leader|NODE get KEY [stale] [retry] [wait]", "read a key", (*Reader).read},
		{"client", "client [NAME=VALUE ...] or client stop [N]", "start a background client, or stop one or all", (*Reader).client},
		{"step", "step [N | OPERATION]", "run to the next visible instant, or until the operation moves", (*Reader).step},
		{"finish", "finish OPERATION", "run until the operation finishes", func(r *Reader) Command { return Finish{r.At, r.Machine()} }},
		{"advance", "advance DURATION", "let this much time pass", func(r *Reader) Command { return Advance{r.At, r.duration(r.Take())} }},
		{"break", "break CONDITION [once] [ignore=N]", "set a breakpoint: time stops when the condition is met", (*Reader).breakpoint},
		{"watch", "watch NODE role | term | vote | leader | last | commit | applied | snapshot [once] [ignore=N]", "set a breakpoint at each change of a node's field", (*Reader).watch},
		{"enable", "enable N", "turn a breakpoint on again", func(r *Reader) Command { return Enable{r.At, r.breakNumber()} }},
		{"disable", "disable N", "turn a breakpoint off", func(r *Reader) Command { return Disable{r.At, r.breakNumber()} }},
		{"delete", "delete N | all", "delete a breakpoint, or all", (*Reader).delete},
		{"cut", "cut NODE ... | NODE ... or cut NODE ... > NODE ... [for=DURATION]", "cut the network between two groups of nodes, or in one direction", (*Reader).cut},
		{"bandwidth", "bandwidth NODE ... > NODE ... RATE or bandwidth NODE ... | NODE ... RATE [for=DURATION]", "change the bandwidth of some links, in one direction or in both", (*Reader).bandwidth},
		{"heal", "heal [NODE ... | NODE ... or NODE ... > NODE ...]", "undo all cuts, or some", (*Reader).heal},
	}
	for _, f := range faults {
		all = append(all, Verb{string(f.verb), f.usage, f.doc, fault(f.verb)})
	}
	return append(all, []Verb{
		{"release", "release OPERATION | all", "let held operations continue", (*Reader).release},
		{"clear", "clear N | all", "delete a fault rule, or all, and release what it holds", (*Reader).clear},
		{"truncate", "truncate [NODE] [from=INDEX] [entries=N [distinct]] [plan]", "make a node truncate its log, by a plan of other commands", (*Reader).truncate},
		{"freeze", "freeze NODE [fully] [for=DURATION]", "hold a node's messages, disk and state machine", readFreeze},
		{"thaw", "thaw NODE", "end a freeze", func(r *Reader) Command { return Thaw{r.At, r.Node()} }},
		{"snapshot", "snapshot leader|NODE [wait]", "make a node take a snapshot", func(r *Reader) Command { return Snapshot{r.At, r.target(), r.wait()} }},
		{"restore", "restore from=NODE [wait]", "ask the leader to set all data back to a node's newest snapshot", (*Reader).restore},
		{"stop", "stop NODE [abruptly] [for=DURATION]", "shut a node down with Raft.Shutdown", func(r *Reader) Command {
			return Stop{r.At, r.Node(), r.Word("abruptly", "only wait for the disk, and close the connections of all clients")}
		}},
		{"crash", "crash NODE [for=DURATION] or crash OPERATION | KIND NODE before|after [OPTION ...]", "crash a node, now or at a disk operation", (*Reader).crash},
		{"disk", "disk NODE full [for=DURATION] | unreadable INDEX | heal", "fill a node's disk, make an entry unreadable, or repair the disk", (*Reader).disk},
		{"disk-queue", "disk-queue NODE append N | truncate from=INDEX | compact to=INDEX | close", "queue disk operations of a node whose raft does not run", (*Reader).diskQueue},
		{"restart", "restart NODE [upgraded]", "start a node on its own files. If it runs, stop it first", (*Reader).restart},
		{"forge", "forge NODE ... [terms=T,T,... | from=PATH | empty | log=none | snapshots=none] [term=T] [vote=NODE[@T] | none] [snapshot=INDEX] [from-index=INDEX] [servers=NAME,...]", "write the log, term, vote and snapshot of nodes that are down", (*Reader).forge},
		{"recover", "recover NODE ... [peers=NODE,...]", "force new members on nodes that are down, like peers.json", (*Reader).recover},
		{"address", "address NODE ADDRESS", "give a node that is down another address", (*Reader).address},
		{"start", "start NODE ... | all", "start nodes that are down", (*Reader).start},
		{"timeouts", "timeouts NODE xFACTOR", "scale a node's heartbeat and election timeouts", (*Reader).timeouts},
		{"reload", "reload [NODE|all] NAME=VALUE ...", "change options of a running cluster, with Raft.ReloadConfig", (*Reader).reload},
		{"add", "add voter|nonvoter NODE [new] [wait]", "ask the leader to add a node to the cluster", (*Reader).add},
		{"promote", "promote NODE [wait]", "ask the leader to give a non-voter a vote", change(Promote)},
		{"demote", "demote NODE [wait]", "ask the leader to take a voter's vote away", change(Demote)},
		{"remove", "remove NODE [wait]", "ask the leader to remove a node, or itself, from the cluster", change(Remove)},
		{"transfer", "transfer [NODE] [wait]", "ask the leader to hand over its leadership", (*Reader).transfer},
		{"elect", "elect NODE [wait]", "make a node start an election now", func(r *Reader) Command { return Elect{r.At, r.Node(), r.wait()} }},
		{"expect", "expect CONDITION", "fail the run if the condition does not hold now", readExpect},
		{"print", "print NODE | OPERATION | data NODE | tree OPERATION | logs | nodes | settings | digest | events | outcomes [failed] | history | log | held | rules | breaks | goroutines NODE | stack OPERATION | raft NODE [OPTION ...]", "print the cluster's present state or its history", (*Reader).print},
		{noteVerb, "note TEXT", "put the rest of the line on this moment: a bookmark at the prompt, an event in a scenario", nil},
	}...)
})

// Refuses returns an error if the node's state makes a command impossible. The error says why.
func (n Node) Refuses(c Command) error {
	type reason struct {
		holds bool
		text  string
	}
	var all []reason
	down, stopping := reason{!n.Up, "NODE is not running"}, reason{n.Stopping, "NODE is stopping"}
	queue := reason{n.Queue && !n.Stopping, "the queue of NODE is open. Close it first: disk-queue NODE close"}
	outside := reason{n.Suffrage == "", "NODE is not a member. The members are " + n.Members}
	switch c := c.(type) {
	case Stop:
		all = []reason{{c.Abrupt && n.Held != "", n.Held + " is held, so NODE cannot stop. Release it first, or crash the node"},
			{n.Up && n.Stopping, "NODE is already stopping"}, {!n.Up, "NODE is not running. To start it, type: restart NODE"}}
	case Crash:
		all = []reason{{!n.Up && !n.Queue, "NODE is not running. To start it, type: restart NODE"}}
	case Restart, Start:
		all = []reason{queue, {n.Up && !n.Stopping, "NODE is already running"}}
	case Forge:
		all = []reason{{n.Up && !n.Stopping, "NODE is running. Stop or crash it first"}, queue}
	case Address:
		all = []reason{{n.Up && !n.Stopping, "NODE is running. Stop or crash it first"}, queue}
	case Recover:
		all = []reason{{n.Up && !n.Stopping, "NODE is running. Stop or crash it first"}, queue,
			{n.Full, "the disk of NODE is full, and a recovery writes a snapshot"}}
	case Freeze:
		all = []reason{down, stopping, {n.Frozen, "NODE is already frozen"}}
	case Thaw:
		all = []reason{{!n.Frozen, "NODE is not frozen"}}
	case Snapshot:
		all = []reason{down, stopping, {n.Snapshot, "NODE is already taking a snapshot"}}
	case Elect:
		all = []reason{down}
	case Truncate:
		all = []reason{down, {n.Frozen, "NODE is frozen. Thaw it first"}}
	case Disk:
		all = []reason{{c.State == DiskFull && n.Full, "the disk of NODE is already full"},
			{c.State == DiskHeal && !n.Full && !n.Lost, "the disk of NODE has no faults to heal"}}
	case Transfer:
		if c.Node != "" {
			all = []reason{{n.Leads, "NODE is already the leader"}, outside}
		}
	case Change:
		lastVoter := reason{(c.Verb == Demote || c.Verb == Remove) && n.OnlyVoter, "NODE is the last voter, and the cluster needs one"}
		if c.Anyway {
			all = []reason{lastVoter}
			break
		}
		if c.Verb == AddVoter || c.Verb == AddNonvoter {
			all = []reason{{n.Suffrage != "" && !n.Moved, "NODE is already a " + n.Suffrage}}
			break
		}
		all = []reason{outside, {c.Verb == Promote && n.Suffrage == VoterWord, "NODE is already a voter"},
			{c.Verb == Demote && n.Suffrage != VoterWord, "NODE has no vote"}, lastVoter}
	}
	for _, r := range all {
		if r.holds {
			return errors.New(strings.ReplaceAll(r.text, "NODE", n.Name))
		}
	}
	return nil
}
