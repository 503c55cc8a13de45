package tui

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
)

// BenchmarkReason200x60 draws the last moments of a write that faults have harmed. Each frame derives its reason anew.
func BenchmarkReason200x60(b *testing.B) {
	for _, run := range [][2]string{
		{"lost", "cut n1 until=commit-term > 2"},
		{"waiting", "disk n2 full ; disk n3 full"},
		{"minority", "crash n3"},
	} {
		b.Run(run[0], func(b *testing.B) {
			t := scenariotest.Lines(b, "cluster leader=n1\nrun until leader ; advance 200ms\n"+run[1]+" ; write n1 set x 1 ; advance 5s")
			src := runSource(t)
			src.OpenAt = new(t.Now())
			c := benchCockpit(b, src)
			c.pick(c.at().LastExec().ID())

			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				c.place(t.Events() - i%64)
				c.drawFrame()
			}
		})
	}
}

// BenchmarkLosing120x36 draws the past of a truncation, from the write to its removal. Each frame looks ahead for the next stop.
func BenchmarkLosing120x36(b *testing.B) {
	t := scenariotest.Lines(b, "cluster nodes=5\nrun until leader ; advance 200ms\nwrite leader set x 1 ; step 2\ntruncate exec@last wait=off\nrun until fate exec@last truncated")
	src := runSource(t)
	src.OpenAt = new(t.Now())
	c := newCockpit(b, src, 120, 36)
	write := c.at().LastExec()
	c.pick(write.ID())

	const frames = 50
	stride := (t.Events() - write.BornEvent() - 1) / frames
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		c.place(t.EndOfInstant(t.Events() - 1 - i%frames*stride))
		c.drawFrame()
	}
}
