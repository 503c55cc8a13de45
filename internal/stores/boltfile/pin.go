package boltfile

import (
	"bytes"
	"context"
	"io"
)

const (
	pinnedMax     = 16 << 20 // bytes
	pinnedBuckets = 8
)

// pinnedReader keeps the first bytes that are read from a file, while its budget lasts.
type pinnedReader struct {
	r      io.ReaderAt
	parts  map[int64][]byte // by offset
	budget int              // bytes
}

func (p *pinnedReader) ReadAt(b []byte, at int64) (int, error) {
	if part := p.parts[at]; len(part) == len(b) {
		return copy(b, part), nil
	}
	n, err := p.r.ReadAt(b, at)
	if err == nil && n <= p.budget {
		p.parts[at], p.budget = bytes.Clone(b), p.budget-n
	}
	return n, err
}

// pin returns the state with a copy of the pages that an append replaces: the root, the free list, and
// the path to the last key of each bucket. A running server reuses them within milliseconds. The
// other pages of a log stay until their entries are deleted, so there is time to read them.
//
// It ignores errors, since the walk that follows meets them again.
func (s *State) pin(ctx context.Context) *State {
	cache, copied := &pinnedReader{r: s.r, parts: map[int64][]byte{}, budget: pinnedMax}, *s
	copied.r = cache
	defer func() { cache.budget = 0 }()
	w, err := copied.newWalk(ctx)
	if err != nil {
		return s
	}
	last, buckets := bytes.Repeat([]byte{0xff}, 8), 0
	root := bucketWalk{stateWalk: w, item: func(b bucketItem) error {
		if buckets++; buckets > pinnedBuckets {
			return errStop
		}
		end := bucketWalk{stateWalk: w, from: last, item: func(bucketItem) error { return errStop }}
		end.bucket(b)
		return nil
	}}
	root.visit(s.root, keyRange{}, 0)
	w.load(s.freeList, new([]byte))
	return &copied
}
