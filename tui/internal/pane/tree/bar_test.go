package tree_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// signsPushed is how far signs that share a column can push each other.
const signsPushed = 2

func (d drawing) bar(y int) string { return d.text(y, d.X, d.X+d.W+signsPushed) }

// arrivals returns when a request and its answer have arrived. It reads the moves and links, and not the trip.
func arrivals(v replay.View, m replay.MachineView) (all []sm.Time) {
	for _, move := range m.Moves() {
		if slices.Contains([]string{catalog.Delivered, catalog.Done, catalog.Rejected}, m.Kind().StateName(move.State)) {
			all = append(all, move.At)
		}
	}
	for _, l := range m.Effects() {
		if all == nil && l.Role == catalog.ArrivesAs && v.Of(l.Machine).Number(catalog.AttrCopy) == 0 {
			all = append(all, l.Machine.Born())
		}
	}
	return all
}

// isNear reports whether a sign in a cell can stand for a time. A head ends before its time.
func (d drawing) isNear(cell int, at sm.Time) bool {
	return d.From <= at && at <= d.To && d.Column(at)-1 <= cell && cell <= d.Column(at)+signsPushed
}

// checkMessage returns what is wrong with the bar of a message, or "".
func (d drawing) checkMessage(y int, m replay.MachineView) string {
	v, bar := d.s.View, []rune(d.bar(y))
	arrived := arrivals(v, m)
	lacks := func(signs string, at sm.Time) bool {
		for cell, r := range bar {
			if strings.ContainsRune(signs, r) && d.isNear(cell, at) {
				return false
			}
		}
		return d.From <= at && at <= d.To
	}

	end := facts.EndOf(v, m.Machine)
	switch {
	case slices.ContainsFunc(arrived, func(at sm.Time) bool { return lacks("▶", at) }):
		return "an arrival has no head"
	case strings.Count(string(bar), "▶") > len(arrived):
		return "it has more heads than arrivals"
	case lacks("✓✗⊘?", end):
		return "its end has no sign"
	case slices.ContainsFunc(d.Alike[y], func(other replay.MachineView) bool { return len(arrivals(v, other)) != len(arrived) }):
		return "it stands for a message with another fate"
	}

	isAnswered := len(arrived) == 2
	for cell, r := range bar[:d.W] {
		span := d.span(cell)
		touches := func(s latency.TimeSpan) bool { return s.From <= span.To && span.From <= s.To }
		isTrue := cell >= d.Column(m.Born())
		switch r {
		case ' ':
			isTrue = span.From < m.Born() || span.To > min(end, v.Now(), d.To)
		case theme.Edge:
			isTrue = cell == d.Column(v.Now())
		case theme.Head:
			isTrue = slices.ContainsFunc(arrived, func(at sm.Time) bool { return d.isNear(cell, at) })
		case theme.Done, theme.Refused:
			isTrue = isAnswered && d.isNear(cell, end)
		case theme.Failed:
			isTrue = isTrue && len(arrivals(d.s.Last, d.s.Last.Of(m.Machine))) < 2
		case theme.Fault:
			isTrue = slices.ContainsFunc(m.Holds(), func(h replay.HoldPeriod) bool { return d.isNear(cell, h.From) })
		case theme.Shaft:
			isTrue = isTrue && (!isAnswered || slices.ContainsFunc(work(v, m, latency.Network), touches))
		}

		endsTry := func(try replay.MachineView) bool { return !try.Open() && d.isNear(cell, try.Since()) }
		if isTry := (r == theme.Failed || r == theme.Refused) && slices.ContainsFunc(d.Tries[y], endsTry); !isTrue && !isTry {
			return fmt.Sprintf("%q in cell %d is not what happened then", r, cell)
		}
	}
	return ""
}

// checkPath returns what is wrong with the heads in the bar of a write, or "".
func (d drawing) checkPath(y int, write replay.MachineView) string {
	var arrived []sm.Time
	for _, s := range latency.Path(d.s.View, write.Machine) {
		if m := d.s.View.Of(s.Machine); facts.IsMessage(m) {
			arrived = append(arrived, arrivals(d.s.View, m)...)
		}
	}
	for cell, r := range []rune(d.bar(y)) {
		if r == theme.Head && !slices.ContainsFunc(arrived, func(at sm.Time) bool { return d.isNear(cell, at) }) {
			return fmt.Sprint("nothing has arrived in cell ", cell)
		}
	}

	// With less room, other work can cover a message.
	if write.StateName() == catalog.Done && headless.MatchString(d.bar(y)) {
		return "a message that has made the majority has no head"
	}
	return ""
}

var headless = regexp.MustCompile(`───(▆|▂|·?✓)`)

