package catalog

import (
	"slices"

	"raftscope/sm"
)

// This file has the kinds of machines in the traces of dqlite, a C database with a raft of its own. Their states have the
// names that dqlite prints, so most are in capitals.

// Dqlite returns the kinds of machines in the traces of dqlite, in the order in which a write reaches them. Two are named
// exec: dqlite has changed its states.
func Dqlite() []*sm.Kind { return slices.Clone(dqlite) }

// DqliteExec is an SQL statement in the dqlite of 2024.
var DqliteExec = sm.MustBuild(sm.KindSpec{
	Name: "exec",
	Doc: "An SQL statement that a client sends to dqlite's leader (leader__exec). SQLite executes it, and the pages that it changes go through raft. " +
		"The trace does not contain the statement.",
	States: []sm.StateSpec{
		{
			Name: "START", Flags: sm.Initial, Next: []string{"BARRIER", "FAILED", "DONE"},
			Doc: "The leader has got the statement. If its database lacks entries of its log, a barrier waits until they are applied.",
		},
		{
			Name: "BARRIER", Next: []string{"STEPPED", "FAILED", "DONE"},
			Doc: "The barrier is over, or was not necessary. SQLite executes the statement (sqlite3_step).",
		},
		{
			Name: "STEPPED", Next: []string{"POLLED", "FAILED", "DONE"},
			Doc: "SQLite has executed the statement. The leader collects the pages that it changed (VfsPoll).",
		},
		{
			Name: "POLLED", Next: []string{"FAILED", "DONE"},
			Doc: "The leader gives the changed pages to raft, and waits until they are committed and applied.",
		},
		{Name: "DONE", Flags: sm.Final, Doc: "The statement has succeeded."},
		{Name: "FAILED", Flags: sm.Final | sm.Failure, Doc: "The statement has failed. The trace does not say why."},
	},
})

// DqliteNewExec is an SQL statement in the dqlite of 2026. DONE is no failure here, although dqlite marks it as one: all
// statements end in it.
var DqliteNewExec = sm.MustBuild(sm.KindSpec{
	Name: "exec",
	Doc: "An SQL statement that a client sends to dqlite's leader (leader_exec): to prepare it, to read or to write. The pages that a write changes go through raft. " +
		"The trace does not contain the statement.",
	States: []sm.StateSpec{
		{
			Name: "INITED", Flags: sm.Initial, Next: []string{"PREPARE_BARRIER", "RUNNING", "PREPARED", "DONE"},
			Doc: "The leader has got the statement. It may wait for an earlier one of the same connection.",
		},
		{
			Name: "PREPARE_BARRIER", Next: []string{"PREPARED", "DONE"},
			Doc: "SQLite compiles the statement (sqlite3_prepare_v2). If its database lacks entries of the log, a barrier first waits until they are applied.",
		},
		{
			Name: "PREPARED", Next: []string{"WAITING_QUEUE", "RUN_BARRIER", "RUNNING", "DONE"},
			Doc: "The statement is compiled. It can begin if it only reads, or if no other connection is writing.",
		},
		{
			Name: "WAITING_QUEUE", Next: []string{"RUN_BARRIER", "RUNNING", "DONE"},
			Doc: "A write waits here while another connection is writing. If that takes too long, it fails.",
		},
		{
			Name: "RUN_BARRIER", Next: []string{"RUNNING", "DONE"},
			Doc: "If the database lacks entries of the log, a barrier waits until they are applied.",
		},
		{
			Name: "RUNNING", Next: []string{"WAITING_APPLY", "DONE"},
			Doc: "SQLite executes the statement (sqlite3_step). Then the leader collects the pages that it changed (VfsPoll).",
		},
		{
			Name: "WAITING_APPLY", Next: []string{"DONE"},
			Doc: "Raft has the changed pages. The statement waits until they are committed and applied.",
		},
		{Name: "DONE", Flags: sm.Final, Doc: "The statement has ended. The trace does not say whether it succeeded."},
	},
})

// DqliteApply is a request to raft.
var DqliteApply = sm.MustBuild(sm.KindSpec{
	Name: "apply-request",
	Doc:  "A request to dqlite's raft to replicate and apply a command (raft_apply), usually the pages that a statement changed. Barriers and changes of the configuration have none.",
	States: []sm.StateSpec{
		{
			Name: "START", Flags: sm.Initial, Next: []string{"COMPLETE", "FAILED"},
			Doc: "The command is on its way through the log. The request stays in this state if the node stops or loses its leadership.",
		},
		{Name: "COMPLETE", Flags: sm.Final, Doc: "The leader has committed and applied the command."},
		{Name: "FAILED", Flags: sm.Final | sm.Failure, Doc: "The leader could not append the command to its log."},
	},
})

// DqliteEntry is a log entry on one node. For dqlite, COMMITTED is final too, because a node can stop there. Here it is not,
// so that you see how long it takes until an entry is applied.
var DqliteEntry = sm.MustBuild(sm.KindSpec{
	Name: "entry",
	Doc: "One log entry in the memory of one dqlite node. Each node has its own machine for it, and gets a new one when it restarts. " +
		"Its index and term follow from other lines of the trace, and may be unknown.",
	States: []sm.StateSpec{
		{
			Name: "CREATED", Flags: sm.Initial | sm.Final, Next: []string{"TRUNCATED", "COMMITTED", "REPLACED", "SNAPSHOTTED"},
			Doc: "The entry is in the log in memory: it is new and may not be on disk yet, or the node has loaded it from disk.",
		},
		{Name: "COMMITTED", Next: []string{"COMMITTED", "APPLIED"}, Doc: "The node knows that the entry is committed, and applies it."},
		{Name: "APPLIED", Flags: sm.Final, Next: []string{"REPLACED", "SNAPSHOTTED"}, Doc: "The node has applied the entry to its database."},
		{Name: "TRUNCATED", Flags: sm.Final, Doc: "The node has removed the entry from its log, because it conflicts with the leader's or could not be stored."},
		{Name: "REPLACED", Flags: sm.Final, Doc: "A snapshot from the leader has replaced the log."},
		{Name: "SNAPSHOTTED", Flags: sm.Final, Doc: "The node has taken a snapshot that covers the entry, and removed it from the log."},
	},
})

