package health

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// WaitStack is the average number of writes in flight during some time, by the latency.ResourceClass of what they wait for.
type WaitStack [latency.Network + 1]float64

// Total returns the writes in flight, whatever they wait for.
func (s WaitStack) Total() (sum float64) {
	for _, writes := range s {
		sum += writes
	}
	return sum
}

// Main returns what most of the writes wait for.
func (s WaitStack) Main() latency.ResourceClass {
	return latency.ResourceClass(slices.Index(s[:], slices.Max(s[:])))
}

// mainWaitOf returns what writes waited for most in a table. It is the zero Share if nothing stands out.
func mainWaitOf(t *periods.Table) periods.WaitShare {
	all := periods.Join(t.Periods...)
	if shares := all.Shares(); t.HasCauses && len(shares) > 0 {
		return shares[0]
	}
	return periods.WaitShare{}
}

// stacks returns the waits at each point of the chart. The first point begins at from, each covers length, and the last one ends now.
// A part only spans several points if no wait begins or ends in it, so its waits are spread evenly.
func (f *Traffic) stacks(from, length sm.Time, points int) []WaitStack {
	all := make([]WaitStack, points)
	for i := range f.Parts {
		part := &f.Parts[i]
		stack := f.stackOf(part)
		for k := int(max(0, part.From-from) / length); k < points; k++ {
			begins := from + sm.Time(k)*length
			point := latency.TimeSpan{From: begins, To: min(begins+length, f.View.Now())}
			shared := point.Overlap(part.TimeSpan)
			if shared <= 0 {
				break
			}
			for layer, writes := range stack {
				all[k][layer] += writes * float64(shared) / float64(point.To-point.From)
			}
		}
	}
	return all
}

func (f *Traffic) stackOf(p *periods.Period) (s WaitStack) {
	for _, w := range p.Waits {
		class := latency.Waiting
		if f.Table.HasCauses {
			class = w.Class()
		}
		s[class] += float64(w.Took) / float64(max(1, p.Took()))
	}
	return s
}
