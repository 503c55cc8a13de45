package latency

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// barCells is the length of the longest bar.
const barCells = 32

// Tables returns the tables of a summary and of the slowest writes, each after an empty line.
func (s *Summary) Tables(slowest []Listed) string {
	var b strings.Builder
	if len(s.Slow) > 0 {
		s.slowText(&b)
	}
	if len(s.Parts) > 0 { // else all writes failed, or took no time
		s.pathText(&b)
		s.waitsText(&b)
	}
	s.callsText(&b)
	if len(s.Histogram) > 0 {
		s.histogramText(&b)
	}
	if len(slowest) > 0 {
		slowestText(&b, slowest, human.UnitOf(cmp.Or(s.Took, slowest[0].Took)))
		reasonsText(&b, slowest)
	}
	if limits := s.Limits(); len(limits) > 0 {
		fmt.Fprintf(&b, "\n%s\n", strings.Join(limits, "\n"))
	}
	return b.String()
}

// pathText prints the path of an average write.
func (s *Summary) pathText(b *strings.Builder) {
	var bars []Total
	for _, x := range s.Path {
		bars = append(bars, Total{x.Name(), x.Class(), x.Took})
	}
	barsText(b, "on average, "+s.Period(), bars, s.Took)
}

// waitsText prints the same time by cause. For a simulated run, that only says more if the longest row of the path has another one.
func (s *Summary) waitsText(b *strings.Builder) {
	if len(s.Waits) == 0 {
		return
	}
	most, row := s.Waits[0], slices.MaxFunc(s.Path, func(a, b Stretch) int { return cmp.Compare(a.Took, b.Took) }).Cause
	if !s.joined && (!s.mostlyWaits() || row.Resource == most.Resource && cmp.Or(row.Node, most.Node) == most.Node) {
		return
	}
	var bars []Total
	for _, w := range s.Waits {
		bars = append(bars, Total{w.Name(), w.Class(), w.Took})
	}
	barsText(b, "an average write waits for", bars, s.Took)
}

// major adds up the bars that are less than 1% of a total, if there are several.
func major(bars []Total, total sm.Time) (kept []Total) {
	rest := Total{Name: "all others"}
	for _, x := range bars {
		if x.Took >= total/100 {
			kept = append(kept, x)
		} else {
			rest.Took += x.Took
		}
	}
	if len(kept) >= len(bars)-1 {
		return bars
	}
	return append(kept, rest)
}

func barsText(b *strings.Builder, title string, bars []Total, whole sm.Time) {
	bars, unit := major(bars, whole), human.UnitOf(whole)
	var took []sm.Time
	for _, x := range bars {
		took = append(took, x.Took)
	}
	texts, total := unit.Column(took)
	longest := max(1, slices.Max(took))
	t := newTable("llr", title, "", unit.Name)
	for i, x := range bars {
		if texts[i] != "" {
			t.Add(x.Name, x.Class.Bar(int(barCells*x.Took/longest)), texts[i])
		}
	}
	t.Add("total", "", total)
	t.Print(b)
}

func (s *Summary) histogramText(b *strings.Builder) {
	unit := human.UnitOf(s.Median)
	t, most := newTable("ll", unit.Name, "writes"), 0
	for _, x := range s.Histogram {
		most = max(most, x.Writes)
	}
	for _, x := range s.Histogram {
		bar := strings.Repeat("█", (barCells*x.Writes+most-1)/most)
		t.Add(unit.Range(x.From, x.To), strings.TrimSpace(bar+" "+strconv.Itoa(x.Writes)))
	}
	t.Print(b)
	fmt.Fprintf(b, "median %s, p99 %s (%s)\n", human.Duration(s.Median), human.Duration(s.P99), s.Period())
}

func slowestText(b *strings.Builder, slowest []Listed, unit human.Unit) {
	t := newTable("lrlr", "the slowest", unit.Name, "longest part", unit.Name)
	for _, x := range slowest {
		name, took := "", ""
		if x.mostTook > 0 {
			name, took = x.most, unit.Text(x.mostTook)
		}
		t.Add(x.Label, unit.Text(x.Took), name, took, x.Name)
	}
	t.Print(b)
}

