package grammar

import (
	"slices"
	"strings"

	"raftscope/replay/cond"
)

// Verb is the one declaration of a command. The tests TestEveryVerb... check that the rest of raftscope agrees with it.
type Verb struct {
	Name  string // the command's first word
	Class VerbClass
	Read  func(*Reader) Command // reads the arguments
	Traits

	Usage string // the whole command
	Doc   string // one sentence

	// Example is a line that ends with the command, as String writes it. It works in an idle cluster of three nodes
	// that n1 leads, and leaves a working majority.
	Example string
}

// Traits are the properties that only some verbs have.
type Traits struct {
	Lasts     bool   // another command undoes it, so it can end with for= and until=
	Rare      bool   // the list of commands only has its name
	Label     string // the prefix that a quoted word can have, as in text:"a b"
	NotOnWall error  // why it never works on the wall clock, and what to type instead

	NotInMenu   string // why the cockpit's fault menu lacks this fault
	NotInSearch string // why random runs never inject this fault

	onNode    bool      // the state of the node in the command's field Node decides whether it is possible
	needsKeys bool      // it never works with an app
	hits      targetSet // the operations that it applies to as a Fault
}

// Verbs lists all commands, in the order in which a scenario usually needs them.
func Verbs() []Verb { return slices.Clone(verbs) }

// VerbIn returns the verb that a line begins with. It is the zero Verb if the language has none of that name.
func VerbIn(line string) Verb {
	name, _, _ := strings.Cut(line, " ")
	for i := range verbs {
		if verbs[i].Name == name {
			return verbs[i]
		}
	}
	return Verb{}
}

// VerbOf returns the verb of a command's standard form. It is the zero Verb for nil, and for the cockpit's own commands.
func VerbOf(c Command) Verb {
	if c == nil {
		return Verb{}
	}
	line := Plain(c).String()
	if strings.HasPrefix(line, RunBackVerb) {
		return Verb{}
	}
	return VerbIn(line)
}

// verbs is set by init, because the readers in its rows consult it.
var verbs []Verb

