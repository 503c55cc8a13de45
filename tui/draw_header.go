package tui

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// headerPart is a part of the header. Later parts are left out first.
type headerPart struct {
	text  string
	style grid.Style
}

// problemMin is the smallest width of a shortened part of the header.
const problemMin = 12

// presentPart says where the present is, while the screen shows the past. Otherwise it is empty.
func (st *runStatus) presentPart() headerPart {
	if st.scene.Mode != pane.History || st.pace.on {
		return headerPart{}
	}
	return headerPart{"end returns to " + pane.TimelineEnd(st.scene.End), theme.Soft}
}

// atRest is the state of a recording that is loaded and does not play.
const atRest = "recording"

// wallClock is the state of a cluster that always runs.
const wallClock = "wall clock"

// autosaveFails stays in the header for as long as a closed terminal would lose work.
const autosaveFails = "autosave fails"

// commandMax is how many characters of a running command the header shows.
const commandMax = 24

// drawHeader draws the first row: the time, what the run is doing, and the views.
func (d *display) drawHeader(c grid.Canvas, st *runStatus) {
	first, parts := d.screen().header(d, st)
	x := c.Text(1, 0, theme.Strong, first)
	needed := grid.Width(parts[0].text)
	trust := st.trustParts()
	if st.Part.Joined() {
		for _, part := range append(st.joinedParts(st.state())[1:], trust...) {
			needed += 2 + grid.Width(part.text)
		}
	}
	if st.unkept {
		needed += 2 + len(autosaveFails)
	}
	if st.branch != "" {
		needed += 2 + len(st.branch)
	}
	if all := st.problems(); len(all) > 0 {
		needed += 2 + grid.Width(all[0])
	}
	if st.load.Exists() {
		needed += 2 + len(st.loadText())
	}
	wanted := x + 1
	for i, part := range parts {
		if i < len(parts)-1 || !st.showsSeed() {
			wanted += 2 + grid.Width(part.text)
		}
	}
	right, named := d.drawViews(c, x+2+needed, wanted, !st.stage.Answering())
	if !named && !d.onFiles() && st.showsSeed() { // it matters less than the names of the views
		parts = parts[:len(parts)-1]
	}
	for _, part := range parts {
		room := right - x - 3
		if !grid.Fits(part.text, room) && part == st.presentPart() {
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

// time returns the time of the moment on the screen.
func (st *runStatus) time() string {
	fast := st.pace.on && (st.pace.speed.Factor >= 1 || st.pace.speed == fullSpeed)
	neverPauses := st.Wall || st.loading.Following // real time drives the run
	watchesLoad := st.scene.Traffic != nil && st.scene.Mode != pane.History
	if fast || watchesLoad && neverPauses { // more digits would be a blur
		return pane.TimelineEnd(st.scene.View)
	}
	return seconds(st.now())
}

// now returns the time from which the next key continues.
func (st *runStatus) now() sm.Time {
	if st.rowTime != nil {
		return *st.rowTime
	}
	return st.scene.View.Now()
}

func (st *runStatus) loadText() string { return "load " + st.load.String() }

// seconds returns a virtual time as text: 3.322899 s.
func seconds(at sm.Time) string { return human.Micros(max(0, at)) + " s" }

// headerParts returns the state of the run first, then problems, then the rest.
func (st *runStatus) headerParts() []headerPart {
	parts := []headerPart{st.state()}
	if st.Part.Derived() {
		if parts[0].text == atRest {
			parts = nil
		}
		parts = slices.Insert(parts, 0, headerPart{" DERIVED FROM LOGS ", theme.Past})
	} else if st.Part.Joined() {
		parts = st.joinedParts(parts[0])
	}
	switch {
	case !st.Part.WallClock(), parts[0].text == wallClock:
	case parts[0].text == atRest:
		parts[0].text = "recorded on the " + wallClock
	default:
		parts = append(parts, headerPart{wallClock, theme.Ink})
	}
	if lag := st.scene.Lag; lag > 0 && st.scene.Hurried {
		parts = slices.Insert(parts, 1, headerPart{" view is " + human.Rounded(lag, 1) + " old ", theme.Past})
	}
	if st.unkept {
		parts = slices.Insert(parts, 1, headerPart{autosaveFails, theme.Strong})
	}
	if st.branch != "" {
		parts = append(parts, headerPart{st.branch, theme.Ink})
	}
	if present := st.presentPart(); present.text != "" {
		parts = append(parts, present)
	}
	if st.resuming != "" && st.doing == "" && parts[0].text != st.resuming {
		parts = append(parts, headerPart{st.resuming, theme.Soft})
	}
	for _, text := range st.problems() {
		parts = append(parts, headerPart{text, theme.Strong})
	}
	if st.load.Exists() {
		parts = append(parts, headerPart{st.loadText(), theme.Ink})
	}
	parts = append(parts, st.trustParts()...)
	switch {
	case st.last.Recorded():
		parts = append(parts, headerPart{"recording to " + grid.Clean(filepath.Base(st.last.Recording)), theme.Soft})
	case st.name != "":
		parts = append(parts, headerPart{grid.Clean(filepath.Base(st.name)), theme.Soft})
	}
	if st.showsSeed() {
		parts = append(parts, headerPart{fmt.Sprintf("seed %d", st.seed), theme.Soft})
	}
	return parts
}

// showsSeed reports whether the last part of the header is the seed.
func (st *runStatus) showsSeed() bool { return st.Cluster && !st.Wall }

// state says what the run is doing.
func (st *runStatus) state() headerPart {
	recording := atRest + ", "
	if st.Part.Joined() { // the time of day needs the room
		recording = ""
	}

	switch l := &st.loading; {
	case st.doing != "":
		return headerPart{st.doing, theme.Strong}
	case st.pace.on && !st.pace.live:
		return headerPart{"playing " + st.pace.String(), theme.Ink}
	case st.pace.on:
		return headerPart{"running " + st.pace.String(), theme.Ink}
	case st.scene.Mode == pane.History:
		return headerPart{" PAST ", theme.Past}
	case st.last.Dead != nil:
		return headerPart{"the cluster's process has died", theme.Strong}
	case st.Wall:
		return headerPart{wallClock, theme.Ink}
	case st.Cluster && st.resuming != "":
		return headerPart{st.resuming, theme.Ink}
	case st.Cluster:
		return headerPart{"paused", theme.Ink}
	case st.outdated, l.Following && !st.Moment.End:
		return headerPart{" PAST ", theme.Past}
	case l.Awaited != "":
		return headerPart{recording + "waiting for " + l.Awaited, theme.Strong}
	case l.Following && l.Stale > 0:
		return headerPart{recording + "no news for " + grammar.FormatDuration(l.Stale.Truncate(time.Second)), theme.Strong}
	case l.Following && st.awaitsStop:
		return headerPart{recording + "following until a hit", theme.Ink}
	case l.Following:
		return headerPart{recording + "following", theme.Ink}
	case st.Reading && l.Size > 0:
		return headerPart{recording + fmt.Sprintf("reading %d%%", min(99, 100*l.Read/l.Size)), theme.Ink}
	case st.Reading:
		return headerPart{recording + "reading", theme.Ink}
	}
	return headerPart{atRest, theme.Ink}
}

// problems returns what is wrong with the recording.
func (st *runStatus) problems() (out []string) {
	l := load.Progress{Complete: true}
	if !st.Cluster {
		l = st.loading
	}
	if st.warning != "" {
		out = append(out, st.warning)
	}
	if st.last.Unrecorded != "" {
		out = append(out, "not recorded: "+oneLine(st.last.Unrecorded))
	}
	if st.memory != "" {
		out = append(out, st.memory)
	}
	if silence := st.silence(); silence != "" {
		out = append(out, silence)
	}
	if late := st.scene.Late; late > 0 {
		out = append(out, "times up to "+human.Duration(sm.Time(late))+" late")
	}
	if l.Err != nil {
		out = append(out, "reading stopped: "+oneLine(l.Err.Error()))
	}
	switch d := st.Run.Damage(); {
	case l.Damage.String() != "":
		out = append(out, oneLine(l.Damage.String()))
	case !st.Reading && !l.Complete && !l.Following:
		out = append(out, "not closed properly")
	case d.Events > 0:
		out = append(out, human.Count(d.Events, "event")+" skipped")
	}
	return out
}

// drawViews draws the views at the right end, after column from. It returns the column where
// they begin, and whether all have their names. Without room, it names the current one, and
// as many of the first ones as fit after column spare. hasKeys is false while the digits answer a question.
func (d *display) drawViews(c grid.Canvas, from, spare int, hasKeys bool) (begin int, named bool) {
	w, _ := c.Size()
	all := prompt.Views()
	if name := viewPages[d.pageOf(viewTree)].name; name != "" {
		all[viewTree-1].Text = name
	}
	if d.files.view != nil {
		all[viewLogs-1].Text = "files"
	}
	for _, try := range []struct {
		gap   int
		names bool // they need two blanks, or a number seems to belong to the name before it
	}{{3, true}, {2, true}, {2, false}, {1, false}} {
		texts, width := make([]string, len(all)), 1
		for i, v := range all {
			texts[i] = fmt.Sprint(i + 1)
			if both := d.derived() && d.files.view != nil; try.names || viewNumber(i+1) == d.view || both && viewNumber(i+1) <= viewLogs {
				texts[i] += " " + v.Text
			}
			width += len(texts[i]) + try.gap
		}
		for i, v := range all {
			if len(texts[i]) > 1 {
				continue
			}
			if try.gap == 1 || w-width-1-len(v.Text) <= max(from, spare) {
				break
			}
			texts[i] += " " + v.Text
			width += 1 + len(v.Text)
		}
		if x := w - width; x > from || try.gap == 1 {
			for i := range all {
				style := theme.Soft
				if viewNumber(i+1) == d.view {
					style = theme.Strong | grid.Underline
				} else if d.files.alone {
					style = theme.Line
				}
				d.frame.offerView(viewNumber(i+1), x+try.gap)
				text := texts[i]
				if !hasKeys { // the names keep their places
					_, text, _ = strings.Cut(text, " ")
				}
				x += try.gap + len(texts[i])
				c.Right(x, 0, style, text)
			}
			return w - width, try.names
		}
	}
	return w, false
}
