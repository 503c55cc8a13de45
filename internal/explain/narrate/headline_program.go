package narrate

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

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
