package tree

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/theme"
)

// The bar of a message shows its trip. Only what has arrived has a head:
//
//	───▶····───▶✓     answered
//	───               in flight
//	─✗··········✗     dropped. The dim cross is the sender's timeout
//	───▶····─✗··✗     its answer is dropped
//	───▶··✗·····✗     its receiver has gone down
//	◆···········      held
//	─✗─▶              its sender has gone down or given up, but it has still arrived
//
// Signs that fall into one column stand next to each other, in their order.

// overhang is how many columns after the axis such signs may take.
const overhang = 2

// placedSign is a sign with its time and its column.
type placedSign struct {
	styledSign
	at sm.Time
	x  int
}

var (
	arrivalSign = styledSign{theme.Head, theme.Net}
	lossSign    = styledSign{theme.Failed, theme.Bad}
	holdSign    = styledSign{theme.Fault, theme.Spike}
	giveUpSign  = styledSign{theme.Failed, theme.Soft}
)

// message draws the trip of a message, and the sign with which its call has ended.
func (b *barPainter) message(v replay.View, m replay.MachineView, end sm.Time, ended styledSign) {
	trip := facts.TripOf(v, m)
	signs := make([]placedSign, 0, 4)
	wasHeld := false
	latency.TripSpans(v, m, trip, func(s latency.BarSpan) {
		b.piece(s.From, s.To, s.Class)
		first, last := b.a.column(s.From), b.a.column(s.To)
		if s.Held && !wasHeld {
			signs = append(signs, placedSign{holdSign, s.From, first})
		}
		wasHeld = s.Held

		switch {
		case s.Tip == facts.LegArrived:
			signs = append(signs, placedSign{arrivalSign, s.To, max(first, last-1)})
		case s.Tip.IsLost() && s.Class == latency.Network && b.a.has(s.To):
			b.free = max(last, first+1) // it has left, however briefly
			b.c.Fill(first, 0, b.free-first, theme.Bad, theme.Shaft)
			signs = append(signs, placedSign{lossSign, s.To, b.free})
		case s.Tip.IsLost():
			signs = append(signs, placedSign{lossSign, s.To, last})
		}
	})

	if ended == lossSign && trip.IsLost() {
		ended = giveUpSign
	}
	before := 0
	for before < len(signs) && signs[before].at <= end {
		before++
	}
	b.signs(slices.Insert(signs, before, placedSign{ended, end, b.a.column(end)}))
}

// signs draws signs from left to right. Two equal marks in one column count as one.
func (b *barPainter) signs(all []placedSign) {
	last := placedSign{x: -1}
	for _, s := range all {
		isRepeat := s.mark == last.mark && s.x <= last.x
		if s.mark == 0 || isRepeat || !b.a.has(s.at) {
			continue
		}

		s.x = max(s.x, last.x+1)
		s.draw(b.c, s.x, 0)
		last = s
	}
}
