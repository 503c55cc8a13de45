package narrate

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// describeBrokenRules names the first broken rule and counts the others. Violations of the
// catalog have events of their own, see describeRunEvents.
func (s *stepEvents) describeBrokenRules() {
	more, first := 0, ""
	var postscript string
	for i := s.from; i < s.to; i++ {
		for _, v := range s.t.BrokenAt(i) {
			switch stall, isStall := facts.HeldStallOf(v); {
			case isViolationEvent(s.t, i, v):
			case isStall:
				s.say(rankViolation, HeldStall(stall))
			case s.reader == forRun:
			case first == "" && v.App:
				first = strings.TrimSuffix(Violation(s.reader.violation(v)), ".")
			case first == "":
				var sentence string
				sentence, postscript = splitViolation(s.reader.violation(v))
				first = facts.Invariant(s.after, v.Rule) + " is broken: " + clipReason(sentence)
			default:
				more++
			}
		}
	}
	if more > 0 {
		first += " (and " + strconv.Itoa(more) + " more)"
	}
	if first != "" {
		s.say(rankViolation, first, postscript)
	}
}

// isViolationEvent reports whether event i says itself what a violation that it shows says.
func isViolationEvent(t *replay.Timeline, i int, b rules.Violation) bool {
	return b.Rule == rules.Catalogue && t.Event(i).Type == sm.Violation
}

// describeRunEvents describes violations of the catalog, panics of raft, and notes.
func (s *stepEvents) describeRunEvents() {
	for i := range s.events {
		e := &s.events[i]
		switch {
		case e.Type == sm.Violation && s.repeatsLoss(e):
		case e.Type == sm.Violation && s.reader.listsViolation(s.t, s.t.AtSeq(e.Seq).Events()-1):
		case e.Type == sm.Violation:
			s.say(rankViolation, violationOf(s.after, s.after.Machine(e.Machine), e, s.reader))
		case e.Type == sm.Log && e.Key == replay.LevelPanic:
			s.say(rankViolation, deathWords(s.after, e))
		case e.Type == sm.Note && e.Key == catalog.NoteApplyError:
			s.say(rankViolation, "on ", e.Node, ", ", clipReason(e.Text))
		case e.Type == sm.Note:
			if _, isPlan := catalog.ParsePlan(e.Text); isPlan {
				continue
			}
			s.loaded(e.Node, e.Life) // the note on a forged log already lists its entries
			s.say(rankUser, "note: ", clipReason(e.Text))
		}
	}
}

// repeatsLoss reports whether a violation of the catalog is only the removal of an entry whose loss has been told.
func (s *stepEvents) repeatsLoss(e *sm.Event) bool {
	entry := s.after.Machine(e.Machine)
	isRemoved := facts.IsKind(entry, catalog.Entry) && facts.IsIn(entry, catalog.Truncated)
	return isRemoved && s.before.CountBroken(rules.AcknowledgedWrite) > 0
}

func (s *stepEvents) describeTestFailure() {
	for _, c := range s.changes {
		if c.kind == catalog.Join && slices.ContainsFunc(c.attrs, testfail.IsEvent) {
			s.say(rankUser, "the test has failed")
		}
	}
}
