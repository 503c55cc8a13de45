package search

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// EventWords says in plain words what the event at position i is: "n2 entry 3 x=1: stored". That is never empty.
func EventWords(t *replay.Timeline, i int) string {
	e := t.Event(i)
	m := t.Machine(e.Machine)
	_, isAboutCache := catalog.ParseCacheNote(&e)
	switch {
	case e.Type == sm.Command && changesCluster(t.CommandAt(i).Class):
		return narrate.ClausesOf(t, i).Does
	case e.Type == sm.Violation, isAboutCache:
		if text := narrate.ShowNotable(t, i); text != "" {
			return text
		}
		return "the cache of a disk changes"
	case e.Type == sm.Log, e.Type == sm.Note, e.Type == sm.Command, m == nil: // they quote raft or the user
		return t.Describe(i, false)
	}

	v := t.At(t.EndOfInstant(i))
	what := operationWords(v, m)
	switch e.Type {
	case sm.Born:
		return what
	case sm.Moved, sm.Failed:
		return what + ": " + states.Name(m.Kind(), e.State) + narrate.Colon(human.Clip(e.Text, narrate.ReasonMax))
	case sm.Attributed:
		switch a, ok := t.At(i + 1).Of(m).Attr(e.Key); {
		case sm.IsReal(e.Key): // it differs between equal runs
			return what + ": " + states.Name(m.Kind(), v.Of(m).State())
		case ok && !a.IsText && catalog.IsTime(e.Key):
			return what + ": " + e.Key + " is " + human.Duration(sm.Time(a.Num))
		case ok:
			return what + ": " + e.Key + " is " + human.Clip(a.String(), narrate.ReasonMax)
		}
	case sm.Linked:
		if cause := t.Machine(e.Other); cause != nil {
			return what + ", caused by " + operationWords(v, cause)
		}
	}
	return what + ": " + e.Type.String()
}

// changesCluster reports whether commands of a class inject or end faults, or reconfigure the cluster. Those have plain words.
func changesCluster(class grammar.VerbClass) bool {
	return class == grammar.FaultClass || class == grammar.RepairClass || class == grammar.AdminClass || class == grammar.EditClass
}

// operationWords names a machine like its row in a tree.
func operationWords(v replay.View, m *replay.Machine) string {
	return strings.TrimSpace(m.Node() + " " + labelOf(v, m))
}
