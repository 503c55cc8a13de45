package synonym

import "raftscope/internal/base/human"

// adviceMark begins a meaning that is no command, but says what to do. In it, ... stands for the other words.
const adviceMark = "!"

const (
	useDelve = "raft's lines, functions and local variables need Delve. " + human.FirstTypeMark + "debug"
	useOpen  = "that starts another run. In a shell, " + human.TypeMark + "raftscope open "
)

const powerCut = "crash power=off"

// preambles can come before a verb, and mean nothing.
var preambles = newTable([]phraseRow{{"", `please|a|an|now|make|let|force|trigger|take|do|cause|inject|simulate|fault|create|sudo,
	etcdctl|redis-cli|consul|vault|nomad|kv|operator|raft|cluster|nemesis|docker|kubectl|systemctl|network|net,
	tc|netem|root|dev|eth0, qdisc add|change|replace`}})

// synonyms has the verbs of debuggers, fault injectors, key-value stores, plain English and raftscope's own screens.
// Options in a meaning are defaults.
var synonyms = newTable([]phraseRow{
	{"write", "write|w|propose"},
	{"write set", "set|put|store|insert|update, set var|variable"},
	{"write del", "unset, delete|remove key, kv delete"},
	{"write incr", "incr|inc|increment|incrby"},
	{"write decr", "decr|decrement|decrby"},
	{"write cas", "cas|compare-and-swap|compare-and-set"},
	{"write append", "append"},
	{"write apply", "apply"},
	{"read", "read"},
	{"read get", "get|fetch|lookup|exists"},
	{"read get stale", "stale read|get, read stale"},
	{"client", "client, start|add client"},
	{"load", "load|workload|rate|traffic, start|set|add|run|generate load|workload|traffic, start writes|writing"},
	{"client stop", `unload, client stop|off, load|workload|traffic|clients off|stop|none|0,
		stop|no|end|pause|kill load|workload|traffic|client|clients|writes|writing, stop all clients|load|writes`},
	{"reload", "reload|reconfigure, config set, set|reload config"},

	{"crash", "crash|kill|pkill|die|down, kill|pkill -9|-kill|-sigkill, bring down"},
	{powerCut, "poweroff, power off, power cut|loss|failure?, cut|lose power?"},
	{"stop", "stop|shutdown|halt|terminate, shut down, turn off, kill -15|-term|-sigterm|-int, gracefully stop"},
	{"restart", "restart|reboot|bounce"},
	{"start", "start|revive|boot|up|resurrect, bring|start up|back, bring back up|online, power|turn on"},
	{"freeze", "freeze"},
	{"freeze fully", "pause|suspend|hang|sigstop, kill -stop|-sigstop|-19"},
	{"thaw", "thaw|resume|unpause|unfreeze|wake|sigcont, wake up, kill -cont|-sigcont|-18"},
	{"wipe", "wipe|erase, wipe|erase|lose|format disk|data"},
	{"disk", "disk"},
	{"disk full", "fill|enospc|disk-full, fill|full disk, fill up disk, disk full, disk is full"},
	{"disk nosync", "nosync?, stop syncing?"},
	{"disk heal", "heal|fix|repair|free disk, disk heal|ok"},
	{"timeout", "timeout, time out"},
	{"timeouts", "timeouts"},
	{"forge", "forge"},
	{"recover", "recover"},

	{"cut", "cut|partition|split|netsplit|disconnect|block|sever|separate|start-partition, start partition"},
	{"isolate", "isolate|unplug|blackhole, cut|partition|split off"},
	{"isolate minority", "partition|split|netsplit|split-brain|start-partition|partition-halves|partition-random-halves., partition|split halves|half|brain, start partition."},
	{"isolate follower", "partition-one|partition-random-node, partition one|random."},
	{"heal", `heal|reconnect|connect|rejoin|uncut|unpartition|unisolate|unblock|stop-partition, iptables -f|--flush,
		heal|fix|repair|restore|stop|end|remove|clear partition|partitions|cut|cuts, fix|repair|restore network`},
	{"delay", "delay|latency|lag, add latency|delay|lag, add latency|delay|lag to, add of latency to, set latency|delay"},
	{"delay by=50ms", "slow|slowdown, slow down"},
	{"delay disk by=50ms", "slow-disk, disk slow|delay|latency"},
	{"drop", "drop|lose|loss|packet-loss, packet|add loss, add packet loss"},
	{"drop p=0.2", "flaky|lossy"},
	{"duplicate", "duplicate|dup"},
	{"reorder", "reorder"},
	{"hold", "hold|stall"},
	{"hold disk", "hang|freeze|pause|block disk, disk hang|stall"},
	{"fail", "fail"},
	{"fail disk", "disk fail|error|failure"},
	{"corrupt", "corrupt"},
	{"release all", "release everything, release|unhold., release it|them., unhold all"},
	{"clear", "clear|delete|remove rule"},
	{"clear all", "fast., clear|delete|remove rules|delays, clear|delete|remove all rules, delay|drop|slow|loss|latency off"},

	{"add voter", "add|join|add-peer|add-voter|addvoter|meet, add voter, add as voter, member add"},
	{"add nonvoter", "add-nonvoter|addnonvoter, add nonvoter|non-voter|learner, add as nonvoter|non-voter|learner, member add --learner"},
	{"remove", "remove|leave|force-leave|remove-peer|removeserver|evict|kick|decommission|forget, member remove, remove voter|nonvoter"},
	{"promote", "promote, member promote, promote to voter, make voter"},
	{"demote", "demote, demote to nonvoter|non-voter|learner, make nonvoter|non-voter|learner"},
	{"transfer", `transfer|move-leader|transfer-leader|transfer-leadership|handover, transfer|move|change|switch leader|leadership, make leader,
		promote to leader, failover to, hand over, failover|stepdown|step-down|resign., step down., step down leader., stepdown leader., leader step down., leader stepdown.`},
	{"elect", "elect|election|campaign, start|call|new election, start|call an election, elect leader, elect as|new leader, elect a new leader"},
	{"snapshot", "snapshot|snap|compact|compaction|bgsave, snapshot save, compact log|logs"},
	{"restore", "restore, snapshot restore, restore snapshot"},

	{"run", "run|continue|cont|c|go|play, resume."},
	{"run until", "until|await, run|continue|c|wait|advance|step until|till|to"},
	{"step", "step|s|next|n|si|ni|stepi|nexti|tick, step over|into|forward"},
	{"advance", "advance|forward|skip|ff, fast forward, advance time|clock"},
	{"sleep", "sleep|wait"},
	{"finish exec@last", "finish|fin|stepout|so., step out."},
	{"break", "break|b|br|bp|breakpoint|catch, set|add breakpoint, set|add a breakpoint, stop|pause on|when|at|if"},
	{"break once", "tbreak|tb"},
	{"watch", "watch|watchpoint, watch -w|-l|-location"},
	{"delete", "delete|del|d|rm, delete|clear|remove breakpoint|break|bp"},
	{"delete all", "clearall, delete|clear|remove breakpoints|breaks., delete|clear|remove all breakpoints"},
	{"enable", "enable breakpoint"},
	{"disable", "disable breakpoint"},
	{"expect", "expect|assert|check|verify"},
	{"print", "print|p|show|info|i|display|dump|inspect|describe|list|ls|l|view|what|who|which"},
	{"print nodes", "info|ls., get nodes|pods|members., member list"},
	{"print leader", "get leader."},
	{"print logs", "snapshots., snapshot list|ls|status., list|show snapshots."},
	{"electable", `can|could win, who|which can|could|will|would|might win|lead, which node|nodes|server|servers can|could|will|would|might win|lead,
		who can|could be|become|get elected|leader, why|print|show who can|could win, what is safe, which entries are safe`},
	{"print breaks", "bp."},
	{"print history", "check|verify., check|verify linearizability|linearizable|history|consistency"},

	{"goto", "goto|jump|seek, go|jump|rewind|back to, go back to"},
	{"goto home", "home., goto start|beginning., go|jump|rewind to start|beginning."},
	{"goto end", "end., goto now|present., go to now|present."},
	{"rewind", "rewind|back, go back"},
	{"reverse-continue", "rc|reverse-continue, rewind|rw., rev|reverse continue|cont|c, run|continue back|backward|backwards."},
	{"speed", "speed, set speed|pace"},
	{"compare", "compare"},
	{"bt", "backtrace|where|stack, info stack."},
	{"list", "l."},
	{"debug", "dlv|delve, debug|dlv|delve locals|args|vars."},
	{"find", "search|grep"},
	{"note", "bookmark|annotate|comment|mark"},
	{"undo", "u"},
	{"save", "record, save as|to"},
	{"draw", "screenshot"},
	{"theme", "set theme"},
	{"help", "help|h|?|man, commands."},
	{"quit", "q|exit|bye"},

	{"!" + useDelve, `locals|args|vars|frame|regs|disassemble|whatis|ptype|call|return|funcs|types|examinemem|p/x|print/x, up|down.,
		info locals|args|frame|registers|line|functions|types, bt|backtrace|where|stack full|-full`},
	{"!to run or stop the clock, press space. To pause a node, " + human.TypeMark + "freeze leader fully", "pause|halt."},
	{"!to go back one step, press [. Or " + human.TypeMark + "goto -10ms", "back., prev|rev|reverse-step|reverse-next|reverse-stepi|reverse-finish|rs|rn, step back, reverse step|next|finish"},
	{"!in view 6, j and k select a goroutine. To list them, " + human.TypeMark + "goroutines", "thread|goroutine|gr"},
	{"!to turn a breakpoint on or off, use enable and disable. To see their numbers, " + human.TypeMark + "print breaks", "toggle"},
	{"!a breakpoint runs no commands. To list events without stopping, " + human.TypeMark + "filter kind:election", "commands|trace|dprintf"},
	{"!to make the leader step down, " + human.TypeMark + "transfer. To choose the next one, " + human.TypeMark + "transfer follower", "stepdown|step-down|resign|failover, step down"},
	{"!a breakpoint cannot change. Set another one, for example: break term n1 > 2 ignore=3", "cond|condition|ignore"},
	{"!press + or -, or " + human.TypeMark + "pace 2x", "faster|slower, speed up, slow down., slow motion"},
	{"!all nodes share one clock. To make a node's timers fast, " + human.TypeMark + "timeouts follower x0.5", "skew|clock|clock-skew|bump|strobe|drift"},
	{"!to end all partitions and see how to end the other faults, " + human.TypeMark + "heal", "reset|unslow|undelay, qdisc del, clear faults, clear|heal all faults"},
	{"!to block a link, " + human.TypeMark + "cut leader > follower", "iptables|bridge"},
	{"!for many writes at once, " + human.TypeMark + "set x 1 x100. For a steady stream, " + human.TypeMark + "load 100", "send|burst|bench|benchmark"},
	{"!a write has one key. " + human.FirstTypeMark + "set a 1 ; set b 2", "mset|txn|multi"},
	{"!a read has one key. " + human.FirstTypeMark + "get a ; get b", "mget"},
	{"!to delete a key, " + human.TypeMark + "del KEY. To erase all disks, " + human.TypeMark + "crash all ; wipe all ; start all", "flushall|flushdb"},
	{"!to start a branch, act in the past. To mark this moment, " + human.TypeMark + "note TEXT", "checkpoint|fork"},
	{"!" + useOpen + "...", "open|replay"},
	{"!notes are deleted by their number. " + human.FirstTypeMark + "notes ... delete", "del|delete|remove|rm note"},
	{"!" + human.TypeMark + "save run.rsc ; quit", "wq"},
	{"!to write a key, " + human.TypeMark + "set x 1. To write the run to a file, " + human.TypeMark + "save run.rsc", "w."},
	{"!the course is another run. In a shell, " + human.TypeMark + "raftscope learn", "learn|tutorial|lesson"},
	{"!that needs a recording. To write one, " + human.TypeMark + "save run.rsc. In a shell, " + human.TypeMark + "raftscope export run.rsc --to html -o run.html", "export"},
})

