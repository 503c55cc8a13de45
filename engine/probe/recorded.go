package probe

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Recorded is a probe without wrappers. Instead, you tell it the calls that raft made, from a recording. Only one goroutine may use
// it. A method that begins an operation returns the function that ends it.
type Recorded struct {
	*Probe
	commit commitIndex
}

// commitIndex stands in for raft.
type commitIndex uint64

func (c *commitIndex) CommitIndex() uint64 { return uint64(*c) }

// Past is what a server knew when its recording began.
type Past struct {
	Running bool // otherwise raft is about to start
	Role    raft.RaftState
	Term    uint64
	Leader  string

	Log             catalog.Range
	Last            Log // the last entry in the log; its index is zero if it is unknown
	Snapshot        catalog.Position
	Commit, Applied uint64

	Config, Committed Configuration
}

// Configuration is the members of a cluster, with the index of their entry.
type Configuration struct {
	raft.Configuration
	Index uint64
}

var roles = map[raft.RaftState]sm.State{raft.Follower: catalog.NodeFollower, raft.Candidate: catalog.NodeCandidate, raft.Leader: catalog.NodeLeader}

// NewRecorded returns the probe for an unbroken part of a server's recording. Only the last of the old entries gets a machine.
func NewRecorded(opt Options, past Past) *Recorded {
	opt.Untracked = &Untracked{Range: past.Log}
	r := &Recorded{Probe: newProbe(opt)}
	role, known := roles[past.Role]
	if !known {
		role = catalog.NodeFollower
	}
	r.bornNode(role)
	if past.Running {
		r.node.Attr(catalog.AttrResumed, 1)
	}
	r.storedTerm(past.Term)
	if past.Leader != "" {
		r.Follows(past.Leader)
	}
	r.setConfigs(indexedConfig(past.Config), indexedConfig(past.Committed))
	r.loadLog(past)
	r.Attach(&r.commit)
	r.Commits(past.Commit)
	if past.Commit > 0 {
		r.node.Attr(catalog.AttrCommit, int64(past.Commit))
		r.node.Attr(catalog.AttrIndex, int64(past.Applied))
	}
	if past.Last.Index > 0 && past.Last.Index <= past.Applied && past.Last.Type == raft.LogCommand {
		r.Applies([]uint64{past.Last.Index})()
	}
	for _, s := range past.Config.Servers {
		if past.Role == raft.Leader && string(s.ID) != opt.Node {
			r.replicationBegins(string(s.ID))
		}
	}
	return r
}

func (r *Recorded) loadLog(past Past) {
	u := r.opt.Untracked
	// An installed snapshot can leave entries of another history in the log. Those below it only look committed.
	stale := past.Last.Index <= past.Snapshot.Index && past.Last.Term != past.Snapshot.Term
	known := past.Last.Index > 0 && past.Last.Index == u.Last && !stale
	if known {
		u.Last--
	}
	if u.Last < u.First {
		u.Range = catalog.Range{}
	}
	r.LoadedUntracked()
	if known {
		r.load(past.Last)
	}
	if past.Snapshot.Index > 0 {
		r.compactable = past.Snapshot.Index
		r.cover(past.Snapshot.Index, past.Snapshot.Term)
	}
}

// Logged returns the term of the entry at an index, and the number of its write. Both are zero if the entry has no machine.
func (r *Recorded) Logged(index uint64) (term uint64, exec int64) {
	if e := r.entries.peek(index); e != nil {
		return e.term, e.exec
	}
	return 0, 0
}

// Tracked returns how many entries of the log have machines.
func (r *Recorded) Tracked() int { return r.entries.len() }

// Scanned returns how many indexes the probe has looked at in ranges of the log, since the last call of Scanned.
func (r *Recorded) Scanned() (n int) {
	n, r.scanned = r.scanned, 0
	return n
}

// Proposes reports whether entries that raft stores now are the server's own: it leads in this term, and handles no request.
func (r *Recorded) Proposes(term uint64) bool {
	current, leads := r.Leads()
	return leads && current == term && r.handledAppend() == nil
}

// Proposal is Probe.Apply without the data. Put the result into Log.Apply.
func (r *Recorded) Proposal(cause *sm.Machine, label string) *Apply {
	return r.newApply(cause, catalog.Proposes, 0, label)
}

// Commits records raft's commit index.
func (r *Recorded) Commits(index uint64) {
	r.commit = commitIndex(index)
	r.Look()
}

// Becomes records raft's role.
func (r *Recorded) Becomes(role raft.RaftState) {
	if state, ok := roles[role]; !ok || state != r.node.State() {
		r.observe(role)
	}
}

// Follows records the leader that raft knows, or "".
func (r *Recorded) Follows(leader string) {
	r.observe(raft.LeaderObservation{LeaderID: raft.ServerID(leader)})
}

// Finds records a configuration entry that raft reads while it starts.
func (r *Recorded) Finds(c Configuration) {
	if c.Index > r.config.Index {
		r.adopt(&indexedConfig{c.Configuration, c.Index})
	}
}

// Stores begins StoreLogs, with at least one entry.
func (r *Recorded) Stores(logs []Log) (end func(error)) {
	w := &appendCall{request: r.handledAppend()}
	for i := range logs {
		r.addEntry(w, &logs[i])
	}
	r.bornAppend(w)
	w.machine.Move(catalog.AppendWriting)
	return func(err error) { r.endAppend(w, err) }
}

// Truncates begins a DeleteRange that removes conflicting entries.
func (r *Recorded) Truncates(first, last uint64) (end func(error)) {
	return r.deletes(r.bornTruncate(first, last, r.handledAppend()))
}

