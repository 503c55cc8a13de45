package evidence

import (
	"fmt"
	"slices"
)

// RecoveryStep is something that the operator does in a recovery.
type RecoveryStep struct {
	Action  StepAction `json:"action"`
	Servers []string   `json:"servers,omitempty"` // as far as the files name them
	File    string     `json:"file,omitempty"`
	Text    string     `json:"text"` // sentences
}

// StepAction is the kind of a step.
type StepAction string

// The actions, in their order.
const (
	CopyData    StepAction = "copy" // after stopping the servers
	DeleteFile  StepAction = "delete"
	MoveData    StepAction = "move-away"
	WritePeers  StepAction = "write-peers"
	StartKept   StepAction = "start"
	JoinEmpty   StepAction = "join"
	CompareData StepAction = "compare"
)

// ownFiles limits each prediction: raftscope does not know what a program makes of raft's files.
const ownFiles = "The program's own files can differ from raft's log."

func (r *Recovery) steps() (steps []RecoveryStep) {
	add := func(action StepAction, servers ServerGroup, file, text string) {
		steps = append(steps, RecoveryStep{action, names(servers), file, text})
	}

	c := r.cluster
	others := r.leftOut()
	if c.assumed() == nil { // otherwise nothing says which members are absent
		others = slices.Concat(others, c.Absent)
	}
	all := slices.Concat(r.Keep, others)
	mayHaveOthers := len(others)+len(c.Absent)+len(c.unreadable) > 0 || c.hasSetAside || len(c.Configuration.Members) == 0

	add(CopyData, all, "", "Stop all servers, and copy their data directories. A recovery cannot be undone. "+
		"If a server has run since you collected these files, run recover again on the copy.")
	if len(r.skipRestore) > 0 {
		add(DeleteFile, r.skipRestore, CleanSnapshot, "Then "+r.FirstStep()+", before you use the peers.json. It is next to raft.db. "+
			"Otherwise rqlite keeps its old database, and silently loses the writes after its last snapshot.")
	}
	if mayHaveOthers {
		add(MoveData, others, "", "Move away the data of all servers but "+list(r.Keep)+". "+
			"With their old raft logs, they can form a second cluster, or keep entries that this one lacks.")
	}

	put := "Put"
	if r.Risk != "" {
		put = "If you accept the risk, put"
	}
	add(WritePeers, r.Keep, "peers.json", put+" the peers.json on "+list(r.Keep)+". "+
		"Consul, Nomad and Vault read it next to raft.db. rqlite reads raft/peers.json in its data directory. Other programs may read none."+
		r.harmlessCleanSnapshots())
	add(StartKept, r.Keep, "", "Start "+list(r.Keep)+", and wait for a leader."+r.startHint())
	if mayHaveOthers {
		add(JoinEmpty, others, "", "Let the other servers join again empty, one at a time.")
	}

	add(CompareData, all, "", r.compareText())
	return steps
}

// startHint says after a space what can keep a recovered server from running.
func (r *Recovery) startHint() string {
	switch {
	case !r.Keep[0].Store.snapshotStore.IsRqlite:
		return " If you run Vault, unseal it."
	case len(r.Keep) == 1: // cmd/rqlited/main.go, createCluster
		return " A single rqlite exits if it has -join without -bootstrap-expect."
	}
	return ""
}

func (r *Recovery) compareText() string {
	text := "Compare the data on all servers, and look for the last acknowledged writes, before clients return. "
	if end := r.Outcomes[0].Survives.Index; r.Risk == "" && !r.doubtsData() && end > 0 {
		return text + fmt.Sprintf("Raft's log keeps the entries up to %d, but the program's own files can differ.", end)
	}
	return text + ownFiles
}

// Notices returns all sentences that go with a bare peers.json, and the steps last.
func (r *Recovery) Notices() []string {
	all := slices.Concat(r.Summary(), r.advice(), r.Warnings)
	for _, step := range r.Steps {
		all = append(all, step.Text)
	}
	return all
}

// CleanSnapshot is a file next to the raft.db of rqlite 9.2 and later. It lets a server start with its SQLite file as of the last
// snapshot, without a restore. rqlite 10.2.7 decides that before it reads a peers.json. The recovery then moves the later entries
// into a snapshot that the server never restores, so its database lacks them.
const CleanSnapshot = "clean_snapshot"

func (c *Cluster) hasCleanSnapshot(s *Server) bool { return c.cleanSnapshots[s.Store.Path] }

// skippingRestore returns the servers whose databases lose entries if they are recovered with their CleanSnapshot.
func (c *Cluster) skippingRestore(servers ServerGroup) ServerGroup {
	return servers.where(func(s *Server) bool { return c.hasCleanSnapshot(s) && s.Last.Index > s.snapshot.Index })
}

func deleteCleanSnapshot(servers ServerGroup) string {
	return "delete the file " + CleanSnapshot + " on " + list(servers)
}

// FirstStep returns what the operator must do before the peers.json is safe to use, as a clause. It is empty if there is nothing.
func (r *Recovery) FirstStep() string {
	if len(r.skipRestore) == 0 {
		return ""
	}
	return deleteCleanSnapshot(r.skipRestore)
}

// harmlessCleanSnapshots says after a space why no step deletes the CleanSnapshot of some kept servers. Operators expect that step.
func (r *Recovery) harmlessCleanSnapshots() string {
	harmless := r.Keep.where(r.cluster.hasCleanSnapshot).without(r.skipRestore...)
	if len(harmless) == 0 {
		return ""
	}
	return " The file " + CleanSnapshot + " can stay on " + list(harmless) + ", where no entry follows the last snapshot."
}
