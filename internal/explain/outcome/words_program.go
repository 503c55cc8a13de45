package outcome

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
)

// TestLines returns at most four texts about the cluster of a failed test. All are safe to print.
func (o *Outcome) TestLines() []string {
	const itemsMax = 2
	if o.Failure != nil {
		return o.Failure.Lines(itemsMax)
	}
	if len(o.Items) == 0 {
		return where([]string{"Raft did nothing notable. " + o.Totals(), o.atTestEnd()}, func(line string) bool { return line != "" })
	}

	lines := o.Lines(itemsMax)
	lines[len(lines)-1] = narrate.JoinSentences(lines[len(lines)-1], o.atTestEnd())
	return lines
}

// what returns `write 4 "inc x" (entry 6)`, or as much of that as is known.
func (s ItemSubject) what() string {
	command := narrate.Around(" ", human.Clip(s.Command, narrate.LabelMax), "")
	switch {
	case s.First < s.Last && s.Write > 0:
		return fmt.Sprintf("entries %d..%d (from write %d on)", s.First, s.Last, s.Write)
	case s.First < s.Last:
		return fmt.Sprintf("entries %d..%d", s.First, s.Last)
	case s.First > 0 && s.Write > 0:
		return fmt.Sprintf("write %d%s (entry %d)", s.Write, command, s.First)
	case s.First > 0:
		return fmt.Sprint("entry ", s.First, command)
	case s.Write > 0:
		return fmt.Sprint("write ", s.Write, command)
	}
	return ""
}

// fault is the harm of an item with a Fault.
func (x Item) fault() string {
	nodes := append([]string{x.Subject.Node}, slices.Sorted(slices.Values(x.Fault.Others))...)
	who := "On " + human.JoinAnd(nodes) + ", " + x.Fault.Call
	what := x.Subject.what()
	quote := narrate.Around(": ", narrate.QuoteProgram(x.Fault.Text), "")

	switch x.Kind {
	case Panic:
		return who + " panicked" + narrate.Around(" at ", what, "") + quote
	case ApplyError:
		return who + " returned an error" + narrate.Around(" for ", what, "") + quote
	case Stuck:
		return who + " had not finished" + narrate.Around(" ", what, "") + " after " + human.Duration(x.To-x.From)
	}
	return who + " failed" + narrate.Around(" for ", what, "") + quote
}

// aboutSubject returns a sentence with what the harm leaves out of the Subject, or "".
func (x Item) aboutSubject() string {
	switch s := x.Subject; {
	case x.Kind == Answers:
	case x.Fault.Call != "" && x.Count > 1:
		return "That happened " + human.Times(x.Count) + " on " + s.Node + "."
	case len(x.Writes) == 1 && s.Write > 0:
		return "It went to " + s.Node + narrate.Around(", as ", ItemSubject{First: s.First}.what(), "") + "."
	case x.Fault.Call == "" && s.Write > 0:
		return human.Capital(s.what()) + " went to " + s.Node + "."
	}
	return ""
}

// atTestEnd describes the nodes at the end of a test in one sentence. It is empty for other runs, and after a panic or a Failure.
func (o *Outcome) atTestEnd() string {
	if o.Test == nil || o.Failure != nil || o.Has(Panic) {
		return ""
	}
	return narrate.JoinSentences(o.Test.describe("At the test's end"), o.aboutUnread())
}

func (o *Outcome) mayHideAnswers() bool { return o.unread != "" || o.isUncompared }

// aboutUnread says that answers can hide a difference or an error. It is empty if they cannot, or if there is a better lead.
func (o *Outcome) aboutUnread() string {
	if !o.mayHideAnswers() || o.Has(lasting...) {
		return ""
	}
	if o.unread == "" {
		return "It is not decided whether all FSMs gave the same answers: one was too large to compare, or a node was too far behind."
	}
	return fmt.Sprintf("The FSM's answers may hide a difference or an error in %s. To look into pointers, slices and maps, set RAFTSCOPE_PAYLOAD=deep.",
		human.Clip(human.Clean(o.unread), narrate.LabelMax))
}

// describe returns a sentence on the nodes, which begins with when.
func (e *TestEnd) describe(when string) string {
	parts := []string{cmp.Or(e.Leader, "no node") + " led"}
	if e.Waiting.Write > 0 {
		parts = append(parts, e.Waiting.what()+" still waited on "+e.Waiting.Node)
	}

	var phrases []string
	nodes := map[string][]string{}
	for _, n := range e.Nodes {
		for _, phrase := range e.phrasesOf(n) {
			if nodes[phrase] == nil {
				phrases = append(phrases, phrase)
			}
			nodes[phrase] = append(nodes[phrase], n.Name)
		}
	}
	for _, phrase := range phrases {
		parts = append(parts, human.JoinAnd(nodes[phrase])+" "+phrase)
	}
	return human.Clean(when + ", " + strings.Join(parts, "; ") + ".")
}

// phrasesOf returns what is worth saying of a node. Each phrase also fits several nodes.
func (e *TestEnd) phrasesOf(n NodeEnd) (all []string) {
	switch n.Standing {
	case NeverSeen:
		return []string{"had no recording"}
	case Down:
		return []string{"had stopped"}
	case NoMember:
		all = append(all, "ran outside of the configuration")
	case NotStored:
		all = append(all, "had not stored "+e.Acknowledged.what())
	case NotApplied:
		all = append(all, "had not applied "+e.Acknowledged.what())
	}

	if n.IsNonvoter && e.Leader == "" {
		all = append(all, "had no vote")
	}
	if n.Restored > 0 {
		return append(all, fmt.Sprint("had restored a snapshot up to entry ", n.Restored))
	}
	if n.Restarted {
		return append(all, "had restarted")
	}
	return all
}