// reasonsText says why the slowest writes were slow. Of those with the same stage and cause, it only has the first.
func reasonsText(b *strings.Builder, slowest []Listed) {
	const most = 3
	var told []stepKey
	for _, w := range slowest {
		if w.why == "" || len(told) == most || slices.Contains(told, w.mostKey) {
			continue
		}
		if told = append(told, w.mostKey); len(told) == 1 {
			b.WriteByte('\n')
		}
		fmt.Fprintf(b, "%s %s\n", w.json.Machine, w.why)
	}
}

// newTable returns a table with a header. align has an l or an r for each column.
func newTable(align string, header ...string) *human.Table {
	t := new(human.Table)
	for _, side := range align {
		t.Right = append(t.Right, side == 'r')
	}
	t.AddLine("")
	t.Add(header...)
	return t
}

// slowText prints the causes of the slow writes.
func (s *Summary) slowText(b *strings.Builder) {
	t := newTable("lrr", "slower than "+Round(s.Limit), "writes", "average", "when")
	for _, x := range s.Slow {
		when := x.Worst.text()
		if s.joined {
			when += " (" + s.calendar.Rough(x.Worst.From) + " UTC)"
		}
		t.Add(x.Name(), strconv.Itoa(x.Writes), human.Duration(x.Average()), when+x.others())
	}
	t.Print(b)
}

// Round returns a Step with its unit: 20 ms.
func Round(step sm.Time) string { return human.UnitOf(step).Tick(step, step) }

// Limits says in sentences what the figures cannot show.
func (s *Summary) Limits() (all []string) {
	if s.Rough {
		all = append(all, "The run is long, so each median and p99 comes from a histogram, and can be "+Roughness+".")
	}
	if s.traced && slices.ContainsFunc(s.Parts, func(p Part) bool { return p.Stage.Class() == Network }) {
		all = append(all, "The links between nodes are inferred. The way to a node includes the wait until it reads the message.")
	}
	if s.Inferred > 0 {
		all = append(all, "A write is timed from when the leader stores it. To see the wait before that, write with Recorder.Apply.")
	}
	for _, w := range s.Waits {
		if s.joined && w.Resource == OnPeer && 20*w.Took >= s.Took {
			all = append(all, w.Node+" did not record some requests. For these, its disk and the network cannot be told apart.")
		}
	}
	return all
}

// callsText prints a table for the disks and one for the state machines.
func (s *Summary) callsText(b *strings.Builder) {
	var disks []Calls
	for _, d := range s.Disks {
		disks = append(disks, Calls{d.Node, "disk", d.Writes, d.Spread})
	}
	if s.joined || s.traced || s.standsOut(disks) {
		callsTable(b, "each disk", "batches", disks)
	}
	if s.joined || s.standsOut(s.StateMachines) {
		callsTable(b, "each state machine", "calls", s.StateMachines)
	}
}

// standsOut reports whether a call took far longer than is usual on some node, and long enough to matter. Otherwise the table of a
// simulated run only repeats the options of its cluster.
func (s *Summary) standsOut(rows []Calls) bool {
	const factor = 10
	usual, longest := forever, sm.Time(0)
	for _, r := range rows {
		if longest = max(longest, r.Longest); r.Median > 0 {
			usual = min(usual, r.Median)
		}
	}
	return longest/factor > usual && longest > s.Took/factor
}

func callsTable(b *strings.Builder, title, counted string, rows []Calls) {
	if len(rows) == 0 {
		return
	}
	t := newTable("lrrrr", title, counted, "median", "p99", "longest")
	for _, r := range rows {
		t.Add(r.Node+"'s "+r.Method, strconv.Itoa(r.Calls), human.Duration(r.Median), human.Duration(r.P99), human.Duration(r.Longest))
	}
	t.Print(b)
}
