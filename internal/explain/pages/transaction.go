package pages

import (
	"encoding/binary"

	"raftscope/internal/base/bounds"
	"raftscope/internal/stores/boltfile"
	"raftscope/sm/catalog"
)

// bbolt never overwrites a page that is in use. It writes changed pages to free places, and then switches to them by writing one of
// its two meta pages (tx.go, Commit). This is an append of entry 3 to a small file:
//
//	write page 4   the new root        a power cut leaves the old state: no meta page points here
//	write page 5   the new free list   the old state
//	fdatasync                          the old state
//	write page 0   meta                either: if it is torn, its checksum fails, and bbolt reads page 1
//	fdatasync                          the new state

// Transaction is what bbolt does for one store call. It never changes.
type Transaction struct {
	ID    uint64
	Pages []Page // in the order of their writes; the meta page comes last

	SizeBefore, SizeAfter int64 // of the file, in bytes
	Before, After         FileContents
}

// Page is one write: a page, with its overflow pages.
type Page struct {
	Number uint32
	Span   uint32 // how many pages
	Count  uint32 // of a branch: its children; of the free list: the free pages
	Kind   PageKind

	HasTerm, HasVote bool
	Entries          catalog.Range // the first and the last one in it; zero if it has none
}

// PageKind says what a page is for.
type PageKind uint8

// The kinds of pages.
const (
	Leaf     PageKind = iota // entries
	Branch                   // pointers to leaves, or to other branches
	Root                     // the buckets "logs" and "conf". A small bucket lives in this page
	FreeList                 // the numbers of all free pages
	Meta                     // pointers to the root and the free list
)

// Offset returns where the page is in the file.
func (p Page) Offset() int64 { return int64(p.Number) * bounds.PageSize }

// Bytes returns the size of the write.
func (p Page) Bytes() int64 { return int64(p.Span) * bounds.PageSize }

// pageOf describes a write of bbolt at an offset.
func pageOf(b []byte, offset int64) Page {
	written := boltfile.ParseWritten(b)
	p := Page{Number: uint32(offset / bounds.PageSize), Span: uint32(len(b) / bounds.PageSize), Count: uint32(written.Count())}
	switch {
	case written.HasBuckets():
		p.Kind = Root
		for _, bucket := range [...]string{"logs", "conf"} {
			if leaf, ok := written.Inline(bucket); ok {
				p.addKeys(leaf)
			}
		}
	case written.IsLeaf():
		p.Kind = Leaf
		p.addKeys(written)
	case written.IsBranch():
		p.Kind = Branch
	case written.IsFreeList():
		p.Kind = FreeList
	default:
		p.Kind = Meta
	}
	return p
}

func (p *Page) addKeys(leaf boltfile.WrittenPage) {
	const indexBytes = 8 // raft's other keys are longer
	last := leaf.Count() - 1
	if last >= 0 && len(leaf.Key(0)) == indexBytes {
		p.Entries = catalog.Range{First: binary.BigEndian.Uint64(leaf.Key(0)), Last: binary.BigEndian.Uint64(leaf.Key(last))}
		return
	}

	for i := range leaf.Count() {
		if string(leaf.Key(i)) == catalog.KeyCurrentTerm {
			p.HasTerm = true
		} else {
			p.HasVote = true
		}
	}
}

// SyscallStep is one system call of a transaction.
type SyscallStep struct {
	Action SyscallAction
	Page   Page            // of a Write
	Leaves PowerCutOutcome // if the power fails after this call has returned
}

// SyscallAction is what a step does.
type SyscallAction uint8

// The actions, with their system calls on Linux.
const (
	Write     SyscallAction = iota // pwrite64
	Grow                           // ftruncate
	SyncSize                       // fsync
	SyncPages                      // fdatasync
	SyncMeta                       // fdatasync. Now the transaction is durable
)

// IsSync reports whether the action waits for the disk.
func (a SyscallAction) IsSync() bool { return a != Write && a != Grow }

// PowerCutOutcome says which contents bbolt finds after a power cut.
type PowerCutOutcome uint8

// The outcomes.
const (
	Old PowerCutOutcome = iota
	Either
	New
)

// Steps returns the system calls in order. Writes and growth are observed. bbolt has no hook for its syncs, but their places are fixed.
func (t *Transaction) Steps() (steps []SyscallStep) {
	if t.Grows() {
		steps = append(steps, SyscallStep{Action: Grow}, SyscallStep{Action: SyncSize})
	}

	last := len(t.Pages) - 1
	for _, page := range t.Pages[:last] {
		steps = append(steps, SyscallStep{Action: Write, Page: page})
	}
	return append(steps,
		SyscallStep{Action: SyncPages},
		SyscallStep{Action: Write, Page: t.Pages[last], Leaves: Either},
		SyscallStep{Action: SyncMeta, Leaves: New})
}

// Grows reports whether the file had no room for the new pages.
func (t *Transaction) Grows() bool { return t.SizeAfter > t.SizeBefore }

// Syncs returns how often the transaction waits for the disk.
func (t *Transaction) Syncs() (n int) {
	for _, step := range t.Steps() {
		if step.Action.IsSync() {
			n++
		}
	}
	return n
}

// Bytes returns how much the transaction writes.
func (t *Transaction) Bytes() (n int64) {
	for _, page := range t.Pages {
		n += page.Bytes()
	}
	return n
}

// Page returns the first written page of a kind. A removal that finds no entry writes no root.
func (t *Transaction) Page(kind PageKind) (_ Page, ok bool) {
	for _, page := range t.Pages {
		if page.Kind == kind {
			return page, true
		}
	}
	return Page{}, false
}
