package export_test

import (
	"strconv"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/sidejobs/export"
	"raftscope/internal/testing/exporttest"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// Each of these runs would take more than 300 MB if the Exporter kept what it gets.
func TestHostileRunsNeedLittleMemory(t *testing.T) {
	tier.FullOnly(t)
	long := strings.Repeat("x", 1<<20)
	var keys []string
	for i := range export.ListMax {
		keys = append(keys, strconv.Itoa(i)+long[:1000])
	}
	for _, c := range []struct {
		name     string
		machines sm.ID
		events   func(id sm.ID) []sm.Event
		mostMB   int64
	}{
		{"long labels", 400, func(id sm.ID) []sm.Event {
			e := birth(id)
			e.Text = long
			return []sm.Event{e}
		}, 110},
		{"short labels in long frames", 400, func(id sm.ID) []sm.Event {
			e, text := birth(id), strings.Clone(long)[:2]
			e.Key, e.Text = text, text
			return []sm.Event{e, {Type: sm.Attributed, Machine: id, Key: text, Text: text}, {Type: sm.Failed, Machine: id, Text: text},
				{Type: sm.Linked, Machine: id, Other: 1, Key: text}}
		}, 1},
		{"many attributes and links", 150, func(id sm.ID) []sm.Event {
			events := []sm.Event{birth(id), {Type: sm.Closed, Machine: id}}
			for _, key := range keys {
				events = append(events, sm.Event{Type: sm.Linked, Machine: id, Other: id - 1, Key: key})
			}
			for _, key := range keys[:100] {
				events = append(events, sm.Event{Type: sm.Attributed, Machine: id, Key: key, Text: long[:10_000]})
			}
			return events
		}, 110},
		{"sparse IDs", 600_000, func(id sm.ID) []sm.Event { return []sm.Event{birth(id * 1000), {Type: sm.Closed, Machine: id * 1000}} }, 40},
	} {
		var written sm.ID
		before, x := heaptest.Live(), start(t, func(*export.Machine) error {
			written++
			return nil
		})
		for id := range c.machines {
			must(t, x.Take(c.events(id+1)))
		}
		if mb := (int64(heaptest.Live()) - int64(before)) >> 20; mb > c.mostMB {
			t.Errorf("%s: it holds %d MB", c.name, mb)
		}
		if must(t, x.End(export.Ending{})); written != c.machines {
			t.Errorf("%s: got %d machines", c.name, written)
		}
	}
}

// An Exporter accepts the same machines and links as a timeline.
func FuzzExporter(f *testing.F) {
	exporttest.Seed(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		events, got := exporttest.Events(data), map[sm.ID]export.Machine{}
		exporttest.Export(t, events, writer(func(m *export.Machine) error {
			if _, twice := got[m.ID]; twice || m.End < m.Born || m.Root > m.ID || int(m.State) >= m.Kind.Len() {
				t.Errorf("twice: %t, got %+v", twice, m)
			}
			got[m.ID] = *m
			return nil
		}))
		timeline := replay.NewTimeline()
		must(t, timeline.AddKinds(engine.KindSpecs()))
		must(t, timeline.Append(events))
		for _, e := range events {
			m, has := got[e.Machine]
			want := timeline.View().Machine(e.Machine)
			if has != want.Known() || has && (m.Name() != want.Name() || len(m.Causes)+m.Dropped.Causes != len(want.Causes())) {
				t.Fatalf("machine %d: the timeline has it: %t, got %+v", e.Machine, want.Known(), m)
			}
		}
	})
}
