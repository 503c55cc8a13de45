package join

import (
	"testing"

	"raftscope/engine/record/calls"
)

// heavy returns the files of a busy cluster, and the number of their records.
func heavy(b *testing.B) (paths []string, records int) {
	w, n1, n2, n3 := three(b, 20*sec)
	w.lead(n1, 2, 20*ms, 20*sec, 100*us, n2, n3)
	for _, p := range w.procs {
		for _, r := range p.records { // as a real server does
			switch c := r.Call.(type) {
			case calls.Receive:
				p.add(r.At, calls.Take{Op: c.Op})
				p.add(r.At, calls.Store{Op: c.Op, Entries: []calls.Entry{{Position: c.Request.Position, Size: 64}}})
				p.add(r.At, calls.Done{Op: c.Op})
			case calls.Send:
				p.add(r.At, calls.Commit{Index: c.Request.Position.Index})
				p.add(r.At, calls.Apply{Entries: []calls.Entry{{Position: c.Request.Position}}})
				p.add(r.At, calls.Applied{})
			}
		}
		records += len(p.records)
	}
	return w.files(), records
}

func reportRecords(b *testing.B, records int) {
	b.ReportMetric(float64(records*b.N)/b.Elapsed().Seconds(), "records/s")
}

func BenchmarkOpen(b *testing.B) {
	paths, records := heavy(b)
	for b.Loop() {
		open(b, paths...).Close()
	}
	reportRecords(b, records)
}

func BenchmarkSteps(b *testing.B) {
	paths, records := heavy(b)
	r := open(b, paths...)
	for b.Loop() {
		for _, err := range r.Steps(b.Context()) {
			if err != nil {
				b.Fatal(err)
			}
		}
	}
	reportRecords(b, records)
}