// DqliteAppendFollower is an AppendEntries request, seen from its receiver.
var DqliteAppendFollower = sm.MustBuild(sm.KindSpec{
	Name: "append-follower",
	Doc: "The handling of one AppendEntries request by the dqlite node that received it (replicationAppend). The attribute " + AttrDqliteNewEntries + " counts the entries that the node did not have. " +
		"It is 0 for a heartbeat.",
	States: []sm.StateSpec{
		{Name: "START", Flags: sm.Initial, Next: []string{"DONE", "FAILED"}, Doc: "The node compares the logs, removes conflicting entries and stores new ones."},
		{Name: "DONE", Flags: sm.Final, Doc: "The request is handled. If it has no attribute " + AttrDqliteNewEntries + ", the node has rejected it, because the logs do not match."},
		{Name: "FAILED", Flags: sm.Final | sm.Failure, Doc: "The node could not store the entries, or ran into another error."},
	},
})

// DqliteAppend is a write of entries to disk.
var DqliteAppend = sm.MustBuild(sm.KindSpec{
	Name: "append",
	Doc:  "A write of log entries to the disk of a dqlite node (UvAppend). The disk can store several of them with one write.",
	States: []sm.StateSpec{
		{Name: "START", Flags: sm.Initial, Next: []string{"PENDING", "DONE", "FAILED"}, Doc: "The entries are being copied for the disk. If there is no open segment, the node begins one."},
		{
			Name: "PENDING", Next: []string{"WRITING", "DONE", "FAILED"},
			Doc: "The write waits for its turn: for a running write, for a new segment, or for a barrier until entries are removed.",
		},
		{Name: "WRITING", Next: []string{"DONE", "FAILED"}, Doc: "The disk writes the entries."},
		{Name: "DONE", Flags: sm.Final, Doc: "The entries are on disk."},
		{Name: "FAILED", Flags: sm.Final | sm.Failure, Doc: "The entries were not written: the disk failed, or the node is stopping."},
	},
})

// DqliteTrunc is a removal of the newest entries from disk.
var DqliteTrunc = sm.MustBuild(sm.KindSpec{
	Name: "trunc",
	Doc: "A removal of the newest log entries from the disk of a dqlite node (UvTruncate). It sets a barrier: earlier writes finish first, and later ones wait until it is done. " +
		"The log is in files, called segments.",
	States: []sm.StateSpec{
		{Name: "START", Flags: sm.Initial, Next: []string{"BARRIER", "FAIL"}, Doc: "The removal waits until earlier writes are done and their segments are closed."},
		{Name: "BARRIER", Next: []string{"WORK", "DONE", "FAIL"}, Doc: "Nothing else uses the log. The removal waits for a thread. If the node is stopping, it ends here and removes nothing."},
		{Name: "WORK", Next: []string{"LISTED", "FAIL"}, Doc: "A thread lists the segments in the node's directory."},
		{Name: "LISTED", Next: []string{"TRUNCATED", "REMOVED", "SYNCED", "FAIL"}, Doc: "The thread has the list. If the first entry to remove is inside a segment, the thread writes the part before it to a new one."},
		{Name: "TRUNCATED", Next: []string{"REMOVED", "SYNCED", "FAIL"}, Doc: "The entries before the removed ones are in a segment of their own. The thread deletes the old segments."},
		{Name: "REMOVED", Next: []string{"REMOVED", "SYNCED", "FAIL"}, Doc: "One more segment is deleted. The state repeats for each."},
		{Name: "SYNCED", Next: []string{"DONE", "FAIL"}, Doc: "The directory is synced, so the removal survives a crash."},
		{Name: "DONE", Flags: sm.Final, Doc: "The removal is over, and later writes continue."},
		{Name: "FAIL", Flags: sm.Final | sm.Failure, Doc: "The removal has failed."},
	},
})

// DqliteFixtureAppend and DqliteFixtureTrunc stand for append and trunc in the tests of dqlite's raft.
var (
	DqliteFixtureAppend = fixture("fio-append", "A write of log entries to a simulated disk, in the tests of dqlite's raft.")
	DqliteFixtureTrunc  = fixture("fio-trunc", "A removal of the newest log entries from a simulated disk, in the tests of dqlite's raft.")
)

func fixture(name, doc string) *sm.Kind {
	return sm.MustBuild(sm.KindSpec{Name: name, Doc: doc, States: []sm.StateSpec{
		{Name: "START", Flags: sm.Initial, Next: []string{"END", "FAIL"}, Doc: "The simulated disk is working. Its clock is simulated too, so the times in the trace are not a disk's."},
		{Name: "END", Flags: sm.Final, Doc: "The simulated disk is done."},
		{Name: "FAIL", Flags: sm.Final | sm.Failure, Doc: "The test made the disk fail."},
	}})
}
