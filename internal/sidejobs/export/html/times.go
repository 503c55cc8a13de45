package html

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// times says where the time of the writes went.
type times struct {
	Notes     []string
	Figures   []pair
	Parts     []amount // of an average write
	Histogram []amount
	Unit      string // of the histogram
}

// amount is a row of a bar chart.
type amount struct {
	Name, Value string
	Class       string
	X, Width    percent
}

// classes are the names of latency's classes in the style sheets.
var classes = [...]string{latency.Waiting: "wait", latency.Computing: "compute", latency.Disk: "disk", latency.Network: "network"}

// times returns nil if no write has succeeded.
func (b *builder) times(n *run) *times {
	s := &n.Writes
	if s.OK == 0 {
		return nil
	}
	t := &times{Parts: partsOf(latency.Steps(s.Path))}
	t.Figures = []pair{{"what the clients know", n.Outcome.Totals()}, {"these metrics cover", s.Period()}, {"median", human.Duration(s.Median)}}
	if s.OK >= 100 {
		t.Figures = append(t.Figures, pair{"99th percentile", human.Duration(s.P99)})
	}
	t.Notes = cleanAll(s.Limits())
	unit, most := human.UnitOf(s.Median), 0
	for _, bar := range s.Histogram {
		most = max(most, bar.Writes)
	}
	for _, bar := range s.Histogram {
		t.Histogram = append(t.Histogram, amount{Name: unit.Range(bar.From, bar.To), Value: human.Thousands(bar.Writes), Class: "tally", Width: share(sm.Time(bar.Writes), sm.Time(most))})
	}
	t.Unit = unit.Name
	return t
}

// partsOf returns the parts of a write's time. Each begins where the one before it ends. Parts below a hundredth are left out.
func partsOf(parts []latency.Total) (all []amount) {
	var total, from sm.Time
	for _, p := range parts {
		total += p.Took
	}
	for _, p := range parts {
		if p.Took > 0 && p.Took >= total/100 {
			all = append(all, amount{short(p.Name), human.Duration(p.Took), classes[p.Class], share(from, total), share(p.Took, total)})
		}
		from += p.Took
	}
	return all
}
