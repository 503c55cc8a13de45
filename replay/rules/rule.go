package rules

import "slices"

// Names of the rules. Scenarios and JSON output use them, so they never change.
const (
	ElectionSafety      = "election-safety"
	LeaderAppendOnly    = "leader-append-only"
	LogMatching         = "log-matching"
	LeaderCompleteness  = "leader-completeness"
	StateMachineSafety  = "state-machine-safety"
	AcknowledgedWrite   = "acknowledged-write"
	DurableLog          = "durable-log"
	CachedLastEntry     = "cached-last-entry"
	OneConfiguration    = "one-configuration"
	StoredConfiguration = "stored-configuration"
	OneVote             = "one-vote"
	Catalogue           = "catalogue"

	LeaderExists      = "leader-exists"
	WriteCommits      = "write-commits"
	FollowerCatchesUp = "follower-catches-up"
)

// Liveness is the Rule of an Undecided that limits all liveness rules.
const Liveness = "liveness"

// IsLiveness reports whether a rule says what must happen in time. These rules compare moments of a run, so a replay.Timeline
// checks them, not a Watcher. The first node of their violations is the leader that cannot write, or the follower that is stuck.
func IsLiveness(name string) bool {
	return name == LeaderExists || name == WriteCommits || name == FollowerCatchesUp
}

// Rule is something that must hold at every event, or must happen in time.
type Rule struct {
	Name   string `json:"name"`
	Doc    string `json:"doc"`    // what must hold, in simple words
	Source string `json:"source"` // where it is defined
	Needs  string `json:"needs"`  // events that it needs
	Beyond string `json:"beyond"` // what it cannot decide
}

// All returns the rules of every run, in the order in which they are documented.
func All() []Rule { return slices.Clone(all) }

// Names returns the names of all rules, in the same order.
func Names() []string {
	names := make([]string, len(all))
	for i := range all {
		names[i] = all[i].Name
	}
	return names
}

const snapshotsUnknown = "Entries before the start of a log are assumed to be in the node's snapshot."

const onlySimulated = "Real servers, the wall clock, missing events, and options with which raft cannot work."

