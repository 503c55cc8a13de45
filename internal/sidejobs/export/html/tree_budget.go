package html

import (
	"cmp"
	"context"
	"iter"
	"slices"

	"raftscope/replay/cond"
	"raftscope/replay/window"
)

// Candidates get room in a fixed order, until the first one does not fit. But the size of a tree is only known when it is made, and
// in a long run, its time must be loaded for that. So each load also serves the later candidates of about the same time:
//
//	candidates, in order   a1 b1 a2 c1 a3 b2 | c2 a4      (the page is full at |)
//	first load             a1    a2    a3         a4      a4 is made in vain
//	second load               b1          b2
//	third load                      c1

// treeCandidate is a root that may get a tree.
type treeCandidate struct {
	treeRoot
	group *treeGroup
	place int // in the group
	round int // lower ones come first

	isTried bool
	tree    *machineTree // nil if it is not made yet, or has no room
	bytes   int
	read    int // see pageBuilder.read
}

// newCandidate returns the next candidate of a group. First come those that the top of the page links to. Then the groups take
// turns, so that a thousand failed writes do not crowd out the elections.
func newCandidate(r treeRoot, g *treeGroup, isLinked bool) *treeCandidate {
	const last = 1 << 30
	c := &treeCandidate{treeRoot: r, group: g, place: g.own, round: g.own}
	switch {
	case isLinked:
		c.round = -1
	case g.routine && c.place >= groupOpen:
		c.round += last
	}
	return c
}

func (c *treeCandidate) isFeatured() bool {
	return c.round < 0 || c.place < groupFeatured && !c.group.routine
}

// loadsWith reports whether two trees are loaded together. A restore can have more effects than a load has room for, so it must not
// be among hundreds of calls, which would have to be tried again and again.
func (c *treeCandidate) loadsWith(other *treeCandidate, run *window.Run) bool {
	const isCall = isWrite | isRead
	areAlike := c.kind == other.kind || c.traits&isCall != 0 && other.traits&isCall != 0
	return !run.Long() || areAlike && run.AreNear(int(c.born), int(other.born))
}

// frameBytes is kept free for what the page has around the trees.
const frameBytes = 10_000

// readMax limits pageBuilder.read. A machine with a million moves can be in every tree.
const readMax = 1 << 23

// loadedMax is how many trees are loaded at a time.
const loadedMax = 256

// candidateQueue has the candidates in the order in which they get room.
type candidateQueue struct {
	all         []*treeCandidate
	bytes, read int // what all trees may take together
}

// fitting yields the candidates that may get room, given the trees so far. A tree that the caller makes meanwhile counts too.
func (q *candidateQueue) fitting() iter.Seq[*treeCandidate] {
	return func(yield func(*treeCandidate) bool) {
		bytes, read := q.bytes, q.read
		for _, c := range q.all {
			if read < 0 || c.bytes > bytes || !yield(c) {
				return
			}
			bytes, read = bytes-c.bytes, read-c.read
		}
	}
}

// next returns the first candidate that still needs a tree, and later ones that load with it.
func (q *candidateQueue) next(run *window.Run, most int) (some []*treeCandidate) {
	for c := range q.fitting() {
		if !c.isTried && len(some) < most && (some == nil || c.loadsWith(some[0], run)) {
			some = append(some, c)
		}
	}
	return some
}

// fill gives the groups trees, until room bytes are used. It fails like window.WithLifetime.
func (b *pageBuilder) fill(ctx context.Context, s *rootGrouper, room int, p *Page) error {
	q := candidateQueue{all: s.candidates, bytes: room - frameBytes, read: readMax + b.v.Events()}
	slices.SortStableFunc(q.all, func(x, y *treeCandidate) int { return cmp.Compare(x.round, y.round) })

	for most := loadedMax; ; {
		some := q.next(window.RunOf(b.t), most)
		if len(some) == 0 {
			break
		}
		var refs []cond.Ref
		for _, c := range some {
			refs = append(refs, c.ref())
		}
		whole, err := b.loadStories(ctx, refs...)
		if err != nil {
			return err
		}
		if !whole && len(some) > 1 {
			most = len(some) / 2
			continue
		}

		most = min(2*most, loadedMax)
		if err := b.makeTrees(ctx, &q, some, whole, p); err != nil {
			return err
		}
		q.all = slices.Collect(q.fitting()) // this frees the trees that have lost their room
	}

	for _, c := range slices.SortedFunc(q.fitting(), func(x, y *treeCandidate) int { return cmp.Compare(x.place, y.place) }) {
		if c.tree != nil {
			c.group.Trees = append(c.group.Trees, c.tree)
		}
	}
	return nil
}

// makeTrees makes and measures the trees of some loaded candidates, as long as they may fit. whole says that all their
// effects are loaded.
func (b *pageBuilder) makeTrees(ctx context.Context, q *candidateQueue, some []*treeCandidate, whole bool, p *Page) (err error) {
	for c := range q.fitting() {
		if len(some) == 0 || c != some[0] {
			continue
		}
		some, c.isTried = some[1:], true
		m := b.v.Machine(c.id)
		if !m.Known() { // the page counts it as left out
			continue
		}

		b.read = 0
		c.tree = b.tree(m.Machine, c.isFeatured())
		if !whole {
			c.tree.LeftOut = "the later steps of this very large tree, which the counts also lack"
		}
		c.read = b.read
		c.bytes, err = p.measure("tree", c.tree)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}
