package facts

import (
	"cmp"
	"strconv"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// LogGap says that a leader's log does not reach back to the entries that a follower needs, so it must send a snapshot.
type LogGap struct {
	First     uint64 // the first entry in the log; 0 if that is empty
	Compacted bool   // TrailingLogs has decided that, and not an installed snapshot or a backup
	Setting   string // if Compacted: TrailingLogs at that time
}

// GapBefore returns why a leader cannot send the entries from next on. ok is false if it can. It also needs the term of the entry
// before them, from its log or its snapshot (replication.go, setPreviousLog).
func GapBefore(v replay.View, leader string, next uint64) (g LogGap, ok bool) {
	log := v.LogSpan(leader)
	g.First = cmp.Or(log.Untracked.First, log.First)
	inLog := g.First > 0 && g.First <= max(1, next-1)
	if next == 0 || log.Snapshot < next || inLog {
		return LogGap{}, false
	}
	for op := range v.Recent(catalog.Compact, leader, snapshotsBack) {
		if op.StateName() == catalog.Done {
			_, last, _ := op.Range()
			afterOwnSnapshot := MainBlockerOf(ViewAt(v, op.Born()), leader).Disk.Machine != op.Machine
			g.Compacted = afterOwnSnapshot && last+1 >= max(next, g.First)
			g.Setting = TrailingLogs(ViewBefore(v, op), leader)
			break
		}
	}
	return g, true
}

// TrailingLogs returns the option of a node at a moment, as commands spell it. Real servers do not record the value, so they get
// only the name.
func TrailingLogs(v replay.View, node string) string {
	if options, ok := v.Settings(node); ok {
		return "TrailingLogs=" + strconv.FormatUint(options.TrailingLogs, 10)
	}
	return "TrailingLogs"
}

// UncoveredEntries returns the entries of a compaction that its node's snapshot lacked when it began. That is zero if the snapshot had them
// all. ok is false if the events show no snapshot.
func UncoveredEntries(v replay.View, compaction replay.MachineView) (lost catalog.Range, ok bool) {
	first, last, _ := compaction.Range()
	covered := ViewAt(v, compaction.Born()).Node(compaction.Node()).Snapshot
	if covered >= last {
		return lost, covered > 0
	}

	isLoaded := v.Timeline().IsLoaded(compaction.BornEvent()) // of earlier times, a long run may lack the newest snapshot
	return catalog.Range{First: max(first, covered+1), Last: last}, covered > 0 && isLoaded
}

// KeepsWholeLog reports whether a user has asked for a snapshot after which TrailingLogs leaves raft nothing to compact
// (snapshot.go, compactLogsWithTrailing). While the snapshot is open, it goes by the present log. then is the moment that it
// goes by. Real servers do not record the option, so it is false for them.
func KeepsWholeLog(v replay.View, snapshot replay.MachineView) (then replay.View, ok bool) {
	if snapshot.Text(catalog.AttrWhy) != catalog.WhyAsked || snapshot.Failed() {
		return v, false
	}

	then = v
	if !snapshot.Open() {
		end := LastMove(snapshot)
		if !v.Timeline().IsLoaded(end) { // of earlier times, a long run may lack the ends of the log
			return v, false
		}
		then = v.Timeline().At(end + 1)
	}

	options, isKnown := then.Settings(snapshot.Node())
	log := then.LogSpan(snapshot.Node())
	first := cmp.Or(log.Untracked.First, log.First)
	last := max(log.Untracked.Last, log.Last)
	return then, isKnown && first > 0 && last-first < options.TrailingLogs
}
