package periods

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
)

// unevenTable has healthy times, with a fault and slow writes between each two.
func unevenTable(r *rand.Rand) Table {
	var writes []write
	var at sm.Time
	log := new(EventLog)
	for phase := range 3 + r.IntN(16) {
		took := sm.Time(9e6)
		if phase%2 == 1 {
			took = sm.Time(100+r.IntN(200)) * 1e6
			log.Events = append(log.Events, Event{At: at, Position: phase, Kind: Command, Effect: Injects, Text: "delay"})
		}
		for range 40 + r.IntN(100) {
			at += 25e6
			answer := latency.AttemptAnswer{At: at + took, Took: took, Status: replay.CallOK}
			writes = append(writes, write{answer, latency.Cause{Resource: latency.OnDisk, Node: "n1"}})
		}
	}

	sheet := sheetOf(writes, log)
	span, _ := sheet.Active()
	return sheet.Table(log, span, span.To, 200)
}

func TestFitOnlyLeavesOutRows(t *testing.T) {
	isSlow := func(p Period) bool { return p.Slow }
	isQuick := func(p Period) bool { return !p.Slow && !p.IsIdle() }
	for seed := range uint64(40) {
		r := rand.New(rand.NewPCG(seed, 0))
		whole := unevenTable(r)
		lines := 4 + r.IntN(20)
		short, between := whole.Fitted(lines)
		text := short.Text(between)

		rows := slices.Concat(short.Periods, short.Omitted)
		slices.SortFunc(rows, func(a, b Period) int { return int(a.From - b.From) })
		if !reflect.DeepEqual(rows, whole.Periods) {
			t.Errorf("seed %d: the rows have changed:\n%s", seed, text)
		}
		if slices.ContainsFunc(short.Omitted, isSlow) && slices.ContainsFunc(short.Periods, isQuick) {
			t.Errorf("seed %d: a healthy row has the place of a slow one:\n%s", seed, text)
		}
		if strings.Contains(text, "leaves out") != (len(short.Omitted) > 0) || strings.Contains(text, "slow or") != slices.ContainsFunc(short.Omitted, isSlow) {
			t.Errorf("seed %d: the text is wrong about %d omitted rows:\n%s", seed, len(short.Omitted), text)
		}
		if got := strings.Count(text, "\n") - 1; got > lines {
			t.Errorf("seed %d: got %d lines below the header, want at most %d", seed, got, lines)
		}
	}
}

func TestFailuresKeepTheirRowLongest(t *testing.T) {
	table := Table{Periods: []Period{
		{From: 0, To: 3e9, OK: 200, Slow: true},
		{From: 3e9, To: 5e9, OK: 200, Failed: 9, ByValue: 9},
		{From: 5e9, To: 5.1e9, OK: 5, Failed: 9},
	}}
	if got, want := table.ranked(), []int{2, 0, 1}; !slices.Equal(got, want) {
		t.Errorf("got the order %v, want %v", got, want)
	}
}