// topics are what you can look at, with or without a verb. NODE stands for each node that is named, or else the one
// that the source view shows, or else the leader.
var topics = newTable([]phraseRow{
	{"print nodes", `nodes|members|peers|servers|voters|membership|cluster|list-peers|ps|ping|health|roles|replication|quorum|leads,
		status|state|role|term|terms|commit|applied|all., endpoint|cluster status|health|state, commit index.`},
	{"print node NODE", "status|state|role|term|commit|applied|vote|last|timers, commit index"},
	{"print logs", "logs|log|entries, raft log"},
	{"print winners", "winners, possible winners"},
	{"print data NODE", "data|keys|kv|fsm|scan|values, keys *, state machine"},
	{"print raft NODE", "raft|r|*r|variables|stats"},
	{"print goroutines NODE", "goroutines|threads|grs"},
	{"print breaks", "breaks|breakpoints|break|b|bp|watchpoints"},
	{"print rules", "rules|faults, qdisc show"},
	{"print held", "held"},
	{"print settings", "settings|config|configuration|options, config get|show, config get *"},
	{"print outcomes", "outcomes|writes"},
	{"print outcomes failed", "errors|failures|failed, failed writes"},
	{"print history", "history|linearizable|linearizability"},
	{"print events", "events"},
	{"print digest", "digest"},
	{"view tree", "tree|timeline"},
	{"view messages", "messages|rpcs"},
	{"view time", "time|latency|latencies"},
	{"view source", "source|code"},
	{"branches", "branches|checkpoints"},
	{"notes", "notes|bookmarks"},
})