// checkScale reports disk work that does not fit the scale of the others. Rounding adds or takes up to one cell.
func (d drawing) checkScale() string {
	least, most := 0.0, 1e9 // cells per ns
	for y, m := range d.Rows {
		spans := work(d.s.View, m, latency.Disk)
		if !facts.IsDisk(m) || len(spans) != 1 || len(m.Holds()) > 0 || spans[0].From < d.From || spans[0].To > d.To {
			continue
		}

		cells := float64(strings.Count(d.bar(y), string(theme.DiskBar)))
		took := float64(spans[0].To - spans[0].From)
		least = max(least, (cells-1)/took)
		most = min(most, (cells+1.5)/took) // in a band, it may be a little more
	}
	if least > most {
		return "the disks have several scales"
	}
	return ""
}

var burstLabels = regexp.MustCompile(`^[0-9.]+( m?s)?([ ●]+[0-9.]+)*[ ●]*$`)

// checkBands reports a band without its sign, or a burst that does not begin with a whole label.
func (d drawing) checkBands() string {
	isShaded := func(x int) bool {
		_, style := d.cells.At(x, d.AxisRow)
		return style&grid.Shaded != 0
	}
	for from, to := d.X, d.X; d.Folded && from <= d.X+d.Column(d.To); from = to {
		for to < d.X+d.W && isShaded(to) == isShaded(from) {
			to++
		}
		if text := d.text(d.AxisRow, from, to); isShaded(from) && strings.Trim(text, " ●") != "…" || !isShaded(from) && !burstLabels.MatchString(text) {
			return fmt.Sprintf("the axis has %q", text)
		}
	}
	return ""
}

func TestBarsTellTheTruth(t *testing.T) {
	for seed := range 4 * len(scenariotest.Mishaps) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.SlowIf(t, seed > 2)
			tier.SlowAfterFirst(t)
			if seed >= len(scenariotest.Mishaps) {
				tier.Sample(t, seed)
			}
			run := scenariotest.Lines(t, scenariotest.Mishap(seed))
			end := run.View()
			for _, root := range slices.Concat(end.ByKind(catalog.Exec), end.ByKind(catalog.Election)[1:], end.ByKind(catalog.InstallRPC)) {
				for at, step := root.BornEvent(), 0; at < run.Events(); step++ {
					at = run.EndOfInstant(min(at+step*step/16, run.Events()-1))
					checkBars(t, drawingOf(scene(run.At(at), root), 80+(seed+37*step)%121, 10+step%3*15))
				}
			}
		})
	}
}

func checkBars(t *testing.T, d drawing) {
	wrong := cmp.Or(d.checkScale(), d.checkBands(), d.checkTicks())
	for y, m := range d.Rows {
		switch {
		case facts.IsMessage(m):
			wrong = cmp.Or(wrong, d.checkMessage(y, m))
		case pane.IsWrite(m):
			wrong = cmp.Or(wrong, d.checkPath(y, m))
		}
	}
	if wrong != "" {
		t.Fatalf("%s:\n%s", wrong, strings.TrimRight(d.cells.Plain(), "\n"))
	}
}

func TestEachFateHasItsBar(t *testing.T) {
	tier.Slow(t)
	const send = "write n1 set x 1 ; run until kind:append-rpc state:sent ; advance 600us"
	for commands, want := range map[string]string{
		send:                     `─+│▁+`,
		send + " ; advance 20ms": `─+▶·+─+▶✓`,
		"cut n1 > n2 ; " + send + " ; advance 9ms":                                      `─✗·+`,
		"cut n1 > n2 ; " + send + " ; advance 505ms":                                    `─✗·+✗`,
		"cut n2 > n1 ; " + send + " ; advance 9ms":                                      `─+▶·+─✗·+`,
		"hold append-rpc n1>n2 ; " + send + " ; advance 9ms":                            `◆·+`,
		send + " ; crash n2 ; advance 9ms":                                              `─+✗·+✗`,
		send + " ; run until kind:append state:writing ; advance 1ms ; crash n2 ; step": `─+▶·+✗·*✗?`,
		send + " ; crash n1 ; advance 9ms":                                              `─+✗─*▶`,
	} {
		v := scenariotest.Lines(t, "cluster nodes=2 leader=n1 retransmit=off\nrun until leader ; advance 200ms ; run until idle\n"+commands).View()
		request := facts.BornSince(v.Requests("n1", "n2"), v.LastExec().Born())[0]
		d := drawingOf(scene(v, v.LastExec().Machine), 200, 20)

		got := ""
		for y, m := range d.Rows {
			if m.Machine == request {
				got = strings.Trim(d.bar(y), " │")
			}
		}
		if !regexp.MustCompile("^" + want + "$").MatchString(got) {
			t.Errorf("%s: the bar is %q, want %s:\n%s", commands, got, want, d.cells.Plain())
		}
	}
}
