package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/scenario/lesson"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane/logs"
	"raftscope/tui/internal/pane/tree"
)

// keyRow has the steady keys of the last row, for one kind of run. Only the width decides which of them it shows.
type keyRow struct {
	// choices are lists of keys, from the narrowest to the widest. The screen gets the widest one that leaves room for the last place.
	choices []string
	words   map[string]string // in place of keyBinding.short
	widths  map[string]int    // in columns, of the keys whose words can get longer
	last    int               // the columns that the last place needs, if that is more than usual
}

// The places of the keys that have other words at some moments.
const (
	spaceWidth = len("space stop")
	holdWidth  = len("H release")
)

var (
	clusterRow = keyRow{
		choices: []string{
			"w s f x",
			"w s f [ x",
			"w s f [ x X",
			"w s f [ space x X",
			"w s f [ space x X u",
			"w s f [ ] space x X u",
			"w s f [ ] space x X H u",
			"w s f [ ] space x X H u i",
			"w s f [ ] space x X H u i L",
			"w s f [ ] space x X H u i L tab :",
		},
		widths: map[string]int{"space": spaceWidth, "H": holdWidth},
	}

	wallRow = keyRow{
		choices: []string{
			"w x L [",
			"w x X L [ ]",
			"w x X L [ ] space s f",
			"w x X L [ ] space s f H",
			"w x X L [ ] space s f H i /",
			"w x X L [ ] space s f H i / tab :",
		},
		words:  map[string]string{"space": "play"},
		widths: map[string]int{"H": holdWidth},
	}

	recordingRow = keyRow{
		choices: []string{
			"s [ space R",
			"s f [ ] space R",
			"s f [ ] space R /",
			"s f [ ] space R / O",
			"s f [ ] space R / O H",
			"s f [ ] space R / e O x H",
			"s f [ ] space R / e O x X H i",
			"s f [ ] space R / e O w x X H i tab",
		},
		words:  map[string]string{"space": "play"},
		widths: map[string]int{"H": holdWidth},
	}

	// joinedRow is for the recordings of real servers, in which the user cannot act.
	joinedRow = keyRow{
		choices: []string{
			"s [ space R",
			"s f [ ] space R",
			"s f [ ] space R c",
			"s f [ ] space R c / O",
			"s f [ ] space R c / e O",
			"s f [ ] space R c / e O i tab",
		},
		words: recordingRow.words,
	}

	recapRow = keyRow{
		choices: []string{"enter R space", "enter R space /", "enter R space / z", "enter R space / z p", "enter R space / z p q"},
		widths:  map[string]int{"z": len("z " + wholeRunWords)},
		words:   map[string]string{"enter": "go there", "R": "play it", "space": "play all", "p": "lists"},
	}

	scenarioRow = keyRow{
		choices: []string{
			"space s [",
			"space s [ w x",
			"space s f [ w x",
			"space s f [ ] {} w x",
			"space s f [ ] {} w x H",
			"space s f [ ] {} w x X H u i",
			"space s f [ ] {} w x X H u i tab :",
		},
		words:  map[string]string{"space": "continue"},
		widths: map[string]int{"H": holdWidth},
	}

	notesRow = keyRow{
		choices: []string{"space {} P", "space {} s [ P", "space {} s f [ ] P", "space {} s f [ ] x i tab P"},
		words:   map[string]string{"space": "continue", "P": "leave"},
	}

	lessonRow = keyRow{
		choices: []string{
			"space r q",
			"space w x r q",
			"space s w x r W q",
			"space s {} w x u r W q",
			"space s f [ ] {} w x u r tab W q",
		},
		words: map[string]string{"space": "continue"},
		last:  len(":solution give up"),
	}

	// questionRow is for a question that has the cursor. It offers no key that would change the cluster before the answer.
	questionRow = keyRow{
		choices: []string{"tab q", "tab r q", "tab W r q", "tab W {} r q"},
		words:   map[string]string{"tab": "look around"},
		last:    len("0-9 type a number"),
	}

	bugRow = keyRow{
		choices: []string{"s a space", "s a 6 space", "s a 6 space [ ]", "s a 6 space [ ] x w q", "s a 6 space f [ ] x w u i q"},
		words:   map[string]string{"space": "continue"},
	}

	logsRow = keyRow{
		choices: []string{"[ ] e", "[ ] e 2 q", "[ ] e 2 / q", "[ ] e 2 / tab q", "[ ] e 2 / t tab q", "[ ] space e 2 / t tab q"},
		words:   map[string]string{"e": "next change", "2": "files", "t": "go to", "tab": "servers", "space": "play"},
		last:    len("enter lines around it"),
	}

	filesRow = keyRow{
		choices: []string{"R / q", "R space / q", "R space / 1 q", "R space / 1 esc q", "R space / 1 tab esc q"},
		words: map[string]string{
			"R": "recover", "space": "start copies", "1": "story", "tab": "next part", "esc": "back",
		},
		widths: map[string]int{"esc": len("esc end search")},
		last:   len("enter keep server"),
	}
)

