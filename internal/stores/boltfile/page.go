package boltfile

import (
	"bytes"
	"fmt"
	"slices"

	"raftscope/internal/base/fsutil"
)

// The layout of branches and leaves (bbolt's internal/common: page.go, inode.go, bucket.go).
//
//	| header | element 0 | element 1 | ... | key 0 | value 0 | key 1 | value 1 | ... |
//
// An element has the position of its key, counted from the element itself. Branches have no values.
const (
	pageHeader   = 16 // id 8, flags 2, count 2, overflow 4
	elementSize  = 16 // branch: pos 4, ksize 4, page 8; leaf: flags 4, pos 4, ksize 4, vsize 4
	bucketHeader = 16 // root page 8, sequence 8
	flagBranch   = 0x01
	flagLeaf     = 0x02
	flagFreeList = 0x10
	leafBucket   = 0x01    // the flag of an element whose value is a bucket
	keyMax       = 1 << 15 // bbolt's MaxKeySize
)

// Limits of this package.
const (
	valueMax     = 256 << 20 // bytes
	pageCountMax = 1 << 28   // 1 TiB with the usual page size
	depthMax     = 32        // levels of pages, across nested buckets
	bufferMax    = 2 << 20   // bytes of a page that are read at once. All its elements fit.
)

// treePage is a page with its overflow pages, or the page inside a small bucket.
type treePage struct {
	id     uint64 // of a small bucket: that of the page that contains it
	inline bool
	flags  uint16
	count  int
	length int64  // bytes
	head   []byte // its beginning, usually all of it
}

// pageElement is where a key and its value are in their page.
type pageElement struct {
	key, value, end int64
	child           uint64 // in a branch
	bucket          bool   // in a leaf
}

func (p *treePage) element(i int) pageElement {
	at := pageHeader + i*elementSize
	b := p.head[at : at+elementSize]
	if p.flags == flagBranch {
		key := int64(at) + int64(le.Uint32(b))
		end := key + int64(le.Uint32(b[4:]))
		return pageElement{key: key, value: end, end: end, child: le.Uint64(b[8:])}
	}
	key := int64(at) + int64(le.Uint32(b[4:]))
	value := key + int64(le.Uint32(b[8:]))
	return pageElement{key: key, value: value, end: value + int64(le.Uint32(b[12:])), bucket: le.Uint32(b)&leafBucket != 0}
}

// load reads a page into a buffer, which it may replace, and marks it as used.
//
// It refuses to read a page twice, since each page has one parent. So the file's size limits the time
// of a walk, whatever the file contains.
func (w *stateWalk) load(id uint64, buffer *[]byte) (treePage, error) {
	if id < 2 || id >= w.pages {
		return treePage{}, damaged("page %d is not one of its %d pages", id, w.pages)
	}
	if id >= w.present {
		return treePage{}, damaged("it is cut off before page %d", id)
	}
	b := slices.Grow((*buffer)[:0], int(w.pageSize))[:w.pageSize]
	if err := w.read(b, id, 0); err != nil {
		return treePage{}, err
	}
	if own := le.Uint64(b); own != id {
		return treePage{}, damaged("page %d has been overwritten", id)
	}
	count := uint64(le.Uint32(b[12:])) + 1
	if id+count > w.present {
		return treePage{}, damaged("page %d extends past the end of the file", id)
	}
	for i := id; i < id+count; i++ {
		if !w.used.add(i) {
			return treePage{}, damaged("page %d is used twice", i)
		}
	}
	p := treePage{id: id, flags: le.Uint16(b[8:]), count: int(le.Uint16(b[10:])), length: int64(count) * w.pageSize}
	rest := int(min(p.length, bufferMax) - w.pageSize)
	p.head = slices.Grow(b, rest)[:len(b)+rest]
	*buffer = p.head
	return p, w.read(p.head[len(b):], id, w.pageSize)
}

// read fills b from an offset in a page.
func (w *stateWalk) read(b []byte, id uint64, offset int64) error {
	if len(b) == 0 {
		return nil
	}
	if _, err := w.r.ReadAt(b, int64(id)*w.pageSize+offset); err != nil {
		return damaged("page %d cannot be read: %v", id, fsutil.Reason(err))
	}
	return nil
}

// part returns bytes of a page. It only uses the buffer for those that load has not read.
func (w *stateWalk) part(p *treePage, from, to int64, buffer *[]byte) ([]byte, error) {
	if to <= int64(len(p.head)) {
		return p.head[from:to:to], nil
	}
	if to-from > valueMax {
		return nil, fmt.Errorf("%w: a value in page %d has more than %d MiB", errTooLarge, p.id, valueMax>>20)
	}
	*buffer = slices.Grow((*buffer)[:0], int(to-from))[:to-from]
	return *buffer, w.read(*buffer, p.id, from)
}

// keyRange is what a parent says about the keys of a page. A root has neither key.
type keyRange struct {
	first []byte // its first key
	limit []byte // all its keys are smaller; nil for the last page of a level
}

// verify checks the layout and the keys of a branch or a leaf.
func (w *stateWalk) verify(p *treePage, keys keyRange) error {
	if p.flags != flagLeaf && (p.flags != flagBranch || p.inline) {
		return damaged("page %d is neither a branch nor a leaf", p.id)
	}
	end := int64(pageHeader + p.count*elementSize)
	if end > int64(len(p.head)) {
		return damaged("page %d is too small for its %d keys", p.id, p.count)
	}
	if p.count == 0 && (keys.first != nil || p.flags == flagBranch) {
		return damaged("page %d is empty", p.id)
	}
	var before []byte
	for i := range p.count {
		e := p.element(i)
		if e.key != end || e.value == e.key || e.value-e.key > keyMax || e.end > p.length {
			return damaged("key %d of page %d is out of place", i, p.id)
		}
		end = e.end
		key, err := w.part(p, e.key, e.value, new([]byte))
		switch {
		case err != nil:
			return err
		case i == 0 && keys.first != nil && !bytes.Equal(key, keys.first), keys.limit != nil && bytes.Compare(key, keys.limit) >= 0:
			return damaged("page %d has other keys than its parent expects", p.id)
		case bytes.Compare(before, key) >= 0:
			return damaged("the keys of page %d are out of order", p.id)
		}
		before = key
	}
	if p.length-end > w.pageSize {
		return damaged("page %d is larger than its contents", p.id)
	}
	return nil
}

// pageSet is a set of page numbers.
type pageSet []uint64

// add reports whether the page is new.
func (s pageSet) add(id uint64) bool {
	word, bit := &s[id/64], uint64(1)<<(id%64)
	added := *word&bit == 0
	*word |= bit
	return added
}
