package tui

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/timeline"
	"raftscope/tui/internal/theme"
)

// headerPart is a part of the header. Later parts are left out first.
type headerPart struct {
	text  string
	style grid.Style
}

// problemMin is the smallest width of a shortened part of the header.
const problemMin = 12

// endReturns begins the part that says where the present is.
const endReturns = "end returns to "

// atRest is the state of a recording that is loaded and does not play.
const atRest = "recording"

// wallClock is the state of a cluster that always runs.
const wallClock = "wall clock"

// commandMax is how many characters of a running command the header shows.
const commandMax = 24

// drawHeader draws the first row: the time, what the run is doing, and the views.
func (m *Model) drawHeader(c grid.Canvas) {
	first, parts := m.now(), m.headerParts()
	if m.onFiles() {
		first, parts = m.filesHeader()
	}
	x := c.Text(1, 0, theme.Strong, first)
	needed := grid.Width(parts[0].text)
	trust := m.trustParts()
	if m.run.Joined() {
		for _, part := range append(m.joinedParts(m.state())[1:], trust...) {
			needed += 2 + grid.Width(part.text)
		}
	}
	if name := m.branches.name(m.branch, m.size.W); name != "" {
		needed += 2 + len(name)
	}
	if all := m.problems(); len(all) > 0 {
		needed += 2 + grid.Width(all[0])
	}
	right := m.drawViews(c, x+2+needed)
	for _, part := range parts {
		room := right - x - 3
		if strings.HasPrefix(part.text, endReturns) && !grid.Fits(part.text, room) {
			continue // half a time is a wrong time, and the timeline has it too
		}
		if slices.Contains(trust, part) && !grid.Fits(part.text, room) {
			return // half a number is a wrong number
		}
		if room < min(grid.Width(part.text), problemMin) {
			return
		}
		x = c.Cut(x+2, 0, room, part.style, part.text)
	}
}

// now returns the time of the moment on the screen.
func (m *Model) now() string {
	if m.derived() {
		return m.derivedTime()
	}
	return seconds(m.scene.View.Now())
}

// seconds returns a virtual time as text: 3.322899 s.
func seconds(at sm.Time) string { return pane.Seconds(max(0, at)) + " s" }

// headerParts returns the state of the run first, then problems, then the rest.
func (m *Model) headerParts() []headerPart {
	parts := []headerPart{m.state()}
	if m.derived() {
		parts = m.derivedParts(parts[0])
	} else if m.run.Joined() {
		parts = m.joinedParts(parts[0])
	}
	switch {
	case !m.run.WallClock(), parts[0].text == wallClock:
	case parts[0].text == atRest:
		parts[0].text = "recorded on the " + wallClock
	default:
		parts = append(parts, headerPart{wallClock, theme.Ink})
	}
	if name := m.branches.name(m.branch, m.size.W); name != "" {
		parts = append(parts, headerPart{name, theme.Ink})
	}
	if m.scene.Mode == pane.History && !m.pace.on {
		parts = append(parts, headerPart{endReturns + timeline.End(m.scene.Last), theme.Soft})
	}
	for _, text := range m.problems() {
		parts = append(parts, headerPart{text, theme.Strong})
	}
	parts = append(parts, m.trustParts()...)
	switch {
	case m.last.recorded():
		parts = append(parts, headerPart{"recording to " + grid.Clean(filepath.Base(m.last.Recording)), theme.Soft})
	case m.src.Name != "":
		parts = append(parts, headerPart{grid.Clean(filepath.Base(m.src.Name)), theme.Soft})
	}
	if m.controller != nil && !m.onWallClock() {
		parts = append(parts, headerPart{fmt.Sprintf("seed %d", m.src.Seed), theme.Soft})
	}
	return parts
}

// state says what the run is doing.
func (m *Model) state() headerPart {
	switch l, doing := m.loading, m.queue.doing(m.branches.brancher); {
	case doing != "":
		return headerPart{doing, theme.Strong}
	case m.search.on:
		return headerPart{"searching, esc stops", theme.Strong}
	case m.pace.on && !m.pace.live:
		return headerPart{"playing " + m.pace.String(), theme.Ink}
	case m.pace.on:
		return headerPart{"running " + m.pace.String(), theme.Ink}
	case m.scene.Mode == pane.History:
		return headerPart{" PAST ", theme.Past}
	case m.last.Dead != nil:
		return headerPart{"the cluster's process has died", theme.Strong}
	case m.onWallClock():
		return headerPart{wallClock, theme.Ink}
	case m.controller != nil:
		return headerPart{"paused", theme.Ink}
	case l.Awaited != "":
		return headerPart{"recording, waiting for " + l.Awaited, theme.Strong}
	case l.Following && l.Stale > 0:
		return headerPart{"recording, no news for " + grammar.FormatDuration(l.Stale.Truncate(time.Second)), theme.Strong}
	case l.Following:
		return headerPart{"recording, following", theme.Ink}
	case m.src.Load != nil && !l.Done && l.Size > 0:
		return headerPart{fmt.Sprintf("recording, reading %d%%", min(99, 100*l.Bytes/l.Size)), theme.Ink}
	}
	return headerPart{atRest, theme.Ink}
}

// problems returns what is wrong with the recording.
func (m *Model) problems() (out []string) {
	var l Loading
	if m.controller == nil {
		l = m.loading
	}
	if m.last.Unrecorded != "" {
		out = append(out, "not recorded: "+oneLine(m.last.Unrecorded))
	}
	if text := m.memory.warning(m.last.Full); text != "" {
		out = append(out, text)
	}
	if l.Err != nil {
		out = append(out, "reading stopped: "+oneLine(l.Err.Error()))
	}
	switch d := m.run.Damage(); {
	case l.Damage != "":
		out = append(out, oneLine(l.Damage))
	case l.Done && !l.Complete && !l.Following:
		out = append(out, "not closed properly")
	case d.Events > 0:
		out = append(out, plural(d.Events, "event")+" skipped")
	}
	return out
}

// drawViews draws the views at the right end, after column from. It returns the column where
// they begin. Without room, it only names the current one.
func (m *Model) drawViews(c grid.Canvas, from int) int {
	w, _ := c.Size()
	all := command.Views()
	for _, try := range []struct {
		gap   int
		names bool // they need two blanks, or a number seems to belong to the name before it
	}{{3, true}, {2, true}, {2, false}, {1, false}} {
		texts, width := make([]string, len(all)), 1
		for i, v := range all {
			texts[i] = fmt.Sprint(v.Number)
			if m.derived() && view(v.Number) == viewTree {
				v.Name = "story"
			}
			if m.files.view != nil && view(v.Number) == viewLogs {
				v.Name = "files"
			}
			if both := m.derived() && m.src.Files != nil; try.names || view(v.Number) == m.view || both && view(v.Number) <= viewLogs {
				texts[i] += " " + v.Name
			}
			width += len(texts[i]) + try.gap
		}
		if x := w - width; x >= from+2 || try.gap == 1 {
			for i, v := range all {
				style := theme.Soft
				if view(v.Number) == m.view {
					style = theme.Strong | grid.Underline
				} else if m.files.alone {
					style = theme.Line
				}
				m.frame.views[v.Number] = x + try.gap
				x = c.Text(x+try.gap, 0, style, texts[i])
			}
			return w - width
		}
	}
	return w
}
