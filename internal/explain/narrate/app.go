package narrate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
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

// servedDocs replace the docs of an exec's states, which describe a write of the built-in store.
var servedDocs = map[string]string{
	catalog.Start:    "The node has the client's request, and runs the app's handler (App.Serve).",
	catalog.Executed: "The handler has a command for raft.",
	catalog.Proposed: "The handler has called Raft.Apply, and the client waits for its answer.",
	catalog.Done:     "The handler has returned an answer.",
	catalog.Failed:   "The handler has returned an error, or the connection broke. The client cannot know whether its request has taken effect.",
}

// stateMeaning returns what a state of a machine means, or "".
func stateMeaning(m replay.MachineView, state sm.State) string {
	states := m.Kind().States()
	switch {
	case int(state) >= len(states):
		return ""
	case facts.IsServed(m):
		return servedDocs[states[state].Name]
	}
	return states[state].Doc
}

// answerWords says what a handler has returned: `answers "50"`.
func answerWords(call replay.MachineView) string {
	return "answers " + cmp.Or(clipLabel(call.Text(catalog.AttrResult)), "ok")
}

// comparison says how a handler's answer compares with that of a single server. It is empty until that is known.
func comparison(call replay.MachineView) string {
	if b, ok := catalog.ParseBroken(call.Text(catalog.AttrBroken)); ok {
		return "This breaks the invariant " + b.Rule + ": " + b.Sentence + "."
	}
	if why := call.Text(catalog.AttrUnchecked); why != "" {
		return "The answer is not checked, because " + why + "."
	}
	if call.Number(catalog.AttrChecked) > 0 {
		return "A single server gives the same answer."
	}
	return ""
}

// QuoteProgram quotes an error or a panic of a user's program. It returns "" for none.
func QuoteProgram(text string) string {
	const textMax = 120 // characters
	if text == "" {
		return ""
	}
	return strconv.Quote(human.Clip(text, textMax))
}

// withPanic puts the panic of a real server into the headlines of its node, its entries and their writes.
func withPanic(v replay.View, f explainedHeadline, m replay.MachineView) explainedHeadline {
	if !v.Timeline().Joined() {
		return f
	}
	life := v.Newest(catalog.Node, m.Node())
	p, ok := facts.PanicOf(life)
	if !ok {
		return f
	}

	if facts.IsKind(m, catalog.Exec) {
		m = v.Of(v.Outcome(m.Machine).Entry)
	}
	isEntry := facts.IsKind(m, catalog.Entry) || facts.IsKind(m, catalog.FSMApply)
	isItsEntry := isEntry && p.First <= facts.IndexOf(m.Machine) && facts.IndexOf(m.Machine) <= p.Last
	if isItsEntry || m.Machine == life.Machine {
		p.Text = QuoteProgram(p.Text)
		f.Text = "On " + life.Node() + ", " + p.String() + "."
		f.More = ""
		f.Why = "Raft recovers no panic. The program's output has the stack."
	}
	return f
}

// withApplyError puts the error of a real server's state machine into the headline of its write.
func withApplyError(v replay.View, f explainedHeadline, write replay.MachineView) explainedHeadline {
	if err := facts.ApplyError(v, write); err != "" {
		f.Text = write.Node() + "'s FSM returned the error " + QuoteProgram(err) + " for " + callName(write) + "."
		f.More = "Its entry is committed."
		f.Why = "The future's Error is nil, and its Response has this error."
		f.Value = "error in the response"
	}
	return f
}
