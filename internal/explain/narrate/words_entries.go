package narrate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// applySlow is how long an apply must take before anybody wonders about it.
const applySlow = sm.Time(10 * time.Millisecond)

// slowApply is facts.EntryInApply for entries that take long or that a user holds.
func slowApply(v replay.View, node string) replay.MachineView {
	m := facts.EntryInApply(v, node)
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
	return itoa(facts.IndexOf(entry.Machine))
}

// applyText says how far a slow state machine is: "applying 3 of 11".
func applyText(entry replay.MachineView, commit uint64) string {
	if entry.IsHeld() {
		return "apply " + indexOf(entry) + " held"
	}
	return "applying " + indexOf(entry) + " of " + itoa(commit)
}

// whyWrong names the injected fault that has spoiled an entry's apply, or returns "".
func whyWrong(v replay.View, entry replay.MachineView) string {
	if !entry.Known() {
		return ""
	}
	switch f, _ := parseFault(v, entry.Text(catalog.AttrFault)); f.Verb {
	case catalog.FaultFails, catalog.FaultFailed, catalog.FaultCorrupted:
		return cmp.Or(f.By, "an injected fault")
	}
	return ""
}

// hasApplied says how the apply of an entry has ended. what names the entry, or its batch.
func hasApplied(v replay.View, entry replay.MachineView, what string) string {
	switch {
	case whyWrong(v, entry) == "":
		return "has applied " + what
	case entry.Fault().Verb == catalog.FaultCorrupted:
		return "has applied " + what + " with a wrong result"
	}
	return "has failed to apply " + what
}

// missedWords names the write that a read missed, or counts several: "20 writes, in entries 3–22".
func missedWords(m facts.MissedWrites) string {
	if m.Writes == 1 && !m.More {
		return callName(m.Newest)
	}
	count := human.Count(m.Writes, "write")
	if m.More {
		count = "at least " + count
	}
	return count + ", in " + Entries(facts.IndexOf(m.First), facts.IndexOf(m.Last))
}

func foundData(life replay.MachineView) string {
	return life.Node() + "'s FSM still has its data up to entry " + itoa(life.Number(catalog.AttrData))
}

func skipsEntries(life replay.MachineView) string {
	return life.Node() + "'s data lacks " + entriesOf(life.Text(catalog.AttrSkipped)) + ", but raft takes everything in its snapshot for applied"
}

// appliedAgain describes an entry whose change was in the node's data already.
func appliedAgain(entry replay.MachineView) string {
	had := entry.Node() + "'s data had entry " + indexOf(entry)
	if entry.App() == "" && catalog.ParseRequest(entry.Label()).Verb == catalog.VerbAdd {
		return had + " already, so it is applied twice"
	}
	return had + " already, and gets it again"
}

func nodesOf(all []facts.PeerVoter) []string {
	names := make([]string, len(all))
	for i := range all {
		names[i] = all[i].Node
	}
	return names
}

// anyOf says which nodes are needed: "n2", "n2 or n3", "n2 and n3", "2 of n2, n3 and n4".
func anyOf(names []string, needed int) string {
	switch last := len(names) - 1; {
	case needed > last:
		return List(names)
	case last >= namesMax:
		return outOf(needed, len(names)) + " nodes"
	case needed == 1:
		return strings.Join(names[:last], ", ") + " or " + names[last]
	}
	return strconv.Itoa(needed) + " of " + List(names)
}

// Absences says why a leader gets no answers from some nodes, with a clause for each reason.
func Absences(leader string, away []facts.PeerVoter) (clauses []string) {
	var reasons []facts.PeerAbsence
	nodes := map[facts.PeerAbsence][]string{}
	for _, x := range away {
		if nodes[x.Absence] == nil {
			reasons = append(reasons, x.Absence)
		}
		nodes[x.Absence] = append(nodes[x.Absence], x.Node)
	}
	for _, why := range reasons {
		clauses = append(clauses, absentWords(why, leader, nodes[why]))
	}
	return clauses
}

// absentWords says which voters are absent for a reason: "n1 and n2 are down".
func absentWords(why facts.PeerAbsence, leader string, who []string) string {
	are := listDoes(who, " is ", " are ")
	//raftscope:covers absence
	//raftscope:except Present: it is no absence
	//raftscope:except Deadlocked: it is the default
	switch why {
	case facts.Down:
		return are + "down"
	case facts.Frozen:
		return are + "frozen"
	case facts.CutOff:
		return leader + " is cut off from " + List(who)
	case facts.Unreachable:
		return leader + " cannot reach " + List(who)
	case facts.Misplaced:
		return leader + " has a wrong address for " + List(who)
	case facts.Unheard:
		return leader + " cannot hear " + List(who)
	}
	return leader + " no longer sends entries to " + List(who)
}

func truncated(m replay.MachineView) string {
	return m.Node() + " has truncated " + spanWords(m) + " from its log"
}

