package rules

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// node is what the rules know about a node, across restarts. A life is the time between a start
// and the next stop or crash.
type node struct {
	name  string
	life  uint32
	up    bool
	alone bool // a disk without raft, for which most rules do not hold

	volatileState

	server     bool   // a real one, see source_servers.go
	bornLeader bool   // its recording has just begun, and it leads already
	kept       *entry // a committed entry that it had stored in an earlier stretch

	left        recordingEnd // of a server
	watchedFrom uint64       // the event since which a server has not run without a recording

	asMember, asVoter roleTenure

	untracked catalog.Range // old entries that have no machines

	log      diskLog
	known    bool // log matches the disk
	complete bool // no event is missing since the first start, or since raft took over forged files

	loading     bool    // the node starts and reads its log
	before      diskLog // log at the end of the last life, while loading
	beforeKnown bool    // before matches the disk
	maxIndex    uint64  // highest index that it ever stored

	cache writeCache

	writing *entry // the newest entry that was on its way to the disk

	snapshotIndex uint64 // last index that its snapshot is known to have
	gapReported   bool   // a gap in the log was reported in this life

	stateDiffers bool // a difference was reported in this life

	difference   catalog.Differences // the fields in which an app's state differs
	differenceAt sm.ID               // the entry or restore after which it does

	upgradedAt uint64 // the event from which it runs App.New instead of App.Old

	diverged   *wrongData // why its data is wrong; nil if it is right
	uncompared stateAt    // its newest wrong data, until an intact node has applied the same entry
	foundData  uint64     // the last entry in the data that it found on its disk

	invented catalog.ForgedLog // the log that forge has made from terms

	edited    userEdit // a user's changes to its log
	allForged bool     // the whole log is forged, and the node has not started since
	untried   bool     // the log is forged, and raft has not used it yet

	forgedTerm uint64 // of the last entry that a user invented for it, or 0

	recovering bool    // RecoverCluster runs in this life
	baked      diskLog // the entries that recoveries have moved into its snapshot

	votes     []castVote
	wholeLife bool // no event of this life is missing

	config      string // label of the entry with its configuration
	configIndex uint64 // index of that entry; 0 if it has no configuration
	configSeq   uint64

	configsSince uint64 // entries that were created before this event are no committedConfigs

	cachedIndex, cachedTerm uint64
	cachedSeq               uint64
	machine                 sm.ID
}

// volatileState is what is no longer known about a node after it restarts, or after lost events.
type volatileState struct {
	rewritten map[string]uint64 // the keys that its replay has set or deleted, with the index of that entry

	term     uint64 // current term; 0 if unknown
	leads    *leaderTerm
	halfVote voteRecord // what it has written of its next vote

	members   indexedConfig // that it uses
	campaigns bool
	raftRuns  bool // on a server that is still loading

	logOps     int    // operations in progress that change the log
	replaced   *entry // overwritten entry, until the new one is in the log
	replacedBy uint64 // event that overwrote it

	// A state machine can be compared if it started from the first entry or a snapshot, and
	// applies one entry at a time.
	stateKnown bool
	applying   int

	lastApplied uint64 // the index that the FSM of a server has got last; 0 after a restore

	committedConfigs []entry // those that its next snapshot can have, oldest first

	cachedDiffers  bool // raft's last entry differs from the store's
	cachedReported bool // the difference was reported
}

// forget drops everything that may have changed in lost events.
func (n *node) forget() {
	n.baked, n.writing, n.untried, n.wholeLife = diskLog{}, nil, false, false
	n.log, n.before, n.known, n.complete, n.loading, n.beforeKnown = diskLog{}, diskLog{}, false, false, false, false
	n.volatileState = volatileState{}
	n.cache.relists = false
}

// lifeMachine is the machine of one life of a node.
type lifeMachine struct {
	n    *node
	life uint32
}

func (l *lifeMachine) machineKind() *sm.Kind { return catalog.Node }

