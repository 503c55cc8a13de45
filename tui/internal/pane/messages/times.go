package messages

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/tui/internal/theme"
)

// drawTimes writes the time of each row relative to the moment shown. Rows of the same instant share it. The unit
// is only written where it changes.
func (d *diagramPainter) drawTimes() {
	if !d.showsNow() {
		d.drawClock()
		return
	}
	var before, unit string
	for i := d.top; i < min(d.top+d.h, len(d.rows)); i++ {
		y := d.y(i)
		switch {
		case i == d.now:
			x := d.c.Rune(1, y, theme.Strong, theme.Now)
			d.c.Text(x+1, y, theme.Strong, "now")
			before = ""
			continue
		case i > d.now && i < d.past:
			continue
		}
		sign, away := '+', d.rows[i].first-d.s.View.Now()
		if away < 0 {
			sign, away = '−', -away
		}
		u := human.UnitOf(max(away, 1e6)) // never µs
		text := u.Text(max(away, 1e4))    // no row is at −0.00
		if text == before && u.Name == unit {
			continue
		}
		x := d.c.Right(7, y, theme.Soft, text)
		d.c.Rune(x-1, y, theme.Soft, sign)
		if u.Name != unit {
			d.c.Text(8, y, theme.Soft, u.Name)
		}
		before, unit = text, u.Name
	}
}

// showsNow reports whether the moment shown is on the screen.
func (d *diagramPainter) showsNow() bool { return d.now >= d.top && d.now < d.top+d.h }

// drawClock writes the time of each row in the run. Far from the moment shown, three digits of a distance would be the
// same on all rows.
func (d *diagramPainter) drawClock() {
	before := ""
	for i := d.top; i < min(d.top+d.h, len(d.rows)); i++ {
		if text := clock(d.rows[i].first); text != before {
			d.c.Right(timeWidth-1, d.y(i), theme.Soft, text)
			before = text
		}
	}
}

// clock returns a time in seconds, to the microsecond if there is room.
func clock(at sm.Time) string {
	text := human.Micros(at)
	return strings.TrimSuffix(text[:min(len(text), timeWidth-2)], ".")
}
