package probe

import (
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The rules that a difference breaks. Package rules has these names too, but a probe must not depend on the readers of events.
const (
	ruleOfMembers = "stored-configuration"
	ruleOfIndexes = "catalogue"
)

// variableCheck is what a probe needs to compare derived facts with raft's own variables. p.mu is held throughout this file.
//
// A fact is "read" once the probe expects nothing of it anymore, and records raft's value instead. That follows a reported
// difference. It also follows damage after which a fixed raft would act differently.
type variableCheck struct {
	inside *tap.Inside // nil outside of the simulation

	readsMembers bool
	firstFound   uint64      // the oldest configuration that was adopted from the log at the start
	lastRestore  *sm.Machine // a correction must follow it, because readers derive members from it
	truncation   *sm.Machine // has removed the newest configuration, and raft has yet to roll it back

	readsCommit   bool
	lostCommitted bool   // the log may have ended before the commit index, which can then fall
	commitSeen    uint64 // at the last comparison
	commitTold    uint64 // as last recorded, while it is read

	replicated map[string]uint64 // the highest term of a replication to each peer
}

// compare runs at the end of an instant.
func (p *Probe) compare() {
	if p.inside == nil || p.stopped.Load() || !p.inside.AtRest() {
		return
	}
	p.followCorruption()
	p.compareCommit()
	if p.inside.Members != nil {
		p.confirmRollback()
		p.compareMembers()
	}
	if p.inside.State() == raft.Leader {
		for _, r := range p.replications {
			p.compareProgress(r)
		}
	}
}

// report records a difference as a violation. After a user has corrupted any node, a difference says nothing about raft.
func (p *Probe) report(m *sm.Machine, rule, fact string, has, derived any) {
	if p.inside.AnyCorrupted != nil && p.inside.AnyCorrupted() {
		return
	}
	sentence := fmt.Sprintf("raft on %s has %s %v, where raftscope expects %v", p.opt.Node, fact, has, derived)
	m.AttrText(catalog.AttrBroken, catalog.Broken{Rule: rule, Sentence: sentence}.String())
}

func (p *Probe) raftsMembers() (latest, committed indexedConfig) {
	l, c := p.inside.Members()
	return indexedConfig(l), indexedConfig(c)
}

func (c indexedConfig) equals(d indexedConfig) bool {
	return c.Index == d.Index && slices.Equal(c.Servers, d.Servers)
}

// confirmRollback records the rollback that a truncation calls for, if raft has made it. Call it at rest, or on raft's main
// goroutine.
func (p *Probe) confirmRollback() {
	by := p.truncation
	if by == nil {
		return
	}
	p.truncation = nil
	if latest, _ := p.raftsMembers(); latest.equals(p.configCommitted) {
		p.rolledBack(by)
	} else {
		p.membersDiffer("the configuration", latest, p.configCommitted)
	}
}

func (p *Probe) compareMembers() {
	wantLatest, wantCommitted := p.config, p.configCommitted
	r := p.handledInstall()
	installed := r != nil && r.members != nil && !r.ownMembers // raft compacts its log before it answers
	if installed {
		wantLatest, wantCommitted = *r.members, *r.members
	}
	latest, committed := p.raftsMembers()
	switch {
	case !latest.equals(wantLatest):
		p.membersDiffer("the configuration", latest, wantLatest)
	case !committed.equals(wantCommitted):
		p.membersDiffer("the committed configuration", committed, wantCommitted)
	default:
		return
	}
	if installed {
		p.config, p.configCommitted = wantLatest, wantCommitted // readers have taken them from the restore
		r.ownMembers = true
	}
	p.node.After(p.lastRestore)
	p.setConfigs(latest, committed)
}

func (p *Probe) membersDiffer(fact string, has, derived indexedConfig) {
	if !p.readsMembers {
		p.report(p.node, ruleOfMembers, fact, "("+has.text()+")", "("+derived.text()+")")
	}
	p.readsMembers = true
}

// compareCommit checks what readers rely on, because they take the commit index from the moves of entries. It does not fall, it
// stays within the log, and it includes all that was applied.
func (p *Probe) compareCommit() {
	const fact = "the commit index"
	commit, before := p.inside.CommitIndex(), p.commitSeen
	last := p.inside.LastIndex()
	p.commitSeen = commit
	switch least := max(before, p.committed); {
	case p.readsCommit, p.lostCommitted:
	case commit < least:
		p.report(p.node, ruleOfIndexes, fact, commit, "at least "+itoa(least))
		p.readsCommit = true
	case commit > max(before, last):
		p.report(p.node, ruleOfIndexes, fact, commit, "at most "+itoa(last))
		p.readsCommit = true
	}
	if shown := max(commit, p.covered.Index); p.readsCommit && (shown != p.commitTold || commit != before) {
		p.commitTold = shown
		p.node.Attr(catalog.AttrCommit, int64(shown))
	}
}

// mayEndAt notes that raft may now take an index for the end of its log.
func (p *Probe) mayEndAt(last uint64) {
	if last < p.commitIndex {
		p.lostCommitted, p.readsMembers = true, true
	}
}

// acceptedAppend checks the commit index of a follower that has lost committed entries. Readers then expect it at the end of
// the log, unless it has reached the leader's (raft.go, appendEntries).
func (p *Probe) acceptedAppend(command any) {
	req, ok := command.(*raft.AppendEntriesRequest)
	if !ok || !p.lostCommitted || p.inside == nil {
		return
	}
	if commit := p.inside.CommitIndex(); commit < req.LeaderCommitIndex && commit != p.inside.LastIndex() {
		p.readsCommit = true
	}
}
