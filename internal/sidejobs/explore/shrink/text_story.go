package shrink

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
)

// sentencesMax is how many things a comment lists. The cockpit shows it as one page.
const sentencesMax = 12

// explanation returns the title for a class, and paragraphs about its cause.
func explanation(class knownbugs.ViolationClass) (title string, why []string) {
	ofRule := "A run that breaks " + class.Rule
	switch {
	case class.NearMiss:
		return ofRule, []string{"A disk error explains this."}
	case class.InApp():
		return ofRule, []string{class.Blame()}
	case class.New():
		text := "No known bug explains this. " + knownbugs.Advice(source.RaftRelease())
		if class.Place != "" {
			text += " To look for the cause in raft, begin at " + class.Place + "."
		}
		return ofRule, []string{text}
	}
	for _, name := range class.Findings {
		f, _ := knownbugs.Named(name)
		title = cmp.Or(title, f.Title)
		why = append(why, fmt.Sprintf("The known bug %s explains this. %s", name, strings.ReplaceAll(f.Cause, "`", "")), "To learn more, type: raftscope bug "+name)
	}
	return title, why
}

// story says who leads, which faults hit, and what breaks.
func story(o *reproduction) string {
	v := o.diagnosis.Violation
	what := sentences(o.view, 0, o.view.Events(), outlineClause)
	return strings.Join(append(what, fmt.Sprintf("After %s, the invariant %s", human.Rounded(v.At, 1), violationText(v.Rule, v.Sentence, v.Reason.Entry))), " ")
}

// violationText says how a rule is broken, and explains the position of an entry, unless that is zero.
func violationText(rule, sentence string, entry catalog.Position) string {
	text := rule + " is broken: " + strings.TrimSuffix(sentence, ".") + "."
	if entry.Index > 0 {
		text += fmt.Sprintf(" %s means term %d, index %d.", entry, entry.Term, entry.Index)
	}
	return text
}

func enters(v replay.View, e sm.Event, kind *sm.Kind, state string) bool {
	if e.Type != sm.Moved {
		return false
	}
	m := v.Machine(e.Machine)
	return m.Known() && m.Kind().Model() == kind && m.Kind().StateName(e.State) == state
}

// sentences tells the events from one position up to another. It says each thing once, except that a node
// can lead again after another one. If there are too many, it keeps the first and the last ones.
func sentences(v replay.View, from, to int, clause func(replay.View, int) string) (all []string) {
	leader := ""
	crashTold := map[string]bool{} // for each node, whether diskFault has said that it crashes
	for i := from; i < min(to, v.Events()); i++ {
		if text := clause(v, i); text != "" {
			text = narrate.Sentence(v, text)
			fresh := !slices.Contains(all, text)
			switch e := v.Timeline().Event(i); {
			case enters(v, e, catalog.Node, catalog.Leader):
				fresh, leader = e.Node != leader, e.Node
			case isCrashFault(e):
				crashTold[v.Machine(e.Machine).Node()] = true
			case isCrash(v, e) && crashTold[e.Node]:
				fresh = false
			}
			if fresh {
				all = append(all, text)
			}
		}
	}
	if len(all) > sentencesMax {
		all = slices.Replace(all, sentencesMax/2, len(all)-sentencesMax/2, "Later:")
	}
	return all
}

// isCrashFault reports whether an event marks an operation at which its node crashes.
func isCrashFault(e sm.Event) bool {
	if e.Type != sm.Attributed || e.Key != catalog.AttrFault {
		return false
	}

	f, _ := catalog.ParseFault(e.Text)
	return f.Verb == catalog.FaultCrashes || f.Verb == catalog.FaultCrashed
}

// isCrash reports whether a node crashes at an event.
func isCrash(v replay.View, e sm.Event) bool {
	m := v.Machine(e.Machine)
	moves := e.Type == sm.Moved || e.Type == sm.Failed
	return moves && m.Known() && m.Kind().Model() == catalog.Node && m.Kind().StateName(e.State) == catalog.Crashed
}

// outlineClause is faultClause, and also says who becomes leader.
func outlineClause(v replay.View, i int) string {
	if enters(v, v.Timeline().Event(i), catalog.Node, catalog.Leader) {
		return narrate.Brief(v, i)
	}
	return faultClause(v, i)
}

