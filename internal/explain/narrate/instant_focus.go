package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// This file has the sentences of steps that stay on one write.

// WriteFocus is the write that a sentence is about. With the zero value, it is about everything.
type WriteFocus struct {
	Entries []*replay.Machine             // of its attempts
	Omits   func(replay.MachineView) bool // the operations that only serve other calls
}

// narrow drops the changes outside of a focus, before any clause can mention them.
func (s *stepEvents) narrow(focus WriteFocus) {
	s.focus = focus
	if focus.Omits != nil {
		s.changes = slices.DeleteFunc(s.changes, func(c *machineChange) bool { return focus.Omits(c.m) })
	}
}

// indexIn returns the entry of a batch whose majority matters: that of the write, or else the last one.
func (f WriteFocus) indexIn(first, last uint64) uint64 {
	for _, entry := range slices.Backward(f.Entries) {
		if index := facts.IndexOf(entry); first <= index && index <= last {
			return index
		}
	}
	return last
}

// describeLoss says that a commit has decided against the write. No event of its own shows that.
func (s *stepEvents) describeLoss() {
	for _, entry := range s.focus.Entries {
		if s.before.Fate(entry) == replay.FateUndecided && s.after.Fate(entry) == replay.FateLost {
			term, index, _ := entry.Position()
			s.say(rankAnswer, "entry ", itoa(index), " of term ", itoa(term), " is lost")
		}
	}
}

// Waiting says what an unsettled write waits for.
func Waiting(v replay.View, write *replay.Machine) string {
	last := facts.LastAttempt(v, write)
	if !last.Open() && !facts.IsRetried(last) {
		return awaitsFate(v, write)
	}

	var does string
	switch s := latency.PendingCall(v, last); {
	case !s.Open:
		does = " has no response yet"
	case s.Own && s.Stage == latency.Reply:
		does = " is waiting for " + s.Node + "'s response"
	case s.Own:
		does = " is waiting for " + s.Cause.Name()
	default:
		does = " is waiting for " + s.Awaited()
	}
	return human.Sentence(human.Clean(callName(last) + does)) // a command keeps its case
}

// awaitsFate is Waiting for a write whose client has its last answer.
func awaitsFate(v replay.View, write *replay.Machine) string {
	for _, attempt := range facts.CallOf(v, write).Attempts {
		o := v.Outcome(attempt.Machine)
		if o.Entry == nil || facts.IsFinal(o.Fate) {
			continue
		}

		entry := "entry " + indexOf(v.Of(o.Entry))
		holders := facts.AccountOf(v, o.Entry).Where((*facts.EntryCopy).IsInLog)
		switch {
		case o.Fate == replay.FateUndecided:
			return Sentence(v, entry+" is waiting for a leader to commit "+toCommit(facts.ProspectOf(v, o.Entry)))
		case o.Fate == replay.FateCommitted:
			return Sentence(v, entry+" is committed, and is waiting to be applied")
		case len(holders) > 0:
			return Sentence(v, "the lost "+entry+" is still on "+List(holders))
		}
		return Sentence(v, entry+" is lost")
	}
	return Sentence(v, "the fate of the write is not known yet")
}

// toCommit says what a leader can still commit at the index of an undecided entry.
func toCommit(p facts.EntryProspect) string {
	switch p {
	case facts.WillTakeEffect:
		return "it"
	case facts.CannotTakeEffect:
		return "another entry in its place"
	}
	return "it, or another entry in its place"
}

// NextFor returns what an unsettled write does next: the result of the soonest operation that steps watch, or else what it waits for.
func NextFor(v replay.View, write *replay.Machine, isWatched func(replay.View, replay.MachineView) bool) ForecastItem {
	if next, ok := FirstDue(v, isWatched); ok {
		return next
	}
	if last := facts.LastAttempt(v, write); last.Open() && facts.IsIn(last, catalog.Start) {
		return ForecastItem{Machine: last.Machine, Text: Sentence(v, finishesExecuting(last))}
	}
	return ForecastItem{Text: Waiting(v, write)}
}
