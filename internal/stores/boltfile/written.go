package boltfile

// WrittenPage is a page as bbolt in this process passes it to write, with its overflow pages. Unlike a page of a file, it is trusted:
// the methods check nothing.
type WrittenPage struct{ page treePage }

// ParseWritten returns the page in a buffer, which it keeps.
func ParseWritten(b []byte) WrittenPage {
	return WrittenPage{treePage{id: le.Uint64(b), flags: le.Uint16(b[8:]), count: int(le.Uint16(b[10:])), head: b}}
}

// IsBranch reports whether the page points to other pages.
func (w WrittenPage) IsBranch() bool { return w.page.flags == flagBranch }

// IsLeaf reports whether the page has keys with their values, or buckets.
func (w WrittenPage) IsLeaf() bool { return w.page.flags == flagLeaf }

// IsFreeList reports whether the page lists the free pages.
func (w WrittenPage) IsFreeList() bool { return w.page.flags == flagFreeList }

// Count returns the number of keys, or of free pages.
func (w WrittenPage) Count() int {
	const longList = 0xFFFF // the header has no room for the length, so that comes first in the list
	if w.IsFreeList() && w.page.count == longList {
		return int(le.Uint64(w.page.head[pageHeader:]))
	}
	return w.page.count
}

// Key returns a key of a branch or a leaf.
func (w WrittenPage) Key(i int) []byte {
	e := w.page.element(i)
	return w.page.head[e.key:e.value]
}

// HasBuckets reports whether the page is a leaf whose values are buckets.
func (w WrittenPage) HasBuckets() bool {
	return w.IsLeaf() && w.Count() > 0 && w.page.element(0).bucket
}

// Inline returns the leaf of a bucket that is so small that it lives inside this page.
func (w WrittenPage) Inline(bucket string) (leaf WrittenPage, ok bool) {
	for i := range w.Count() {
		e := w.page.element(i)
		value := w.page.head[e.value:e.end]
		if string(w.Key(i)) == bucket && le.Uint64(value) == 0 {
			return ParseWritten(value[bucketHeader:]), true
		}
	}
	return WrittenPage{}, false
}

// TxID returns the transaction of a meta page.
func (w WrittenPage) TxID() uint64 { return le.Uint64(w.page.head[pageHeader+48:]) }