// faultClause says which fault hits what at event i, or what an operator does. It is empty for other events.
func faultClause(v replay.View, i int) string {
	e := v.Timeline().Event(i)
	switch c := v.Timeline().CommandAt(i).Done().(type) {
	case grammar.Cut:
		return narrate.Brief(v, i)
	case grammar.Fault:
		if c.Verb == grammar.Hold {
			return nextHold(v, i)
		}
	case grammar.Forge:
		return "the files of " + strings.Join(c.Nodes, " and ") + " are forged"
	}
	switch {
	case e.Type == sm.Born:
		//raftscope:covers adminRequestKind
		switch m := v.Machine(e.Machine); m.Kind().Model() {
		case catalog.ConfigChange:
			return "an operator asks " + m.Node() + " to " + m.Label()
		case catalog.Transfer:
			return "an operator asks " + m.Node() + " to transfer its leadership"
		case catalog.UserRestore:
			return "an operator asks " + m.Node() + " to restore a backup"
		}
	case e.Type == sm.Attributed && e.Key == catalog.AttrFault:
		return diskFault(v, i)
	case e.Type == sm.Attributed && slices.Contains([]string{catalog.AttrHeld, catalog.AttrFrozen, catalog.AttrDiskFull}, e.Key) && e.Num != 0,
		e.Type == sm.Attributed && e.Key == catalog.AttrUnreadable && e.Text != "":
		return narrate.Brief(v, i)
	case e.Type == sm.Moved || e.Type == sm.Failed:
		if m := v.Machine(e.Machine); m.Known() && m.Kind().Model() == catalog.Node && m.Kind().Is(e.State, sm.Final) {
			return narrate.Brief(v, i)
		}
	}
	return ""
}

// nextHold says what hangs next after event i. A reader expects that at the command, before the work that runs into it.
func nextHold(v replay.View, i int) string {
	for ; i < v.Events(); i++ {
		if e := v.Timeline().Event(i); e.Type == sm.Attributed && e.Key == catalog.AttrHeld && e.Num != 0 {
			return narrate.Brief(v, i)
		}
	}
	return ""
}

// diskFault is narrate.Brief for a fault, and also names the operation if it is one of a disk.
func diskFault(v replay.View, i int) string {
	e := v.Timeline().Event(i)
	m := v.Machine(e.Machine)
	f, _ := catalog.ParseFault(e.Text)
	if !catalog.IsDisk(m.Kind().Model()) {
		return narrate.Brief(v, i)
	}
	operation := operationName(m.Machine)
	switch crashes := isCrashFault(e); {
	case crashes && f.How == catalog.WhenDone:
		return m.Node() + " crashes right after its " + operation
	case crashes:
		return m.Node() + " crashes during its " + operation
	case f.Error != "" && f.How == catalog.WhenDone:
		return m.Node() + "'s " + operation + " is done, but reports an error"
	case f.Error != "":
		return m.Node() + "'s " + operation + " fails"
	}
	return narrate.Brief(v, i)
}

// operationName leaves out the indexes, and names the object only where kinds share their noun.
func operationName(m *replay.Machine) string {
	work := diskwork.Of(m.Kind().Model())
	switch work.Object {
	case diskwork.TermOrVote:
		return work.NounOf(m.Subject())
	case diskwork.NewEntries, diskwork.NewSnapshot:
		return work.NounOf(work.Object.String())
	}
	return work.Noun
}

// storyClause says what event i does, if a reader needs it to follow the run.
func storyClause(v replay.View, i int) string {
	e := v.Timeline().Event(i)
	if text := faultClause(v, i); text != "" {
		return text
	}
	m := v.Machine(e.Machine)
	if !m.Known() {
		return narrate.Brief(v, i)
	}
	switch kind := m.Kind().Model(); {
	case enters(v, e, catalog.Snapshot, catalog.Done) && m.Text(catalog.AttrWhy) == catalog.WhyThreshold:
		return "raft takes snapshots on its own"
	case enters(v, e, catalog.Snapshot, catalog.Done) && m.Text(catalog.AttrWhy) == catalog.WhyAsked:
		return m.Node() + " takes a snapshot"
	case enters(v, e, catalog.Install, catalog.Done):
		return m.Node() + " installs the leader's snapshot"
	case kind == catalog.Exec && e.Type == sm.Born:
		return "clients write to " + m.Node()
	case kind == catalog.Snapshot, kind == catalog.Entry, kind == catalog.Exec, kind == catalog.Read:
		return ""
	}
	return narrate.Brief(v, i)
}
