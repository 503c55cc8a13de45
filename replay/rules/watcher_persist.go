package rules

import (
	"raftscope/replay/persist"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A branch continues with the state that the rules had in its parent. This file lists that state. TestEveryFieldPersists names a
// field that is missing here.

// Persist saves or loads the state of the rules.
func (w *Watcher) Persist(c *persist.Codec) {
	persist.Map(c, &w.kinds, persist.String, persistKind)
	persist.Map(c, &w.states, persistKind, persist.To((*stateMapping).persist))
	persist.Map(c, &w.machines, persist.Int, persistSubject)
	persistTable(c, &w.logged, (*entryLocation).persist)
	persist.Map(c, &w.nodes, persist.String, persistNode)
	persist.Slice(c, &w.order, persistNode)
	persistNode(&w.last, c)

	persist.Ints(c, &w.seq, &w.forgottenTerm, &w.places.forgotten)
	persist.Ints(c, &w.at)
	persist.Ints(c, &w.loading, &w.count, &w.places.needed)
	persist.Bools(c, &w.joined, &w.damaged, &w.gaps, &w.snapshots, &w.installs)
	persist.Slice(c, &w.newEntries, persistEntry)
	persist.Slice(c, &w.cachedToCheck, persistNode)
	persist.Slice(c, &w.configsToCheck, persistNode)

	persistTable(c, &w.places.pagedTable, (*indexRecord).persist)
	persist.Slice(c, &w.mismatches, persist.Int)
	persist.Map(c, &w.leaders, persist.Int, persist.To((*leaderTerm).persist))
	persist.Slice(c, &w.committed, (*requiredEntry).persist)
	persist.Slice(c, &w.acked, (*requiredEntry).persist)
	w.forgeCommand.persist(c)
	persistTampering(&w.tampering, c)
	persist.Array(c, w.overrides[:], (*overrideHistory).persist)
	persist.Slice(c, &w.cuts, persist.To((*powerCut).persist))
	w.newestConfig.persist(c)
	w.committedConfig.persist(c)
	persist.Bools(c, &w.app.runs, &w.app.blamed, &w.app.twoReleases)
	persist.Pointer(c, &w.trace, (*traceChecker).persist)

	persist.Slice(c, &w.divergences, (*DataDivergence).persist)
	w.wrongStates.newer.persist(c)
	w.wrongStates.older.persist(c)
	w.wrongStates.forgotten.persist(c)
	persist.Slice(c, &w.kept, (*Violation).persist)
	persist.Slice(c, &w.undecided, (*Undecided).persist)
}

// persistKind handles a kind of package catalog, by the names that identify it.
func persistKind(kind **sm.Kind, c *persist.Codec) {
	var name, initial string
	if *kind != nil {
		name = (*kind).Name()
		initial = (*kind).StateName(0)
	}

	persist.Strings(c, &name, &initial)
	if *kind == nil {
		*kind = catalog.Of(sm.KindSpec{Name: name, States: []sm.StateSpec{{Name: initial}}})
	}
}

func (s *stateMapping) persist(c *persist.Codec) { persist.Array(c, s[:], persist.Int) }

func persistNode(n **node, c *persist.Codec)   { persist.Pointer(c, n, (*node).persist) }
func persistEntry(x **entry, c *persist.Codec) { persist.Pointer(c, x, (*entry).persist) }

func persistPosition(p *catalog.Position, c *persist.Codec) { persist.Ints(c, &p.Term, &p.Index) }

// Tables.

// persistTable leaves open pages open, because pointers lead to their entries. Packed ones cost next to nothing.
func persistTable[T tableRow[T]](c *persist.Codec, t *pagedTable[T], persistRow func(*T, *persist.Codec)) {
	persistPage := persist.To(func(p *tablePage[T], c *persist.Codec) {
		persist.Ints(c, &p.number, &p.used)
		persist.Array(c, p.present[:], persist.Int)
		persist.Slice(c, &p.rows, persistRow)
		c.Blob(&p.packed.data)
		persist.Slice(c, &p.packed.pointers, persistReferred)
	})

	persist.Map(c, &t.pages, persist.Int, persistPage)
	persist.Slice(c, &t.open, persistPage)
	persistPage(&t.recent, c)
	persist.Ints(c, &t.clock)
}

// persistReferred handles a pointer that was passed to refer.
func persistReferred(p *any, c *persist.Codec) {
	persist.Interface(c, p, persist.Holding[any]((*node).persist), persist.Holding[any]((*wrongApply).persist))
}

func (a *entryLocation) persist(c *persist.Codec) {
	persistNode(&a.node, c)
	persist.Ints(c, &a.index)
}

func (at *indexRecord) persist(c *persist.Codec) {
	at.first.persist(c)
	persist.Slice(c, &at.more, (*termVariant).persist)
	persistEntry(&at.committed, c)
	persistEntry(&at.acked, c)
	persistNode(&at.hashNode, c)
	persist.Ints(c, &at.committedSeq, &at.hash, &at.hashTerm, &at.hashSeq, &at.ackedSeq)
	persist.Ints(c, &at.ackedBy)
	persist.Bools(c, &at.conflictReported, &at.lossReported)
}

func (v *termVariant) persist(c *persist.Codec) {
	persist.Ints(c, &v.term, &v.prev)
	persistEntry(&v.by, c)
	persistEntry(&v.prevBy, c)
	persist.Bools(c, &v.differs)
}

// Machines.

func persistSubject(s *watchedMachine, c *persist.Codec) {
	persist.Interface(c, s,
		persist.Holding[watchedMachine]((*entry).persist),
		persist.Holding[watchedMachine]((*clientWrite).persist),
		persist.Holding[watchedMachine]((*raftRequest).persist),
		persist.Holding[watchedMachine]((*diskOp).persist),
		persist.Holding[watchedMachine]((*lifeMachine).persist),
		persist.Holding[watchedMachine]((*voteRequest).persist),
		persist.Holding[watchedMachine]((*voteWrite).persist),
		persist.Holding[watchedMachine]((*fsmApply).persist),
	)
}

func (x *entry) persist(c *persist.Codec) {
	persistNode(&x.node, c)
	persist.Ints(c, &x.index, &x.term, &x.born, &x.sum)
	persist.Strings(c, &x.label)
	persist.Ints(c, &x.size)
	persist.Ints(c, &x.id)
	persist.Ints(c, &x.life)
	persist.Ints(c, &x.state)
	persist.Bools(c, &x.loaded, &x.added, &x.config, &x.cut, &x.applying, &x.early, &x.recovered)
	persist.Pointer(c, &x.wrong, (*wrongApply).persist)
}

func (a *fsmApply) persist(c *persist.Codec) { persistEntry(&a.got, c) }

func (x *clientWrite) persist(c *persist.Codec) {
	persist.Ints(c, &x.id)
	persistEntry(&x.entry, c)
	persist.Bools(c, &x.waits)
}

func (a *raftRequest) persist(c *persist.Codec) {
	persist.Pointer(c, &a.of, (*clientWrite).persist)
	persistEntry(&a.entry, c)
}

func (s *diskOp) persist(c *persist.Codec) {
	persistNode(&s.n, c)
	persist.Ints(c, &s.life)
	persistKind(&s.kind, c)
	persist.Ints(c, &s.id)
	persist.Ints(c, &s.index, &s.term)
	persist.Strings(c, &s.hash)
	persist.Bools(c, &s.install)
}

func (l *lifeMachine) persist(c *persist.Codec) {
	persistNode(&l.n, c)
	persist.Ints(c, &l.life)
}

func (b *voteRequest) persist(c *persist.Codec) {
	persistNode(&b.n, c)
	persist.Strings(c, &b.who)
	persist.Ints(c, &b.term)
}

func (s *voteWrite) persist(c *persist.Codec) {
	persistNode(&s.n, c)
	persist.Strings(c, &s.who)
	persist.Ints(c, &s.term)
}

// Nodes.

func (n *node) persist(c *persist.Codec) {
	persist.Strings(c, &n.name)
	persist.Ints(c, &n.life)
	persist.Ints(c, &n.machine)
	persist.Bools(c, &n.up, &n.alone, &n.complete, &n.wholeLife)
	n.volatileState.persist(c)

	persist.Bools(c, &n.server, &n.bornLeader, &n.left.leftLog)
	persist.Ints(c, &n.left.seq, &n.watchedFrom, &n.untracked.First, &n.untracked.Last)
	persistEntry(&n.kept, c)
	n.left.members.persist(c)

	n.log.persist(c)
	n.before.persist(c)
	n.baked.persist(c)
	n.cache.persist(c)
	persistForgedLog(&n.invented, c)
	persistEntry(&n.writing, c)
	persist.Bools(c, &n.known, &n.loading, &n.beforeKnown, &n.gapReported, &n.allForged, &n.untried, &n.recovering)
	persist.Ints(c, &n.maxIndex, &n.snapshotIndex, &n.edited.seq, &n.edited.from, &n.forgedTerm)
	persist.Ints(c, &n.cachedIndex, &n.cachedTerm, &n.cachedSeq)

	persist.Bools(c, &n.stateDiffers)
	persistDifferences(&n.difference, c)
	persist.Ints(c, &n.differenceAt)
	persist.Ints(c, &n.upgradedAt, &n.foundData)
	persist.Pointer(c, &n.diverged, (*wrongData).persist)
	n.uncompared.persist(c)

	persist.Slice(c, &n.votes, (*castVote).persist)
	persist.Strings(c, &n.config)
	persist.Ints(c, &n.configIndex, &n.configSeq, &n.configsSince)
	persist.Ints(c, &n.asMember.began, &n.asMember.ended, &n.asVoter.began, &n.asVoter.ended)
}

func (v *volatileState) persist(c *persist.Codec) {
	persist.Ints(c, &v.term, &v.halfVote.term, &v.replacedBy, &v.lastApplied)
	persist.Ints(c, &v.logOps, &v.applying)
	persist.Strings(c, &v.halfVote.who)
	persist.Bools(c, &v.campaigns, &v.raftRuns, &v.stateKnown, &v.cachedDiffers, &v.cachedReported)
	persist.Pointer(c, &v.leads, (*leaderTerm).persist)
	v.members.persist(c)
	persistEntry(&v.replaced, c)
	persist.Slice(c, &v.committedConfigs, (*entry).persist)
	persist.Map(c, &v.rewritten, persist.String, persist.Int)
}

func (l *diskLog) persist(c *persist.Codec) {
	persistTable(c, &l.entries, persistEntry)
	persist.Slice(c, &l.order, persist.Int)
	persist.Ints(c, &l.outOfOrder)
	persist.Slice(c, &l.removals, (*removedRange).persist)
}

func (r *removedRange) persist(c *persist.Codec) {
	persist.Ints(c, &r.id)
	persist.Ints(c, &r.from, &r.to)
}

func (v *castVote) persist(c *persist.Codec) {
	persist.Ints(c, &v.term, &v.seq)
	persist.Strings(c, &v.who)
	persist.Ints(c, &v.machine)
}

// The cluster.

func (l *leaderTerm) persist(c *persist.Codec) {
	persistNode(&l.n, c)
	persist.Ints(c, &l.term, &l.seq)
	persist.Ints(c, &l.machine)
	persist.Slice(c, &l.lackReported, persist.String)
}

func (m *requiredEntry) persist(c *persist.Codec) {
	persist.Ints(c, &m.term, &m.seq)
	persistEntry(&m.of, c)
	persist.Ints(c, &m.exec)
}

func (c *indexedConfig) persist(codec *persist.Codec) {
	persist.Ints(codec, &c.index)
	persist.Slice(codec, &c.Voters, persist.String)
	persist.Slice(codec, &c.Others, persist.String)
}

func (f *forgeCommand) persist(c *persist.Codec) {
	persist.Bools(c, &f.given, &f.log, &f.empty, &f.vote, &f.snapshot)
	persist.Ints(c, &f.lastTerm)
}

func persistForgedLog(l *catalog.ForgedLog, c *persist.Codec) {
	persist.Ints(c, &l.First, &l.Term, &l.Untracked.First, &l.Untracked.Last)
	persist.Slice(c, &l.Terms, persist.Int)
}

func persistTampering(t *Tampering, c *persist.Codec) {
	persist.Strings(c, &t.Election.Winner, &t.Logs.Node, &t.Logs.Other)
	persist.Ints(c, &t.Election.Term, &t.Election.ForgedTerm, &t.Logs.Term, &t.Logs.Index)
	persist.Slice(c, &t.Assignments, persistAssignment)
	persist.Ints(c, &t.Older)
	persist.Slice(c, &t.Outages, persistOutage)
}

func persistAssignment(a *VariableAssignment, c *persist.Codec) {
	persist.Strings(c, &a.Node, &a.Variable)
	persist.Ints(c, &a.Value)
}

func (o *overrideHistory) persist(c *persist.Codec) {
	persist.Slice(c, &o.all, (*overrideEvent).persist)
	persist.Ints(c, &o.seq)
	persist.Slice(c, &o.reported, persist.String)
}

func (x *overrideEvent) persist(c *persist.Codec) {
	persist.Strings(c, &x.what)
	persist.Ints(c, &x.seq)
	persistNode(&x.node, c)
}

// Power cuts.

func (d *writeCache) persist(c *persist.Codec) {
	persist.Ints(c, &d.from, &d.durable.Term, &d.durable.VoteTerm)
	persistPosition(&d.durable.End, c)
	persist.Strings(c, &d.durable.Candidate)
	persist.Bools(c, &d.relists)
}

func (p *powerCut) persist(c *persist.Codec) {
	persistOutage(&p.Outage, c)
	persistNode(&p.node, c)
	persist.Ints(c, &p.missingFrom, &p.lostSnapshot, &p.revived.First, &p.revived.Last, &p.revivedTerm)
	persist.Slice(c, &p.termEnds, persistPosition)
	persistPosition(&p.end, c)
	persistPosition(&p.snapshot, c)
	persist.Bools(c, &p.isBehind, &p.hasSplit)
	persist.Slice(c, &p.relapses, persist.Int)
	persist.Slice(c, &p.reported, persist.String)
}

func persistOutage(o *Outage, c *persist.Codec) {
	persist.Strings(c, &o.Node)
	persist.Ints(c, &o.At)
	persist.Bools(c, &o.IsWipe)
	persist.Ints(c, &o.Seq, &o.Entries.First, &o.Entries.Last, &o.Removal.First, &o.Removal.Last, &o.Term, &o.FromTerm, &o.VoteTerm)
}

// Diverged data.

func (a *wrongApply) persist(c *persist.Codec) {
	persistEntry(&a.entry, c)
	persist.Strings(c, &a.fault, &a.key)
	persist.Ints(c, &a.mishap)
	persist.Bools(c, &a.hasMore)
}

func (d *wrongData) persist(c *persist.Codec) {
	persist.Slice(c, &d.applies, (*wrongApply).persist)
	persist.Bools(c, &d.reported, &d.seemsRepaired)
}

func (s *wrongState) persist(c *persist.Codec) {
	persist.Pointer(c, &s.origin, (*wrongData).persist)
	persist.Ints(c, &s.from)
}

func (g *wrongStateGeneration) persist(c *persist.Codec) {
	persist.Map(c, &g.byHash, persist.Int, (*wrongState).persist)
	g.highest.persist(c)
}

func (s *stateAt) persist(c *persist.Codec) {
	persist.Ints(c, &s.hash, &s.term, &s.index, &s.seq)
	persist.Ints(c, &s.machine)
}

func persistDifferences(d *catalog.Differences, c *persist.Codec) {
	persist.Slice(c, &d.Fields.List, func(x *catalog.Change, c *persist.Codec) { persist.Strings(c, &x.Path, &x.Old, &x.New) })
	persist.Ints(c, &d.Fields.More)
	persist.Strings(c, &d.Node)
}

// Traces.

func (t *traceChecker) persist(c *persist.Codec) {
	persist.Map(c, &t.nodes, persist.String, persist.To((*tracedNode).persist))
	persist.Map(c, &t.entries, persist.Int, persistPosition)
	persist.Map(c, &t.leaders, (*clusterNumber).persist, (*firstClaim).persist)
	persist.Map(c, &t.commits, (*clusterNumber).persist, (*firstClaim).persist)
}

func (n *tracedNode) persist(c *persist.Codec) {
	persist.Ints(c, &n.machine)
	persist.Ints(c, &n.cluster)
	persist.Ints(c, &n.term)
	persist.Bools(c, &n.candidate, &n.began)
}

func (in *clusterNumber) persist(c *persist.Codec) {
	persist.Ints(c, &in.cluster)
	persist.Ints(c, &in.number)
}

func (x *firstClaim) persist(c *persist.Codec) {
	persistNode(&x.node, c)
	persist.Ints(c, &x.term, &x.seq)
	persist.Ints(c, &x.machine)
}

// Results.

func (v *Violation) persist(c *persist.Codec) {
	persist.Strings(c, &v.Rule, &v.Sentence)
	persist.Slice(c, &v.Events, persist.Int)
	persist.Slice(c, &v.Nodes, persist.String)
	persist.Slice(c, &v.Machines, persist.Int)
	persist.Ints(c, &v.At)
	persist.Ints(c, &v.Seq)
	persist.Bools(c, &v.Overridden, &v.App, &v.Reason.SplitsHistory)
	persist.Strings(c, (*string)(&v.Reason.Cause), &v.Reason.Move.From, &v.Reason.Move.To, &v.Reason.SpelledOut)
	persistPosition(&v.Reason.Entry, c)
	persistTampering(&v.Reason.Tampering, c)
}

func (d *DataDivergence) persist(c *persist.Codec) {
	persist.Strings(c, &d.Node, &d.Reason)
	persist.Ints(c, &d.Entry)
}

func (u *Undecided) persist(c *persist.Codec) {
	persist.Strings(c, &u.Rule, &u.Reason)
	persist.Ints(c, &u.Times)
}
