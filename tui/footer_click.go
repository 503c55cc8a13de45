package tui

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/grid"
)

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
