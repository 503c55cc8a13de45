package replica

import (
	"testing"

	"raftscope/engine/app"
	"raftscope/sm/catalog"
)

func TestHistoryIsBounded(t *testing.T) {
	for _, fields := range []int{1, 5000} {
		var h outcomeHistory
		o := entryOutcome{answer: app.Flatten(7), state: app.Flatten(make([]int, fields)), hasState: true}
		at := func(index uint64) catalog.Position { return catalog.Position{Term: 2, Index: index} }
		const last = recordsMax + 10
		for i := range uint64(last) {
			h.add(at(i+1), o)
		}
		h.add(at(10), o) // a replay must not push out the newest entry
		kept := 0
		for _, r := range h.records {
			if r.detail != nil {
				kept++
			}
		}
		if want := min(detailsMax, detailBytesMax/o.size()); kept != want || len(h.records) != recordsMax {
			t.Errorf("%d fields: %d records with %d states, want %d states", fields, len(h.records), kept, want)
		}
		if r, ok := h.find(at(last)); !ok || r.detail == nil {
			t.Error("the newest state is gone")
		}
		if r, ok := h.find(at(11)); !ok || r.answer != digest(o.answer) {
			t.Error("an old answer is gone")
		}
		if _, ok := h.find(catalog.Position{Term: 3, Index: last}); ok {
			t.Error("an entry of another term is found")
		}
	}
}
