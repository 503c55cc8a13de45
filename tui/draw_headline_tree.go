package tui

import (
	"cmp"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/replay/window"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// treeHeadline is what stands above a tree, in the rows that its frame has for that:
//
//	○ set x 1 can still be lost. ─────────────────────── client  no answer yet
//	  It is waiting for a majority, but n2 is cut off.
//
// Other subjects have their headline in place of the verdict. It moves below the hairline if that has the path to the subject.
type treeHeadline struct {
	from  headlineKey
	spare int // the rows that it could take from the tree

	crumbs      breadcrumbs
	sign        styledText // zero unless the title is a verdict
	title       []string
	titleRow    int
	side, value string
	body        []string
}

// treeHeadlineText is a treeHeadline before it is laid out. Its texts are clean.
type treeHeadlineText struct {
	narrate.Headline // More is left out if it has no room

	sign     styledText
	verdicts []string // the forms of the title, the longest first. Without any, Text is the title
	detail   string   // it must follow the title
	reason   narrate.ReasonText
	isHarmed bool        // the subject has a reason, even if detail says all of it
	subject  breadcrumbs // stands on a hairline that has no room for the title
}

var (
	goodSign   = styledText{theme.Good, string(theme.Done)}
	openSign   = styledText{theme.Spike, string(theme.NotYet)}
	lostSign   = styledText{theme.Bad, string(theme.Removed)}
	failedSign = styledText{theme.Bad, string(theme.Failed)}
)

var verdictSigns = [...]styledText{
	facts.VerdictNeverStored:      failedSign,
	facts.VerdictAtRisk:           openSign,
	facts.VerdictSafe:             goodSign,
	facts.VerdictCommitted:        goodSign,
	facts.VerdictCached:           {theme.Spike, string(theme.Cached)},
	facts.VerdictNoEffect:         lostSign,
	facts.VerdictLost:             lostSign,
	facts.VerdictUncommitted:      openSign,
	facts.VerdictCommittedAtRisk:  openSign,
	facts.VerdictCommittedInDoubt: openSign,
	facts.VerdictUnrecorded:       {theme.Soft, string(theme.Unknown)},
}

// cutTree says that an old operation has caused too much to load.
var cutTree = "Only the first " + human.Thousands(window.PinnedMax) + " operations of this tree are loaded."

// statement returns what to say about the subject. bug is the headline of a bug, or empty.
func (d *display) statement(bug string) treeHeadlineText {
	s := d.scene
	failure, isFailure := outcome.FailureHeadline(s.View)

	st, hasVerdict := treeHeadlineText{}, false
	if bug == "" && !isFailure { // a write that has succeeded would look like an all-clear
		st, hasVerdict = d.verdict()
	}
	if !hasVerdict {
		st.Headline = d.viewPane().Headline(s)
	}
	if d.page() == pageTree {
		st.reason = s.Reason().Words
		st.isHarmed = st.reason.Brief != ""
	}
	if request := s.View.Machine(s.Subject); hasVerdict && st.isHarmed && st.detail != "" {
		st.reason = narrate.ReasonAfterHeadline(s.View, request, s.Path(request).Stretches, s.Reason().Reason)
	}
	if !hasVerdict && st.Value != "" && facts.InLesson(s.View) {
		st.subject = d.subjectCrumb()
	}

	switch subject := s.View.Machine(s.Subject); {
	case isFailure && facts.IsOpen(subject):
		st.detail = narrate.JoinSentences(failure.More, cmp.Or(bug, st.Text))
		st.Headline = narrate.Headline{Text: failure.Text}
	case isFailure: // an operation that ended long ago would read like news
		st.detail = failure.More
		st.Headline = narrate.Headline{Text: failure.Text}
	case bug != "":
		st.Headline = narrate.Headline{Text: bug, More: st.Text}
	}

	if t := s.View.Timeline(); d.page() == pageTree && window.HasCutTrees(t) && debugger.IsOlder(s.Subject, t) {
		st.detail = narrate.JoinSentences(cutTree, st.detail)
	}

	for _, text := range [...]*string{&st.Text, &st.More, &st.Side, &st.Value, &st.detail, &st.reason.Full, &st.reason.Plain, &st.reason.Brief} {
		*text = s.Shown(*text)
	}
	return st
}

// verdict returns the statement about a request. ok is false if the subject has no verdict.
func (d *display) verdict() (st treeHeadlineText, ok bool) {
	s := d.scene
	is := s.Verdict()
	if d.page() != pageTree || is.Is == facts.NoVerdict {
		return st, false
	}

	request := s.View.Machine(s.Subject)
	st.Headline, ok = narrate.CourseOf(s.View, request, s.Path(request).Stretches)
	if !ok {
		return treeHeadlineText{}, false
	}

	st.sign = verdictSigns[is.Is]
	for _, form := range narrate.VerdictForms(is.ClientCall, is.Is, &is.Progress) {
		st.verdicts = append(st.verdicts, s.Shown(form))
	}
	if facts.InLesson(s.View) { // the shortest form does not name the request
		st.verdicts = st.verdicts[:len(st.verdicts)-1]
	}
	st.detail = st.Text
	if reasonTellsAll := is.Is == facts.VerdictLost && s.Reason().Words.Full != ""; reasonTellsAll {
		st.detail = ""
		st.More = ""
	}
	return st, true
}

// layOutTreeHeadline gives the frame's treeHeadline its rows, and returns its path to the subject.
func (d *display) layOutTreeHeadline(bug bugView) breadcrumbs {
	d.frame.treeHeadline.update(d, bug)
	h := d.frame.treeHeadline
	d.layout.growHeadline(h.titleRow + len(h.title) + len(h.body))
	if len(h.crumbs) > 0 {
		d.layout.placeCrumbs()
	}
	return h.crumbs
}

// update lays out the headline again if anything that it depends on has changed.
func (h *treeHeadline) update(d *display, bug bugView) {
	at := d.layout.headline
	from := headlineKey{d.drawnFrom(d.viewPane(), at, d.layout.gap > 0), bug.headline(d.view)}
	spare := d.spareRows()
	if h.from != from || h.spare != spare {
		*h = d.statement(from.bug).layOut(d.breadcrumbs(), at.W, at.H, d.layout.gap, spare)
		h.from = from
		h.from.scene = d.scene.Key() // the path may have found another Request
		h.spare = spare
	}
}

// spareRows returns how many rows a long headline may take from the tree. A slide has its own text, and needs its picture.
func (d *display) spareRows() int {
	l := &d.layout
	if !l.page.Empty() {
		return 0
	}
	return max(0, max(l.subject.H, l.explain.H)-foldedHeight(d.frame.nodes))
}

// dashesMin is the least that remains of the hairline, with a blank on each side.
const dashesMin = 4

// layOut fits a statement into some rows. Only what must be said takes the last ones, which are the gap, and then the spare ones.
func (st treeHeadlineText) layOut(crumbs breadcrumbs, w, rows, gap, spare int) treeHeadline {
	h := treeHeadline{sign: st.sign, side: st.Side, value: st.Value}
	titles := st.verdicts
	if titles == nil {
		titles = []string{st.Text}
	}

	width := w - 1 - h.indent()
	hairline := width - dashesMin
	for len(titles) > 1 && !grid.Fits(titles[0], hairline-h.sideWidth()) {
		titles = titles[1:]
	}
	title := titles[0]

	// The inspector has the whole error.
	beside := grid.Width(title)
	if st.verdicts == nil || len(crumbs) > 0 {
		beside = min(crumbs.width(), w/3)
	}
	if lacks := beside + h.sideWidth() - hairline; lacks > 0 && h.value != "" {
		h.value = grid.Clip(h.value, grid.Width(h.value)-lacks)
	}

	h.title = grid.Wrap(title, width, 0)
	fitsBelow := len(h.title) < rows
	switch {
	case len(crumbs) > 0 && (fitsBelow || h.value != ""):
		h.crumbs = crumbs.fit(hairline - h.sideWidth())
		h.titleRow = 1
	case grid.Fits(title, hairline-h.sideWidth()):
	case fitsBelow || h.value != "":
		h.crumbs = st.subject
		h.titleRow = 1
	}

	if isRoutine := st.verdicts != nil && !st.isHarmed; isRoutine { // the tree stays still for such a request
		spare = 0
	}

	left := rows - h.titleRow - len(h.title)
	if left+spare < 0 {
		h.title = wholeSentences(width, rows+spare-h.titleRow, title)
		return h
	}
	h.body = st.body(width, left-gap, left+spare)
	return h
}

// body returns the longest text that fits the usual rows. The shortest has little but the faults, so it may take all rows.
func (st treeHeadlineText) body(w, usual, all int) []string {
	shortest := narrate.JoinSentences(st.detail, st.reason.Brief)
	lines := grid.Wrap(shortest, w, 0)
	if shortest == "" {
		lines = nil
	}
	if len(lines) > all {
		return st.abridged(w, all)
	}

	usual = max(usual, len(lines))
	for _, text := range [...]string{
		narrate.JoinSentences(st.detail, st.More, st.reason.Full),
		narrate.JoinSentences(st.detail, st.reason.Full),
		narrate.JoinSentences(st.detail, st.reason.Plain),
		narrate.JoinSentences(st.detail, st.More, st.reason.Brief),
	} {
		if longer := grid.Wrap(text, w, 0); len(longer) <= usual {
			return longer
		}
	}
	return lines
}

// abridged returns whole sentences for rows that are too few for the shortest text. The inspector has the others.
func (st treeHeadlineText) abridged(w, rows int) []string {
	texts := []string{narrate.JoinSentences(st.detail, st.reason.Brief)}
	for _, mark := range [...]string{": ", "; "} { // the clause before it can stand alone
		if gist, _, found := strings.Cut(st.detail, mark); found {
			texts = append(texts, narrate.JoinSentences(gist+".", st.reason.Brief))
		}
	}
	return wholeSentences(w, rows, append(texts, st.reason.Brief)...)
}

// wholeSentences returns the sentences that fit some rows, from the first text that has any. If none has, it cuts the first text.
func wholeSentences(w, rows int, texts ...string) []string {
	if rows <= 0 || texts[0] == "" {
		return nil
	}

	for _, text := range texts {
		for end := len(text); end > 0; end = strings.LastIndex(text[:end], ". ") + 1 {
			if lines := grid.Wrap(text[:end], w, 0); len(lines) <= rows {
				return lines
			}
		}
	}

	lines := grid.Wrap(texts[0], w, rows)
	last := &lines[len(lines)-1]
	*last = grid.Clip(*last, w)
	return lines
}

// indent returns the column of the texts.
func (h *treeHeadline) indent() int {
	if h.sign.text == "" {
		return 1
	}
	return 3
}

func (h *treeHeadline) sideWidth() int {
	if h.value == "" {
		return 0
	}
	return grid.Width(h.side) + 2 + grid.Width(h.value)
}

func (h *treeHeadline) draw(c grid.Canvas) {
	w, _ := c.Size()
	end := w
	if h.value != "" {
		end = w - 2 - h.sideWidth()
		x := c.Text(end+1, 0, theme.Soft, h.side)
		c.Text(x+2, 0, theme.Strong, h.value)
	}

	begin := 0
	if h.titleRow == 0 && h.title[0] != "" {
		begin = h.indent() + grid.Width(h.title[0]) + 1
	}
	if interrupts := h.titleRow == 0 && len(h.title) > 1; !interrupts {
		c.Fill(begin, 0, end-begin, theme.Line, theme.Shaft)
	}
	if len(h.crumbs) > 0 {
		h.crumbs.draw(c.Sub(grid.Rect{W: end, H: 1}))
	}

	c.Text(1, h.titleRow, h.sign.style|grid.Strong, h.sign.text)
	for y, line := range h.title {
		c.Text(h.indent(), h.titleRow+y, theme.Strong, line)
	}
	for y, line := range h.body {
		c.Text(h.indent(), h.titleRow+len(h.title)+y, theme.Ink, line)
	}
}
