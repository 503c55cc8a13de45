package tui

import (
	"slices"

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

// keySpan is the position of a key in the last row.
type keySpan struct {
	from, to int
	verb     keys.Verb
}

// drawKeys draws the last row: the keys that make sense now, the most likely one first.
func (d *display) drawKeys(c grid.Canvas, st *status) {
	w, _ := c.Size()
	d.frame.keys = d.frame.keys[:0]
	if top := d.dialogs.top(); top != nil {
		d.drawBindings(c, top.Keys().Bindings, w)
		return
	}
	all := st.screen.likelyKeys(st)
	help := binding(verbHelp)
	end := w - bindingWidth(help) - 1
	d.drawBindings(c, d.withInspector(all, st, end-2), end-2)
	d.drawBinding(c, end, help)
}

// withInspector adds the keys of the explanation if it has the cursor. If it is hidden, the key that shows it takes the last place
// before column end.
func (d *display) withInspector(all []keys.Binding, st *status, end int) []keys.Binding {
	inspect := binding(verbExplain)
	if d.focus == regionExplain {
		inspect.Short = "back"
		return slices.Insert(all, 0, keys.Binding{Keys: []string{"j k"}, Short: "scroll"}, inspect)
	}
	const widthOffer = 80 // a narrower row only has room for the main keys
	if !d.layout.explain.Empty() || d.size.W < widthOffer || d.scene.Selected == 0 || d.onFiles() || d.derived() || st.pace.on || st.stage.Walk.IsLesson() {
		return all
	}
	at, x := 0, 1+bindingWidth(inspect)
	for ; at < len(all); at++ {
		if all[at].Short == bothWays.Short && x+bindingWidth(all[at])+3 > end {
			all[at].Short = bothWaysShort
		}
		if x += bindingWidth(all[at]) + 3; x > end {
			break
		}
	}
	return slices.Insert(all, at, inspect)
}

// These stand for two keys each, which go back and forward.
var (
	bothWays = keys.Binding{Verb: verbBack, Keys: []string{"[ ]"}, Short: "back, forward"}
	turnPage = keys.Binding{Verb: verbEarlier, Keys: []string{"{ }"}, Short: "pages"}
	paceKeys = keys.Binding{Verb: verbFaster, Keys: []string{"+ -"}, Short: "pace"}
)

// bothWaysShort leaves room for the inspector's key in 80 columns.
const bothWaysShort = "back/forward"

// finishPlan is what the key of verbFinish does on the pages of a truncation.
var finishPlan = keys.Binding{Verb: verbFinish, Keys: []string{"f"}, Short: "go straight to the truncation"}

// likelyKeys returns the keys for the last row of a run.
func (st *status) likelyKeys() []keys.Binding {
	run := binding(verbRun)
	w := st.stage.Walk
	switch {
	case st.wall && st.now:
		return likelyWallKeys()
	case st.pace.playing() && w.IsPlan():
		run.Short = "skip ahead"
		return []keys.Binding{run, finishPlan, bothWays}
	case st.pace.playing():
		run.Short = "skip to the end"
		return []keys.Binding{run, bothWays}
	case st.pace.on:
		run.Short = "stop"
		all := append(st.withNextLesson(nil), run)
		switch {
		case !st.pace.live:
			all = append(all, bothWays, paceKeys)
		case st.load.exists():
			all = append(all, binding(verbFaults), paceKeys, binding(verbLoad), bothWays)
		case st.scene.View.NewestLeader() == "":
			all = append(all, bothWays, binding(verbPresent), binding(verbFaults), paceKeys)
		default:
			all = append(all, bothWays, binding(verbWrite), binding(verbFaults), paceKeys)
		}
		return append(all, bindings(verbFocus, verbPrompt)...)
	case st.stage.Walk.IsLesson():
		return st.lessonKeys()
	case w != nil && st.live && !(w.Over() && st.moment.end):
		run.Short = "continue"
		all := []keys.Binding{run}
		if w.IsPlan() {
			all = append(all, finishPlan)
		} else if w.Progress().Ran > 0 {
			all = append(all, turnPage)
		}
		return append(append(all, bothWays), bindings(verbStep, verbWrite, verbFaults, verbFocus, verbPrompt)...)
	case !st.now:
		run.Short = "play"
		all := append(make([]keys.Binding, 0, 16), bothWays, run)
		if st.cluster {
			all = append(all, binding(verbEnd))
		}
		if st.run.Joined() {
			all = append(all, joinedKeys.Bindings...)
		}
		all = append(st.withBranches(all), binding(verbNotable), binding(verbSearch))
		if st.canAct {
			all = append(all, binding(verbWrite), binding(verbFaults))
		}
		return append(all, binding(verbFocus), binding(verbChanged))
	}
	all := []keys.Binding{binding(verbStep), run, binding(verbWrite)}
	switch w := st.scene.View.Machine(st.scene.Subject); {
	case w.Known() && w.Open():
		all = slices.Insert(all, 1, binding(verbFinish))
	case !st.awaits && st.scene.View.NewestLeader() != "": // nothing to follow
		all[0], all[2] = all[2], all[0]
	}
	if st.planned {
		all = slices.DeleteFunc(all, func(b keys.Binding) bool { return b.Verb == verbRun })
	}
	if all = append(all, binding(verbFaults)); st.load.exists() || st.scene.View.Calls() == 0 {
		all = append(all, binding(verbLoad))
	}
	all = append(st.withBranches(all), bothWays)
	return append(all, bindings(verbFocus, verbPrompt, verbUndo)...)
}

// withBranches adds the key for the list of branches, if there are several.
func (st *status) withBranches(all []keys.Binding) []keys.Binding {
	if st.branch != "" {
		return append(all, binding(verbBranches))
	}
	return all
}

// withNextLesson adds the key for the next lesson, at the end of one.
func (st *status) withNextLesson(all []keys.Binding) []keys.Binding {
	if st.stage.OffersNext() {
		return append(all, keys.Binding{Verb: verbNextLesson, Keys: []string{"enter"}, Short: "next lesson"})
	}
	return all
}

// lessonKeys returns the keys for the last row in a lesson.
func (st *status) lessonKeys() (all []keys.Binding) {
	as := func(v keys.Verb, does string) keys.Binding {
		b := binding(v)
		b.Short = does
		return b
	}
	w := st.stage.Walk
	switch {
	case !st.live || st.message.text == walk.ErrChanged.Error():
		return bindings(verbAgain, verbQuit)
	case w.Hurrying() && st.busy:
		return bindings(verbQuit)
	case st.stage.Answering():
		all = append(walk.AnswerKeys(st.stage.Question()), as(verbFocus, "look around"))
	case st.stage.Question() != nil:
		all = append(all, as(verbRun, "back to the question"), binding(verbFocus))
	case st.stage.Task() != nil:
		solution := keys.Binding{Verb: verbSolution, Keys: []string{":solution"}, Short: "(give up)"}
		if all = bindings(verbWrite, verbFaults, verbRun); st.stage.Task().GoesBack {
			all = bindings(verbUndo, verbBack, verbRun)
		}
		return append(all, as(verbAgain, "again"), solution,
			binding(verbStep), as(verbLater, "skip"), binding(verbFocus), binding(verbWords))
	case w.Stepwise():
		all = append(all, as(verbRun, "next command"))
	case st.stage.Ended():
		quit := binding(verbQuit)
		if st.unsaved {
			quit.Short = "save or quit"
		}
		return append(append(st.withNextLesson(all), quit), bindings(verbWrite, verbFaults, verbRun, verbStep, verbWords)...)
	default:
		all = append(all, as(verbRun, "continue"))
	}
	all = append(all, binding(verbWords))
	if w.Progress().Shown > 1 {
		all = append(all, turnPage)
	}
	return append(all, bindings(verbQuit, verbAgain, verbWrite, verbFaults)...)
}

func bindings(verbs ...keys.Verb) []keys.Binding {
	out := make([]keys.Binding, 0, len(verbs)+2) // with room for two more
	for _, v := range verbs {
		out = append(out, binding(v))
	}
	return out
}

// drawBindings draws as many keys as fit before column end.
func (d *display) drawBindings(c grid.Canvas, all []keys.Binding, end int) {
	x := 1
	for _, b := range all {
		if b.Short == "" {
			continue
		}
		if x+bindingWidth(b) > end {
			return
		}
		x = d.drawBinding(c, x, b) + 3
	}
}

func bindingWidth(b keys.Binding) int { return grid.Width(b.Keys[0]) + 1 + grid.Width(b.Short) }

func (d *display) drawBinding(c grid.Canvas, x int, b keys.Binding) int {
	from := x
	x = c.Text(x, 0, theme.Strong, b.Keys[0])
	x = c.Text(x+1, 0, theme.Soft, b.Short)
	d.frame.keys = append(d.frame.keys, keySpan{from, x, b.Verb})
	return x
}

// binding returns the binding of one of the cockpit's verbs.
func binding(v keys.Verb) keys.Binding {
	for _, m := range globalKeys() {
		for _, b := range m.Bindings {
			if b.Verb == v {
				return b
			}
		}
	}
	return keys.Binding{}
}
