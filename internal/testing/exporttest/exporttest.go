// Package exporttest makes hostile runs for the fuzz targets of export formats:
//
//	exporttest.Seed(f)
//	f.Fuzz(func(t *testing.T, data []byte) { exporttest.Export(t, exporttest.Events(data), New(io.Discard)) })
package exporttest

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"raftscope/internal/sidejobs/export"
	"raftscope/recorder"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Seed adds some inputs for Events to a fuzz target.
func Seed(f *testing.F) {
	random := rand.NewChaCha8([32]byte{})
	for _, events := range []int{0, 1, 20, 100, 100, 300, 300, 300} {
		data := make([]byte, events*eventLen)
		random.Read(data)
		f.Add(data)
	}
}

// eventLen is how many bytes make one event.
const eventLen = 14

// Events turns any bytes into events that a recording can hold, with texts that are already cleaned. About half of the events make
// sense. The others have unknown types, machines and states, extreme numbers, and fields that their type does not use.
func Events(data []byte) []sm.Event {
	numbers := []int64{0, 1, -1, 1 << 32, 1 << 53, 1<<53 + 1, -1<<53 - 1, math.MaxInt64, math.MinInt64}
	texts := []string{"", "n1", "n2", "real", "2/7", "=1+1", `"a",\b`, "</script><img src=x>", "é世😀\ufffd", "#7", "9007199254740993"}
	kinds := []string{catalog.Exec.Name(), catalog.Entry.Name(), catalog.Node.Name(), catalog.Append.Name(), "unknown"}
	var events []sm.Event
	var last sm.Event
	var newest sm.ID
	for ; len(data) >= eventLen; data = data[eventLen:] {
		b := data[:eventLen]
		number := func(i int) int64 { return numbers[int(b[i])%len(numbers)] }
		text := func(i int) string { return texts[int(b[i])%len(texts)] }
		odd := func(i int) bool { return b[i] >= 240 }
		e := sm.Event{Seq: last.Seq + 1, At: last.At + sm.Time(b[1]), Type: sm.EventType(b[0] % 13), Node: text(2), Life: uint32(b[3] % 3),
			Machine: newest - min(newest, sm.ID(b[4]%4)), State: sm.State(b[5] % 5), Key: text(6), Text: text(7)}
		switch e.Type {
		case sm.Born:
			newest += 1 + sm.ID(b[4]/200)
			e.Machine, e.Kind = newest, kinds[int(b[8])%len(kinds)]
		case sm.Linked:
			e.Other = sm.ID(b[8]) % (newest + 2)
		case sm.Attributed:
			e.Num, e.IsText = number(8), b[9]%2 == 0
		}
		if odd(9) {
			e.Seq, e.At, e.Wall = e.Seq+uint64(b[1]), sm.Time(number(1)), number(2)
		}
		if odd(10) {
			e.Machine, e.Life = sm.ID(number(4)), uint32(number(3))
		}
		if odd(11) {
			e.From, e.State = sm.State(b[4]), sm.State(b[5])
		}
		if odd(12) {
			e.Due, e.Other, e.Num, e.IsText, e.Kind = sm.Time(number(5)), sm.ID(number(6)), number(7), b[8]%2 == 0, text(3)
		}
		if odd(13) {
			e.Type = sm.EventType(b[0])
		}
		last, events = e, append(events, e)
	}
	return events
}

// Export gives a complete run with the kinds of the catalog to a writer. An error fails the test.
func Export(t testing.TB, events []sm.Event, to export.Writer) {
	t.Helper()
	x := export.New(export.Run{Name: "hostile.rsc", Header: recorder.Header{Seed: math.MaxUint64, Start: time.Unix(1e9, 1).UTC()}}, to)
	err := x.AddKinds(catalog.Specs())
	if err == nil {
		err = x.Take(events)
	}
	if err == nil {
		err = x.End(export.Ending{Complete: true})
	}
	if err != nil {
		t.Fatal(err)
	}
}
