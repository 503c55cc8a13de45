package narrate

import (
	"cmp"
	"strings"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// applySlow is how long an apply must take before anybody wonders about it.
const applySlow = sm.Time(10 * time.Millisecond)

// slowApply is facts.Applying for entries that take long or that a user holds.
func slowApply(v replay.View, node string) replay.MachineView {
	m := facts.Applying(v, node)
	switch {
	case !m.Known():
	case m.IsHeld(), m.Due()-m.Since() >= applySlow:
		return m
	case v.Timeline().Joined():
		if _, took := m.Now().Motion(); m.Born()+took-m.Since() >= applySlow {
			return m
		}
	}
	return replay.MachineView{}
}

// indexOf returns the index of an entry as text.
func indexOf(entry replay.MachineView) string {
	_, index, _ := entry.Position()
	return itoa(index)
}

// applyText says how far a slow state machine is: "applying 3 of 11".
func applyText(entry replay.MachineView, commit uint64) string {
	if entry.IsHeld() {
		return "apply " + indexOf(entry) + " held"
	}
	return "applying " + indexOf(entry) + " of " + itoa(commit)
}

// committedFinding describes a request whose entry waits for the state machine.
func committedFinding(v replay.View, entry replay.MachineView, what string) finding {
	node, safe := entry.Node(), "A majority has entry "+indexOf(entry)+", so it cannot be lost. "
	if facts.Capturing(v, node).Known() {
		return found(what+" is committed, but "+node+" is in FSM.Snapshot", safe+node+" applies it when that call returns.")
	}
	first := facts.Applying(v, node)
	if !first.Known() || first.Machine == entry.Machine {
		return found(what+" is committed. "+node+" is applying it"+byUser(entry), safe+"Once "+node+" has applied it, the client is told ok.")
	}
	f := found(what+" is committed, but "+node+" is still applying entry "+indexOf(first)+byUser(first),
		safe+node+" applies entries in order, and answers once it has applied this one.")
	if first.Life() > 1 && first.Number(catalog.AttrLoaded) != 0 {
		f.More = "It is replaying its log after a restart."
	}
	return f
}

// batch describes the entries that a node's state machine begins to apply in one call. It returns ""
// unless there are several.
func (s *scene) batch(node string) string {
	var all []*change
	var indexes []uint64
	for _, c := range s.changes {
		if c.kind == catalog.Entry && c.node == node && c.entered(catalog.Applying) && !c.entered(catalog.Applied) {
			_, index, _ := c.m.Position()
			all, indexes = append(all, c), append(indexes, index)
		}
	}
	if len(all) < 2 {
		return ""
	}
	var faults string // all entries of a batch have the same
	for _, c := range all {
		c.described, faults = true, s.withFault(c, false)
	}
	if faults != "" {
		s.say(rankApplied, node, "'s apply of ", entryList(indexes), ": ", strings.TrimPrefix(faults, "; "))
	}
	return entryList(indexes) + " as one batch"
}

// whyWrong names the injected fault that has spoiled an entry's apply, or returns "".
func whyWrong(entry replay.MachineView) string {
	if !entry.Known() {
		return ""
	}
	switch f, _ := parseFault(entry.Text(catalog.AttrFault)); f.Verb {
	case catalog.FaultFails, catalog.FaultFailed, catalog.FaultCorrupted:
		return cmp.Or(f.By, "an injected fault")
	}
	return ""
}

// hasApplied says how the apply of an entry has ended. what names the entry, or its batch.
func hasApplied(entry replay.MachineView, what string) string {
	switch {
	case whyWrong(entry) == "":
		return "has applied " + what
	case entry.Fault().Verb == catalog.FaultCorrupted:
		return "has applied " + what + " with a wrong result"
	}
	return "has failed to apply " + what
}

// afterWrongApply says what follows if an injected fault has spoiled an entry's apply, or returns "".
func afterWrongApply(entry replay.MachineView) string {
	why := whyWrong(entry)
	if why == "" {
		return ""
	}
	return "That was " + why + " on " + entry.Node() + ". Raft ignores what an apply returns, so equal logs can lead to different data."
}
