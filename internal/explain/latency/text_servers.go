package latency

import (
	"fmt"
	"strings"

	"raftscope/internal/human"
	"raftscope/sm"
)

// slowText prints the causes of the slow writes.
func (s *Summary) slowText(b *strings.Builder) {
	names := []string{"slower than " + Round(s.Limit)}
	for _, x := range s.Slow {
		names = append(names, x.Name())
	}
	width := widest(names)
	fmt.Fprintf(b, "\n%-*s  %7s  %8s  when\n", width, names[0], "writes", "average")
	for _, x := range s.Slow {
		fmt.Fprintf(b, "%-*s  %7d  %8s  %s (%s UTC)%s\n", width, x.Name(), x.Writes, human.Duration(x.Average()), x.Worst.text(), s.calendar.Rough(x.Worst.From), x.others())
	}
}

// Round returns a Step with its unit: 20 ms.
func Round(step sm.Time) string { return human.UnitOf(step).Tick(step, step) }

// Limits says in sentences what the figures cannot show.
func (s *Summary) Limits() (all []string) {
	if s.Inferred > 0 {
		all = append(all, "A write is timed from when the leader stores it. To see the wait before that, write with Recorder.Apply.")
	}
	for _, w := range s.Waits {
		if w.Resource == OnPeer && 20*w.Took >= s.Took {
			all = append(all, w.Node+" did not record some requests. For these, its disk and the network cannot be told apart.")
		}
	}
	return all
}

// callsText prints a table for the disks and one for the state machines.
func (s *Summary) callsText(b *strings.Builder) {
	var disks, machines []callsRow
	for _, d := range s.Disks {
		disks = append(disks, callsRow{d.Node + "'s disk", d.Writes, d.Spread})
	}
	for _, c := range s.StateMachines {
		machines = append(machines, callsRow{c.Node + "'s " + c.Method, c.Calls, c.Spread})
	}
	callsTable(b, "each disk", "batches", disks)
	callsTable(b, "each state machine", "calls", machines)
}

type callsRow struct {
	name  string
	calls int
	Spread
}

func callsTable(b *strings.Builder, title, counted string, rows []callsRow) {
	if len(rows) == 0 {
		return
	}
	names := []string{title}
	for _, r := range rows {
		names = append(names, r.name)
	}
	width := widest(names)
	fmt.Fprintf(b, "\n%-*s  %7s  %8s  %8s  %8s\n", width, title, counted, "median", "p99", "longest")
	for _, r := range rows {
		fmt.Fprintf(b, "%-*s  %7d  %8s  %8s  %8s\n", width, r.name, r.calls, human.Duration(r.Median), human.Duration(r.P99), human.Duration(r.Longest))
	}
}
