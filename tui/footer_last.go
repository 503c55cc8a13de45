package tui

import (
	"fmt"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/scenario/lesson"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane/logs"
	"raftscope/tui/internal/pane/tree"
)

// The last place of the row has the one key that is needed most. Each function here returns candidates, the most needed one first.
// The first one that fits, and is no steady key, gets the place. So a key can be listed again with shorter words.

var (
	openHint = keyHint{"enter", "open"}
	paceKeys = keyHint{"+ -", "pace"}
)

// neededKeys returns the candidates in a run.
func (d *display) neededKeys(st *runStatus) []keyHint {
	if d.page() == pageRecap {
		return d.recapKeys(st)
	}

	all := st.lessonKeys()
	if st.pace.on {
		all = append(all, hintFor("space"))
	}
	if d.focus == regionExplain {
		all = append(all, hintFor("i"), keyHint{"j k", "scroll"})
	}
	if d.presentsFigure() {
		all = append(all, keyHint{"P", "leave"})
	}
	all = append(all, st.bug.keys()...)

	switch {
	case st.stage.Walk.IsLesson():
		return append(all, st.momentKeys()...)
	case st.pace.on:
		return slices.Concat(all, d.liveKeys(st), []keyHint{paceKeys})
	}
	return slices.Concat(all, d.viewKeys(st), st.urgentKeys(), d.cursorKeys(st), st.momentKeys(), d.spareKeys(st))
}

// viewKeys returns the keys of a view or a page that has its own.
func (d *display) viewKeys(st *runStatus) []keyHint {
	if d.focus != regionSubject {
		return nil
	}
	if view, ok := d.focused().(*logs.View); ok && view.ListsWinners() {
		return []keyHint{{"j k", "winners"}}
	}
	return slices.Concat(d.sourceKeys(st), d.periodKeys(), d.voterKeys())
}

// periodKeys returns the key that lists the writes of a period, or the one that returns from there.
func (d *display) periodKeys() []keyHint {
	switch {
	case d.view != viewTime:
	case d.panes.times.IsOpen():
		return []keyHint{{"backspace", "periods"}, hintFor("backspace")}
	case d.panes.times.IsOnPeriod():
		return []keyHint{{"enter", "list writes"}, openHint}
	}
	return nil
}

// urgentKeys returns the keys that end what the user has begun: a hold, or a truncation.
func (st *runStatus) urgentKeys() (all []keyHint) {
	isAnyHeld := len(st.scene.View.Held()) > 0 // asking is not free
	if isAnyHeld && st.ask("H").words == releaseWords {
		all = append(all, hintFor("H"))
	}
	if st.truncates && st.Live && !st.Wall {
		all = append(all, hintFor("u"))
	}
	return all
}

// cursorKeys returns the keys that lead from the row under the cursor to another subject.
func (d *display) cursorKeys(st *runStatus) []keyHint {
	s := d.scene
	selected := s.Machine()
	isInTree := d.page() == pageTree && d.focus == regionSubject
	isFirstScreen := d.subjects.asked == pageLive && s.View.Calls() == 0 && d.panes.tree.Listing() == tree.MainList() // it names its keys itself
	isInList := d.page() == pageLists && d.subjects.wantsOverview() && !isFirstScreen
	isInLogs := d.view == viewLogs && selected.Known()
	isOnNode := s.Node != "" || isInTree && s.Selected == s.Subject && facts.IsKind(selected, catalog.Node)

	var all []keyHint
	switch {
	case isInTree && d.panes.tree.IsOnFold():
		all = []keyHint{{"enter", "unfold"}}
	case isOnNode && d.page() != pageVoters:
		all = append(st.momentKeys(), hintFor("d")) // a node stays selected for long
	case isInList, isInLogs, isInTree && s.Selected != s.Subject && !d.panes.tree.IsOnOwnEntry(s):
		all = []keyHint{openHint}
	}

	return append(all, d.liveKeys(st)...)
}

// momentKeys returns the keys that the moment on the screen calls for.
func (st *runStatus) momentKeys() (all []keyHint) {
	hasPresent := st.Cluster || st.Follows || st.outdated
	if hasPresent && !st.Moment.End && !st.pace.on {
		all = append(all, hintFor("end"))
	}
	if st.truncates && st.stage.Walk.IsLesson() {
		all = append(all, hintFor("f"))
	}
	return all
}

// spareKeys returns the keys for a last place that neither the cursor nor the moment needs.
func (d *display) spareKeys(st *runStatus) (all []keyHint) {
	hasWayBack := d.subjects.history.Len() > 0 || len(d.frame.crumbs) > 0
	if hasWayBack && d.page().has(listsMachines) {
		all = append(all, hintFor("backspace"))
	}

	isFresh := st.Present && d.scene.View.Calls() == 0 && d.scene.Subject == 0
	if isFresh {
		all = append(all, hintFor("L"))
	}
	if d.scene.Selected != 0 {
		all = append(all, hintFor("i"))
	}
	if st.branch != "" {
		all = append(all, hintFor("|"))
	}
	if !st.ask("space").refuses {
		all = append(all, hintFor("space"))
	}
	return all
}

// lessonKeys returns the keys that the page of a lesson waits for.
func (st *runStatus) lessonKeys() []keyHint {
	switch s := st.stage; {
	case !s.Walk.IsLesson():
	case s.Answering():
		return answerKeys(s.Question())
	case s.Task() != nil:
		return []keyHint{{":solution", "give up"}}
	case s.OffersNext():
		return []keyHint{{"enter", "next lesson"}}
	}
	return nil
}

// answerKeys returns the keys that answer a question.
func answerKeys(q *lesson.Question) []keyHint {
	digits := fmt.Sprint("1–", len(q.Choices))
	if len(q.Choices) == 10 { // the last one has the key 0
		digits = "0–9"
	}
	switch q.Form {
	case lesson.Number:
		return []keyHint{{"0–9, then enter", "answer"}, {"0–9", "type a number"}}
	case lesson.Order:
		return []keyHint{{digits, "in order"}}
	}
	return []keyHint{{digits + " or enter", "answer"}, {digits, "answer"}}
}