// all lists the invariants of every run. To add a safety invariant of raft:
//
//  1. Describe it here.
//  2. Check it where its events arrive, as Watcher.elected in replay/rules/election_leader.go does for elections. To report a violation,
//     call w.newViolation(...).report().
//  3. Add two runs to replay/rules/violation_test.go: one that violates it, and one that almost does.
//  4. Write their recordings with "go test ./replay/rules -update".
//
// For liveness, see quietPeriod.stalls in replay/invariant_liveness.go. The invariants of an app are described in replay/rules/fsm_app.go, and
// tested with the bugs in internal/testing/planted.
var all = []Rule{
	{
		Name:   ElectionSafety,
		Doc:    "At most one leader is elected per term. Two leaders in one term could store different entries at the same index.",
		Source: "raft paper, figure 3 and section 5.2",
		Needs:  "moves of nodes to leader; their attribute term",
		Beyond: "Leaders whose term is unknown because events are missing.",
	},
	{
		Name:   LeaderAppendOnly,
		Doc:    "A leader never overwrites or deletes entries in its own log. Only entries that a snapshot covers may be removed.",
		Source: "raft paper, figure 3 and section 5.3",
		Needs:  "moves of entries to TRUNCATED or OVERWRITTEN while their node leads",
		Beyond: "Missing events.",
	},
	{
		Name: LogMatching,
		Doc: "If two logs have an entry with the same index and term, they are equal up to and including that entry. " +
			"This is checked entry by entry: the contents must be equal, and so must the term of the entry before.",
		Source: "raft paper, figure 3 and section 5.3",
		Needs:  "the labels of entries, and the entry before each in its node's log",
		Beyond: "Contents that a recording leaves out (--payload), and what comes before the first entry of a log.",
	},
	{
		Name: LeaderCompleteness,
		Doc: "A committed entry is in the logs of the leaders of all later terms. " +
			"This is checked when a leader is elected, and when a commit becomes known while a leader of a later term leads.",
		Source: "raft paper, figure 3 and section 5.4",
		Needs:  "commits of entries; moves of nodes to leader; their attribute term",
		Beyond: snapshotsUnknown + " A commit that only a follower shows binds no leader of a term that had begun by then.",
	},
	{
		Name: StateMachineSafety,
		Doc: "No two nodes commit or apply different entries at the same index. " +
			"After the same entry, all FSMs have the same contents, unless you made an apply fail or corrupted it.",
		Source: "raft paper, figure 3 and section 5.4.3",
		Needs:  "commits and applies of entries; their attribute hash",
		Beyond: "Contents of an FSM that applies several entries at once, or that started from neither the first entry nor a snapshot. Data on disk is only compared once raft has caught up with it.",
	},
	{
		Name: AcknowledgedWrite,
		Doc: "A write that was acknowledged to its client is never lost. " +
			"Every later leader has its entry, and a majority keeps it on disk. After a power cut, a majority must also have it at the ok.",
		Source: "raft paper, section 8; every client relies on it",
		Needs:  "writes and their entries; moves of entries; moves of nodes to leader",
		Beyond: snapshotsUnknown,
	},
	{
		Name: DurableLog,
		Doc: "A node can read back every entry that it stored, also after a restart, and its log has no gap above its snapshot. " +
			"Entries that were being written, removed or compacted when the node went down may be there or not. " +
			"After a power cut, a node only needs what it had synced.",
		Source: "raft paper, section 5 (persistent state, figure 2); the contract of hashicorp/raft's LogStore",
		Needs:  "the entries before a restart and those that the node loads after it; installs and restores; the reason for a crash",
		Beyond: "Gaps, while it is unknown what the node's snapshot covers. Nodes with forged files. " +
			"Of a real server, only the end of the log is checked. After a kill or a gap in its recording, only committed entries count. " +
			"A removed server or a nonvoter may be wiped.",
	},
	{
		Name: CachedLastEntry,
		Doc: "When no write is in progress, raft's last entry in memory is the last entry in its store. " +
			"Raft answers from memory. If the two differ, a node votes and refuses entries by a log that it does not have.",
		Source: "hashicorp/raft, raft.go: appendEntries, \"leaving r.getLastLog() in the wrong state\"",
		Needs:  "the attributes raft-last-index and raft-last-term of nodes, which are recorded when the two differ",
		Beyond: "Recordings without these attributes. Two last entries that only differ in their term.",
	},
	{
		Name:   OneConfiguration,
		Doc:    "Configuration entries with the same index and term name the same servers on all nodes. Otherwise two majorities might not overlap. Their order may differ.",
		Source: "raft paper, section 6, and figure 3 (log matching)",
		Needs:  "the labels of entries of type configuration",
		Beyond: "Contents that a recording leaves out (--payload).",
	},
	{
		Name: StoredConfiguration,
		Doc: "The configuration that a node uses is in its log or in its snapshot. " +
			"A leader whose configuration is in no log counts its majority among other servers than everybody else. The cluster may then split in two. " +
			"A snapshot has the last configuration that it covers. Raft's own variables have the configurations that raftscope derives.",
		Source: "raft paper, section 6 (\"a server always uses the latest configuration in its log\"); hashicorp/raft, raft.go: appendConfigurationEntry uses an entry even if its append failed",
		Needs:  "the attributes config and broken of nodes; entries of type configuration; snapshots",
		Beyond: "Nodes whose log or snapshot is unknown. Recordings without these attributes. " +
			"Snapshots of real servers, or after a violation, or whose configuration is older than the last restore or failed write.",
	},
	{
		Name:   OneVote,
		Doc:    "A node votes for at most one candidate per term, even if it restarts in between. Its term and vote are on disk before it answers.",
		Source: "raft paper, figure 2 (RequestVote) and section 5.2; hashicorp/raft, raft.go: persistVote",
		Needs:  "votes that end in DONE; meta writes of a node's vote for itself",
		Beyond: "Votes in missing events, and all but the last 64 votes of a node.",
	},
	{
		Name: Catalogue,
		Doc: "An operation makes only the moves that its kind lists, and ends only in a final state. See raftscope kinds. " +
			"Raft's own variables have the commit, next and match indexes that raftscope derives.",
		Source: "raftscope kinds",
		Needs:  "events of type violation and the attribute broken, which the run itself records",
		Beyond: "Raft's variables on real servers and on the wall clock.",
	},
	{
		Name:   LeaderExists,
		Doc:    "Once the faults are healed, a healthy majority of the voters elects a leader in time. The time follows from the cluster's options.",
		Source: "raft paper, sections 2 and 5.6",
		Needs:  "the commands; faults of operations; the roles, logs and configurations of the nodes",
		Beyond: onlySimulated + " Leaders that keep replacing each other.",
	},
	{
		Name:   WriteCommits,
		Doc:    "Once the faults are healed, a leader with a healthy majority commits a write in time. If its own disk hangs, another node takes over.",
		Source: "raft paper, section 2 (available as long as any majority works)",
		Needs:  "the same; the writes that wait on the leader; its commit index",
		Beyond: onlySimulated + " A leader that nobody asks to write.",
	},
	{
		Name:   FollowerCatchesUp,
		Doc:    "Once the faults are healed, a healthy member that lacks entries of its leader gets more of them in time. It does not install ten snapshots in vain.",
		Source: "raft paper, sections 5.3 and 5.5",
		Needs:  "the same; the commit index, the last index and the applied index of each member",
		Beyond: onlySimulated + " A follower that moves forward, but more slowly than its leader.",
	},
}

// Known reports whether there is a rule with this name.
func Known(name string) bool {
	_, ok := Named(name)
	return ok
}
