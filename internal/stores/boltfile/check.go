package boltfile

import (
	"context"
	"fmt"
	"math/bits"
)

// Visitor gets the contents of a state from Check. Its functions must not keep the slices.
type Visitor struct {
	// Item is called for the keys of each bucket in order. A nested bucket only appears as a key with
	// the value nil. An error ends Check. Required.
	Item func(bucket string, key, value []byte) error
	// Hole is called for a damaged page with the keys from first up to, but not including, limit.
	// limit is nil at the end of a bucket. If Hole returns true, Check continues after the page.
	Hole func(bucket string, first, limit []byte, err error) bool
}

// Check reads and verifies the whole state, and returns how many bytes of the file it does not use.
// If it fails, do not trust what the visitor has seen. After a hole or ErrLeak, free includes the lost pages.
func (s *State) Check(ctx context.Context, v Visitor) (free int64, err error) {
	w, err := s.pin(ctx).newWalk(ctx)
	if err != nil {
		return 0, err
	}
	holes := false
	root := bucketWalk{stateWalk: w, item: func(b bucketItem) error {
		if !b.bucket {
			return damaged("page %d has keys in place of buckets", b.page)
		}
		name := string(b.key)
		t := bucketWalk{stateWalk: w}
		t.item = func(it bucketItem) error {
			if !it.bucket {
				return v.Item(name, it.key, it.value)
			}
			if err := v.Item(name, it.key, nil); err != nil {
				return err
			}
			return w.nested(it)
		}
		t.hole = func(keys keyRange, err error) bool {
			skip := v.Hole != nil && v.Hole(name, keys.first, keys.limit, err)
			holes = holes || skip
			return skip
		}
		return t.bucket(b)
	}}
	if err := root.visit(s.root, keyRange{}, 0); err != nil {
		return 0, err
	}
	listed := uint64(0)
	if s.HasFreeList() { // without a list, bbolt itself takes all other pages as free
		if listed, err = w.markFree(); err != nil {
			return 0, err
		}
	}
	marked := uint64(2) // the meta pages
	for _, word := range w.used {
		marked += uint64(bits.OnesCount64(word))
	}
	free = s.size - int64(marked-listed)*s.pageSize
	if s.HasFreeList() && !holes && marked < w.present {
		return free, fmt.Errorf("%w: %w", ErrDamaged, ErrLeak)
	}
	return free, nil
}

// nested verifies an item if it is a bucket inside another one.
func (w *stateWalk) nested(b bucketItem) error {
	if !b.bucket {
		return nil
	}
	t := bucketWalk{stateWalk: w, item: w.nested}
	return t.bucket(b)
}

// markFree adds the pages on the free list to the used ones, and returns their number. The list is
// sorted. If it has 65,535 pages or more, it begins with their count (bbolt's internal/freelist).
func (w *stateWalk) markFree() (marked uint64, err error) {
	p, err := w.load(w.freeList, &w.buffers[0].page)
	if err != nil {
		return 0, err
	}
	count, at := uint64(p.count), int64(pageHeader)
	if count == 0xFFFF {
		count, at = le.Uint64(p.head[at:]), at+8
	}
	if p.flags != flagFreeList || count > uint64(p.length-at)/8 {
		return 0, damaged("page %d is not its free list", p.id)
	}
	for end := at + int64(count)*8; at < end; {
		ids, err := w.part(&p, at, min(end, at+bufferMax), &w.buffers[0].value)
		if err != nil {
			return 0, err
		}
		for at += int64(len(ids)); len(ids) > 0; ids = ids[8:] {
			switch id := le.Uint64(ids); {
			case id < 2 || id >= w.pages:
				return 0, damaged("its free list has page %d, which is not one of its %d pages", id, w.pages)
			case id >= w.present: // the file is cut off, but nothing is lost
			case !w.used.add(id):
				return 0, damaged("page %d is both in use and free", id)
			default:
				marked++
			}
		}
	}
	return marked, nil
}
