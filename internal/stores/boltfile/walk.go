package boltfile

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
)

// stateWalk is one pass over the trees of a state.
type stateWalk struct {
	*State
	ctx     context.Context
	present uint64 // the number of the first page that the state or the file does not have
	used    pageSet
	buffers [depthMax]struct{ page, value []byte } // one for each level
}

func (s *State) newWalk(ctx context.Context) (*stateWalk, error) {
	present := min(s.pages, uint64(s.size/s.pageSize))
	if present > pageCountMax {
		return nil, fmt.Errorf("%w: it has more than %d pages", errTooLarge, pageCountMax)
	}
	return &stateWalk{State: s, ctx: ctx, present: present, used: make(pageSet, present/64+1)}, nil
}

// bucketWalk is the pass over one bucket.
type bucketWalk struct {
	*stateWalk
	from      []byte                              // smaller keys are left out
	item      func(bucketItem) error              // required
	hole      func(keys keyRange, err error) bool // reports whether to skip a damaged page; nil: never
	leafDepth int                                 // 0: no leaf has been seen below a branch
}

// bucketItem is a key with its value. The slices are valid until the next item.
type bucketItem struct {
	key, value []byte
	bucket     bool
	page       uint64
	depth      int
}

// errStop ends a walk early.
var errStop = errors.New("stop")

// bucket visits the items of the bucket that an item describes.
func (t *bucketWalk) bucket(b bucketItem) error {
	if len(b.value) >= bucketHeader && le.Uint64(b.value) != 0 {
		return t.visit(le.Uint64(b.value), keyRange{}, b.depth+1)
	}
	if len(b.value) < bucketHeader+pageHeader || b.depth+1 >= depthMax {
		return damaged("a bucket in page %d is malformed", b.page)
	}
	head := b.value[bucketHeader:]
	p := treePage{id: b.page, inline: true, flags: le.Uint16(head[8:]), count: int(le.Uint16(head[10:])), length: int64(len(head)), head: head}
	if err := t.verify(&p, keyRange{}); err != nil {
		return err
	}
	return t.leaf(&p, b.depth+1)
}

// visit visits the items in and below a page, in the order of their keys.
func (t *bucketWalk) visit(id uint64, keys keyRange, depth int) error {
	if err := t.ctx.Err(); err != nil {
		return err
	}
	p, err := t.open(id, keys, depth)
	switch {
	case errors.Is(err, ErrDamaged) && t.hole != nil && t.hole(keys, err):
		return nil
	case err != nil:
		return err
	case p.flags == flagLeaf:
		return t.leaf(&p, depth)
	}
	for i := range p.count {
		e := p.element(i)
		child := keyRange{limit: keys.limit}
		if child.first, err = t.part(&p, e.key, e.value, new([]byte)); err != nil {
			return err
		}
		if i+1 < p.count {
			next := p.element(i + 1)
			if child.limit, err = t.part(&p, next.key, next.value, new([]byte)); err != nil {
				return err
			}
		}
		if child.limit != nil && bytes.Compare(child.limit, t.from) <= 0 {
			continue
		}
		if err := t.visit(e.child, child, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// open loads a page, and checks that it fits into its place in the tree.
func (t *bucketWalk) open(id uint64, keys keyRange, depth int) (treePage, error) {
	if depth >= depthMax {
		return treePage{}, damaged("its tree is deeper than %d pages", depthMax)
	}
	p, err := t.load(id, &t.buffers[depth].page)
	if err == nil {
		err = t.verify(&p, keys)
	}
	if err != nil {
		return treePage{}, err
	}
	if p.flags == flagLeaf && t.leafDepth == 0 {
		t.leafDepth = depth
	}
	if t.leafDepth != 0 && (p.flags == flagLeaf) != (depth == t.leafDepth) {
		return treePage{}, damaged("page %d is on the wrong level of its tree", id)
	}
	return p, nil
}

func (t *bucketWalk) leaf(p *treePage, depth int) error {
	for i := range p.count {
		e := p.element(i)
		both, err := t.part(p, e.key, e.end, &t.buffers[depth].value)
		if err != nil {
			return err
		}
		n := e.value - e.key
		if bytes.Compare(both[:n], t.from) < 0 {
			continue
		}
		if err := t.item(bucketItem{key: both[:n:n], value: both[n:], bucket: e.bucket, page: p.id, depth: depth}); err != nil {
			return err
		}
	}
	return nil
}

// ErrNoBucket is the error of Range for a bucket that does not exist.
var ErrNoBucket = errors.New("no such bucket")

// Range calls each for the keys of a bucket, in order and beginning at from, until it returns false.
// each must not keep the slices. A nested bucket has the value nil. Range only reads the pages on its way.
func (s *State) Range(ctx context.Context, bucket string, from []byte, each func(key, value []byte) bool) error {
	w, err := s.newWalk(ctx)
	if err != nil {
		return err
	}
	inner := bucketWalk{stateWalk: w, from: from, item: func(it bucketItem) error {
		if it.bucket {
			it.value = nil
		}
		if !each(it.key, it.value) {
			return errStop
		}
		return nil
	}}
	root := bucketWalk{stateWalk: w, from: []byte(bucket), item: func(it bucketItem) error {
		if !it.bucket || string(it.key) != bucket {
			return ErrNoBucket
		}
		return cmp.Or(inner.bucket(it), errStop)
	}}
	switch err := root.visit(s.root, keyRange{}, 0); err {
	case errStop:
		return nil
	case nil:
		return ErrNoBucket
	default:
		return err
	}
}

// Get returns the value of a key in a bucket, or nil if there is no such key.
func (s *State) Get(ctx context.Context, bucket, key string) (value []byte, err error) {
	err = s.Range(ctx, bucket, []byte(key), func(k, v []byte) bool {
		if string(k) == key {
			value = append([]byte{}, v...)
		}
		return false
	})
	return value, err
}
