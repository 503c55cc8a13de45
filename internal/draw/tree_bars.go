package draw

import (
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// rowBar draws what the machine of a row did over time.
type rowBar struct {
	*treePicture
	row   int
	m     replay.MachineView
	y     float64
	stop  sm.Time // when the machine ended, or now
	free  float64 // right end of what is drawn so far
	named sm.Time // the end of the last state that the bar explains
}

// fills are the colors of what is busy.
var fills = [...]Role{latency.Waiting: Paper, latency.Computing: Compute, latency.Disk: Disk, latency.Network: Network}

// The sizes of bars.
const (
	shortest  = 0.7  // shorter parts of a bar are left out, unless they are work
	waitMin   = 5.0  // a shorter hollow box would look solid
	workMin   = 1.5  // work is visible even if it is very short
	pad       = 6.0  // on each side of a text in a bar
	older     = 8.0  // how far the bar of an older machine begins before the axis
	wordsMin  = 40.0 // room for words after a bar
	markWidth = 16.0 // of the mark after a bar
	explained = 10.0 // the legend explains arrows that are longer than this
	cutMin    = 6    // letters of a state whose name is cut
)

// bar draws the bar of a row, how it ended, and how long it took.
func (t *treePicture) bar(i int) {
	r := &t.rows[i]
	if r.wait != nil {
		t.waitBar(i)
		return
	}
	b := &rowBar{treePicture: t, row: i, y: t.middle(i), free: max(t.x(r.Born()), t.left)}
	t.begin(i)
	if t.isLate(r.MachineView) {
		b.late(r.Born())
	}
	b.machine(r.MachineView)
	for _, m := range r.more {
		if b.m.Failed() && !t.isLate(m) && b.free+markWidth < b.x(m.Born()) {
			b.mark(false)
		}
		b.machine(m)
	}
	motion, end := t.finishTime(r.last())
	took := end - r.Born()
	t.end(r.last(), motion, took)
	b.finish(motion)
	b.drawDuration(took, motion == replay.Running)
}

// drawDuration writes how long a row took, or has been running.
func (b *rowBar) drawDuration(took sm.Time, running bool) {
	if took <= 0 {
		return
	}
	text := human.Duration(took)
	if running {
		text += "…"
	}
	b.Text(b.W-margin, b.y+b.size.text*0.36, text, Style{Size: b.size.text - 1, Align: Right})
}

// late says when a machine begins, in place of a bar that is beyond the axis.
func (b *rowBar) late(born sm.Time) {
	text := "later, at " + human.Duration(born-b.rows[0].Born())
	b.addDescription(" " + text + ",")
	style := b.remarkStyle(Right)
	b.Text(b.right, b.y+style.Size*0.35, text, style)
	b.free = b.right
}

// machine draws the states of one machine.
func (b *rowBar) machine(m replay.MachineView) {
	b.m = m
	if _, b.stop = b.finishTime(m); b.isLate(m) {
		return
	}
	latency.SpansOf(b.v, m, b.stop, func(s latency.BarSpan) {
		means := ""
		if !s.Held {
			means = stateTooltip(b.v, m, s.State)
		}
		if s.Class == latency.Network {
			b.message(s, means)
		} else {
			b.piece(s.Class, clean(s.Word(m)), means, s.From, s.To)
		}
		if s.Tip.IsLost() && b.x(s.To) <= b.right {
			b.loss()
		}
	})
}

// piece draws a part of a state.
func (b *rowBar) piece(class latency.ResourceClass, name, means string, from, to sm.Time) {
	x, end := max(b.free, b.x(from)), min(b.x(to), b.right)
	if class != latency.Waiting && to > from {
		end = max(end, b.x(from)+workMin)
	}
	if end-x < shortest || x > b.right || to < b.rows[0].Born() {
		return
	}

	b.free = end
	took := human.Duration(to - from)
	tip := name + " " + took + means
	isNamed := false
	switch {
	case class != latency.Waiting:
		isNamed = b.work(x, end, class, name, took, tip)
	case from < b.rows[0].Born():
		isNamed = b.waiting(b.left-older, end, name, took, tip)
		b.openEdge()
	case end-x < waitMin:
		b.Fill(b.box(x, end), 0, Edge, tip)
	default:
		isNamed = b.waiting(x, end, name, took, tip)
	}
	if isNamed {
		b.named = to
	}
}

func (b *rowBar) box(x, end float64) Box {
	return rect(x, b.y-b.size.bar/2, max(end-x-1, 1), b.size.bar)
}

// waiting draws a hollow box. It reports whether that has room for the name.
func (b *rowBar) waiting(x, end float64, name, took, tip string) bool {
	b.used[latency.Waiting] = true
	b.Outline(b.box(x, end), 2, Paper, Edge, tip)
	if len(b.rows[b.row].more) > 0 {
		took = "" // it would only be about one of the machines
	}
	return b.inside(x, end, OnWait, name, took)
}

// openEdge dashes the left edge of a bar that begins before the axis.
func (b *rowBar) openEdge() {
	x, y, height := b.left-older, b.y-b.size.bar/2, b.size.bar
	b.Fill(rect(x-1, y-1, 4, height+2), 0, b.rowBackground(b.row), "")
	b.Dashed(Edge, 1, Pt(x+3, y), Pt(x+3, y+height))
}

// work draws a solid box. It reports whether that has room for the name.
func (b *rowBar) work(x, end float64, class latency.ResourceClass, name, took, tip string) bool {
	ink := OnCompute
	if class == latency.Disk {
		ink = OnDisk
	}
	b.used[class] = true
	b.Fill(b.box(x, end), 2, fills[class], tip)
	if len(b.rows[b.row].more) > 0 {
		return false // words would only be about one of the machines
	}
	return b.inside(x, end, ink, name, took)
}

// inside writes a state into a part of the bar, with its duration if that fits. It reports whether there is room for the name.
func (b *rowBar) inside(x, end float64, role Role, name, took string) bool {
	style := Style{Size: b.size.text - 1.5, Role: role}
	room := end - x - 1 - 2*pad
	text := strings.TrimSpace(name + " " + took)
	if style.Width(text) > room {
		text = style.Cut(name, room)
	}
	if style.Width(name) > room && utf8.RuneCountInString(text) <= cutMin {
		return false
	}

	b.Text(x+pad, b.y+style.Size*0.35, text, style)
	return true
}

// message draws the way of a request or an answer. It only has a head if it has arrived.
func (b *rowBar) message(s latency.BarSpan, means string) {
	x := max(b.free, b.x(s.From))
	if x > b.right || s.To < b.rows[0].Born() {
		return
	}

	end := max(min(b.x(s.To), b.right), x+workMin)
	if s.Tip.IsLost() {
		end = max(end, x+pad)
	}
	b.free = end
	b.named = s.To // by the legend
	took := human.Duration(s.To - s.From)
	b.Fill(b.box(x, end), 0, None, clean(s.Word(b.m))+" "+took+means)

	switch left, right := Pt(x, b.y), Pt(end, b.y); {
	case s.Tip.IsLost():
		b.Line(Bad, 1.6, left, right)
	case s.Tip == facts.LegArrived && b.x(s.To) <= b.right+1:
		b.used[latency.Network] = b.used[latency.Network] || end-x > explained
		b.Arrow(Network, 2, left, right)
	default:
		b.hasFlight = b.hasFlight || end-x > explained
		b.Line(Network, 2, left, right)
	}

	style := b.remarkStyle(Center)
	if style.Width(took)+4*pad < end-x {
		b.Text((x+end-pad)/2, b.y+style.Size*0.35, took, style)
	}
}

// loss draws a cross where a message was lost.
func (b *rowBar) loss() {
	const size = 3.5
	b.hasLoss = true
	b.Cross(Bad, Pt(b.free+size, b.y), size)
	b.free += 3 * size
}

// finish draws how the machine ended, and says why it failed.
func (b *rowBar) finish(motion replay.Motion) {
	ending, why := latency.EndingOf(b.v, b.m)
	later := ending != latency.BarLost && (motion == replay.Running || b.x(b.stop) > b.right+1 && !b.isLate(b.rows[b.row].MachineView))
	room := b.W - margin - tookWidth - b.free - besideBar
	text := ""
	switch {
	case b.m.Kind().Model() == catalog.LoggedLine:
		text = narrate.Source(b.m)
	case ending == latency.BarFailed:
		text = b.reasonOf(b.row)
	case why != "":
		text = why
	case ending == latency.BarRemoved && later:
		text = "removed later"
	case len(b.rows[b.row].more) == 0:
		text = b.unnamed(motion, room)
	case motion == replay.NeverMoved, b.m.Kind().Ordinary() == catalog.Entry: // they share only this state
		text = stateName(b.m, b.m.State())
	}
	switch {
	case later:
		b.continues = true
		b.ellipsis(b.free+3, b.y)
	case ending == latency.BarLost: // its bar has the cross
	case ending == latency.BarInterrupted, ending == latency.BarStored, ending == latency.BarCached: // neither done nor failed
	case motion != replay.NeverMoved || ending.IsBad(): // else its state says more than a mark
		b.mark(!ending.IsBad())
	}
	style := b.remarkStyle(Left)
	if room > wordsMin {
		b.Text(b.free+besideBar, b.y+style.Size*0.35, style.Cut(clean(text), room), style)
	}
}

// ellipsis draws three dots after a bar that continues. An arrow would look like the head of a message.
func (t *treePicture) ellipsis(x, y float64) {
	for dot := range 3 {
		t.Fill(rect(x+4*float64(dot), y-1, 2, 2), 1, Edge, "")
	}
}

// mark draws a check mark or a cross after the bar, so that no line runs through it.
func (b *rowBar) mark(good bool) {
	b.Fill(rect(b.free+3, b.y-7, 14, 14), 0, b.rowBackground(b.row), "")
	if at := Pt(b.free+10, b.y); good {
		b.Check(Good, at, 4.8)
	} else {
		b.Cross(Bad, at, 4.6)
	}
}

// remarkStyle is that of the small words next to a bar, or on an arrow.
func (b *rowBar) remarkStyle(align Align) Style {
	return Style{Size: b.size.text - 2, Role: Soft, Align: align, Halo: b.rowBackground(b.row)}
}
