package rundiff

import (
	"fmt"
	"hash/maphash"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// listedMax is how many calls, and how many entries, a diff lists of a long run. Tests lower it.
var listedMax = 100_000

// itemListing has the items of one sort. Of a long run, it only lists those from shortly before the parting on, and up to a limit.
type itemListing struct {
	since sm.Time
	room  int // 0 if there is no limit

	count   int // of all
	items   []ComparedItem
	earlier typeCounts
	digest  uint64  // of their outcomes
	until   sm.Time // when the first one began that had no room; 0 if all had
}

// The slots of items that are not listed.
const (
	tooEarly = -1
	tooLate  = -2
)

// reserve returns the position in items for the next one, which begins at a time.
func (l *itemListing) reserve(at sm.Time) (slot int) {
	switch l.count++; {
	case l.since > 0 && at < l.since:
		return tooEarly
	case l.room == 0 || len(l.items) < l.room:
		l.items = append(l.items, ComparedItem{})
		return len(l.items) - 1
	case l.until == 0:
		l.until = at
	}
	return tooLate
}

var seed = maphash.MakeSeed()

// put takes the final value of an item.
func (l *itemListing) put(slot int, it ComparedItem) {
	switch slot {
	case tooLate:
	case tooEarly:
		type outcome struct {
			at, took sm.Time
			fate     string
			ok       bool
		}
		l.earlier.add(it.Type)
		l.digest += maphash.Comparable(seed, outcome{it.At, it.Took, it.Fate, it.Told == catalog.ToldOK})
	default:
		it.reached = l.items[slot].reached
		l.items[slot] = it
	}
}

// listedSince returns the time from which the items of a run can differ if it parts at a view. It is 0 unless the run is long.
func listedSince(v replay.View) sm.Time {
	const back = 1 << 20 // events
	first := v.Timeline().FirstEvent()
	if first == 0 {
		return 0
	}
	for _, m := range v.Machines() {
		if m.BornEvent() >= first {
			break
		}
		if m.BornEvent() >= v.Events()-back && isUndecided(v, m) {
			return m.Born()
		}
	}
	return v.Timeline().At(first).Now()
}

func isUndecided(v replay.View, m *replay.Machine) bool {
	if !catalog.IsCall(m.Kind().Ordinary()) {
		return v.Fate(m) == replay.FateUndecided
	}
	return !facts.IsSettled(v, m)
}

// typeCounts counts items in the order of types.
type typeCounts [len(types)]int

var types = [...]string{typeWrite, typeRead, typeEntry, typeLeader}

func (c *typeCounts) add(typ string) { c[slices.Index(types[:], typ)]++ }

func (c typeCounts) total() (n int) {
	for _, count := range c {
		n += count
	}
	return n
}

// listingComparison compares two listings.
type listingComparison struct {
	earlier typeCounts // they are equal
	pairs   []itemPair

	since    sm.Time // if the earlier ones are not equal, and so not counted
	until    sm.Time // if later ones are left out
	unpaired [2]int  // how many
}

func pairingOf(a, b *itemListing, kept int) (p listingComparison) {
	if a.earlier == b.earlier && a.digest == b.digest {
		p.earlier = a.earlier
	} else {
		p.since = a.since
	}
	if p.until = max(a.until, b.until); a.until > 0 && b.until > 0 {
		p.until = min(a.until, b.until)
	}
	for s, l := range [2]*itemListing{a, b} {
		if p.until > 0 {
			l.items = slices.DeleteFunc(l.items, func(it ComparedItem) bool { return it.At >= p.until })
			p.unpaired[s] = l.count - l.earlier.total() - len(l.items)
		}
	}
	p.pairs = pairs(a.items, b.items, kept)
	return p
}

// caveats says which items are not compared one by one.
func (p listingComparison) caveats(noun string) (all []string) {
	if p.since > 0 {
		all = append(all, fmt.Sprintf("Some %s that began before %s have ended differently. The runs are long, so these are not listed.", noun, seconds(p.since)))
	}
	if p.until > 0 {
		all = append(all, fmt.Sprintf("The runs are long, so the %s and %s %s from %s on are only counted.",
			human.Thousands(p.unpaired[0]), human.Thousands(p.unpaired[1]), noun, seconds(p.until)))
	}
	return all
}