// NamedEvent is something that happens in a run, and has a plain name.
type NamedEvent struct{ Name, Doc, condition, otherNames string }

// Condition returns what the event stands for.
func (e NamedEvent) Condition() string { return e.condition }

// Events are those that break and run until know by name.
var Events = []NamedEvent{
	{"election", "a node becomes a candidate", "kind:node state:candidate", "elections|elect|candidate|campaign, election timeout|starts|start, new|leader election"},
	{"new-leader", "a node wins an election", "kind:node state:leader", "elected|leader-change|failover, new leader, new leader elected, leader|leadership change|changes|elected"},
	{"step-down", "a leader becomes a follower", "kind:node move:leader>follower", "stepdown, step|steps down"},
	{"rejection", "a node rejects an AppendEntries", "kind:append-follower state:REJECTED", "reject|rejected|rejects|rejections, append|appendentries rejected, rejected append|appendentries"},
	{"truncation", "a node has truncated its log", "kind:truncate state:DONE", "truncate|truncated|truncates, log truncation"},
	{"snapshot", "a node has taken or installed a snapshot", "(kind:snapshot or kind:install) state:DONE", "snapshots"},
	{"install", "a node has installed a snapshot", "kind:install state:DONE", "installsnapshot|install-snapshot, install|installed snapshot, snapshot install|installed"},
	{"error", "a client gets an error", "(kind:exec or kind:read) state:FAILED", "errors|fail|failed|failure, failed write, write|client fails|failed|error|failure"},
	{"crash", "a node crashes, or raft panics", "kind:node state:CRASHED", "crashes|crashed|panic"},
	{"stop", "a node has shut down", "kind:node state:STOPPED", "stops|stopped|shutdown"},
	{"start", "a node starts", "kind:node type:born", "starts|restart|restarts"},
	{"membership", "a change of members ends", "kind:config-change (state:DONE or state:FAILED)", "config-change, membership|config|configuration change"},
	{"transfer", "a leadership transfer ends", "kind:transfer (state:DONE or state:FAILED)", "leadership transfer"},
	{"restore", "the restore of a backup ends", "kind:user-restore (state:DONE or state:FAILED)", "restored"},
	{"stuck", "a leader never sends to a peer again", "kind:replication state:stuck", "replication stuck"},
	{"fault", "a fault hits an operation", "type:attr text:fault", "faults"},
	{"committed", "a node commits an entry", "kind:entry state:committed", "commit|commits"},
	{"apply", "a node has applied an entry", "kind:entry state:APPLIED", "applied|applies"},
	{"write", "a client sends a write", "kind:exec type:born", "writes"},
	{"vote", "a candidate sends a vote request", "kind:vote-rpc type:born", "votes|requestvote"},
	{"append-entries", "a leader sends an AppendEntries", "kind:append-rpc type:born", "appendentries|append-rpc|append"},
	{"fsync", "a node has written entries to its disk", "kind:append state:DONE", "disk write"},
}

