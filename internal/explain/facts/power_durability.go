package facts

import (
	"cmp"
	"math"
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A disk operation ends as DONE whether or not the disk syncs. Only its place among the notes says what became of it:
//
//	entry 3   nosync   entry 4   flush   entry 5     power cut   entry 5
//	Synced             Flushed           Forgotten               InCache

// Durability says what a power cut does to a disk operation.
type Durability uint8

// The durabilities. All but the first belong to a disk that does not sync.
const (
	Synced    Durability = iota // or it will be, or it does not write to raft.db
	ForCache                    // it has written nothing so far
	InCache                     // a power cut would undo it
	Flushed                     // it has become durable since
	Forgotten                   // a power cut has undone it
)

// DurabilityOf returns that of any machine.
func DurabilityOf(v replay.View, op replay.MachineView) Durability {
	if !op.Known() || !catalog.IsStoreWrite(op.Kind().Model()) {
		return Synced
	}
	node := op.Node()
	end := v.Events()
	if !op.Open() {
		end = LastEvent(op)
	}

	switch now := v.Cache(node); {
	case !v.Timeline().At(end).Cache(node).NoSync:
		return Synced
	case !tookEffect(op) && op.Number(catalog.AttrWrote) == 0:
		return ForCache
	case slices.ContainsFunc(v.PowerCuts(), func(cut rules.PowerCut) bool { return cut.Undoes(node, end) }):
		return Forgotten
	case now.IsDirty && now.Since <= end:
		return InCache
	}
	return Flushed
}

// CachedEntries returns the stored entries that a power cut would take from a node, or zero.
func CachedEntries(v replay.View, node string) catalog.Range {
	c := v.Cache(node)
	if !c.IsDirty {
		return catalog.Range{}
	}

	span := v.LogSpan(node)
	if !c.Holds(span.Stored, span.Snapshot) {
		return catalog.Range{}
	}
	return catalog.Range{First: max(c.From, span.Snapshot+1), Last: span.Stored}
}

// PowerCutNow returns what a power cut would do to a node. ok is false if its cache is empty. The end of its log has no term.
func PowerCutNow(v replay.View, node string) (cut rules.PowerCut, ok bool) {
	c := v.Cache(node)
	if !c.IsDirty {
		return cut, false
	}

	span := v.LogSpan(node)
	cut = rules.PowerCut{Node: node, Event: v.Events(), Cache: c, Had: c.Durable}
	cut.Snapshot = catalog.Position{Term: span.SnapTerm, Index: span.Snapshot}
	cut.Had.End = catalog.Position{Index: span.Stored}

	for write := range v.Recent(catalog.Meta, node, math.MaxInt32) {
		if !write.Open() && LastEvent(write) < c.Since {
			break
		}
		switch label := catalog.ParseLabel(write.Label()); {
		case !tookEffect(write):
		case label.Form == catalog.LabelTerm:
			cut.Had.Term = max(cut.Had.Term, label.Term)
		case label.Form == catalog.LabelVoteTerm:
			cut.Had.VoteTerm = max(cut.Had.VoteTerm, label.Term)
		case label.Form == catalog.LabelVoteFor && cut.Had.Candidate == c.Durable.Candidate:
			cut.Had.Candidate = label.Text
		}
	}
	return cut, true
}

// FlushDelay returns how long the oldest write stays in the cache of a node that does not sync.
func FlushDelay(v replay.View, node string) time.Duration {
	c, _ := v.Timeline().CommandAt(v.Cache(node).Command).Done().(grammar.Disk)
	return cmp.Or(c.Flush, grammar.DefaultFlush)
}

// PendingFlush is one that is still to come.
type PendingFlush struct {
	Node string
	Due  sm.Time
}

// Flushes returns one for each cache that has writes, the soonest first.
func Flushes(v replay.View) (all []PendingFlush) {
	if !IsAnyCacheDirty(v) {
		return nil
	}

	for _, node := range v.Roster() {
		if c := v.Cache(node); c.IsDirty {
			all = append(all, PendingFlush{node, v.Timeline().Event(c.Since).At + sm.Time(FlushDelay(v, node))})
		}
	}
	slices.SortStableFunc(all, func(a, b PendingFlush) int { return cmp.Compare(a.Due, b.Due) })
	return all
}

// LastPowerCut returns the newest one that has taken writes from a node.
func LastPowerCut(v replay.View, node string) (_ rules.PowerCut, ok bool) {
	for _, cut := range slices.Backward(v.PowerCuts()) {
		if cut.Node == node {
			return cut, true
		}
	}
	return rules.PowerCut{}, false
}

// EndsByPowerCut reports whether a node's life has ended in that way.
func EndsByPowerCut(life replay.MachineView) bool {
	return catalog.ParseCrash(life.Text(catalog.AttrReason)).Cause == catalog.CrashPower
}

// ForgottenSince returns those of some entries that a node has lost in the first power cut from a position on that took any.
func ForgottenSince(v replay.View, node string, event int, among catalog.Range) (_ catalog.Range, ok bool) {
	for _, cut := range v.PowerCuts() {
		lost, _ := cut.Entries()
		both := catalog.Range{First: max(lost.First, among.First), Last: min(lost.Last, among.Last)}
		if cut.Node == node && cut.Event >= event && both.First <= both.Last {
			return both, true
		}
	}
	return catalog.Range{}, false
}

// IsAmidPowerCut reports whether the events are listing the entries that a power cut has left on a node.
func IsAmidPowerCut(v replay.View, node string) bool {
	cut, ok := LastPowerCut(v, node)
	return ok && cut.Cache == v.Cache(node)
}

// IsAnyCacheDirty reports whether some node has writes that are not synced.
func IsAnyCacheDirty(v replay.View) bool {
	return !v.TrustsCommits() && slices.ContainsFunc(v.Roster(), func(node string) bool { return v.Cache(node).IsDirty })
}

// IsCached reports whether a power cut would take the entry that a node has stored at an index.
func IsCached(v replay.View, node string, index uint64) bool {
	c := v.Cache(node)
	return c.IsDirty && c.Holds(index, v.Node(node).Snapshot)
}