// conflict says why a follower truncates its log.
func conflict(v replay.View, truncate, request replay.MachineView, leader string) string {
	at, _, ok := truncate.Range()
	if !ok || !request.Known() {
		return "'s log conflicts with that of " + leader
	}

	first := catalog.Range{First: at, Last: at}
	own := facts.TermsOf(v, truncate, first).Oldest
	theirs := facts.TermsOf(v, request, first).Oldest
	if own == 0 || theirs == 0 {
		return "'s entry " + itoa(at) + " is of another term than " + leader + "'s"
	}
	return "'s entry " + itoa(at) + " is of term " + itoa(own) + ", " + leader + "'s of term " + itoa(theirs)
}

// lostWrites lists the client writes that no log has after a truncation, and returns how many it has found. It only looks
// at the first entries, because each one costs a search through all its copies.
func lostWrites(v replay.View, truncate replay.MachineView) (text string, n int) {
	const asked, named = 16, 3
	var names []string
	noun := "writes"
	first, last, _ := truncate.Range()
	for _, entry := range v.RemovedEntries(truncate.Machine) {
		if facts.IndexOf(entry.Machine) >= first+asked {
			break
		}
		w := v.Writer(entry.Machine)
		if !w.Known() || v.Outcome(w.Machine).Fate != replay.FateTruncated {
			continue
		}

		name := callName(w)
		if facts.ExtentOf(v, w) == facts.AttemptLost {
			name = attemptOf(w, name)
			noun = "attempts"
		}
		names = addName(names, name)
		n++
	}

	switch {
	case n > 1 && last >= first+asked:
		return strings.Join(names[:min(len(names), named)], ", ") + " and other " + noun, n
	case n > 1 && len(names) == 1 && noun == "writes":
		return itoa(uint64(n)) + " writes of " + names[0], n
	case n > len(names):
		return itoa(uint64(n)) + " " + noun + " (" + List(names) + ")", n
	}
	return List(names), n
}

// "Entry 3 is on n3's disk" misleads if n2 has another entry 3. Then the sentences say "entry 3 of term 3".

// entriesOn is Entries for a part of a node's log, with the term if an index has two entries.
func entriesOn(v replay.View, node string, first, last uint64) string {
	return Entries(first, last) + ofTerm(v, node, first, last)
}

// listOn is entriesOn for a list of indexes.
func listOn(v replay.View, node string, indexes []uint64) string {
	if len(indexes) == 0 {
		return entryList(indexes)
	}
	return entryList(indexes) + ofTerm(v, node, slices.Min(indexes), slices.Max(indexes))
}

// spanOn is entriesOn for the entries of a disk operation or a request.
func spanOn(v replay.View, op replay.MachineView) string { return spanWords(op) + ownTerms(v, op) }

// spanOnAre is spanOn with the verb that agrees with it.
func spanOnAre(v replay.View, op replay.MachineView) string {
	if r, _ := indexesOf(op); r.First == r.Last {
		return spanOn(v, op) + " is"
	}
	return spanOn(v, op) + " are"
}

// ownTerms is ofTerm for the entries of a disk operation or a request. The log may have others there by now.
func ownTerms(v replay.View, op replay.MachineView) string {
	r, ok := indexesOf(op)
	if !ok {
		return ""
	}
	return termsIfNeeded(v, op.Node(), r, facts.TermsOf(v, v.Of(op.Machine), r))
}

// previousEntry names the entry that an AppendEntries follows. m is the request or its handling.
func previousEntry(v replay.View, m replay.MachineView) string {
	at := facts.PreviousOf(v, m)
	r := catalog.Range{First: at.Index, Last: at.Index}
	return "entry " + itoa(at.Index) + termsIfNeeded(v, m.Node(), r, facts.TermSpan{Oldest: at.Term, Newest: at.Term})
}

// ofTerm returns " of term 3" or " of terms 2–3" for a part of a node's log, or "" if the indexes are enough.
func ofTerm(v replay.View, node string, first, last uint64) string {
	r := catalog.Range{First: first, Last: last}
	return termsIfNeeded(v, node, r, facts.TermsInLog(v, node, r))
}

// termsIfNeeded words the terms of some entries of a node, or returns "" if they are unknown or the indexes are enough.
func termsIfNeeded(v replay.View, node string, r catalog.Range, terms facts.TermSpan) string {
	inLog, _ := facts.TermAt(v, node, r.First)
	isReplaced := inLog != 0 && inLog != terms.Oldest
	switch {
	case terms.Oldest == 0 || terms.Newest == 0, !isReplaced && !isContested(v, node, r.First, r.Last):
		return ""
	case terms.Oldest == terms.Newest:
		return " of term " + itoa(terms.Newest)
	}
	return " of terms " + itoa(terms.Oldest) + "–" + itoa(terms.Newest)
}

// isContested reports whether another entry has an index in a part of a node's log, or had it until a node's last truncation.
func isContested(v replay.View, node string, first, last uint64) bool {
	return slices.ContainsFunc(v.Roster(), func(other string) bool {
		if removal := v.Newest(catalog.Truncate, other); removal.Known() && len(v.Roster()) > 1 {
			if from, to, _ := removal.Range(); from <= last && first <= to {
				return true
			}
		}

		// Logs that differ at an index also differ at all later ones.
		index := min(last, v.LogSpan(other).Last)
		own, _ := facts.TermAt(v, node, index)
		theirs, _ := facts.TermAt(v, other, index)
		return index >= first && own != 0 && theirs != 0 && own != theirs
	})
}
