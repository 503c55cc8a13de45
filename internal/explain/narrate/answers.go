package narrate

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// This file has the words for what the state machines of real servers get and return.

// DifferentAnswersWords words the result of facts.DifferentAnswers: "3 on a and c, but 1 on b, which had restarted". It is safe to print.
func DifferentAnswersWords(all []facts.FSMResponse) string {
	const answersMax = 5
	all = all[:min(len(all), answersMax)]
	texts := excerpts(all)
	hasOtherPast := slices.ContainsFunc(all, func(a facts.FSMResponse) bool { return pastOf(a) != pastOf(all[0]) })

	var parts []string
	for i, a := range all {
		part := texts[i]
		if slices.Contains(texts[:i], part) { // its type differs, or a part beyond the recorded text
			part = "another value that looks the same"
		}
		part += " on " + human.JoinAnd(a.Nodes)
		if hasOtherPast {
			part += Around(", which had ", pastOf(a), "")
		}
		parts = append(parts, part)
	}
	return human.Clean(parts[0] + ", but " + strings.Join(parts[1:], ", and "))
}

func pastOf(a facts.FSMResponse) string {
	switch {
	case a.Restarted && a.Restored:
		return "restarted and restored a snapshot"
	case a.Restored:
		return "restored a snapshot"
	case a.Restarted:
		return "restarted"
	}
	return ""
}

// excerpts shortens the texts of answers. If they only differ late, it leaves out their beginning.
func excerpts(all []facts.FSMResponse) (texts []string) {
	const lead = LabelMax / 2 // characters before the difference

	first := []rune(human.Clip(all[0].Text, sentenceMax))
	shared, longest := len(first), 0
	for _, a := range all {
		for !strings.HasPrefix(a.Text, string(first[:shared])) {
			shared--
		}
		longest = max(longest, len([]rune(a.Text)))
	}

	differsLate := longest > LabelMax && lead < shared && shared < longest
	for _, a := range all {
		text := a.Text
		if differsLate {
			text = "…" + strings.TrimPrefix(text, string(first[:shared-lead]))
		}
		texts = append(texts, clipLabel(text))
	}
	return texts
}

// withAnswers puts different answers into the headlines of their write and its applies.
func withAnswers(v replay.View, f explainedHeadline, m replay.MachineView) explainedHeadline {
	if !v.Records().FSMResults {
		return f
	}

	entry := m.Machine
	if facts.IsKind(m, catalog.Exec) {
		entry = v.Outcome(m.Machine).Entry
	}
	all := facts.DifferentAnswers(v, entry)
	if all == nil {
		return f
	}

	what := "Entry " + indexOf(v.Of(entry))
	if write := v.Writer(entry); write.Known() {
		what = callName(write)
	}
	f.Text = what + " returned " + DifferentAnswersWords(all) + "."
	f.More = ""
	f.Why = "These FSMs got the same command. So their states differed, or Apply depends on something else, such as the clock. That may be intended."
	return f
}

// fsmApplyWords says what an FSM does with an entry that is not in the recorded log.
func fsmApplyWords(m replay.MachineView) string {
	term, _, _ := m.Position()
	entry := "entry " + indexOf(m) + " of term " + itoa(term) + content(m)
	switch {
	case m.State() == catalog.FSMApplyDone:
		return m.Node() + "'s FSM has applied " + entry + Around(", and returned ", clipLabel(m.Answer()), "")
	case m.Abandoned():
		return m.Node() + "'s FSM was applying " + entry + " when its recording ended"
	}
	return m.Node() + "'s FSM is applying " + entry
}

// describeFSMApplies describes the first entry of a call, and counts the others.
func (s *stepEvents) describeFSMApplies() {
	var all []*machineChange
	for _, c := range s.changes {
		if c.kind == catalog.FSMApply && len(c.moves) > 0 {
			c.described = true
			all = append(all, c)
		}
	}

	for _, alike := range groupBy(all, func(c *machineChange) string { return c.node + " " + c.m.StateName() }) {
		more := ""
		if len(alike) > 1 {
			more = " (and " + human.Count(len(alike)-1, "more entry") + ")"
		}
		s.say(rankApplied, fsmApplyWords(alike[0].m), more)
	}
}
