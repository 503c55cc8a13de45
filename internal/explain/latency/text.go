package latency

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"raftscope/internal/human"
	"raftscope/sm"
)

// barCells is the length of the longest bar.
const barCells = 32

// WriteText prints a summary and the slowest writes. It returns w's error.
func WriteText(w io.Writer, s Summary, slowest []Write) error {
	var b strings.Builder
	fmt.Fprintln(&b, s.Headline())
	for _, line := range []string{s.SlowHeadline(), s.SlowReason(fullName)} {
		if line != "" {
			fmt.Fprintln(&b, line)
		}
	}
	if s.Finished() > 0 {
		fmt.Fprintf(&b, "%s: %s\n", human.Plural(s.Finished(), "write"), s.Answers())
	}
	if troubles := s.Troubles(fullName); len(troubles) > 0 {
		fmt.Fprintf(&b, "\n%s\n", strings.Join(troubles, "\n"))
	}
	if len(s.Slow) > 0 {
		s.slowText(&b)
	}
	if len(s.Parts) > 0 { // else all writes failed, or took no time
		s.averageText(&b)
	}
	s.callsText(&b)
	if len(s.Histogram) > 0 {
		s.histogramText(&b)
	}
	if len(slowest) > 0 {
		slowestText(&b, slowest, human.UnitOf(cmp.Or(s.Took, slowest[0].Took)))
	}
	if limits := s.Limits(); len(limits) > 0 {
		fmt.Fprintf(&b, "\n%s\n", strings.Join(limits, "\n"))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func fullName(node string) string { return node }

// averageText prints the parts of an average write or, in a joined run, its waits.
func (s *Summary) averageText(b *strings.Builder) {
	var bars []bar
	if len(s.Waits) == 0 {
		for _, p := range s.Parts {
			bars = append(bars, bar{p.Name(), p.Stage.Class(), p.Took})
		}
		barsText(b, "on average", bars, human.UnitOf(s.Took))
		return
	}
	kept, rest := major(s.Waits)
	for _, w := range kept {
		bars = append(bars, bar{w.Name(), w.Class(), w.Took})
	}
	if rest > 0 {
		bars = append(bars, bar{"all others", Waiting, rest})
	}
	barsText(b, "an average write waits for", bars, human.UnitOf(s.Took))
}

// bar is a row of barsText.
type bar struct {
	name  string
	class Class
	took  sm.Time
}

func barsText(b *strings.Builder, title string, bars []bar, unit human.Unit) {
	names, took := []string{title}, []sm.Time(nil)
	for _, x := range bars {
		names, took = append(names, x.name), append(took, x.took)
	}
	texts, total := unit.Column(took)
	longest := max(1, slices.Max(took))
	name := widest(names)
	row := func(what, bar, number string) {
		fmt.Fprintf(b, "%-*s  %-*s  %6s\n", name, what, barCells, bar, number)
	}
	b.WriteByte('\n')
	row(title, "", unit.Name)
	for i, x := range bars {
		if texts[i] != "" {
			row(x.name, x.class.Bar(int(barCells*x.took/longest)), texts[i])
		}
	}
	row("total", "", total)
}

func (s *Summary) histogramText(b *strings.Builder) {
	unit := human.UnitOf(s.Median)
	limits, most := []string{unit.Name}, 0
	for _, x := range s.Histogram {
		limits, most = append(limits, unit.Range(x.From, x.To)), max(most, x.Writes)
	}
	width := widest(limits)
	fmt.Fprintf(b, "\n%-*s  writes\n", width, unit.Name)
	for i, x := range s.Histogram {
		cells := (barCells*x.Writes + most - 1) / most
		fmt.Fprintf(b, "%-*s  %s\n", width, limits[i+1], strings.TrimLeft(fmt.Sprintf("%s %d", strings.Repeat("█", cells), x.Writes), " "))
	}
	fmt.Fprintf(b, "median %s, p99 %s\n", human.Duration(s.Median), human.Duration(s.P99))
}

func slowestText(b *strings.Builder, slowest []Write, unit human.Unit) {
	labels, names := []string{"the slowest"}, []string{"longest part"}
	times := []string{unit.Name}
	for _, x := range slowest {
		name, took := "", ""
		if most, d := x.Longest(fullName); d > 0 {
			name, took = most, unit.Text(d)
		}
		labels, names, times = append(labels, x.Label()), append(names, name), append(times, took)
	}
	label, name := widest(labels), widest(names)
	fmt.Fprintf(b, "\n%-*s  %6s  %-*s  %6s\n", label, labels[0], unit.Name, name, names[0], times[0])
	for i, x := range slowest {
		fmt.Fprintf(b, "%-*s  %6s  %-*s  %6s  %s\n", label, labels[i+1], unit.Text(x.Took), name, names[i+1], times[i+1], x.Exec.Name())
	}
}

func widest(texts []string) (width int) {
	for _, s := range texts {
		width = max(width, utf8.RuneCountInString(s))
	}
	return width
}
