package tui

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/theme"
)

// drawMessage draws a message at the end of the words, or above the page of a scenario if there
// is no room for words.
func (d *display) drawMessage(c grid.Canvas, st *runStatus) {
	w, lines := d.size.W, st.message.lines(d.size)
	end := d.layout.keys.Y
	if at := &d.layout; !at.page.Empty() && at.words.Empty() {
		end = at.page.Y - 1
	}
	for i, line := range lines {
		y := end - len(lines) + i
		c.Fill(0, y, w, theme.Ink, ' ')
		c.Cut(3, y, w-4, theme.Strong, line)
	}
	if st.message.bad && len(lines) > 0 {
		c.Rune(1, end-len(lines), theme.Bad, theme.Failed)
	}
}

// drawKeys draws the last row: the steady keys of the kind of run, the one key that is needed most, and the help.
func (d *display) drawKeys(c grid.Canvas, st *runStatus) {
	w, _ := c.Size()
	if top := d.dialogs.top(); top != nil {
		d.frame.offerKeys(c, placeDialogKeys(d.frame.keys[:0], top.Keys().Bindings, w))
	} else {
		d.frame.offerKeys(c, d.placeKeys(d.frame.keys[:0], st, w))
	}
}

// placeKeys returns the keys of a row of some width, as they are at the moment on the screen.
func (d *display) placeKeys(spans []keySpan, st *runStatus, width int) []keySpan {
	help := keySpan{keyHint: hintFor("?"), to: width - 1}
	help.from = help.to - hintWidth(help.keyHint)
	room := roomFor(width, help.from-2)

	row, lacks := d.screen().steadyKeys(d, st)
	spans, last := row.place(spans, room, lacks)
	for i := range spans {
		spans[i].showIntent(st)
	}

	for _, h := range d.screen().neededKeys(d, st) {
		if slices.ContainsFunc(spans, func(k keySpan) bool { return k.key == h.key }) {
			continue
		}

		k := keySpan{keyHint: h, from: last}
		k.showIntent(st)
		k.to = last + hintWidth(k.keyHint)
		if k.to <= room.end {
			return append(spans, k, help)
		}
	}
	return append(spans, help)
}

// placeDialogKeys returns as many keys of a dialog as fit before column end.
func placeDialogKeys(spans []keySpan, bindings []keys.Binding, end int) []keySpan {
	const gap = 3
	x := 1
	for _, b := range bindings {
		h := keyHint{b.Keys[0], b.Short}
		if h.does == "" {
			continue
		}
		if x+hintWidth(h) > end {
			break
		}
		spans = append(spans, keySpan{keyHint: h, from: x, to: x + hintWidth(h)})
		x += hintWidth(h) + gap
	}
	return spans
}

// keyHint is a key in the last row, with its words.
type keyHint struct{ key, does string }

// hintFor returns the usual hint for a key.
func hintFor(name string) keyHint {
	k := runKey(name)
	if k == nil {
		k = lookUp(name, joinedKeys, bugKeys)
	}
	return keyHint{name, k.short}
}

func hintWidth(b keyHint) int { return grid.Width(b.key) + 1 + grid.Width(b.does) }

// keySpan is a key at its place in the last row.
type keySpan struct {
	keyHint
	from, to int
	isDim    bool
	dimHalf  string // of a pair like "{ }", the only key that would refuse; or empty
}

// showIntent shows what the key would do.
func (k *keySpan) showIntent(st *runStatus) {
	first, second, isPair := strings.Cut(k.key, " ")
	in := st.ask(first)
	if !isPair {
		k.does = cmp.Or(in.words, k.does)
		k.isDim = in.refuses
		return
	}

	switch other := st.ask(second); {
	case in.refuses && other.refuses:
		k.isDim = true
	case in.refuses:
		k.dimHalf = first
	case other.refuses:
		k.dimHalf = second
	}
}

// dimKey is the style of a key that would refuse. It stays readable in all themes. Without colors, it is faint and not bold.
const dimKey = theme.Down

func (k keySpan) draw(c grid.Canvas) {
	name, words := theme.Strong, theme.Soft
	if k.isDim {
		name, words = dimKey, dimKey
	}

	x := c.Text(k.from, 0, name, k.key)
	c.Text(x+1, 0, words, k.does)
	if k.dimHalf != "" {
		before, _, _ := strings.Cut(k.key, k.dimHalf)
		c.Text(k.from+grid.Width(before), 0, dimKey, k.dimHalf)
	}
}

// keyAt returns the key that a click at a column presses. In "{ } slides", only the second name presses the second key.
func (k keySpan) keyAt(x int) string {
	names := strings.Fields(k.key)
	if len(names) != 2 {
		return names[0]
	}

	x -= k.from
	isOnSecond := grid.Width(names[0]) < x && x <= grid.Width(k.key)
	if isOnSecond {
		return names[1]
	}
	return names[0]
}

// spanAt returns the key at a column of the last row.
func (f *frameCache) spanAt(x int) (keySpan, bool) {
	for _, k := range f.keys {
		if k.from <= x && x < k.to {
			return k, true
		}
	}
	return keySpan{}, false
}

// clickKey presses the key under the mouse in the last row. again means the second half of a double click.
func (m *Model) clickKey(at tea.Mouse, again bool) {
	span, ok := m.display.frame.spanAt(at.X)
	if !ok {
		return
	}

	key := span.keyAt(at.X)
	if again && key != m.lastClick.key { // a dialog has opened or closed under the pointer
		return
	}
	m.lastClick.begin(at, m.clock.Now(), key)
	m.message.clear()

	if line, isCommand := strings.CutPrefix(key, ":"); isCommand && line != "" {
		m.runLine(line)
		return
	}
	m.onKey(key, "")
}