func init() {
	verbs = []Verb{
		{"cluster", SetupClass, (*Reader).cluster, Traits{},
			"cluster [NAME=VALUE ...]",
			"set the cluster's options, as the first command",
			"cluster nodes=5"},
		{"run", WaitClass, (*Reader).run, Traits{Label: cond.TextLabel},
			"run [until CONDITION] [timeout=DURATION]",
			"run until the condition holds or a breakpoint is met",
			"run until commit n2 >= 3"},
		{"write", WorkClass, (*Reader).write, Traits{},
			"write leader|NODE set KEY VALUE | del KEY | incr KEY [N] | add KEY [N] | cas KEY OLD NEW | append KEY TEXT | apply COMMAND [xN] [size=SIZE] [timeout=DURATION] [retry] [wait]",
			"send a write, or the same write from N clients at once",
			"write n1 set x 2 wait"},
		{"read", WorkClass, (*Reader).read, Traits{needsKeys: true},
			"read leader|NODE get KEY [stale] [retry] [wait]",
			"read a key",
			"read n1 get x wait"},
		{"client", WorkClass, (*Reader).client, Traits{Lasts: true},
			"client [NAME=VALUE ...] or client stop [N]",
			"start a background client, or stop one or all",
			"client rate=5 node=n1"},
		{"step", WaitClass, (*Reader).step, Traits{NotOnWall: errWallStep},
			"step [N | OPERATION]",
			"run to the next visible instant, or until the operation moves",
			"write n1 set x 2 ; step 2"},
		{"finish", WaitClass, func(r *Reader) Command { return Finish{r.At, r.Machine()} }, Traits{},
			"finish OPERATION",
			"run until the operation finishes",
			"write n1 set x 2 ; finish exec@last"},
		{"advance", WaitClass, func(r *Reader) Command { return Advance{r.At, r.duration(r.Take())} }, Traits{},
			"advance DURATION",
			"let this much time pass",
			"advance 10ms"},
		{"break", BreakpointClass, (*Reader).breakpoint, Traits{Label: cond.TextLabel, NotOnWall: errWallBreak},
			"break CONDITION [once] [ignore=N]",
			"set a breakpoint: time stops when the condition is met",
			"break leader n2 once"},
		{"watch", BreakpointClass, (*Reader).watch, Traits{NotOnWall: errWallBreak},
			"watch NODE role | term | vote | leader | last | commit | applied | snapshot [once] [ignore=N]",
			"set a breakpoint at each change of a node's field",
			"watch n2 term"},
		{"enable", BreakpointClass, func(r *Reader) Command { return Enable{r.At, r.breakNumber()} }, Traits{NotOnWall: errWallBreak},
			"enable N",
			"turn a breakpoint on again",
			"break leader n2 ; disable 1 ; enable 1"},
		{"disable", BreakpointClass, func(r *Reader) Command { return Disable{r.At, r.breakNumber()} }, Traits{NotOnWall: errWallBreak},
			"disable N",
			"turn a breakpoint off",
			"break leader n2 ; disable 1"},
		{"delete", BreakpointClass, (*Reader).delete, Traits{NotOnWall: errWallBreak},
			"delete N | all",
			"delete a breakpoint, or all",
			"break leader n2 ; delete 1"},
		{"cut", FaultClass, func(r *Reader) Command { return r.links() }, Traits{Lasts: true},
			"cut NODE ... | NODE ... or cut NODE ... > NODE ... [for=DURATION]",
			"cut the network between two groups of nodes, or in one direction",
			"cut n2 | n3"},
		{"bandwidth", FaultClass, (*Reader).bandwidth, Traits{Lasts: true,
			NotInSearch: "random runs send small messages, so a thin link would only do what delay does"},
			"bandwidth NODE ... > NODE ... RATE or bandwidth NODE ... | NODE ... RATE [for=DURATION]",
			"change the bandwidth of some links, in one direction or in both",
			"bandwidth n1 > n2 1Mbit"},
		{"heal", RepairClass, (*Reader).heal, Traits{},
			"heal [NODE ... | NODE ... or NODE ... > NODE ...]",
			"end all partitions, or some",
			"cut n2 | n3 ; heal n2 > n3"},
		{"hold", FaultClass, fault(Hold), Traits{Lasts: true, hits: anyOperation},
			"hold OPERATION | KIND FROM>TO [answers] | KIND NODE [OPTION ...]",
			"hold an operation, or all new ones of a kind",
			"hold append n2"},
		{"fail", FaultClass, fault(Fail), Traits{Lasts: true, hits: anyOperation},
			"fail OPERATION | KIND FROM>TO [answers] | KIND NODE [with=ERROR] [after | wrote=N] [OPTION ...]",
			"make operations fail",
			"fail snapshot n2 with=ENOSPC"},
		{"drop", FaultClass, fault(Drop), Traits{Lasts: true, hits: requests | answers},
			"drop OPERATION | KIND FROM>TO [answers] [OPTION ...]",
			"lose messages",
			"drop append-rpc n1>n2 p=0.5"},
		{"delay", FaultClass, fault(Delay), Traits{Lasts: true, hits: anyOperation},
			"delay OPERATION | KIND FROM>TO [answers] | KIND NODE by=DURATION [OPTION ...]",
			"make operations take longer",
			"delay disk n2 by=20ms"},
		{"duplicate", FaultClass, fault(Duplicate), Traits{Lasts: true, hits: requests},
			"duplicate OPERATION | KIND FROM>TO [by=DURATION] [OPTION ...]",
			"make requests arrive twice",
			"duplicate append-rpc n1>n2"},
		{"reorder", FaultClass, fault(Reorder), Traits{Lasts: true, hits: requests},
			"reorder OPERATION | KIND FROM>TO [OPTION ...]",
			"let later requests overtake earlier ones",
			"reorder append-rpc n1>n2"},
		{"corrupt", FaultClass, (*Reader).corrupt, Traits{Lasts: true, hits: applies, Rare: true,
			NotInSearch: "the states would differ without any bug in raft"},
			"corrupt OPERATION | fsm NODE [OPTION ...] or corrupt raft NODE NAME=VALUE",
			"give applies a wrong result, or set one of raft's variables",
			"corrupt fsm n2"},
		{"release", RepairClass, (*Reader).release, Traits{},
			"release OPERATION | all",
			"let held operations continue",
			"hold append n2 count=1 ; write n1 set x 2 ; advance 50ms ; release append@n2"},
		{"clear", RepairClass, (*Reader).clear, Traits{},
			"clear N | all",
			"delete a fault rule, or all, and release what it holds",
			"hold append n2 ; clear 1"},
		{"truncate", FaultClass, (*Reader).truncate, Traits{
			NotInSearch: "the search draws the commands of its plans one by one"},
			"truncate [OPERATION | [NODE] [from=INDEX] [entries=N [distinct]]] [acknowledged=power|wipe] [wait=off] [plan]",
			"lose a write or some new entries, by a plan of other commands",
			"truncate n1 entries=2"},
		{"freeze", FaultClass, readFreeze, Traits{Lasts: true, onNode: true},
			"freeze NODE [fully] [for=DURATION]",
			"hold a node's messages, disk and FSM",
			"freeze n2"},
		{"thaw", RepairClass, func(r *Reader) Command { return Thaw{r.At, r.Node()} }, Traits{onNode: true},
			"thaw NODE",
			"end a freeze",
			"freeze n2 ; thaw n2"},
		{"snapshot", WorkClass, func(r *Reader) Command { return Snapshot{r.At, r.target(), r.wait()} }, Traits{onNode: true},
			"snapshot leader|NODE [wait]",
			"make a node take a snapshot",
			"snapshot n2 wait"},
		{"restore", AdminClass, (*Reader).restore, Traits{},
			"restore from=NODE [wait]",
			"ask the leader to set all data back to a node's newest snapshot",
			"snapshot n2 wait ; restore from=n2 wait"},
		{"stop", FaultClass, (*Reader).stop, Traits{Lasts: true, onNode: true},
			"stop NODE [abruptly] [for=DURATION]",
			"shut a node down with Raft.Shutdown",
			"stop n2"},
		{"crash", FaultClass, (*Reader).crash, Traits{Lasts: true, onNode: true, hits: disks},
			"crash NODE [power] [for=DURATION] or crash OPERATION | KIND NODE before|after [OPTION ...]",
			"crash a node, now or at a disk operation, or cut its power",
			"crash n2"},
		{"disk", FaultClass, (*Reader).disk, Traits{Lasts: true, onNode: true},
			"disk NODE full [only=growth] [for=DURATION] | nosync [flush=DURATION] | unreadable INDEX | heal [full | nosync | unreadable INDEX]",
			"fill a disk (worst without only=growth), skip syncs, damage an entry, or heal",
			"disk n2 full only=growth"},
		{"disk-queue", EditClass, (*Reader).diskQueue, Traits{Rare: true, NotOnWall: errWallQueue},
			"disk-queue NODE append N | truncate from=INDEX | compact to=INDEX | close",
			"queue disk operations of a node whose raft does not run",
			"crash n2 ; disk-queue n2 append 1"},
		{"restart", RepairClass, (*Reader).restart, Traits{onNode: true},
			"restart NODE [upgraded]",
			"start a node on its own files. If it runs, stop it first",
			"crash n2 ; restart n2"},
		{"forge", EditClass, (*Reader).forge, Traits{Label: fromPrefix, Rare: true},
			"forge NODE ... [terms=T,T,... | from=PATH | empty | log=none | snapshots=none] [term=T] [vote=NODE[@T] | none] [snapshot=INDEX] [from-index=INDEX] [servers=NAME,...]",
			"write the log, term, vote and snapshot of nodes that are down",
			"crash n2 ; forge n2 term=2 vote=n1"},
		{"recover", EditClass, (*Reader).recover, Traits{},
			"recover NODE ... [peers=NODE,...]",
			"force new members on nodes that are down, like peers.json",
			"crash n2 ; recover n2 peers=n1,n2,n3"},
		{"address", AdminClass, (*Reader).address, Traits{onNode: true, Rare: true},
			"address NODE ADDRESS",
			"give a node that is down another address",
			"crash n2 ; address n2 10.0.0.9"},
		{"start", RepairClass, (*Reader).start, Traits{},
			"start NODE ... | all",
			"start nodes that are down",
			"crash n2 ; start n2"},
		{"timeout", FaultClass, (*Reader).timeout, Traits{onNode: true, NotOnWall: errWallTimeout,
			NotInSearch: "partitions and scaled timeouts already make timers expire"},
			"timeout NODE [timer=election]",
			"make a node's own timer expire, so that it starts an election",
			"timeout n2"},
		{"timeouts", FaultClass, (*Reader).timeouts, Traits{},
			"timeouts NODE xFACTOR",
			"scale a node's heartbeat and election timeouts",
			"timeouts n2 x2"},
		{"reload", AdminClass, (*Reader).reload, Traits{},
			"reload [NODE|all] NAME=VALUE ...",
			"change options of a running cluster, with Raft.ReloadConfig",
			"reload n2 TrailingLogs=100"},
		{"add", AdminClass, (*Reader).add, Traits{},
			"add voter|nonvoter NODE [new] [wait]",
			"ask the leader to add a node to the cluster",
			"remove n2 wait ; add voter n2 wait"},
		{"promote", AdminClass, change(Promote), Traits{},
			"promote NODE [wait]",
			"ask the leader to give a non-voter a vote",
			"demote n2 wait ; promote n2 wait"},
		{"demote", AdminClass, change(Demote), Traits{},
			"demote NODE [wait]",
			"ask the leader to take a voter's vote away",
			"demote n2 wait"},
		{"remove", AdminClass, change(Remove), Traits{},
			"remove NODE [wait]",
			"ask the leader to remove a node, or itself, from the cluster",
			"remove n2 wait"},
		{"transfer", AdminClass, (*Reader).transfer, Traits{},
			"transfer [NODE] [wait]",
			"ask the leader to hand over its leadership",
			"transfer n2 wait"},
		{"elect", AdminClass, func(r *Reader) Command { return Elect{r.At, r.Node(), r.wait()} }, Traits{onNode: true},
			"elect NODE [wait]",
			"force a leadership transfer to a node, even if its log is behind",
			"elect n2 wait"},
		{"expect", QueryClass, readExpect, Traits{Label: cond.TextLabel},
			"expect CONDITION",
			"fail the run if the condition does not hold now",
			"expect leader n1"},
		{"print", QueryClass, (*Reader).print, Traits{},
			"print NODE | OPERATION | data NODE | tree OPERATION | pages OPERATION | view PAGE | logs | nodes | settings | digest | events | outcomes [failed] | history | log | held | rules | breaks | goroutines NODE | stack OPERATION | raft NODE [OPTION ...]",
			"print the cluster's present state or its history",
			"print data n2"},
		{noteVerb, NoteClass, nil, Traits{},
			"note TEXT",
			"put the rest of the line on this moment: a bookmark at the prompt, an event in a scenario",
			"note all is well"},
	}
}

// VerbClass says what the commands of a verb do to a cluster. Readers of a run ask for it instead of listing verbs.
type VerbClass uint8

// The classes.
const (
	UnknownClass    VerbClass = iota // a verb of a later release
	SetupClass                       // creates the cluster
	WaitClass                        // lets time pass
	BreakpointClass                  // decides where time stops
	QueryClass                       // reads events, and is not recorded
	NoteClass                        // adds a remark
	WorkClass                        // asks for what a healthy cluster does all day
	FaultClass                       // injects a fault
	RepairClass                      // ends a fault
	AdminClass                       // changes the members, the leader, the options or the data through raft
	EditClass                        // writes a node's files while its raft is down
)

// ClassOf returns the class of a verb, or of a line that begins with one.
func ClassOf(line string) VerbClass { return VerbIn(line).Class }

// Passive reports whether the cluster does the same with and without such a command.
func (c VerbClass) Passive() bool {
	return c == WaitClass || c == BreakpointClass || c == QueryClass || c == NoteClass
}
