package health

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// LayersMax is how many causes a Stack tells apart.
const LayersMax = 3

// Stack is the average number of writes in flight during some time, for each of Traffic.Layers. The last place has all other waits.
type Stack [LayersMax + 1]float64

// Total returns the writes in flight, whatever they wait for.
func (s Stack) Total() (sum float64) {
	for _, writes := range s {
		sum += writes
	}
	return sum
}

// layersOf returns what writes waited for most in a table, the longest first. The shares have no Percent.
func layersOf(t *periods.Table) (all []periods.Share) {
	const visible = 50 // a chart cannot show less than one part in so many
	rest := periods.Join(t.Periods...)
	least := rest.Waited() / visible
	for len(all) < LayersMax && t.HasCauses && rest.Waited() > least {
		shares := rest.Shares()
		if len(shares) == 0 {
			break
		}
		layer := periods.Share{Resource: shares[0].Resource, Nodes: shares[0].Nodes}
		all = append(all, layer)
		rest.Waits = slices.DeleteFunc(rest.Waits, func(w latency.Wait) bool { return isIn(layer, w.Cause) })
	}
	return all
}

func isIn(layer periods.Share, c latency.Cause) bool {
	return layer.Resource == c.Resource && slices.Contains(layer.Nodes, c.Node)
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
		layer := slices.IndexFunc(f.Layers, func(l periods.Share) bool { return isIn(l, w.Cause) })
		if layer < 0 {
			layer = LayersMax
		}
		s[layer] += float64(w.Took) / float64(max(1, p.Took()))
	}
	return s
}
