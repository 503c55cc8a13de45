package periods

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// steadyWrites returns five quick writes a second, and now and then a slow one.
func steadyWrites(n, slowEvery int) []write {
	r := rand.New(rand.NewPCG(1, 2))
	all := make([]write, n)
	for i := range all {
		all[i].AttemptAnswer = latency.AttemptAnswer{ID: sm.ID(i + 1), Position: i, At: sm.Time(i+1) * 200e6, Took: 9e6, Status: replay.CallOK}
		if r.IntN(slowEvery) == 0 {
			all[i].Took = 150e6
		}
	}
	return all
}

// boundedSheetOf also returns the most slices that the sheet had between two parts.
func boundedSheetOf(writes []write, perPart int, log *EventLog) (sheet SliceSums, most int) {
	for part := range slices.Chunk(writes, perPart) {
		sheet.Merge(sheetOf(part, log), log)
		sheet.LimitMemory(log)
		sheet = sheet.Fork()
		most = max(most, len(sheet.slices))
	}
	sheet.Finish(log)
	return sheet, most
}

func TestJoinedSlicesDoNotDependOnTheParts(t *testing.T) {
	tier.Slow(t)
	writes := steadyWrites(15_000, 300)
	log := &EventLog{Events: []Event{{At: 1000_050e6, Kind: Crash}}}
	whole, _ := boundedSheetOf(writes, len(writes), log)
	want := whole.Parts(log, whole.active)
	for _, perPart := range []int{777, 9000} {
		sheet, _ := boundedSheetOf(writes, perPart, log)
		got := sheet.Parts(log, sheet.active)
		isSame := func(a, b Period) bool {
			return a.TimeSpan == b.TimeSpan && reflect.DeepEqual(figuresOf(a), figuresOf(b))
		}
		if !slices.EqualFunc(got, want, isSame) {
			t.Errorf("parts of %d writes give other slices: %d in place of %d", perPart, len(got), len(want))
		}
	}
}

func TestSheetStaysBounded(t *testing.T) {
	tier.Slow(t)
	const writes = 60_000
	sheet, most := boundedSheetOf(steadyWrites(writes, 15), 10_000, new(EventLog))
	if limit := 2*cellsMax + bordersMax + youngSlices; most > limit || len(sheet.slices) > cellsMax+bordersMax {
		t.Errorf("it had %d slices, and ends with %d", most, len(sheet.slices))
	}
	if ok := sheet.Total().OK; ok != writes {
		t.Errorf("it has %d writes", ok)
	}
	if table := sheet.Table(new(EventLog), sheet.active, sheet.active.To, 10); !table.IsCrowded {
		t.Error("the table does not say that slow writes had no room")
	}
}

func TestTableIsCrowdedBeyondTheLastEvent(t *testing.T) {
	var log EventLog
	isCrowded := func() bool { return new(SliceSums).Table(&log, latency.TimeSpan{}, 0, 1).IsCrowded }
	for i := range eventsMax {
		log.add(Event{At: sm.Time(i), Kind: Install})
	}
	if isCrowded() {
		t.Error("it is crowded although it has all events")
	}

	log.add(Event{At: eventsMax, Kind: Install})
	if !isCrowded() {
		t.Error("the table does not say that an event had no room")
	}
}
