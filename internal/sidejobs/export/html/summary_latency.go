package html

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// latencySection says where the time of the writes went.
type latencySection struct {
	Notes     []string
	Figures   []namedValue
	Parts     []chartBar // of an average write
	Histogram []chartBar
	Unit      string // of the histogram
}

// chartBar is a row of a bar chart.
type chartBar struct {
	Name, Value string
	Class       string
	X, Width    percent
}

// classes are the names of latency's classes in the style sheets.
var classes = [...]string{latency.Waiting: "wait", latency.Computing: "compute", latency.Disk: "disk", latency.Network: "network"}

// latencySection returns nil if no write has succeeded.
func (b *pageBuilder) latencySection(n *runScan) *latencySection {
	s := &n.Writes
	if s.OK == 0 {
		return nil
	}
	t := &latencySection{Parts: partsOf(latency.Steps(s.Path))}
	t.Figures = []namedValue{{"what the clients know", n.Outcome.Totals()}, {"these metrics cover", s.Period()}, {"median", human.Duration(s.Median)}}
	if s.OK >= 100 {
		t.Figures = append(t.Figures, namedValue{"99th percentile", human.Duration(s.P99)})
	}
	t.Notes = cleanAll(s.Limits())
	unit, most := human.UnitOf(s.Median), 0
	for _, bar := range s.Histogram {
		most = max(most, bar.Writes)
	}
	for _, bar := range s.Histogram {
		t.Histogram = append(t.Histogram, chartBar{Name: unit.Range(bar.From, bar.To), Value: human.Thousands(bar.Writes), Class: "tally", Width: share(sm.Time(bar.Writes), sm.Time(most))})
	}
	t.Unit = unit.Name
	return t
}

// partsOf returns the parts of a write's time. Each begins where the one before it ends. Parts below a hundredth are left out.
func partsOf(parts []latency.CauseTotal) (all []chartBar) {
	var total, from sm.Time
	for _, p := range parts {
		total += p.Took
	}
	for _, p := range parts {
		if p.Took > 0 && p.Took >= total/100 {
			all = append(all, chartBar{cleanLabel(p.Name), human.Duration(p.Took), classes[p.Class], share(from, total), share(p.Took, total)})
		}
		from += p.Took
	}
	return all
}
