package narrate

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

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
