package facts

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// TermSpan has the terms of the first and the last of some entries. A term is 0 if the events do not say.
type TermSpan struct{ Oldest, Newest uint64 }

// TermsInLog returns the terms of a part of a node's log. For the entries of an operation, use TermsOf.
func TermsInLog(v replay.View, node string, r catalog.Range) (terms TermSpan) {
	terms.Oldest, _ = TermAt(v, node, r.First)
	terms.Newest, _ = TermAt(v, node, r.Last)
	return terms
}

// TermsOf returns the terms of some entries that an operation writes, removes or carries. They come from its own entries,
// because a log can have others at these indexes by now.
func TermsOf(v replay.View, op replay.MachineView, r catalog.Range) (terms TermSpan) {
	if IsKind(op, catalog.Compact) { // it has no links to its entries
		return TermsInLog(ViewBefore(v, op), op.Node(), r)
	}

	for _, entry := range entriesOf(v, op) {
		term, index, _ := entry.Position()
		if index == r.First {
			terms.Oldest = term
		}
		if index == r.Last {
			terms.Newest = term
		}
	}
	return terms
}

// entriesOf returns the entries of a disk write, a truncation, an AppendEntries, or its handling. op may be the zero view.
func entriesOf(v replay.View, op replay.MachineView) (entries []*replay.Machine) {
	if !op.Known() {
		return nil
	}

	switch op.Kind().Ordinary() {
	case catalog.Append:
		return appendedEntries(v, op)
	case catalog.AppendFollower:
		return entriesOf(v, CauseAs(v, op, catalog.ArrivesAs))
	case catalog.Truncate:
		for _, entry := range v.RemovedEntries(op.Machine) {
			entries = append(entries, entry.Machine)
		}
	case catalog.AppendRPC:
		for _, l := range op.Causes() {
			if l.Role == catalog.SentBy && IsKind(v.Of(l.Machine), catalog.Entry) {
				entries = append(entries, l.Machine)
			}
		}
	}
	return entries
}

// PreviousOf returns the entry that an AppendEntries follows. m is the request or its handling. The term is 0 if the events do not say.
func PreviousOf(v replay.View, m replay.MachineView) catalog.Position {
	previous := catalog.Position{Term: m.Number(catalog.AttrPrevTerm), Index: m.Number(catalog.AttrPrevIndex)}
	if request := CauseAs(v, m, catalog.ArrivesAs); previous.Term == 0 && request.Known() {
		previous.Term = request.Number(catalog.AttrPrevTerm)
	}
	return previous
}
