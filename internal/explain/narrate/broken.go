package narrate

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// describeBrokenRules names the first broken rule and counts the others. Violations of the
// catalog have events of their own, see describeRunEvents.
func (s *scene) describeBrokenRules() {
	more, first := 0, ""
	for i := s.from; i < s.to; i++ {
		for _, v := range s.t.BrokenAt(i) {
			switch {
			case v.Rule == rules.Catalogue:
			case first == "" && v.App:
				first = strings.TrimSuffix(Violation(v), ".")
			case first == "":
				first = "the rule " + v.Rule + " is broken: " + human.Clip(v.Sentence, reasonMax)
			default:
				more++
			}
		}
	}
	if more > 0 {
		first += " (and " + strconv.Itoa(more) + " more)"
	}
	if first != "" {
		s.say(rankViolation, first)
	}
}

// blamesApp reports whether a clause begins with the Violation of an app, which may still be ahead of v.
func blamesApp(v replay.View, clause string) bool {
	t := v.Timeline()
	return t != nil && t.App() != "" && slices.ContainsFunc(t.View().BrokenRules(), func(b rules.Violation) bool {
		return b.App && strings.HasPrefix(clause, strings.TrimSuffix(Violation(b), "."))
	})
}

// describeRunEvents describes violations of the catalog, panics of raft, and notes.
func (s *scene) describeRunEvents() {
	for i := range s.events {
		e := &s.events[i]
		switch {
		case e.Type == sm.Violation:
			s.say(rankViolation, violation(s.after.Machine(e.Machine), e))
		case e.Type == sm.Log && e.Key == replay.LevelPanic:
			s.say(rankViolation, death(e))
		case e.Type == sm.Note:
			if _, isPlan := catalog.ParsePlan(e.Text); isPlan {
				continue
			}
			s.loaded(e.Node, e.Life) // the note on a forged log already lists its entries
			s.say(rankUser, "note: ", human.Clip(e.Text, reasonMax))
		}
	}
}

// violation describes a state change that package catalog does not allow.
func violation(m replay.MachineView, e *sm.Event) string {
	name := "the run"
	if m.Known() {
		name = m.Name()
	}
	return "a rule is broken by " + name + ": " + human.Clip(e.Text, reasonMax)
}

// death describes a panic of raft. It ends the whole process of the cluster.
func death(e *sm.Event) string {
	what := "raft dies on " + e.Node
	if e.Node == "" { // killed from outside, or not the fault of one node
		what = "the cluster's process dies"
	}
	return what + ": " + human.Clip(e.Text, reasonMax)
}
