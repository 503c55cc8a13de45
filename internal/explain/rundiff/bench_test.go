package rundiff

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
)

// BenchmarkDiff compares runs of about 100,000 events that part in the middle.
func BenchmarkDiff(b *testing.B) {
	const half = leads + "client rate=100\nadvance 9s\n"
	x := NamedRun{Name: "a", View: scenariotest.Lines(b, half+"advance 9s").View()}
	y := NamedRun{Name: "b", View: scenariotest.Lines(b, half+"crash n2\nadvance 12s").View()}
	b.Logf("%d and %d events", x.View.Events(), y.View.Events())
	for name, do := range map[string]func(){
		"Text":    func() { mustOf(x, y).Text(80, seeAll) },
		"Parting": func() { Parting(x, x, 0) },
		"Writes":  func() { Writes(x.View, 0) },
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				do()
			}
		})
	}
}