var events = func() phraseTable {
	var rows []phraseRow
	for _, e := range Events {
		rows = append(rows, phraseRow{e.condition, e.Name + "," + e.otherNames})
	}
	return newTable(rows)
}()

// nouns are other words for roles, links and operations.
var nouns = byWord(map[string]string{
	Leader: "primary primaries master", Follower: "replica secondary", Followers: "replicas secondaries", All: "everyone everybody everything every cluster",
	others: "rest other", bothWays: "<> <-> <=> / -- vs", oneWay: "-> =>",
	"message": "messages msg msgs packet packets traffic network net link links rpc rpcs requests", "heartbeat": "heartbeats", "answers": "replies responses acks",
	"append-rpc": "appendentries append-entries replication", "append": "appends", "vote-rpc": "vote votes requestvote", "prevote-rpc": "prevote prevotes pre-vote",
	"install-rpc": "install installsnapshot", "disk": "disks fsync io storage", "fsm": "apply applies",
})

// fields are raft's names for the numbers of a node.
var fields = byWord(map[string]string{
	"term": "term currentterm", "commit": "commit commitindex", "applied": "applied lastapplied appliedindex", "last": "last lastindex lastlogindex",
})

var units = byWord(map[string]string{
	"us": "us µs usec microsecond microseconds", "ms": "ms msec millis millisecond milliseconds", "s": "s sec secs second seconds",
	"m": "m min mins minute minutes", "h": "h hr hour hours", "%": "% percent",
})

// fillers change nothing in a command about nodes. "in", "at" and "after" would: they can name a time.
var fillers = setOf("the a an one both node nodes server member peer on of by with is current random new now again away gracefully dev eth0")
