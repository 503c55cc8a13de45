package health

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// Stack is the average number of writes in flight during some time, by the latency.Class of what they wait for.
type Stack [latency.Network + 1]float64

// Total returns the writes in flight, whatever they wait for.
func (s Stack) Total() (sum float64) {
	for _, writes := range s {
		sum += writes
	}
	return sum
}

// Main returns what most of the writes wait for.
func (s Stack) Main() latency.Class { return latency.Class(slices.Index(s[:], slices.Max(s[:]))) }

// mainWaitOf returns what writes waited for most in a table. It is the zero Share if nothing stands out.
func mainWaitOf(t *periods.Table) periods.Share {
	all := periods.Join(t.Periods...)
	if shares := all.Shares(); t.HasCauses && len(shares) > 0 {
		return shares[0]
	}
	return periods.Share{}
}

// stacks returns the waits at each point of the chart. The first point begins at from, each covers length, and the last one ends now.
// A part only spans several points if no wait begins or ends in it, so its waits are spread evenly.
func (f *Traffic) stacks(from, length sm.Time, points int) []Stack {
	all := make([]Stack, points)
	for i := range f.Parts {
		part := &f.Parts[i]
		stack := f.stackOf(part)
		for k := int(max(0, part.From-from) / length); k < points; k++ {
			begins := from + sm.Time(k)*length
			point := latency.Span{From: begins, To: min(begins+length, f.View.Now())}
			shared := point.Overlap(part.Span)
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

func (f *Traffic) stackOf(p *periods.Period) (s Stack) {
	for _, w := range p.Waits {
		class := latency.Waiting
		if f.Table.HasCauses {
			class = w.Class()
		}
		s[class] += float64(w.Took) / float64(max(1, p.Took()))
	}
	return s
}
