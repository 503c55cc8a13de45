package replay

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// equalRange is a range of indexes in which two logs were found equal after n events: at each index,
// both had the same entry or both had none. It never changes. To compare the two logs at another
// event, it is enough to look at the indexes that changed in between.
type equalRange struct {
	with     *nodeLife
	n        uint32
	from, to uint64 // indexes, both included
}

// agreedWorth limits how often a new range replaces the one that is kept, because each new one is
// an allocation. A range must have more than this many indexes. It must also start elsewhere, be
// this much longer or shorter, or be this many events away.
const agreedWorth = 64

// eventsPerEntry is about how many events can be checked in the time that it takes to compare one entry.
const eventsPerEntry = 12

// agreement returns a range in which the two logs are known to be equal. ok is false if there is
// none.
func (t *Timeline) agreement(a, b lifeView) (known equalRange, ok bool) {
	p := b.agreed.Load()
	if p == nil || p.with != a.nodeLife {
		return equalRange{}, false
	}
	known = *p
	from, to := min(known.n, a.n), max(known.n, a.n)
	if uint64(to-from)/eventsPerEntry > known.to-known.from { // comparing the logs again is faster
		return equalRange{}, false
	}
	for i := from; i < to; i++ {
		index, touched := t.touches(i, a.nodeLife, b.nodeLife)
		switch {
		case !touched || index < known.from || index > known.to:
		case known.from == known.to:
			return equalRange{}, false
		case index-known.from < known.to-index:
			known.from = index + 1
		default:
			known.to = index - 1
		}
	}
	return known, true
}

// touches returns the index at which an event changed one of the logs of two lives. ok is false if
// it changed neither.
func (t *Timeline) touches(event uint32, a, b *nodeLife) (index uint64, ok bool) {
	r := t.rows.at(event)
	if !r.entersState() {
		return 0, false
	}
	m := t.machine(sm.ID(r.machine))
	if m == nil || m.key == nil || m.ordinary() != catalog.Entry || m.life != a && m.life != b {
		return 0, false
	}
	return m.key.Index, r.typ == sm.Born || m.key.gone.Load() == event
}

// keepAgreed remembers that two logs are equal from one index to another.
func keepAgreed(a, b lifeView, from, to uint64) {
	if to-from < agreedWorth {
		return
	}
	p := b.agreed.Load()
	if p != nil && p.with == a.nodeLife && p.from == from && max(p.n, a.n)-min(p.n, a.n) < agreedWorth &&
		max(p.to, to)-min(p.to, to) < agreedWorth {
		return
	}
	b.agreed.Store(&equalRange{a.nodeLife, a.n, from, to})
}
