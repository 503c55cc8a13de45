package replay

import (
	"cmp"
	"slices"

	"raftscope/internal/base/bounds"
	"raftscope/replay/election"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// voterLogs derives the logs that one node can vote with.
type voterLogs struct {
	NodeState
	v      View
	life   lifeView         // zero if it has never started
	first  *firstLog        // nil once it has read its log
	entry  entryAtRisk      // in question, or zero
	stored catalog.Position // see endOnDisk
}

func (v View) voterLogs(node string, entry entryAtRisk) voterLogs {
	e := voterLogs{NodeState: v.Node(node), v: v, life: v.life(node), first: v.firstLog(node), entry: entry}
	e.stored = e.endOnDisk()
	return e
}

func (e voterLogs) node() election.Node {
	newest, fallback := e.members()
	logTo := func(end catalog.Position) election.Log {
		has, _ := e.hasUpTo(end)
		return election.Log{End: end, Config: newest.config(), Has: has}
	}

	if e.first != nil {
		return election.AtRest(e.Name, logTo(e.stored))
	}

	n := election.Node{Name: e.Name, Fallback: fallback.config(), Leads: e.Up && e.Role == catalog.Leader}
	n.Disk = logTo(e.stored)
	n.Cached = n.Disk
	if e.Up {
		n.Cached = logTo(e.endInMemory())
		n.Cached.Has = n.Cached.Has && n.Disk.Has // raft still counts what it has truncated
	}
	if e.isOverwritten() {
		n.Cached.Has = false
	}

	// The events have the configuration in raft's memory. After an error or a crash, the disk can have another one.
	if e.lacksEntryOf(newest) {
		n.Disk.Config = n.Fallback
	}
	if !e.Up || n.Cached.End != n.Disk.End {
		n.Disk.Config = e.configBetween(max(e.Commit, n.Disk.Config.Index), n.Disk.End.Index, n.Disk.Config)
	}
	if !e.Up {
		n.Cached.Config = n.Disk.Config
	}

	n.Written = n.Cached
	mayFinish := e.Up || e.v.t.Records().WritesOutliveCrash // a real disk can finish a write after a crash
	if mayFinish && e.Last > n.Disk.End.Index {
		n.Written = logTo(catalog.Position{Term: e.LastTerm, Index: e.Last})
		n.Written.Config = e.configBetween(n.Disk.End.Index, e.Last, n.Written.Config)
	}
	if n.Leads && e.Term > n.Written.End.Term { // it is about to write its no-op
		n.Written.End = catalog.Position{Term: e.Term, Index: n.Written.End.Index + 1}
	}
	return n
}

// members returns the node's newest configuration, and the one before it if that can come back. A node that is starting has
// those of the life that wrote its log. Both are nil for an empty disk.
func (e voterLogs) members() (newest, fallback *Members) {
	switch isEmbedded := e.v.clusterLine() != nil; {
	case e.first != nil && e.stored.Index > 0:
		return &e.v.clusterLine().first, nil
	case isEmbedded && !e.Up && e.Last == 0, e.first != nil:
		return nil, nil
	}

	if e.life.nodeLife != nil {
		disk := e.life.lifeOnDisk()
		newest = disk.membersNow()
		fallback = stepAt(&disk.members.committed, e.v.n)
	}
	if newest == nil {
		newest = e.v.Cluster()
	}
	if newest == nil {
		newest = &Members{Voters: e.v.Voters(e.Name)}
	}
	return newest, cmp.Or(fallback, newest)
}

// lacksEntryOf reports whether a configuration is only in memory. A leader also uses one that it has failed to store.
func (e voterLogs) lacksEntryOf(m *Members) bool {
	if m == nil || e.life.nodeLife == nil || m.Index <= max(e.Snapshot, 1) {
		return false
	}
	stored := e.life.entryAt(m.Index)
	return m.Index > e.Last || stored != nil && !isConfiguration(stored)
}

func isConfiguration(entry *Machine) bool {
	lacksMembers := entry.label == catalog.TypeConfiguration // a server's recorder can leave them out
	return lacksMembers || catalog.ParseLabel(entry.label).Form == catalog.LabelConfiguration
}

// configBetween returns the newest configuration in the last write, after one index and up to another.
func (e voterLogs) configBetween(after, last uint64, otherwise election.Config) election.Config {
	first := max(after, last-min(last, bounds.BatchMax)) + 1
	var room [64]*Machine
	for _, entry := range slices.Backward(e.v.AppendLog(room[:0], e.Name, first, last)) {
		if !isConfiguration(entry) {
			continue
		}
		if m, ok := catalog.ParseMembers(catalog.ParseLabel(entry.label).Text); ok && len(m.Voters) > 0 {
			return election.Config{Index: entry.key.Index, Voters: m.Voters}
		}
	}
	return otherwise
}

// endOnDisk returns the end of the log without the entries that are still being written.
func (e voterLogs) endOnDisk() catalog.Position {
	switch span := e.v.LogSpan(e.Name); {
	case e.first != nil && !e.first.unknown:
		return e.first.end()
	case e.Life == 0:
		return e.v.lastEntry(e.Name)
	case span.Stored >= span.Last:
		return catalog.Position{Term: e.LastTerm, Index: e.Last}
	case span.Stored <= e.Snapshot:
		return e.life.snapshot()
	default:
		return catalog.Position{Term: e.termAt(span.Stored), Index: span.Stored}
	}
}

// failuresBack is how many failed writes in a row endInMemory looks at.
const failuresBack = 16

// endInMemory is RaftEnd, also where the probe has not reported a difference. It only compares indexes, and only after a
// request has ended. But a write that reports an error never changes raft's memory.
func (e voterLogs) endInMemory() catalog.Position {
	then := e.v
	agreesWithDisk := e.RaftLast == 0 && e.v.beforeReplacing(e.Name).n == e.v.n
	for write := range e.v.Recent(catalog.Append, e.Name, failuresBack) {
		if write.life != e.life.nodeLife || write.StateName() == catalog.Done || !e.v.t.IsLoaded(write.BornEvent()) {
			break
		}
		then = e.v.t.At(write.BornEvent())
		agreesWithDisk = agreesWithDisk && write.Open()
	}
	if agreesWithDisk {
		return e.stored
	}

	term, index := then.RaftEnd(e.Name)
	switch {
	case index == 0: // a window can lack the entry
		return then.voterLogs(e.Name, entryAtRisk{}).stored
	case index < e.Snapshot:
		return e.life.snapshot()
	}
	return catalog.Position{Term: term, Index: index}
}

// hasUpTo reports whether the node's log has the entry if it ends at a position.
func (e voterLogs) hasUpTo(end catalog.Position) (has, known bool) {
	switch at := e.entry.Position; {
	case !e.entry.exists():
		return false, true
	case e.first != nil:
		return e.first.termAt(at.Index) == at.Term, true
	case e.life.nodeLife == nil, e.Unseen:
		return false, true
	case end.Index < at.Index || end.Term < at.Term, e.v.hasTwin(e.Name, e.entry.machine):
		return false, true
	case end.Term == at.Term: // the same leader has made its last entry, so the logs match up to there
		return true, true
	case at.Index <= e.Snapshot && at.Term >= e.SnapTerm:
		return at.Term == e.SnapTerm, true
	case max(e.Snapshot, e.Commit) >= at.Index && e.termAt(at.Index) == 0: // it has what was committed there
		isDecided := e.entry.machine != nil && e.v.Fate(e.entry.machine) != FateUndecided
		return e.v.isCommitted(e.entry), isDecided
	default:
		term := e.termAt(at.Index)
		return term == at.Term, term != 0
	}
}

// isOverwritten reports whether another entry is in the entry's place. The end of the log can hide that, if it is left over from
// a failed write.
func (e voterLogs) isOverwritten() bool {
	return e.entry.machine != nil && e.life.nodeLife != nil && e.entry.Index > e.Snapshot && e.life.contradicts(e.entry.machine)
}

// isKnown reports whether the events say if the node has the entry.
func (e voterLogs) isKnown() bool {
	isUnread := e.v.t.Records().LogsAsFound && e.Up && e.Last == 0 && e.life.membersNow() == nil // a real server that is starting
	if e.Unseen || isUnread || e.first != nil && e.first.unknown {
		return false
	}
	_, known := e.hasUpTo(e.stored)
	return known
}

// newestCommitted returns the newest entry that the node knows to be committed. Its term is 0 if the events do not say.
func (e voterLogs) newestCommitted() catalog.Position {
	if e.Commit <= e.Snapshot {
		return catalog.Position{Term: e.SnapTerm, Index: e.Snapshot}
	}
	return catalog.Position{Term: e.termAt(e.Commit), Index: e.Commit}
}

// termAt also knows the entries that a window has forgotten. It returns 0 if the events do not say.
func (e voterLogs) termAt(index uint64) uint64 {
	switch {
	case e.first != nil:
		return e.first.termAt(index)
	case e.life.nodeLife == nil:
		return 0
	}

	if stored := e.life.entryAt(index); stored != nil {
		return stored.key.Term
	}
	return e.life.forgottenTerm(index)
}

// This file describes disks that do not sync to package election. A power cut can take three things from its proof:
//
//	a copy   the node votes with an older log                             election.Node.Durable
//	a term   it follows an older leader, and puts entry 2/9 after 3/8     election.Node.HasOldTerm
//	a vote   term 2 gets a second leader, and two entries are called 2/3  election.Cluster.Unsound
//
// A forgotten term or vote does no harm to the names of entries until somebody wins such a term. entry_safety_voters.go says who
// still can, and entry_powercut.go has what a lost commit does to the data.

// TrustsCommits reports whether a commit proves that a majority will keep the entry. A leader also counts a copy that is only in
// a cache, and never takes back one that a follower has forgotten (commitment.go, match), or lost with its files.
func (v View) TrustsCommits() bool {
	isDirty := func(c nodeCache) bool { return c.IsDirty }
	return !v.hasCorruptions() && !v.HasLostStorage() && !slices.ContainsFunc(v.allCaches(), isDirty)
}

// HasLostStorage reports whether a power cut or a user has taken from a node what it had stored.
func (v View) HasLostStorage() bool { return len(v.PowerCuts()) > 0 || v.Rewrites() > 0 }

// withPower adds what a power cut would do to a node, or has done.
func (e voterLogs) withPower(n election.Node) election.Node {
	if e.v.allCaches() == nil || e.life.nodeLife == nil {
		return n
	}
	n.HasOldTerm = len(e.v.PowerCuts()) > 0 && e.Term > 0 && e.Term < max(e.stored.Term, e.SnapTerm)

	cache := e.v.Cache(e.Name)
	if !cache.IsDirty {
		return n
	}

	snapshot := e.life.snapshot()
	newest, fallback := e.v.durableMembers(e.Name, cache, snapshot.Index)
	log := election.Log{End: cache.Durable.End, Config: newest.config()}
	if snapshot.Index > log.End.Index { // state.go, getLastEntry
		log.End = snapshot
	}
	reaches, _ := e.hasUpTo(log.End)
	log.Has = reaches && n.Disk.Has && !cache.Holds(e.entry.Index, snapshot.Index)

	n.Durable = new(election.AtRest(e.Name, log))
	n.Durable.Fallback = fallback.config()
	n.Durable.HasOldTerm = cache.Durable.Term < max(log.End.Term, snapshot.Term)
	return n
}

// durableMembers is voterLogs.members for what a power cut leaves. The node's snapshot, which ends at an index, can have newer ones.
func (v View) durableMembers(node string, cache rules.DiskCache, snapshot uint64) (newest, fallback *Members) {
	newest, fallback = View{t: v.t, n: uint32(cache.Since)}.voterLogs(node, entryAtRisk{}).members()
	if newest.config().Index > max(cache.Durable.End.Index, snapshot) {
		newest = fallback
	}

	latest, before := v.voterLogs(node, entryAtRisk{}).members()
	for _, m := range []*Members{latest, before} {
		if index := m.config().Index; newest.config().Index < index && index <= snapshot {
			return m, m
		}
	}
	return newest, fallback
}

// repeatedElection is a won election for a term that some node had reached, and then forgotten.
type repeatedElection struct {
	machine *Machine
	event   uint32
	terms   catalog.Range // from its own to the highest forgotten one
}

// reusedTerms returns the terms whose entries are in doubt if somebody wins a term now.
func (v View) reusedTerms(term uint64) (terms catalog.Range, ok bool) {
	terms.First = term
	for _, cut := range v.PowerCuts() {
		if cut.ForgetsTerm() || cut.ForgetsVote() {
			terms.Last = max(terms.Last, cut.Had.Term)
		}
	}
	return terms, 0 < term && term <= terms.Last
}

// noteWin handles an election that is won.
func (t *Timeline) noteWin(m *Machine, event uint32) {
	if terms, ok := (View{t: t, n: event}).reusedTerms(catalog.ParseLabel(m.Subject()).Term); ok {
		push(&t.caches.reelections, repeatedElection{m, event, terms})
	}
}

// isInDoubt reports whether power cuts can still take an entry, however many logs have it.
func (v View) isInDoubt(entry entryAtRisk) bool {
	if v.hasLateRival(entry) {
		return true
	}
	return len(v.PowerCuts()) > 0 && (v.isInReusedTerm(entry.Position) || v.mayReuseTerm(entry.Position) || v.mayBeSkipped(entry.machine))
}

// isInReusedTerm reports whether an entry's term and index may also be those of another entry.
func (v View) isInReusedTerm(entry catalog.Position) bool {
	return slices.ContainsFunc(items(&v.t.caches.reelections), func(r repeatedElection) bool { return r.event < v.n && r.terms.Has(entry.Term) })
}

// mayReuseTerm reports whether that can still come about by votes that are in flight.
func (v View) mayReuseTerm(entry catalog.Position) bool {
	return slices.ContainsFunc(v.Unfinished(catalog.Election), func(campaign MachineView) bool {
		terms, ok := v.reusedTerms(v.Node(campaign.Node()).Term)
		return ok && campaign.StateName() == catalog.Voting && terms.Has(entry.Term)
	})
}

// A voter with an entry refuses candidates without it. But it cannot take back a vote that it granted before it got the entry:
//
//	n1 and n5 campaign for term 3     n4 votes for n5, and n5's request to n3 is late
//	n1 wins with n2 and n3            n3's vote is only in its cache
//	n1, n2 and n4 sync entry 3/4      they would block any new campaign
//	n3 loses power, and votes again   n5 wins term 3 with n3 and n4, and without the entry
//
// The same goes for an entry of an earlier term that n1 has replicated.

// hasLateRival reports whether a candidate without an entry can still win its running campaign, with a voter that votes twice.
func (v View) hasLateRival(entry entryAtRisk) bool {
	if !entry.exists() || len(v.allCaches()) == 0 {
		return false
	}
	return slices.ContainsFunc(v.Unfinished(catalog.Election), func(campaign MachineView) bool { return v.isLateRival(campaign, entry) })
}

func (v View) isLateRival(campaign MachineView, entry entryAtRisk) bool {
	rival := v.voterLogs(campaign.Node(), entry)
	log := rival.node().Written
	if campaign.StateName() != catalog.Voting || rival.Term < entry.Term || log.Has {
		return false
	}

	mayCount := func(voter string) bool { return v.mayCountVote(campaign, voter, entry) }
	mayCountTwice := func(voter string) bool {
		// A power cut of the rival itself would end its campaign.
		canForget := voter != rival.Name && v.canForgetVote(voter, rival.Term)
		return (canForget || v.hasForgottenVote(voter, rival.Term)) && mayCount(voter)
	}
	return slices.ContainsFunc(log.Config.Voters, mayCountTwice) && log.Config.Majority(mayCount)
}

// mayCountVote reports whether a campaign without an entry has a node's vote, or may still get it. Raft asks each voter only
// once (raft.go, electSelf).
func (v View) mayCountVote(campaign MachineView, voter string, entry entryAtRisk) bool {
	if request := campaign.voteRequestTo(voter); request.Known() {
		if !request.Open() {
			return request.StateName() == catalog.Done
		}
		if vote := request.effect(catalog.Vote, ""); vote.Known() && vote.StateName() == catalog.Done {
			return true
		}
	}

	e := v.voterLogs(voter, entry)
	node := e.withPower(e.node())
	return !node.Keeps()
}

// voteRequestTo returns the zero view if a campaign has not asked that voter.
func (m MachineView) voteRequestTo(voter string) MachineView {
	for l := range m.EffectsBack {
		if _, to, _ := l.Machine.Ends(); to == voter && l.Machine.model() == catalog.VoteRPC {
			return MachineView{l.Machine, m.n}
		}
	}
	return MachineView{}
}

// canForgetVote reports whether a node's newest vote is only cached, and a power cut would let it vote in a term again.
func (v View) canForgetVote(node string, term uint64) bool {
	cache := v.Cache(node)
	_, voted := v.writtenVote(node)
	return cache.IsDirty && voted > cache.Since && cache.Durable.Term <= term && term <= v.Node(node).Term
}

// hasForgottenVote reports whether such a power cut has happened.
func (v View) hasForgottenVote(node string, term uint64) bool {
	return slices.ContainsFunc(v.PowerCuts(), func(cut rules.PowerCut) bool {
		return cut.Node == node && cut.ForgetsVote() && cut.Cache.Durable.Term <= term && term <= cut.Had.Term
	})
}
