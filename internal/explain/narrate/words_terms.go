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

// entriesOnAre is entriesOn with the verb that agrees with it.
func entriesOnAre(v replay.View, node string, first, last uint64, is, are string) string {
	if first == last {
		return entriesOn(v, node, first, last) + " " + is
	}
	return entriesOn(v, node, first, last) + " " + are
}

// listOn is entriesOn for a list of indexes.
func listOn(v replay.View, node string, indexes []uint64) string {
	if len(indexes) == 0 {
		return entryList(indexes)
	}
	return entryList(indexes) + ofTerm(v, node, slices.Min(indexes), slices.Max(indexes))
}

// spanOn is entriesOn for a disk operation. At the view, its entries must be in the log.
func spanOn(v replay.View, op replay.MachineView) string {
	first, last, _ := op.Range()
	return spanWords(op) + ofTerm(v, op.Node(), first, last)
}

// sentOfTerm is ofTerm for the entries of a request. It is empty if the sender may have replaced them since.
func sentOfTerm(v replay.View, request replay.MachineView) string {
	from, _ := endsOf(request)
	first, last, ok := carried(request)
	if removal := v.Newest(catalog.Truncate, from); !ok || removal.Known() && removal.ID() > request.ID() {
		return ""
	}
	return ofTerm(v, from, first, last)
}

// ofTerm returns " of term 3" or " of terms 2–3" for a part of a node's log, or "" if the indexes are enough.
func ofTerm(v replay.View, node string, first, last uint64) string {
	oldest, _ := facts.TermAt(v, node, first)
	newest, _ := facts.TermAt(v, node, last)
	switch {
	case oldest == 0 || newest == 0 || !isContested(v, node, first, last):
		return ""
	case oldest == newest:
		return " of term " + itoa(newest)
	}
	return " of terms " + itoa(oldest) + "–" + itoa(newest)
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
