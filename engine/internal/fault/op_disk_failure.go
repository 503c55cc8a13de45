package fault

import (
	"fmt"
	"slices"

	"raftscope/sm/catalog"
)

// FailMode says how much of a failing disk operation is done. The zero value means nothing.
type FailMode struct {
	After bool // all of it is done
	Wrote int  // so many of its entries are written; zero unless only some are
	Crash bool // the node crashes
}

// of limits FailMode to an operation that writes so many entries.
func (h FailMode) of(entries int) FailMode {
	if entries > 0 {
		h.Wrote = min(h.Wrote, entries)
	}
	return h
}

// fault describes the failure. An empty rule name means a user's command.
func (h FailMode) fault(by string, err error) catalog.Fault {
	f := catalog.Fault{Verb: catalog.FaultFails, By: by}
	switch {
	case h.Crash && by == "":
		f.Verb = catalog.FaultCrashed
	case h.Crash:
		f.Verb = catalog.FaultCrashes
	case by == "":
		f.Verb = catalog.FaultFailed
	}
	switch {
	case h.After:
		f.How = catalog.WhenDone
	case h.Wrote == 1:
		f.How = "with 1 entry written"
	case h.Wrote > 0:
		f.How = fmt.Sprintf("with %d entries written", h.Wrote)
	case h.Crash:
		f.How = catalog.BeforeDone
	}
	if err != nil && !h.Crash {
		f.Error = err.Error()
	}
	return f
}

// How returns how much of a Failed operation is done.
func (o *Op) How() FailMode {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	return o.how
}

// SetUnreadable sets the entries that a node's disk fails to read.
func (b *Board) SetUnreadable(node string, indexes []uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.unread[node] = slices.Sorted(slices.Values(indexes))
}

// Unreadable returns the entries that a node's disk cannot read, in order.
func (b *Board) Unreadable(node string) []uint64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.unread[node])
}

func (b *Board) IsUnreadable(node string, index uint64) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Contains(b.unread[node], index)
}
