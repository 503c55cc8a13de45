package tui

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"raftscope/internal/scenario/lesson"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// drawMessage draws a message at the end of the words, or above the page of a scenario if there
// is no room for words.
func (d *display) drawMessage(c grid.Canvas, st *status) {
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

// drawKeys draws the last row: the keys that make sense now.
func (d *display) drawKeys(c grid.Canvas, st *status) {
	w, _ := c.Size()
	d.frame.keys = d.frame.keys[:0]
	if top := d.dialogs.top(); top != nil {
		d.pinned = keySpan{}
		d.drawHints(c, hintsOf(top.Keys().Bindings), w)
		return
	}
	all := d.screen().likelyKeys(d, st)
	help := hintFor("?")
	end := w - hintWidth(help) - 1
	if len(d.frame.crumbs) > 0 {
		all = append(all, hintFor("p"))
	}
	var needed []string
	if st.truncates && st.Present && !st.pace.on {
		needed = truncationKeys
	}
	if at := slices.Index(all, playHint); at >= 0 && d.offersReplay(st) {
		all = slices.Insert(all, at+1, hintFor("R"))
		if !st.Cluster {
			needed = playKeys
		}
	}
	if own := d.selectionKeys(st); len(own)+len(needed) > 0 {
		all = withSelectionKeys(d.withInspector(all, st, math.MaxInt), own, needed, end-2)
	} else {
		all = d.withInspector(all, st, end-2)
	}
	d.drawHints(c, all, end-2)
	d.drawHint(c, keySpan{hint: help, from: end, to: w - 1})
}

// widthOffer is the width from which the last row offers the inspector. A narrower one only has room for the main keys.
const widthOffer = 80

// withInspector adds the keys of the explanation if it has the cursor. If it is hidden, the key that shows it takes the last place
// before column end.
func (d *display) withInspector(all []hint, st *status, end int) []hint {
	inspect := hintFor("i")
	if d.focus == regionExplain {
		inspect.does = "back"
		return slices.Insert(all, 0, hint{"j k", "scroll"}, inspect)
	}
	if d.size.W < widthOffer || d.scene.Selected == 0 || d.onFiles() || d.derived() || d.page().has(timeless) || st.pace.on || st.stage.Walk.IsLesson() {
		return all
	}
	gap := hintGap(all, end)
	at, x := 0, 1+hintWidth(inspect)
	for ; at < len(all); at++ {
		if all[at].does == bothWays.does && x+hintWidth(all[at])+gap > end {
			all[at].does = bothWaysShort
		}
		if x += hintWidth(all[at]) + gap; x > end {
			break
		}
	}
	return slices.Insert(all, at, inspect)
}

// These stand for two keys each, which go back and forward.
var (
	bothWays = hint{"[ ]", "back, forward"}
	turnPage = hint{"{ }", "pages"}
	paceKeys = hint{"+ -", "pace"}
)

// bothWaysShort leaves room for the inspector's key in 80 columns.
const bothWaysShort = "back/forward"

// steadyKeys begin the row of a paused cluster, whatever the subject is doing.
const steadyKeys = "w s f"

// truncationKeys stay in the row while a truncation is stepped.
var truncationKeys = []string{"s", "f", "u"}

// playKeys stay in the row of a recording.
var playKeys = []string{"space", "R"}

var playHint = hint{"space", "play"}

// offersReplay reports whether view 1 has something for R to play.
func (d *display) offersReplay(st *status) bool {
	return d.view == viewTree && !d.derived() && st.bug.Exhibit == nil && playable(d.scene).Known()
}

// leadingKeys returns how many keys at the start of a row keep their places: the steady ones, or else the first.
func leadingKeys(all []hint) int {
	n := 0
	for key := range strings.SplitSeq(steadyKeys, " ") {
		if n == len(all) || all[n].key != key {
			return min(1, len(all))
		}
		n++
	}
	return n
}

// likelyKeys returns the keys for the last row of a run.
func (st *status) likelyKeys() []hint {
	w := st.stage.Walk
	switch {
	case st.Wall && st.Present:
		return likelyWallKeys()
	case st.pace.playing():
		return []hint{{"space", "skip to the end"}, bothWays}
	case st.pace.on:
		all := append(st.withNextLesson(nil), hint{"space", "stop"})
		switch {
		case !st.pace.live:
			all = append(all, bothWays, paceKeys)
		case st.truncates:
			all = append(all, hintFor("u"), hintFor("x"), paceKeys, bothWays)
		case st.load.Exists():
			all = append(all, hintFor("x"), hintFor("X"), paceKeys, hintFor("L"), bothWays)
		case st.scene.View.NewestLeader() == "":
			all = append(all, bothWays, hintFor("P"), hintFor("x"), paceKeys)
		default:
			all = append(all, bothWays, hintFor("w"), hintFor("x"), paceKeys)
		}
		return append(all, hints("tab :")...)
	case st.truncates && st.Present && w == nil:
		return slices.Concat(hints(steadyKeys+" space x u"), st.withBranches(nil), []hint{bothWays}, hints("tab :"))
	case st.truncates && st.Present && w.IsLesson():
		return append(hints("s f u"), slices.DeleteFunc(st.lessonKeys(), func(h hint) bool { return slices.Contains(truncationKeys, h.key) })...)
	case st.truncates && st.Present:
		return append(hints("s f u x"), bothWays)
	case st.stage.Walk.IsLesson():
		return st.lessonKeys()
	case w != nil && st.Live && !(w.Over() && st.Moment.End):
		all := []hint{{"space", "continue"}}
		if w.Progress().Ran > 0 {
			all = append(all, turnPage)
		}
		return append(append(all, bothWays), hints("s w x tab :")...)
	case !st.Present:
		all := append(make([]hint, 0, 16), bothWays, playHint)
		switch {
		case st.Follows && st.Moment.End:
			all[1] = hint{"space", "stop"}
		case st.Cluster, st.Follows, st.outdated:
			all = append(all, hintFor("end"))
		}
		if st.Part.Joined() {
			all = append(all, hintFor("c"))
		}
		all = append(st.withBranches(all), hintFor("/"), hintFor("e"))
		if st.canAct {
			all = append(all, hintFor("w"), hintFor("x"))
		}
		return append(all, hintFor("tab"), hintFor("<"))
	}
	all := hints(steadyKeys + " space x")
	if st.load.Exists() || st.scene.View.Calls() == 0 {
		all = append(all, hintFor("L"))
	}
	all = append(st.withBranches(all), bothWays)
	return append(all, hints("tab : u")...)
}

// withBranches adds the key for the list of branches, if there are several.
func (st *status) withBranches(all []hint) []hint {
	if st.branch != "" {
		return append(all, hintFor("|"))
	}
	return all
}

// withNextLesson adds the key for the next lesson, at the end of one.
func (st *status) withNextLesson(all []hint) []hint {
	if st.stage.OffersNext() {
		return append(all, hint{"enter", "next lesson"})
	}
	return all
}

// lessonKeys returns the keys for the last row in a lesson.
func (st *status) lessonKeys() (all []hint) {
	w := st.stage.Walk
	switch {
	case !st.Live || errors.Is(st.message.err, walk.ErrChanged):
		return hints("r q")
	case w.Hurrying() && st.busy:
		return hints("q")
	case st.stage.Answering():
		all = append(answerKeys(st.stage.Question()), hint{"tab", "look around"})
	case st.stage.Question() != nil:
		all = append(all, hint{"space", "back to the question"}, hintFor("tab"))
	case st.stage.Task() != nil:
		solution := hint{":solution", "(give up)"}
		if all = hints("w x space"); st.stage.Task().GoesBack {
			all = hints("u [ space")
		}
		return append(all, hint{"r", "again"}, solution,
			hintFor("s"), hint{"}", "skip"}, hintFor("tab"), hintFor("W"))
	case w.Stepwise():
		all = append(all, hint{"space", "next command"})
	case st.stage.Ended():
		quit := hintFor("q")
		if st.unsaved {
			quit.does = "save or quit"
		}
		return append(append(st.withNextLesson(all), quit), hints("w x space s W")...)
	default:
		all = append(all, hint{"space", "continue"})
	}
	all = append(all, hintFor("W"))
	if w.Progress().Shown > 1 {
		all = append(all, turnPage)
	}
	return append(all, hints("q r w x")...)
}

// answerKeys returns the keys that answer a question.
func answerKeys(q *lesson.Question) []hint {
	digits := fmt.Sprint("1–", len(q.Choices))
	if len(q.Choices) == 10 { // the last one has the key 0
		digits = "0–9"
	}
	switch q.Form {
	case lesson.Number:
		return []hint{{"0–9", "type a number"}, {"enter", "answer"}}
	case lesson.Order:
		return []hint{{digits, "in order"}, {"backspace", "undo"}}
	}
	return []hint{{digits + " or enter", "answer"}}
}

// drawHints draws as many keys as fit before column end.
func (d *display) drawHints(c grid.Canvas, all []hint, end int) {
	for _, k := range placeHints(all, d.pinned, end) {
		d.drawHint(c, k)
	}
}

func hintWidth(b hint) int { return grid.Width(b.key) + 1 + grid.Width(b.does) }

func (d *display) drawHint(c grid.Canvas, k keySpan) {
	x := c.Text(k.from, 0, theme.Strong, k.key)
	c.Text(x+1, 0, theme.Soft, k.does)
	d.frame.keys = append(d.frame.keys, k)
}

// hint is a key in the last row. Without words, it is left out.
type hint struct{ key, does string }

// hintFor returns the usual hint for a key.
func hintFor(name string) hint {
	return hint{name, cmp.Or(runKey(name), lookUp(name, joinedKeys, bugKeys)).short}
}

// hints is hintFor for keys with blanks between them.
func hints(names string) []hint {
	all := make([]hint, 0, 16) // with room for the whole row
	for name := range strings.SplitSeq(names, " ") {
		all = append(all, hintFor(name))
	}
	return all
}

// hintsOf returns the hints for the keys of a dialog.
func hintsOf(bindings []keys.Binding) (all []hint) {
	for _, b := range bindings {
		all = append(all, hint{b.Keys[0], b.Short})
	}
	return all
}
