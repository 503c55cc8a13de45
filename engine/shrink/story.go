package shrink

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/engine/grammar"
	"raftscope/replay"
	"raftscope/replay/finding"
	"raftscope/replay/narrate"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sentencesMax is how many things a comment lists. The cockpit shows it as one page.
const sentencesMax = 12

// head returns the paragraphs of the first comment: a title, what happens in the run, and why.
func head(o *outcome) []string {
	class, v := o.diagnosis.Class, o.diagnosis.Violation
	title := "A run that breaks " + class.Rule
	why := []string{"No known finding explains this."}
	if class.Place != "" {
		why[0] += " Look at " + class.Place + "."
	}
	for i, name := range class.Findings {
		f, _ := finding.Named(name)
		if i == 0 {
			title, why = f.Title, nil
		}
		why = append(why, fmt.Sprintf("The finding %s explains this. %s", name, strings.ReplaceAll(f.Cause, "`", "")))
	}
	what := slices.Concat(leaders(o.view), sentences(o.view, 0, o.view.Events(), faultClause))
	what = append(what, fmt.Sprintf("After %.1f s, the rule %s is broken: %s.", float64(v.At)/1e9, v.Rule, strings.TrimSuffix(v.Sentence, ".")))
	return slices.Concat([]string{title, strings.Join(what, " ")}, why)
}

// leaders says who leads, in one sentence or none.
func leaders(v replay.View) []string {
	var all []string
	for i := range v.Events() {
		if e := v.Timeline().Event(i); enters(v, e, catalog.Node, catalog.Leader) {
			all = append(all, e.Node)
		}
	}
	switch all = slices.Compact(all); {
	case len(all) == 0:
		return nil
	case len(all) == 1:
		return []string{all[0] + " leads."}
	case len(all) > sentencesMax/3:
		return []string{fmt.Sprintf("%s leads first. After %d changes of the leader, %s leads.", all[0], len(all)-1, all[len(all)-1])}
	}
	return []string{all[0] + " leads first, then " + strings.Join(all[1:], ", then ") + "."}
}

func enters(v replay.View, e sm.Event, kind *sm.Kind, state string) bool {
	if e.Type != sm.Moved {
		return false
	}
	m := v.Machine(e.Machine)
	return m.Known() && m.Kind().Model() == kind && m.Kind().StateName(e.State) == state
}

// sentences tells the events from one position up to another. It says each thing once. If there are too many,
// it keeps the first and the last ones.
func sentences(v replay.View, from, to int, clause func(replay.View, int) string) (all []string) {
	for i := from; i < min(to, v.Events()); i++ {
		if text := clause(v, i); text != "" {
			text = narrate.Sentence(v, text)
			said := func(s string) bool { return s == text || strings.HasPrefix(s, strings.TrimSuffix(text, ".")+" ") }
			if !slices.ContainsFunc(all, said) {
				all = append(all, text)
			}
		}
	}
	if len(all) > sentencesMax {
		all = slices.Replace(all, sentencesMax/2, len(all)-sentencesMax/2, "Later:")
	}
	return all
}

// faultClause says which fault hits what at event i, or what an operator does. It is empty for other events.
func faultClause(v replay.View, i int) string {
	e := v.Timeline().Event(i)
	switch {
	case e.Type == sm.Command && strings.HasPrefix(e.Text, "cut "):
		return narrate.Brief(v, i)
	case e.Type == sm.Command:
		if f, ok := grammar.Recorded(e.Text).(grammar.Forge); ok {
			return "the files of " + strings.Join(f.Nodes, " and ") + " are forged"
		}
	case e.Type == sm.Born:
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

// diskFault is narrate.Brief for a fault, and also names the operation if it is one of a disk.
func diskFault(v replay.View, i int) string {
	e := v.Timeline().Event(i)
	m := v.Machine(e.Machine)
	f, _ := catalog.ParseFault(e.Text)
	if _, disk := catalog.DiskWorkOf(m.Kind().Model()); !disk {
		return narrate.Brief(v, i)
	}
	operation := operationName(m.Machine)
	switch crashes := f.Verb == catalog.FaultCrashes || f.Verb == catalog.FaultCrashed; {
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

func operationName(m *replay.Machine) string {
	switch m.Kind().Model() {
	case catalog.Truncate:
		return "truncation"
	case catalog.Compact:
		return "compaction"
	case catalog.Meta:
		return "write of " + m.Subject()
	}
	return m.Kind().Name()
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
	case enters(v, e, catalog.Snapshot, catalog.Done):
		return m.Node() + " takes a snapshot"
	case enters(v, e, catalog.Install, catalog.Done):
		return m.Node() + " installs the leader's snapshot"
	case kind == catalog.Exec && e.Type == sm.Born:
		return "clients write to " + m.Node()
	case kind == catalog.Entry, kind == catalog.Exec, kind == catalog.Read:
		return ""
	}
	return narrate.Brief(v, i)
}
