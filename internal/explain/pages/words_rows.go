package pages

import (
	"cmp"
	"fmt"
	"strings"

	"raftscope/internal/base/bounds"
	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// SyscallRow is a step in words.
type SyscallRow struct {
	SyscallStep
	Pages  string // of a write: "page 4"
	What   string // "root: entries 1–3, term, vote"
	Size   string // of a write
	Leaves string // "entries 1–2"
	Merged int    // how many writes it stands for, if more than one
}

// Call names the system call: "write page 4", "fdatasync".
func (r SyscallRow) Call() string {
	switch r.Action {
	case Write:
		return "write " + r.Pages
	case Grow:
		return "ftruncate"
	case SyncSize:
		return "fsync"
	}
	return "fdatasync"
}

// OldOrNew is the outcome Either in few words.
const OldOrNew = "the old or the new"

func (w resultWords) rows(merged bool) (rows []SyscallRow) {
	byKind := map[PageKind][]Page{}
	for _, p := range w.Transaction.Pages {
		byKind[p.Kind] = append(byKind[p.Kind], p)
	}

	leaves := w.outcomes()
	for _, step := range w.Steps() {
		var row SyscallRow
		switch alike := byKind[step.Page.Kind]; {
		case step.Action != Write:
			row.What = w.effect(step.Action)
		case !merged || len(alike) == 1:
			row = w.pageRow(step.Page)
		case step.Page == alike[0]:
			row = w.mergedRow(alike)
		default:
			continue
		}
		row.SyscallStep = step
		row.Leaves = leaves[step.Leaves]
		rows = append(rows, row)
	}
	return rows
}

// effect says what a step is for that writes no page.
func (w resultWords) effect(action SyscallAction) string {
	switch t := w.Transaction; {
	case action == Grow:
		return "grow from " + human.Bytes(t.SizeBefore) + " to " + human.Bytes(t.SizeAfter)
	case action == SyncSize:
		return "the new size"
	case action == SyncPages:
		return "the pages, not yet in use"
	case w.isPending:
		return "will be durable here"
	}
	return "durable from here on"
}

// hasNumbers reports whether the node's own file has the same page numbers. On the wall clock, a reader can hold on to freed pages.
func (w resultWords) hasNumbers() bool { return !w.isWall }

func (w resultWords) pageRow(p Page) SyscallRow {
	row := SyscallRow{Pages: human.Count(int(p.Span), "page"), What: w.holds(p), Size: human.Bytes(p.Bytes())}
	if w.hasNumbers() {
		numbers := catalog.Range{First: uint64(p.Number), Last: uint64(p.Number + p.Span - 1)}
		row.Pages = numbers.After(human.Pick(int(p.Span), "page ", "pages "))
	}
	return row
}

// mergedRow words several leaves, or several branches.
func (w resultWords) mergedRow(alike []Page) SyscallRow {
	var entries LogIndexes
	var span int
	for _, p := range alike {
		span += int(p.Span)
		for _, r := range w.Transaction.After.Log.within(p.Entries) {
			entries = entries.with(r)
		}
	}

	row := SyscallRow{Pages: human.Count(span, "page"), What: entries.String(), Size: human.Bytes(int64(span) * bounds.PageSize), Merged: len(alike)}
	if alike[0].Kind == Branch {
		row.What = "branches"
	}
	return row
}

// holds says what is in a page.
func (w resultWords) holds(p Page) string {
	switch p.Kind {
	case Branch:
		return "branch to " + human.Count(int(p.Count), "page")
	case FreeList:
		return "list of " + human.Count(int(p.Count), "free page")
	case Meta:
		if root, ok := w.Transaction.Page(Root); ok && w.hasNumbers() {
			return fmt.Sprintf("meta: the root is page %d", root.Number)
		}
		return "meta: use the new pages"
	}

	var parts []string
	if p.Entries.Last > 0 {
		parts = append(parts, w.Transaction.After.Log.within(p.Entries).String())
	}
	if p.HasTerm {
		parts = append(parts, "term")
	}
	if p.HasVote {
		parts = append(parts, "vote")
	}

	keys := cmp.Or(strings.Join(parts, ", "), "no entries")
	if p.Kind == Root {
		return "root: " + keys
	}
	return keys
}

// outcomes words what a power cut leaves of the part of the contents that the call is about.
func (w resultWords) outcomes() map[PowerCutOutcome]string {
	if w.Durable != nil {
		return map[PowerCutOutcome]string{Old: w.durablePart()}
	}

	t := w.Transaction
	before := w.part(t.Before)
	after := w.part(t.After)

	replaced := t.Before.Log.within(w.Call.Range)
	if w.Call.Method == StoreLogs && len(replaced) > 0 { // raft does not know of entries whose write has reported an error
		before = "the old " + before
		after = "the new " + after
	}

	either := OldOrNew
	isPlain := func(log LogIndexes) bool { return len(log) == 1 && log[0].First < log[0].Last }
	movesAnEnd := isPlain(t.Before.Log) && isPlain(t.After.Log) && t.Before.Log[0] != t.After.Log[0]
	switch {
	case before == after:
		either = before
	case w.Call.Key == catalog.KeyCurrentTerm:
		either = before + " or " + after
	case movesAnEnd:
		either = t.After.Log[0].After(before + " or ")
	}
	return map[PowerCutOutcome]string{Old: before, Either: either, New: after}
}

// durablePart is part for a disk that does not sync. Its durable log can have other entries at the indexes of the call.
func (w resultWords) durablePart() string {
	if w.Call.Method == StoreLogs && len(w.Durable.Log.within(w.Call.Range)) > 0 {
		return "the old " + w.part(*w.Durable)
	}
	return w.part(*w.Durable)
}

func (w resultWords) part(c FileContents) string {
	switch {
	case w.Call.Method != Set:
		return c.Log.String()
	case w.Call.Key == catalog.KeyCurrentTerm:
		return fmt.Sprintf("term %d", c.Term)
	case c.Candidate != "":
		return fmt.Sprintf("a vote for %s in term %d", human.Clean(c.Candidate), c.VoteTerm)
	case c.VoteTerm > 0:
		return fmt.Sprintf("term %d, no candidate", c.VoteTerm)
	}
	return "no vote"
}