// The live view has no subject to finish. The pace and the load take the places of keys that are as wide, so no other key moves.
var (
	liveClusterRow   = clusterRow.with("+-", "f").with("L", "]").with("L", "[")
	liveRecordingRow = recordingRow.with("+-", "f")
	liveJoinedRow    = joinedRow.with("+-", "f")
)

// with returns a row in which a key takes the place of an old one, at each width that lacks it.
func (r keyRow) with(name, old string) keyRow {
	r.choices = slices.Clone(r.choices)
	for i, choice := range r.choices {
		names := strings.Fields(choice)
		if at := slices.Index(names, old); at >= 0 && !slices.Contains(names, name) {
			names[at] = name
			r.choices[i] = strings.Join(names, " ")
		}
	}
	return r
}

// turnPage stands for two keys. A row calls it {}.
var turnPage = keyHint{"{ }", "slides"}

// place returns the columns of the steady keys, and the column at which the last place begins. It leaves out the keys in lacks.
func (r *keyRow) place(spans []keySpan, room rowRoom, lacks string) (_ []keySpan, last int) {
	for i := len(r.choices) - 1; ; i-- {
		spans, last = r.placeAll(spans[:0], r.choices[i], room.gap, lacks)
		if i == 0 || last+max(r.last, room.last) <= room.end {
			return spans, last
		}
	}
}

func (r *keyRow) placeAll(spans []keySpan, names string, gap int, lacks string) (_ []keySpan, next int) {
	x := 1
	for name := range strings.SplitSeq(names, " ") {
		if hasWord(lacks, name) {
			continue
		}

		h := r.hintFor(name)
		width := cmp.Or(r.widths[name], hintWidth(h))
		spans = append(spans, keySpan{keyHint: h, from: x, to: x + width})
		x += width + gap
	}
	return spans, x
}

func (r *keyRow) hintFor(name string) keyHint {
	switch name {
	case "{}":
		return turnPage
	case "+-":
		return paceKeys
	}
	if words, ok := r.words[name]; ok {
		return keyHint{name, words}
	}
	return hintFor(name)
}

// rowRoom is how the last row uses a screen's width.
type rowRoom struct {
	end  int // the column before which the last place ends
	gap  int // between two keys
	last int // the least width of the last place
}

// wideLast is the least width of the last place on a wide screen, where its longest hints fit.
const wideLast = 24

// roomFor returns the room for keys that end before a column.
func roomFor(width, end int) rowRoom {
	switch {
	case width >= 160:
		return rowRoom{end: end, gap: 3, last: wideLast}
	case width >= 120:
		return rowRoom{end: end, gap: 2, last: len("backspace live")}
	}
	return rowRoom{end: end, gap: 2, last: len("backspace up")}
}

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