// bornNode starts a life.
func (w *Watcher) bornNode(e *sm.Event, in machineState) {
	n := w.nodeOf(e.Node)
	w.dropLogMachines(n) // before the log is copied, because reading a log changes which of its pages are open
	if n.loading {       // the last life never finished reading its log
		w.loading--
	} else {
		n.before, n.beforeKnown = n.log, n.known || n.life == 0 && n.complete
	}
	n.log, n.loading = diskLog{}, true
	w.loading++
	n.life, n.up, n.machine, n.known = e.Life, true, e.Machine, false
	n.alone, n.allForged, n.recovering, n.wholeLife = in == stateAlone, false, false, true
	n.volatileState, n.untracked, n.gapReported, n.stateDiffers = volatileState{}, catalog.Range{}, false, false
	n.diverge(w, nil)
	if w.joined {
		n.bornOnServer(w, in)
	}
	w.machines[e.Machine] = &lifeMachine{n, e.Life}
}

// dropLogMachines removes the machines of the node's log. The next life creates new ones.
func (w *Watcher) dropLogMachines(n *node) {
	for x := range n.log.after(0) {
		w.dropEntryMachine(x)
	}
}

func (l *lifeMachine) entered(w *Watcher, e *sm.Event, to machineState) {
	n := l.n
	if n.life != l.life {
		return
	}
	n.leads, n.bornLeader = nil, false
	n.campaigns = to == stateCandidate
	switch to {
	case stateLeader:
		n.adoptForged()
		w.elected(n, e.Machine, e.Seq)
	case stateStopped, stateCrashed, stateUnseen:
		if n.server {
			n.noteRecordingEnd(w, to)
		}
		l.end(w)
	}
}

// end ends the life. The log stays on disk.
func (l *lifeMachine) end(w *Watcher) {
	n := l.n
	n.up, n.leads, n.cachedDiffers = false, nil, false
	if n.loading {
		w.loading--
		n.loading = false
		w.dropLogMachines(n)
		n.log, n.known, n.before = n.before, n.beforeKnown, diskLog{} // the node had not read it completely
	}
	delete(w.machines, n.machine)
}

func (l *lifeMachine) ended(w *Watcher, _ *sm.Event) {
	if l.n.life == l.life && l.n.up {
		l.end(w)
	}
}

func (l *lifeMachine) attribute(w *Watcher, e *sm.Event) {
	n := l.n
	switch e.Key {
	case catalog.AttrTerm:
		n.term = uint64(e.Num)
		if n.server && n.leads != nil && n.term > n.leads.term { // during a shutdown, stepping down is not recorded
			n.leads = nil
		}
	case catalog.AttrResumed:
		n.noteResumedRecording(w)
	case catalog.AttrUntracked:
		n.untracked, _ = catalog.ParseRange(e.Text)
	case catalog.AttrData:
		n.stateKnown, n.foundData = true, uint64(e.Num)
	case catalog.AttrHash:
		n.stateKnown = n.stateKnown || w.app.runs
		n.loadData(w, e.Text, n.foundData)
	case catalog.AttrRelease:
		n.runsRelease(w, e.Text, e.Seq)
	case catalog.AttrSkipped:
		n.noteSkippedRestore(w, e.Seq)
	case catalog.AttrRecovery:
		n.noteRecovery(w, e.Seq)
	case catalog.AttrCorrupted:
		n.corrupted(w, e.Text)
	case catalog.AttrReason:
		n.crashed(w, e)
	case catalog.AttrConfig:
		n.usesConfig(w, e.Text, e.Seq)
	case catalog.AttrConfigCommitted:
		w.commitMembers(parseConfiguration(e.Text))
	case catalog.AttrSnapshot:
		if p, ok := catalog.ParsePosition(e.Text); ok && p.Term > 0 && p.Index > 0 {
			n.snapshotIndex = max(n.snapshotIndex, p.Index)
		}
	case catalog.AttrRaftLastIndex:
		n.cachedIndex = uint64(e.Num)
		n.cachedChanged(w, e.Seq)
	case catalog.AttrRaftLastTerm:
		n.cachedTerm = uint64(e.Num)
		n.cachedChanged(w, e.Seq)
	}
}

// crashed checks the reason of a crash. raft panics if it needs an entry that its store does not
// have.
func (n *node) crashed(w *Watcher, e *sm.Event) {
	crash := catalog.ParseCrash(e.Text)
	if crash.Index == 0 || !crash.LacksEntry() || crash.Index > n.maxIndex || !n.complete {
		return
	}
	w.newViolation(DurableLog, "%s needs entry %d, which is missing from its log", n.name, crash.Index).
		because(catalog.LogHasGap).event(e.Seq, n).machine(e.Machine).report()
}