// Compacts begins a DeleteRange after a snapshot. install means that the leader sent the snapshot.
func (r *Recorded) Compacts(first, last uint64, install bool) (end func(error)) {
	return r.deletes(r.beginCompact(first, last, install))
}

func (r *Recorded) deletes(d *deleteCall) (end func(error)) {
	d.machine.Move(d.running)
	return func(err error) { r.endDelete(d, err) }
}

// SetsNumber begins SetUint64 of the stable store.
func (r *Recorded) SetsNumber(key string, val uint64) (end func(error)) {
	const size = 8
	if key != catalog.KeyCurrentTerm {
		return r.sets(key, numberLabel(key, val), size)
	}
	r.beginTerm()
	done := r.sets(key, numberLabel(key, val), size)
	return func(err error) {
		done(err)
		r.endTerm(val, err)
	}
}

// Sets begins Set of the stable store. If the value is a vote, candidate is the name of that node.
func (r *Recorded) Sets(key string, size int, candidate string) (end func(error)) {
	if key == catalog.KeyLastVoteCand {
		return r.sets(key, catalog.Label{Form: catalog.LabelVoteFor, Text: candidate}.String(), size)
	}
	return r.sets(key, SizeLabel(size), size)
}

func (r *Recorded) sets(key, label string, size int) (end func(error)) {
	w := r.beginMeta(key, label, size)
	w.machine.Move(catalog.MetaWriting)
	return func(err error) { r.endMeta(w, err) }
}

// ReadsVote records the node that raft finds as its last vote.
func (r *Recorded) ReadsVote(candidate string) {
	if r.handling != nil {
		r.handling.votedFor = candidate
	}
}

// Applies begins a call that gives entries to the state machine.
func (r *Recorded) Applies(indexes []uint64) (end func()) {
	for _, index := range indexes {
		r.applying(&raft.Log{Index: index})
	}
	return func() {
		for _, index := range indexes {
			if e := r.entries.get(index); e != nil && e.machine.State() == catalog.EntryApplying {
				r.applied(&raft.Log{Index: index}, "", nil)
			}
		}
	}
}

// AppliesLog is Applies for one entry of a call, as the state machine has got it. A term of zero is unknown. changed says that its
// contents are not those that raft has stored.
//
// m is the machine of that entry in the log, or else a new catalog.FSMApply. It is nil if neither the log nor the term is known.
func (r *Recorded) AppliesLog(log Log, changed bool) (m *sm.Machine, end func()) {
	if r.skipsWork() {
		return nil, func() {}
	}

	e := r.entries.get(log.Index)
	isLogged := e != nil && (log.Term == 0 || log.Term == e.term && !changed)
	if isLogged {
		return e.machine, r.Applies([]uint64{log.Index})
	}

	r.reachFSM(log.Index)
	if log.Term == 0 {
		return nil, func() {}
	}
	m = r.opt.Buffer.Born(catalog.FSMApply, catalog.FSMApplyStart, laneFSM, entrySubject(log.Term, log.Index), log.label())
	log.describe(m)
	m.Move(catalog.FSMApplyRunning)
	return m, func() { m.Move(catalog.FSMApplyDone) }
}

// SnapshotCause says why raft writes a snapshot.
type SnapshotCause uint8

// The causes of snapshots.
const (
	Asked     SnapshotCause = iota // the application has called Raft.Snapshot
	Threshold                      // there are enough new entries
	Installed                      // the leader has sent it
	Backup                         // the application has called Raft.Restore; call UserRestore first
)

// Captures begins FSM.Snapshot, for a snapshot that is Asked for or over the Threshold. If it fails, raft's log says so.
func (r *Recorded) Captures(cause SnapshotCause) (end func()) {
	r.taking, r.due = nil, cause == Threshold
	m, began := r.snapshotBeingTaken(""), r.opt.Runtime.Now()
	return func() { m.Attr(catalog.AttrCaptured, int64(r.since(began))) }
}

// Snapshots begins to write a snapshot.
func (r *Recorded) Snapshots(at catalog.Position, c Configuration, cause SnapshotCause) (end func(bytes int64, err error)) {
	caller := tap.TakeSnapshot
	switch cause {
	case Installed:
		caller = tap.InstallSnapshot
		if q := r.handledInstall(); q != nil { // only now does the recording show the configuration in the request
			req := *q.command.(*raft.InstallSnapshotRequest)
			req.SnapshotVersion, req.Configuration, req.ConfigurationIndex = raft.SnapshotVersionMax, raft.EncodeConfiguration(c.Configuration), c.Index
			q.command = &req
		}
	case Backup:
		caller = tap.RestoreUserSnapshot
	default:
		if r.due = cause == Threshold; r.taking.State() != catalog.SnapshotStart { // its capture is not recorded
			r.taking = nil
		}
	}
	m, install := r.beginSnapshot(at.Index, at.Term, c.Configuration, caller)
	m.Move(catalog.SnapshotWriting)
	return func(bytes int64, err error) {
		m.Attr(catalog.AttrBytes, bytes)
		r.endSnapshot(m, at.Index, at.Term, install, err)
	}
}

// Restores begins FSM.Restore. meta is nil if the snapshot is unknown.
func (r *Recorded) Restores(meta *raft.SnapshotMeta) (end func(error)) {
	w := r.beginRestore(meta)
	w.machine.Move(catalog.RestoreWriting)
	return func(err error) { r.endRestore(w, err) }
}

// Show gives a quiet call its machine, because it has turned out to matter.
func (c *Call) Show() { c.born() }
