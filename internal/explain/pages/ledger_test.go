//go:build slow

package pages

import (
	"fmt"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// appended returns the events of an append with one entry.
func appended(index int, bytes int64) []sm.Event {
	entry, op := sm.ID(2*index), sm.ID(2*index+1)
	return []sm.Event{
		{Type: sm.Born, Machine: entry, Kind: catalog.Entry.Name(), Key: fmt.Sprintf("1/%d", index)},
		{Type: sm.Attributed, Machine: entry, Key: catalog.AttrType, Text: catalog.TypeCommand},
		{Type: sm.Attributed, Machine: entry, Key: catalog.AttrBytes, Num: bytes},
		{Type: sm.Born, Machine: op, Kind: catalog.Append.Name(), Key: fmt.Sprintf("%d..%[1]d", index)},
		{Type: sm.Attributed, Machine: op, Key: catalog.AttrReal},
	}
}

func (l *callCollector) feed(life uint32, events []sm.Event) {
	for i := range events {
		events[i].Seq += uint64(l.events + 1 + i)
		events[i].Node = l.node
		events[i].Life = life
	}
	l.read(events)
}

func TestLedgerStops(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		name string
		want Obstacle
		then func(*callCollector)
	}{
		{"just within the limits", 0, func(l *callCollector) {
			for index := 2; index < callsMax; index++ {
				l.feed(1, appended(index, 1000))
			}
		}},
		{"one call more", TooManyCalls, func(l *callCollector) {
			for index := 2; index <= callsMax; index++ {
				l.feed(1, appended(index, 1))
			}
		}},
		{"an absurd size", TooManyBytes, func(l *callCollector) { l.feed(1, appended(2, 1<<63-1)) }},
		{"a gap in the events", Unrecorded, func(l *callCollector) { l.feed(1, []sm.Event{{Seq: 1}}) }},
		{"an append without entries", Unrecorded, func(l *callCollector) { l.feed(1, appended(2, 1)[3:]) }},
		{"a life without the stored entry", Unrecorded, func(l *callCollector) { l.feed(2, appended(2, 1)) }},
		{"an app's entry without the mark", AppExtensions, func(l *callCollector) {
			l.hasApp = true
			l.feed(1, appended(2, 1))
		}},
	} {
		l := &callCollector{node: "n1", byID: map[sm.ID]*storeOperation{}}
		l.feed(1, appended(1, 1))
		c.then(l)
		if l.obstacle != c.want || l.operations[0].ordinal != 2 {
			t.Errorf("%s: obstacle %d, want %d. The first append is call %d", c.name, l.obstacle, c.want, l.operations[0].ordinal)
		}
	}
}
