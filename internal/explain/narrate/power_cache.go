package narrate

import (
	"cmp"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file tells the notes about a disk that does not sync, whose own texts are for programs:
//
//	n2 stops syncing: its writes stay in a cache for up to 30 s, and a power cut takes them
//	n2 flushes its cache to disk, with entry 3. Now the log is safe up to entry 3
//	n2 forgets entry 4, term 3 and its vote for n1 in the power cut. It is back in term 2

// cacheLine tells the note at a position. It is empty for those that only keep the books.
func cacheLine(t *replay.Timeline, event int, note catalog.CacheNote) string {
	before, after := t.At(event), t.At(event+1)
	switch note.Change {
	case catalog.CacheOn:
		wait := lengthWords(facts.FlushDelay(after, note.Node))
		return note.Node + " stops syncing: its writes stay in a cache for up to " + wait + ", and a power cut takes them"
	case catalog.CacheOff:
		return syncsAgain(note.Node)
	case catalog.CacheFlushes:
		return flushWords(note.Node) + Around(", with ", CacheContents(before, note.Node), "") + madeSafe(before, after, note.Node)
	case catalog.CacheForgets:
		cut, _ := facts.LastPowerCut(after, note.Node)
		return powerCutWords(t, cut, inPresent)
	}
	return ""
}

func flushWords(node string) string { return node + " flushes its cache to disk" }

// flushesBy adds the flushes that are due by a time, and have no line yet.
func (c *forecastBuilder) flushesBy(at sm.Time) {
	for len(c.flushes) > 0 && c.flushes[0].Due <= at {
		c.add(c.flushes[0].Due, nil, forecastResult{what: flushWords(c.flushes[0].Node)})
		c.flushes = c.flushes[1:]
	}
}

func syncsAgain(node string) string { return node + " syncs its writes again" }

// madeSafe continues the sentence about a flush, if all entries in that are safe now, and the last one was not.
func madeSafe(before, after replay.View, node string) string {
	last := facts.CachedEntries(before, node).Last
	for _, entry := range after.LogBetween(node, last, last) {
		if facts.SafetyOf(before, entry).Risk == facts.AtRisk && facts.SafetyOf(after, entry).Risk == facts.Safe {
			return ". Now the log is safe up to entry " + itoa(last)
		}
	}
	return ""
}

// CacheContents names what a power cut would take from a node: "entries 2–3, term 2 and its vote for n1". It can be empty.
func CacheContents(v replay.View, node string) string {
	cut, ok := facts.PowerCutNow(v, node)
	if !ok {
		return ""
	}

	all := forgottenBy(v, cut)
	if removed, ok := cut.Revived(); ok {
		all = append(all, "the removal of its old "+removed.Entries())
	}
	return human.JoinAnd(all)
}

// forgottenBy names the entries, the term and the vote that a power cut takes.
func forgottenBy(before replay.View, cut rules.PowerCut) (all []string) {
	if lost, ok := cut.Entries(); ok {
		all = append(all, lost.Entries())
	}
	if cut.ForgetsTerm() {
		all = append(all, "term "+itoa(cut.Had.Term))
	}
	if !cut.ForgetsVote() {
		return all
	}

	switch vote := facts.StoredVoteOf(before, cut.Node); {
	case vote.IsTorn, vote.Term != cut.Had.VoteTerm:
		return append(all, "the term of its vote")
	case vote.Candidate == cut.Node:
		return append(all, "its vote for itself")
	default:
		return append(all, "its vote for "+clipLabel(vote.Candidate))
	}
}

// powerCutWords says what a node forgets, and what it gets back.
func powerCutWords(t *replay.Timeline, cut rules.PowerCut, tense tense) string {
	before := t.At(cut.Event)
	return cut.Node + tense(" forgets ", " forgot ") + lossWords(before, cut) + " in the power cut" + undoneWords(before, cut)
}

func lossWords(before replay.View, cut rules.PowerCut) string {
	return cmp.Or(human.JoinAnd(forgottenBy(before, cut)), "no entry, term or vote")
}

// undoneWords continues the sentence about a power cut with what the node gets back.
func undoneWords(before replay.View, cut rules.PowerCut) (text string) {
	if cut.ForgetsTerm() {
		text += ". It is back in term " + itoa(cut.Cache.Durable.Term)
	}
	if back, ok := cut.Revived(); ok {
		text += ". Its old " + EntriesAre(back.First, back.Last, "is", "are") + " back, because the removal was not synced"
	}

	if facts.DurabilityOf(before, before.Newest(catalog.Compact, cut.Node)) == facts.InCache {
		text += ". Its last compaction is undone"
	}
	return text
}

// endWords is EndOf for a life that has ended.
func endWords(life replay.MachineView, state string) string {
	if facts.EndsByPowerCut(life) {
		return "loses power"
	}
	return EndOf(state)
}

// cacheAtEnd continues the sentence about the end of a life, unless a note will say what becomes of the cache.
func cacheAtEnd(v replay.View, life replay.MachineView) string {
	then := facts.AtEnd(v, life)
	switch isDirty := then.Cache(life.Node()).IsDirty; {
	case isDirty && !facts.EndsByPowerCut(life):
		return ". Its cache survives"
	case !isDirty && facts.EndsByPowerCut(life):
		return ". Its cache is empty"
	}
	return ""
}

// PowerLoss says what a power cut has taken from a node at the end of a life, or before the next one. It is empty if none has.
func PowerLoss(v replay.View, life replay.MachineView) string {
	for _, cut := range v.PowerCuts() {
		if cut.Node == life.Node() && v.Timeline().Event(cut.Event).Life == life.Life() {
			return human.Sentence(powerCutWords(v.Timeline(), cut, inPast))
		}
	}
	return ""
}

// cacheNote is a note of a scene, with its position.
type cacheNote struct {
	catalog.CacheNote
	event int
}

// describeCaches describes those notes. It precedes describeLives, which would take the entries that are left for a start.
func (s *stepEvents) describeCaches() {
	s.find(catalog.Entry, "", catalog.Stored, func(c *machineChange) {
		c.described = c.born && facts.IsAmidPowerCut(facts.ViewBefore(s.after, c.m), c.node)
	})

	for _, note := range s.cacheNotes {
		switch text := cacheLine(s.t, note.event, note.CacheNote); {
		case note.Change == catalog.CacheForgets:
			s.describePowerCut(note)
		case text != "":
			s.say(rankUser, text)
		}
	}
}

// describePowerCut tells the end of a life and what the node forgets in one clause. The node may also have been down before.
func (s *stepEvents) describePowerCut(note cacheNote) {
	before := s.t.At(note.event)
	cut, _ := facts.LastPowerCut(s.t.At(note.event+1), note.Node)
	life := s.changeOf(before.Newest(catalog.Node, note.Node))
	if life == nil || life.described || !life.entered(catalog.Crashed) || !facts.EndsByPowerCut(life.m) {
		s.say(rankPowerCut, powerCutWords(s.t, cut, inPresent))
		return
	}

	s.describeEnd(life, life.ends(), ". It forgets "+lossWords(before, cut)+undoneWords(before, cut))
	s.clauses[len(s.clauses)-1].rank = rankPowerCut
}

// durabilityWords say what has become of a finished disk operation.
var durabilityWords = map[facts.Durability]string{
	facts.InCache:   "That is not synced, so a power cut undoes it.",
	facts.Flushed:   "A flush has made that durable since.",
	facts.Forgotten: "A power cut has undone that.",
}

// Durability says in a sentence what has become of a write that was not synced. It is empty for all other machines.
func Durability(v replay.View, op replay.MachineView) string {
	return durabilityWords[facts.DurabilityOf(v, op)]
}

// withoutSync continues the clause about a disk operation that is not synced.
func withoutSync(v replay.View, op replay.MachineView) string {
	if writeMedium(v, op) == diskMedium {
		return ""
	}
	return " without a sync"
}
